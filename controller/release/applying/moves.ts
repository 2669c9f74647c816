import pMap from 'p-map';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { describe, keyString, storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { firstLines } from '../../../api/text.ts';
import { CONCURRENCY } from '../../../apply/cluster.ts';
import { LiveObjects } from '../../../apply/liveObjects.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { MAX_SIBLINGS } from '../../../engine/sets/siblings.ts';
import { hasOwnRevisions } from '../../../engine/source/place.ts';
import { isStorage, silentNeighboursOf } from '../../../engine/status/silentNeighbours.ts';
import { othersThan } from '../../observer/heirs.ts';
import { report } from '../../run/report.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { type Moves, NO_MOVES } from '../../waves/deleteObjects.ts';
import { type Asking, keysAhead } from '../rendering/renderAhead.ts';

/** A Release that is held has dropped its files, so a large repository is fetched again. */
const AWAITED_MS = 60_000;

/**
 * Finds the data that goes to a Release which cannot ask for it, since it is suspended, pinned or does not render. Only a prune leaves
 * anything undecided: a Release that is deleted cannot come back to it.
 * @param occasion changes when the sources may have changed, as the revision of this Release does
 */
export async function movesToSilent(
  run: ReleaseRun,
  entries: readonly InventoryEntry[],
  occasion: string,
): Promise<Moves> {
  const { services, release } = run;
  const awaited = services.heirs.awaitedFrom(release);
  const leaving = entries.filter((entry) => mayHoldData(entry) && !awaited.has(entry.uid ?? ''));
  if (leaving.length === 0) return NO_MOVES;
  const others = othersThan(release, services.heirs.releases.list());
  const { held, suspected } = silentNeighboursOf(release, others, leaving);
  const versionOf = ({ metadata: { uid, generation }, spec }: Release): string | undefined =>
    needsServers(spec) ? JSON.stringify([uid, generation, occasion]) : undefined;
  const { heirs, rendered } = await heirsAmong(run, held, leaving, {
    versionOf,
    request: occasion,
    awaitedMs: AWAITED_MS,
  });
  if (release.metadata.deletionTimestamp !== undefined) return { heirs, undecided: [] };
  const unknown = suspected.filter((other) => !rendered.has(other));
  const unclaimed = leaving.filter((entry) => isStorage(entry) && !heirs.has(entry.uid ?? ''));
  return { heirs, undecided: unknown.length === 0 ? [] : await keptFor(run, unknown, unclaimed) };
}

/** What is in the cluster is cheap to read, and may change a moment after the source of this Release. */
function needsServers({ source, content = {} }: Release['spec']): boolean {
  return content.remotes !== undefined || [source, content.helm?.valuesSource ?? {}].some(hasOwnRevisions);
}

/** Renders other Releases to see which of the objects they want. */
export async function heirsAmong(
  run: ReleaseRun,
  others: Iterable<Release>,
  leaving: readonly InventoryEntry[],
  asking: Asking,
): Promise<{ heirs: Map<string, string>; rendered: Set<Release> }> {
  const heirs = new Map<string, string>();
  const rendered = new Set<Release>();
  const ask = async (other: Release): Promise<void> => {
    const keys = await keysAhead(run, other, asking);
    if (keys === undefined) return;
    rendered.add(other);
    for (const entry of leaving) if (keys.has(keyString(entry))) heirs.set(entry.uid ?? '', storeKey(other));
  };
  await pMap(others, ask, { concurrency: MAX_SIBLINGS });
  return { heirs, rendered };
}

/** Reports that objects stay until other Releases are rendered, and has their changes continue the prune. @returns those that exist */
export async function keptFor(
  { services, release, signal }: ReleaseRun,
  others: readonly Release[],
  entries: readonly InventoryEntry[],
): Promise<InventoryEntry[]> {
  if (entries.length === 0) return [];
  for (const other of others.slice(0, MAX_SIBLINGS))
    services.dependents.add(storeKey(release), storeKey(other));
  const objects = new LiveObjects(services.target, signal);
  const found = await pMap(entries, (entry) => objects.find(entry), { concurrency: CONCURRENCY });
  const kept = entries.filter((_, index) => found[index] !== undefined);
  if (kept.length === 0) return [];
  const names = firstLines(others, 3, ({ metadata }) => metadata.name).join(', ');
  const who = names === '' ? 'another Release' : `the Release ${names}`;
  const message = `not pruned yet: ${firstLines(kept, 5, describe).join(', ')}: ${who} may take that over, and is not rendered yet – check that one, or delete the objects yourself`;
  report(services, release, { type: 'Warning', reason: 'LeftBehind', action: 'Prune', message });
  return kept;
}
