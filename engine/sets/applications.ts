import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { applicationOf, type Revision } from '../revisions/revision.ts';
import { homeOf } from './siblings.ts';
import { SET_APPLICATION } from '../../api/annotations.ts';
import { publicUrl } from '../source/urlSecrets.ts';

const known = new WeakMap<Revision['releases'], Map<string, string>>();

/**
 * Returns the name of the application of a Release (docs/reference/sets.md, "Rollouts"). Without `spec.application`, it is guessed
 * from the folder or the chart.
 */
export function applicationsIn(releases: Revision['releases']): (release: Release) => string {
  return (release) => {
    const given = release.metadata.annotations?.[SET_APPLICATION];
    if (given !== undefined) return given;
    const folder = applicationOf(release);
    return known.getOrInsertComputed(releases, guessedNames).get(folder) ?? partsIn(folder).join(' ');
  };
}

/** By folder. The name is the path or the chart, with the address if that alone tells two apart. */
function guessedNames(releases: Revision['releases']): Map<string, string> {
  const joined = joinedFolders(releases);
  const folders = [...new Set(releases.values().map(applicationOf))];
  const keyOf = (folder: string): string => joined.get(folder) ?? folder;
  const names = new Map<string, string>();
  for (const [short, alike] of Map.groupBy(folders, (folder) => partsIn(keyOf(folder)).at(-1) ?? 'all')) {
    const isUnique = new Set(alike.map(keyOf)).size === 1;
    for (const folder of alike) names.set(folder, isUnique ? short : partsIn(keyOf(folder)).join(' '));
  }
  return names;
}

function partsIn(folder: string): string[] {
  const [url, ...rest] = JSON.parse(folder) as (string | null)[];
  return [url && publicUrl(url), ...rest].flatMap((part) => part ?? []);
}

/** The folders that one application has for its environments count as one, and so share a canary. */
function joinedFolders(releases: Revision['releases']): Map<string, string> {
  const all = Array.from(releases.values(), (release) => ({
    folder: applicationOf(release),
    pattern: patternOf(release),
    home: homeOf(release, undefined),
  }));
  const joined = new Map<string, string>();
  for (const [pattern, alike] of Map.groupBy(all, (one) => one.pattern)) {
    // Two folders in one account are two applications.
    const byHome = new Map(alike.map(({ home, folder }) => [home, folder]));
    if (alike.every(({ home, folder }) => byHome.get(home) === folder))
      for (const { folder } of alike) if (folder !== pattern) joined.set(folder, pattern);
  }
  return joined;
}

/** A folder is for an environment if it is named after the account or the Cluster, or lies in `overlays`, as is usual with Kustomize. */
function patternOf(release: Release): string {
  const { metadata, spec } = release;
  const places = [metadata.labels?.[FLEET_DEFAULTS.accountLabel], spec.clusterRef?.name];
  const parts = spec.content?.path?.split('/');
  const path = parts
    ?.map((part, at) => (places.includes(part) || parts[at - 1] === 'overlays' ? '*' : part))
    .join('/');
  return applicationOf(path === undefined ? release : { ...release, spec: { ...spec, content: { path } } });
}
