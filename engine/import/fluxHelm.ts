import { posix } from 'node:path';
import { RenderError } from '../objects/errors.ts';
import { isMap } from '../objects/value.ts';
import { parseYaml } from '../render/yaml.ts';
import { Fields, type Finding } from './fields.ts';
import { commonOf, isPatch } from './flux.ts';
import { type Consumer, type FluxSource, fluxSourceOf } from './fluxSource.ts';
import {
  deleteStep,
  type Foreign,
  forgetHelmStep,
  type Imported,
  patchStep,
  releaseWith,
  type Step,
  type Surroundings,
} from './imported.ts';
import { textsOf } from './kustomizeSettings.ts';

const HELM_RELEASES = 'helmreleases.helm.toolkit.fluxcd.io';

export function importHelmRelease(from: Foreign, around: Surroundings): Imported {
  const findings: Finding[] = [];
  const { metadata } = from.object;
  const { namespace = '' } = metadata;
  const spec = Fields.of(from.object['spec'], 'spec', findings);
  const found = chartOf(spec, { from, around, findings });
  if (found === undefined) return { from, release: undefined, findings, steps: {} };
  const nameOf = (name: string, other = namespace): string =>
    hasKustomization(name, other, around) ? `${name}-chart` : name;
  const name = nameOf(metadata.name);
  const targetNamespace = spec.text('targetNamespace');
  const releaseName =
    spec.text('releaseName') ??
    [targetNamespace, metadata.name].filter((part) => part !== undefined).join('-');
  const [install, upgrade, drift] = [spec.at('install'), spec.at('upgrade'), spec.at('driftDetection')];
  const common = commonOf(spec, found.interval, nameOf);
  const history = Number(spec.text('maxHistory') ?? 0);
  const release = releaseWith(
    { name, namespace },
    {
      source: found.source,
      content: {
        ...{ path: found.path, type: found.source.chart === undefined ? 'helm' : undefined },
        helm: {
          releaseName: releaseName === name ? undefined : releaseName,
          ...valuesOf(spec, found),
          includeCRDs:
            install.text('crds') === 'Skip' || install.flag('skipCRDs') === true ? false : undefined,
          deleteHooks: spec.at('uninstall').flag('disableHooks') !== true,
        },
      },
      targetNamespace,
      ...common,
      mutations: [
        ...spec.list('postRenderers').flatMap((one) => mutationsOf(one.at('kustomize'))),
        ...common.mutations,
      ],
      ...rolloutOf(spec),
      historyLimit: history > 0 ? Math.min(history, 50) : undefined,
      syncPolicy: {
        ...common.syncPolicy,
        createNamespace: install.flag('createNamespace') === true ? {} : undefined,
        prune: { orphaned: true },
        ignoreFields: drift
          .list('ignore')
          .map((one) => ({ target: targetOf(one.at('target')), paths: one.texts('paths') })),
      },
    },
  );
  drift.note(drift.text('mode') === 'enabled' ? 'same' : 'differs', 'mode', 'Convoy always corrects drift');
  upgrade.note(upgrade.text('crds') === 'CreateReplace' ? 'same' : 'differs', 'crds', 'Convoy updates CRDs');
  noteTheRest(spec);
  const stored = spec.text('storageNamespace') ?? namespace;
  spec.reportRest();
  const installed = targetNamespace ?? namespace;
  const steps = {
    prepare: stored === installed ? [] : [copyRecordStep(releaseName, stored, installed)],
    stop: [patchStep(HELM_RELEASES, metadata, { spec: { suspend: true } })],
    remove: [deleteStep(HELM_RELEASES, metadata)],
    finish: [stored, installed].map((where) => forgetHelmStep(releaseName, where)),
  };
  return { from, release, findings, steps };
}

/** A Release continues Helm's record only in the namespace of the chart. Without it, passwords would be new and install hooks would run. */
function copyRecordStep(name: string, from: string, to: string): Step {
  const moved = JSON.stringify({ metadata: { namespace: to, resourceVersion: null, uid: null } });
  return [
    ...[
      'kubectl',
      '-n',
      from,
      'get',
      'secrets',
      '-l',
      `owner=helm,name=${name},status=deployed`,
      '-o',
      'json',
      '|',
    ],
    ...['kubectl', 'patch', '--local', '-f', '-', '--type', 'merge', '-p', moved, '-o', 'json', '|'],
    ...['kubectl', 'create', '-f', '-'],
  ];
}

/** The Kustomization that applies a HelmRelease often has the same name, and becomes a Release, too. */
function hasKustomization(name: string, namespace: string, { all }: Surroundings): boolean {
  return all.some(({ object: { kind, metadata } }) => {
    const owner = (field: string): string | undefined =>
      metadata.labels?.[`kustomize.toolkit.fluxcd.io/${field}`];
    const isOwnedByOne = kind === 'HelmRelease' && owner('name') === name && owner('namespace') === namespace;
    return (
      metadata.name === name && metadata.namespace === namespace && (kind === 'Kustomization' || isOwnedByOne)
    );
  });
}

