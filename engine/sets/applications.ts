import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { applicationOf, type Revision } from '../revisions/revision.ts';
import { homeOf } from './siblings.ts';

const known = new WeakMap<Revision['releases'], Map<string, string>>();

/** Like `applicationOf`, but the folders that one application has for its environments count as one, and so share a canary. */
export function applicationsIn(releases: Revision['releases']): (release: Release) => string {
  const joined = known.getOrInsertComputed(releases, joinedFolders);
  return (release) => {
    const folder = applicationOf(release);
    return joined.get(folder) ?? folder;
  };
}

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

function patternOf(release: Release): string {
  const { metadata, spec } = release;
  const places = [metadata.labels?.[FLEET_DEFAULTS.accountLabel], spec.clusterRef?.name];
  const parts = spec.content?.path?.split('/');
  const path = parts
    ?.map((part, at) => (places.includes(part) || parts[at - 1] === 'overlays' ? '*' : part))
    .join('/');
  return applicationOf(path === undefined ? release : { ...release, spec: { ...spec, content: { path } } });
}
