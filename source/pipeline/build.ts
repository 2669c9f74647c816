import { DEFAULTS } from '../../api/limits.ts';
import { apiVersionOf } from '../../api/object.ts';
import type { Content, Release } from '../../api/release.ts';
import type { PackedRender } from '../../api/storedRender.ts';
import { flagsOf } from '../../engine/chart/assignments.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { isReplaced } from '../../engine/render/chartValues.ts';
import { releaseNameOf } from '../../engine/render/releaseName.ts';
import { problem } from '../../engine/objects/errors.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import type { BuiltChart } from '../chart/build.ts';
import type { ChartContext } from '../chart/output.ts';
import type { ChartCluster } from '../chart/cluster.ts';
import { findProgram, missingProgram, type ProgramName } from '../programs/find.ts';
import { contentTypeOf, seesCluster } from '../../engine/source/contentType.ts';
import type { HelmAction } from '../../engine/objects/kubeObject.ts';
import { wantsDeleteHooks } from '../../engine/hooks/hook.ts';
import { buildDiscreetly } from '../chart/discreet.ts';
import type { PostRenderers } from '../kustomize/postRender.ts';
import type { FetchedValues } from '../read/read.ts';
import type { HelmSettings } from '../kustomize/inflate.ts';

/** How manifests are made of the files of a source, as plain data that can be sent to another process. See manifestsOf. */
export type Recipe =
  | { kustomize: { program: string; content: Content; helm?: HelmSettings } }
  | { output: PackedRender; helmAction: HelmAction; after?: { program: string; renderers: PostRenderers } };

export interface Built {
  /** Undefined for plain YAML. */
  recipe: Recipe | undefined;
  chart?: BuiltChart;
}

/**
 * Decides how the content of a Release becomes manifests, and renders it if it is a chart. The controller and all commands use this and
 * then manifestsOf, so that they cannot disagree.
 * @param values those of `helm.valuesFrom`
 * @throws RenderError, SourceError
 */
export async function build(
  { metadata, spec, status = {} }: Pick<Release, 'metadata' | 'spec' | 'status'>,
  { source, values }: { source: Files & ChartParts; values: FetchedValues },
  context: ChartContext,
): Promise<Built> {
  const { path = DEFAULTS.contentPath, helm = {}, ...content } = spec.content ?? {};
  const type = contentTypeOf(spec);
  if (type === 'yaml') return { recipe: undefined };
  if (type === 'kustomize') {
    const cluster = seesCluster(spec) ? context.cluster : undefined;
    const settings = {
      program: await findProgram('helm'),
      kubeVersion: cluster?.version,
      apiVersions: cluster && apiVersionsOf(cluster.served),
    };
    return {
      recipe: {
        kustomize: { program: await installed(type), content: { ...content, path }, helm: settings },
      },
    };
  }
  if (content.variables !== undefined || content.variablesFrom !== undefined)
    throw problem(
      'spec.content.variables',
      'charts do not use variables',
      'set spec.content.helm.values or valuesFrom instead',
    );
  const assignments = flagsOf(helm);
  const input = {
    ...(assignments.length > 0 && { assignments }),
    releaseName: releaseNameOf({ metadata, spec }),
    namespace: spec.targetNamespace ?? metadata.namespace ?? '',
    values: helm.values === undefined ? values.texts : [...values.texts, jsonAsYaml(helm.values)],
    valueNames: [...values.names, 'spec.content.helm.values'],
    includeCRDs: helm.includeCRDs ?? DEFAULTS.includeCRDs,
    kubeVersion: context.cluster?.version,
    apiVersions: apiVersionsOf(context.cluster?.served ?? []),
  };
  const work = {
    program: await installed(type),
    path,
    valuesFiles: helm.valuesFiles ?? [],
    replaceDefaults: helm.replaceDefaults,
    overrideFiles: content.overrideFiles,
    sourceIgnore: content.sourceIgnore,
    remotes: content.remotes,
    passwords:
      helm.valuesSource?.secret && (context.blind === undefined ? ('real' as const) : ('masked' as const)),
    isOfGit: spec.source.git !== undefined || spec.source.flux?.kind === 'GitRepository',
    // As in Flux, a later entry replaces such a value, unless that has replaced one of `helm.values`.
    flags: values.flags.flatMap(({ flag, after }) =>
      isReplaced(flag, values.texts.slice(after)) &&
      !isReplaced(flag, input.values.slice(values.texts.length))
        ? []
        : flag,
    ),
    input,
  };
  const chart = await buildDiscreetly({ metadata, status }, { source, work, values }, context);
  const helmAction = { ...chart.render, ...(wantsDeleteHooks(spec) && { deleteHooks: true }) };
  const { postRenderers: renderers = [] } = helm;
  const after = renderers.length > 0 && { after: { program: await installed('kustomize'), renderers } };
  return { recipe: { output: chart.output, helmAction, ...after }, chart };
}

async function installed(name: ProgramName): Promise<string> {
  const program =
    (await findProgram(name)) ?? (name === 'kustomize' ? await findProgram('kubectl') : undefined);
  if (program === undefined) throw missingProgram(name);
  return program;
}

const namesOf = new WeakMap<ChartCluster['served'], readonly string[]>();

/** The names under which `.Capabilities.APIVersions` has the types. */
export function apiVersionsOf(served: ChartCluster['served']): readonly string[] {
  return namesOf.getOrInsertComputed(served, () => {
    const names = served.flatMap(({ group, version, kind }) => {
      const api = apiVersionOf(group, version);
      return [api, `${api}/${kind}`];
    });
    return [...new Set(names)].sort();
  });
}
