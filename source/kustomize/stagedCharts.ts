// Finds the charts that kustomizations name, in the source or among what is fetched. inflate.ts renders them.
import { posix } from 'node:path';
import { problem } from '../../engine/objects/errors.ts';
import { type ChartEntry, chartEntriesOf, textsIn, withChartsAs } from '../../engine/render/helmCharts.ts';
import type { Kustomization } from '../../engine/render/kustomization.ts';
import type { Files } from '../../engine/source/fetched.ts';
import { safePath, type SourceFile } from '../../engine/source/files.ts';
import type { RemoteBase } from '../../engine/source/remoteBase.ts';

export interface StagedChart {
  entry: ChartEntry;
  /** Its name in messages. */
  where: string;
  source: Files;
  /** Its folder in the source; undefined for a fetched archive. */
  path: string | undefined;
  /** The staged folder of its kustomization, and the one below that for its output. */
  folder: string;
  output: string;
  scope: Scope;
}

/** A chart without a namespace gets that of the closest kustomization above it. */
export interface Scope {
  namespace: string;
  /** The kustomizations that have passed it on. */
  through: readonly string[];
}

export const TOP_SCOPE: Scope = { namespace: 'default', through: [] };
const MAX_CHARTS = 64;

/** A kustomization that is being staged. */
export interface ChartPlace extends Pick<StagedChart, 'where' | 'folder' | 'scope'> {
  /** Its folder in its own source. */
  at: string;
  read: (folder: string) => Promise<SourceFile[]>;
  /** Reports a chart that is not fetched. */
  fetched: (base: RemoteBase) => Files | undefined;
}

export function scopeWithin(outer: Scope, kustomization: Kustomization, name: string): Scope {
  const [namespace] = textsIn(kustomization, 'namespace');
  return namespace === undefined
    ? { ...outer, through: [...outer.through, name] }
    : { namespace, through: [] };
}

/** Adds the charts of a kustomization to `charts`. @returns the same object if it has none. @throws RenderError, SourceError */
export async function stageCharts(
  kustomization: Kustomization,
  place: ChartPlace,
  charts: StagedChart[],
): Promise<Kustomization> {
  const outputs: string[] = [];
  for (const entry of chartEntriesOf(kustomization, place.where)) {
    const { name, repo, version, namespace } = entry;
    const where = `${place.where}: chart ${name}`;
    if (charts.length === MAX_CHARTS)
      throw problem(where, `a Release can have ${MAX_CHARTS} charts`, 'split it');
    const path = entry.folder.startsWith('/') ? undefined : safePath(posix.join(place.at, entry.folder));
    const files = path === undefined ? [] : await place.read(path || '.');
    const isLocal = files.length > 0;
    if (!isLocal && repo === undefined)
      throw problem(
        where,
        `the source has no chart in ${entry.folder}`,
        'add its repo, or correct helmGlobals.chartHome',
      );
    const url = `${(repo ?? '').replace(/\/$/, '')}/${name}`;
    const source = isLocal
      ? { files, archives: [] }
      : place.fetched({ kind: 'chart', url, ...(version !== undefined && { ref: version }) });
    if (source === undefined) continue;
    const output = `.convoy-charts/${outputs.length}`;
    const scope = namespace === undefined ? place.scope : { namespace, through: [] };
    charts.push({
      entry,
      where,
      source,
      path: isLocal ? path || '.' : undefined,
      folder: place.folder,
      output,
      scope,
    });
    outputs.push(output);
  }
  return outputs.length === 0 ? kustomization : withChartsAs(kustomization, outputs);
}

/** A kustomization is staged once, so its charts can have one namespace. @throws RenderError */
export function refuseSecondNamespace(
  charts: readonly StagedChart[],
  name: string,
  { namespace }: Scope,
): void {
  const shared = charts.find(({ scope }) => scope.through.includes(name) && scope.namespace !== namespace);
  if (shared !== undefined)
    throw problem(
      shared.where,
      `overlays give it the namespaces ${shared.scope.namespace} and ${namespace}`,
      'make a Release of each overlay',
    );
}