function chartOf(spec: Fields, consumer: Consumer): FluxSource | undefined {
  if (spec.has('chartRef')) return fluxSourceOf(spec.at('chartRef'), { path: undefined }, consumer);
  const chart = spec.at('chart').at('spec');
  if (isPatch(spec, chart.has('sourceRef') && chart.has('chart'), 'chart')) return undefined;
  chart.note('same', 'reconcileStrategy');
  chart.note('differs', 'verify', 'Convoy does not verify signatures');
  const [found, interval] = [
    fluxSourceOf(
      chart.at('sourceRef'),
      { path: chart.text('chart'), version: chart.text('version') },
      consumer,
    ),
    chart.text('interval'),
  ];
  return found && { ...found, interval: interval ?? found.interval };
}

function valuesOf(spec: Fields, { source }: FluxSource): object {
  const chart = spec.at('chart').at('spec');
  const optional = chart.flag('ignoreMissingValuesFiles') === true || undefined;
  const values = spec.take('values');
  return {
    valuesFiles: chart
      .texts('valuesFiles')
      .map((path) => ({ path: posix.join(source.chart?.name ?? '.', path), optional })),
    valuesFrom: spec.list('valuesFrom').map((one) => {
      one.note('edit', 'targetPath', 'the key has to contain a values file: write the path into it');
      return {
        ...textsOf(one, ['kind', 'name']),
        key: one.text('valuesKey'),
        optional: one.flag('optional'),
      };
    }),
    values: isMap(values) && Object.keys(values).length > 0 ? values : undefined,
  };
}

function rolloutOf(spec: Fields): object {
  const [install, upgrade] = [spec.at('install'), spec.at('upgrade')];
  const remediation = upgrade.at('remediation');
  const [retries, atLast] = [
    Number(remediation.text('retries') ?? 0),
    remediation.flag('remediateLastFailure'),
  ];
  const [ofUpgrade, ofAll] = [upgrade.text('timeout'), spec.text('timeout')];
  const waits = ![install.flag('disableWait'), upgrade.flag('disableWait')].every((one) => one === true);
  if (remediation.text('strategy') === 'uninstall')
    remediation.report('differs', 'strategy', 'Convoy rolls back, and never uninstalls');
  if (retries > 0)
    remediation.report(
      'differs',
      'retries',
      'a version that was rolled back is tried again only by `kubectl convoy release sync NAME --force`',
    );
  if (!waits) return {};
  if (!(atLast ?? retries !== 0)) return { healthAssessment: {} };
  return {
    healthAssessment: { deadline: ofUpgrade ?? ofAll ?? '5m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  };
}

function noteTheRest(spec: Fields): void {
  const [install, upgrade] = [spec.at('install'), spec.at('upgrade')];
  install.note('same', ['timeout', 'replace', 'strategy']);
  install.note('differs', 'remediation', 'an install that fails stays as it is, and goes on when it can');
  upgrade.note('same', ['cleanupOnFail', 'strategy']);
  upgrade.note(
    'differs',
    'force',
    'objects that cannot be updated need the annotation convoy.kumodo.io/update-policy: Recreate',
  );
  for (const action of [install, upgrade]) {
    action.note('same', ['disableWaitForJobs', 'serverSideApply', 'disableTakeOwnership']);
    action.note(
      'differs',
      ['disableOpenAPIValidation', 'disableSchemaValidation'],
      'Convoy always validates',
    );
    action.note('edit', 'disableHooks', 'Convoy runs the hooks of the chart: turn them off with its values');
  }
  spec.note('same', ['rollback', 'persistentClient']);
  spec.at('uninstall').note('same', ['keepHistory', 'timeout', 'disableWait', 'deletionPropagation']);
  spec.note(
    spec.at('test').flag('enable') === true ? 'differs' : 'same',
    'test',
    'the tests of a chart are not run',
  );
}

function targetOf(target: Fields): object {
  const plain = textsOf(target, ['group', 'version', 'kind', 'name', 'namespace']);
  if (/[^\w.-]/.test(plain['name'] ?? ''))
    target.report('edit', 'name', 'a Release selects names by * and ?, not by a regular expression');
  return plain;
}

/** Patches as mutations. Only kustomize knows how a strategic merge patch merges lists. */
function mutationsOf(kustomize: Fields): object[] {
  const images = kustomize
    .list('images')
    .map((image) => textsOf(image, ['name', 'newName', 'newTag', 'digest']));
  const patches = kustomize.list('patches').flatMap((one): object[] => {
    const patch = parsed(one.text('patch') ?? '');
    if (Array.isArray(patch))
      return [{ type: 'jsonPatch', target: targetOf(one.at('target')), jsonPatch: patch }];
    if (!isMap(patch) || /\[|"\$/.test(JSON.stringify(patch).replaceAll(/:"(?:[^"\\]|\\.)*"/g, ''))) {
      one.note(
        'edit',
        ['patch', 'target'],
        'write this strategic merge patch as a mutation of type jsonPatch',
      );
      return [];
    }
    const { apiVersion: _, kind, metadata, ...fields } = patch;
    const { name, namespace: __, ...others } = isMap(metadata) ? metadata : {};
    const mergePatch = { ...(Object.keys(others).length > 0 && { metadata: others }), ...fields };
    return [
      {
        type: 'mergePatch',
        target: one.has('target') ? targetOf(one.at('target')) : { kind, name },
        mergePatch,
      },
    ];
  });
  return [...patches, ...(images.length === 0 ? [] : [{ type: 'images', images }])];
}

function parsed(text: string): unknown {
  try {
    return parseYaml(text, 'patch')[0]?.value;
  } catch (error) {
    if (error instanceof RenderError) return undefined;
    throw error;
  }
}
