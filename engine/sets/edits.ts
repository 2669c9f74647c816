import type { Release } from '../../api/release.ts';
import { digestOf } from '../revisions/revision.ts';
import { isSameContent, type Ledger } from './record.ts';
import { isLeftOut, nameOf, type Scene } from './situation.ts';

// What the latest expansion has changed, compared with the one before it. Commits that are seen together count as one.

export interface Edits {
  /** The names of the Releases whose content it changes, and of those that it adds. */
  changed: ReadonlySet<string>;
  added: ReadonlySet<string>;
  /** The one application that it is about. Undefined if it touches others too, or if it may come from a Cluster. */
  versionOf: string | undefined;
  /** See `SetRecord.returning`. */
  returning: string[];
}

export function editsIn(scene: Scene, ledger: Ledger): Edits {
  const { applications, latest, live } = scene;
  const contents = ledger.changes.filter(({ kind }) => kind !== 'Deletion');
  const tracked = new Map(contents.flatMap(({ wanted }) => wanted));
  const [changed, added, touched] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const [application, generated] of applications)
    for (const wanted of generated) {
      const name = nameOf(wanted);
      const before = tracked.get(name) ?? digestOf(ledger.good.get(name));
      if (before === digestOf(wanted)) continue;
      (before === undefined ? added : changed).add(name);
      touched.add(application);
    }
  const orphans = new Set(ledger.orphans?.map(([name]) => name));
  const removesOthers = scene.orphans.some((one) => !orphans.has(nameOf(one)) && !tracked.has(nameOf(one)));
  const isOfClusters = (ledger.clusters ?? latest.clusters) !== latest.clusters;
  const returning = [...new Set([...(ledger.returning ?? []), ...changed])].filter((name) => {
    const [release, good] = [live.get(name), ledger.good.get(name)];
    return (
      release !== undefined && isSameContent(latest.releases.get(name), good) && !isSameContent(release, good)
    );
  });
  const [only] = touched.size === 1 && !isOfClusters && !removesOthers ? touched : [];
  return { changed, added, versionOf: only, returning };
}

/**
 * Returns whether a generated Release takes part in the change of its application: its content is not the good one, or it lags behind
 * that and can get it. So a Release that nothing changes proves nothing, and neither does one that returns.
 */
export function affectedIn(
  { live }: Scene,
  { good, newcomers, returning }: Ledger,
): (wanted: Release) => boolean {
  const [waiting, back] = [new Set(newcomers), new Set(returning)];
  return (wanted) => {
    const name = nameOf(wanted);
    if (!isSameContent(wanted, good.get(name))) return !waiting.has(name);
    const release = live.get(name);
    return release !== undefined && !isSameContent(wanted, release) && !isLeftOut(release) && !back.has(name);
  };
}
