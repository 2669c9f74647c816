import { SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { digestOf, isOfSet, revisionNameOf } from '../../../engine/revisions/revision.ts';
import { MAX_SIBLINGS, siblingsOf } from '../../../engine/sets/siblings.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { type Moves, NO_MOVES } from '../../waves/deleteObjects.ts';
import { heirsAmong, keptFor } from './moves.ts';

/** Short, since all members of a wave may wait at once, and their data stays meanwhile. */
const AWAITED_MS = 5_000;

/** Many versions rename these, which alone is not worth the renders. */
const RENAMED: ReadonlySet<string> = new Set(['ConfigMap', 'Secret', 'Job']);

/** Finds which of the objects that leave a member of a set go to another member, by rendering those that are not that far yet. */
export async function movesInSet(run: ReleaseRun, leaving: readonly InventoryEntry[]): Promise<Moves> {
  const { services, release } = run;
  const name = release.metadata.labels?.[SET_LABEL];
  if (name === undefined || services.command !== undefined || leaving.every(({ kind }) => RENAMED.has(kind)))
    return NO_MOVES;
  const { next, present, isComplete } = await siblingsFor(run);
  const asked = new Set([next, present].flatMap((some) => some.slice(0, MAX_SIBLINGS)));
  const awaited = services.heirs.awaitedFrom(release);
  const { heirs, rendered } = await heirsAmong(run, asked, leaving, {
    versionOf: digestOf,
    awaitedMs: AWAITED_MS,
  });
  const unknown = next.filter((sibling) => !rendered.has(sibling));
  for (const [uid, heir] of awaited) heirs.set(uid, heir);
  if (isComplete && unknown.length === 0) return { heirs, undecided: [] };
  const unclaimed = leaving.filter((entry) => mayHoldData(entry) && !heirs.has(entry.uid ?? ''));
  return { heirs, undecided: await keptFor(run, unknown, unclaimed) };
}

interface Siblings {
  /** As its set, and other sets of its repository, generate them now. */
  next: Release[];
  /** Those of its own revision, to which the Fleet may be going back. */
  present: Release[];
  /** False if a revision cannot be read. */
  isComplete: boolean;
}

async function siblingsFor({ services, release, signal }: ReleaseRun): Promise<Siblings> {
  const { namespace = '' } = release.metadata;
  const { url } = release.spec.source.git ?? {};
  const liveOf = (name: string): Release | undefined =>
    services.heirs.releases.get(storeKey({ namespace, name }));
  const siblingsIn = async (set: ReleaseSet, version = ''): Promise<Release[] | undefined> => {
    const revision = await services.revisions.forMember(set, version);
    return revision && siblingsOf(release, { set, revision, liveOf });
  };
  const found: Siblings = { next: [], present: [], isComplete: true };
  const { items } = await services.home.client.listAll<ReleaseSet>(RESOURCES.ReleaseSet, {
    namespace,
    signal,
  });
  for (const set of items) {
    const { generated, releases, revision } = set.status ?? {};
    const isOwn = isOfSet(release, set.metadata.name);
    const isAtRest = generated === revision && releases?.ready === releases?.total;
    if (generated === undefined || (!isOwn && (url === undefined || isAtRest))) continue;
    const next = await siblingsIn(set, generated);
    found.isComplete &&= next !== undefined;
    found.next = found.next.concat(next?.filter(({ spec }) => isOwn || spec.source.git?.url === url) ?? []);
    if (isOwn) found.present = (await siblingsIn(set, revisionNameOf(release))) ?? [];
  }
  return found;
}
