import { UPDATE_POLICY } from '../../api/annotations.ts';
import { parseDuration } from '../../api/duration.ts';
import { groupOf } from '../../api/object.ts';
import { Fields, type Finding } from './fields.ts';
import { fluxSourceOf } from './fluxSource.ts';
import {
  deleteStep,
  type Foreign,
  type Imported,
  patchStep,
  releaseWith,
  type Surroundings,
} from './imported.ts';
import { patchesIn, textsOf } from './kustomizeSettings.ts';

const KUSTOMIZATIONS = 'kustomizations.kustomize.toolkit.fluxcd.io';
/** The Secret for a Kustomization that uses the key of the whole controller. */
const KEY_SECRET = 'sops-age';

export function importKustomization(from: Foreign, around: Surroundings): Imported {
  const findings: Finding[] = [];
  const { metadata } = from.object;
  const spec = Fields.of(from.object['spec'], 'spec', findings);
  const found = isPatch(spec, spec.has('sourceRef'), 'sourceRef')
    ? undefined
    : fluxSourceOf(spec.at('sourceRef'), { path: spec.text('path') }, { from, around, findings });
  if (found === undefined) return { from, release: undefined, findings, steps: {} };
  const targetNamespace = spec.text('targetNamespace');
  const prunes = spec.flag('prune') === true;
  const deletion = spec.text('deletionPolicy') ?? 'MirrorPrune';
  const postBuild = spec.at('postBuild');
  const common = commonOf(spec, found.interval, (name) => name);
  spec.note('same', ['retryInterval', 'timeout']);
  const release = releaseWith(
    { name: metadata.name, namespace: metadata.namespace ?? '' },
    {
      source: found.source,
      content: {
        ...{ path: found.path, type: 'kustomize', compatibility: ['Flux'] },
        kustomize: {
          ...{
            namespace: targetNamespace,
            ...textsOf(spec, ['namePrefix', 'nameSuffix']),
            components: spec.texts('components'),
            patches: patchesIn(spec),
          },
          images: spec.list('images').map((image) => textsOf(image, ['name', 'newName', 'newTag', 'digest'])),
        },
        decryption: decryptionOf(spec),
        variables: postBuild.textMap('substitute'),
        variablesFrom: postBuild
          .list('substituteFrom')
          .map((one) => ({ ...textsOf(one, ['kind', 'name']), optional: one.flag('optional') })),
      },
      targetNamespace,
      ...common,
      mutations: [
        ...common.mutations,
        ...(spec.flag('force') === true
          ? [{ type: 'annotations', annotations: { [UPDATE_POLICY]: 'Recreate' } }]
          : []),
      ],
      healthAssessment: healthOf(spec),
      syncPolicy: {
        ...common.syncPolicy,
        prune: { orphaned: prunes || undefined },
        deletionPolicy:
          deletion === 'Orphan' || (deletion === 'MirrorPrune' && !prunes) ? 'Orphan' : undefined,
      },
    },
  );
  spec.reportRest();
  const stop = patchStep(KUSTOMIZATIONS, metadata, {
    spec: { suspend: true, prune: false, deletionPolicy: 'Orphan' },
  });
  return { from, release, findings, steps: { stop: [stop], remove: [deleteStep(KUSTOMIZATIONS, metadata)] } };
}

/** Reports an object that lacks what each whole one has. */
export function isPatch(spec: Fields, isWhole: boolean, field: string): boolean {
  const why =
    'it is missing, so this is a patch: import the objects from the cluster, or the folder of one cluster';
  if (!isWhole) spec.report('edit', field, why);
  return !isWhole;
}

/** The fields of a Release that Kustomizations and HelmReleases have in common. */
export interface Common extends Record<string, unknown> {
  mutations: object[];
  syncPolicy: object;
}

/** @param nameOf the name of the Release for a dependency */
export function commonOf(
  spec: Fields,
  ofSource: string | undefined,
  nameOf: (name: string, namespace: string | undefined) => string,
): Common {
  const metadata = spec.at('commonMetadata');
  const [labels, annotations] = [metadata.textMap('labels'), metadata.textMap('annotations')];
  const cluster = spec.at('kubeConfig').at('secretRef');
  const name = cluster.text('name');
  if (name !== undefined)
    cluster.report(
      'differs',
      '',
      `create the Cluster ${name} with this Secret and its key ${cluster.text('key') ?? 'value'} (docs/clusters.md)`,
    );
  const dependsOn = spec.list('dependsOn').map((one) => {
    one.note('differs', 'readyExpr', 'the Release waits until the other one is healthy');
    const namespace = one.text('namespace');
    return { namespace, name: nameOf(one.text('name') ?? '', namespace) };
  });
  // One interval is for both the source and the objects.
  const [interval] = [spec.text('interval'), ofSource]
    .filter((one) => one !== undefined)
    .sort((a, b) => (parseDuration(a) ?? 0) - (parseDuration(b) ?? 0));
  return {
    ...{
      clusterRef: name && { name },
      serviceAccountName: spec.text('serviceAccountName'),
      interval,
      suspend: spec.flag('suspend') === true || undefined,
    },
    mutations: [
      ...(labels ? [{ type: 'labels', labels }] : []),
      ...(annotations ? [{ type: 'annotations', annotations }] : []),
    ],
    syncPolicy: { dependsOn },
  };
}

function decryptionOf(spec: Fields): object | undefined {
  if (!spec.has('decryption')) return undefined;
  const decryption = spec.at('decryption');
  decryption.text('provider');
  const name = decryption.at('secretRef').text('name');
  if (name === undefined)
    decryption.report(
      'differs',
      '',
      `Convoy has no key for the whole controller and uses no key service: if files are encrypted, put an age key for them into the Secret ${KEY_SECRET}`,
    );
  return { sops: { secretRef: { name: name ?? KEY_SECRET } } };
}

function healthOf(spec: Fields): object | undefined {
  const waits = spec.flag('wait') === true;
  const hasChecks = spec.list('healthChecks').length > 0;
  spec.note(
    waits ? 'same' : 'differs',
    'healthChecks',
    'the health of all objects of the Release counts, and of no others',
  );
  const rules = spec.list('healthCheckExprs').map((one) => {
    const target = { group: groupOf(one.text('apiVersion') ?? ''), kind: one.text('kind') };
    const expressions = Object.entries({
      degraded: one.text('failed'),
      progressing: one.text('inProgress'),
      healthy: one.text('current'),
    });
    return { target, ...Object.fromEntries(expressions.filter(([, text]) => text !== undefined)) };
  });
  return rules.length > 0 ? { rules } : waits || hasChecks ? {} : undefined;
}
