import { DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { Problems, problem } from '../../engine/objects/errors.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { substitute } from '../../engine/render/variables.ts';
import { manifestsBelow, type SourceFile, type TextFile } from '../../engine/source/files.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { findProgram, missingProgram, type ProgramName } from './find.ts';
import { type ChartInput, helmTemplate } from './helm.ts';
import { kustomize } from './kustomize.ts';

/** How a program makes manifests of a source, as plain data that can be sent to another process. */
export interface ProgramWork {
  name: ProgramName;
  /** Absolute path of the program. */
  program: string;
  /** `content.path` */
  path: string;
  /** Undefined for kustomize. */
  chart: ChartInput | undefined;
}

/** The cluster that a chart is rendered for. */
export interface ChartCluster {
  /** Such as `v1.37.2`; undefined if it is not known. */
  version: string | undefined;
  served: readonly Pick<ApiResource, 'group' | 'version' | 'kind'>[];
}

/**
 * Returns the work for the content type of a Release; undefined for plain YAML.
 * @param values texts of `helm.valuesFrom`
 * @throws RenderError if the program is missing, or a field has no effect
 */
export async function programWorkOf(
  { metadata, spec }: Pick<Release, 'metadata' | 'spec'>,
  values: readonly string[],
  cluster: ChartCluster,
): Promise<ProgramWork | undefined> {
  const {
    path = DEFAULTS.contentPath,
    type = DEFAULTS.contentType,
    helm = {},
    ...content
  } = spec.content ?? {};
  if (type !== 'kustomize' && type !== 'helm') return undefined;
  const isChart = type === 'helm';
  if (isChart && (content.variables !== undefined || content.variablesFrom !== undefined))
    throw problem(
      'spec.content.variables',
      'charts do not use variables',
      'set spec.content.helm.values or valuesFrom instead',
    );
  const program = await findProgram(type);
  if (program === undefined) throw missingProgram(type);
  const chart: ChartInput = {
    releaseName: helm.releaseName ?? metadata.name,
    namespace: spec.targetNamespace ?? metadata.namespace ?? '',
    values: helm.values === undefined ? values : [...values, JSON.stringify(helm.values)],
    includeCRDs: helm.includeCRDs ?? DEFAULTS.includeCRDs,
    kubeVersion: cluster.version,
    apiVersions: apiVersionsOf(cluster.served),
  };
  return { name: type, program, path, chart: isChart ? chart : undefined };
}

function apiVersionsOf(served: ChartCluster['served']): string[] {
  const names = served.flatMap(({ group, version, kind }) => {
    const api = group === '' ? version : `${group}/${version}`;
    return [api, `${api}/${kind}`];
  });
  return [...new Set(names)].sort();
}

/**
 * Makes manifests of the files in a source.
 * @param variables replaced in the files before kustomize reads them
 * @throws RenderError
 */
export async function runWork(
  files: readonly SourceFile[],
  { name, chart, ...call }: ProgramWork,
  variables: ReadonlyMap<string, string> | undefined,
  signal: AbortSignal,
): Promise<TextFile[]> {
  if (name === 'helm' && chart !== undefined) return await helmTemplate(files, { ...call, signal }, chart);
  const prepare = (needed: readonly SourceFile[]): readonly SourceFile[] =>
    variables === undefined ? needed : substituted(needed, variables);
  return await kustomize(files, { ...call, signal }, prepare);
}

function substituted(files: readonly SourceFile[], variables: ReadonlyMap<string, string>): SourceFile[] {
  const problems = new Problems();
  const room = { characters: RENDER_LIMITS.text };
  const manifests = new Set(manifestsBelow(files, '.'));
  const result = files.map((file) => {
    if (!manifests.has(file)) return file;
    const { path, content } = file;
    const text = typeof content === 'string' ? content : Buffer.from(content).toString();
    return { path, content: substitute({ path, text }, variables, room, problems).text };
  });
  problems.throwIfAny();
  return result;
}
