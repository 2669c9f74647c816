import { LRUCache } from 'lru-cache';
import { SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { describe, keyOf, keyString, storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { firstLines } from '../../../api/text.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { digestOf, isOfSet, revisionNameOf } from '../../../engine/revisions/revision.ts';
import { MAX_SIBLINGS, siblingsOf } from '../../../engine/sets/siblings.ts';
import { asType } from '../../../engine/source/contentType.ts';
import { haltOf } from '../../base/haltOf.ts';
import { report } from '../../run/report.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { renderSource } from '../rendering/render.ts';
import { readSourceOf } from '../rendering/source.ts';

export interface Moves {
  /** The Releases that will take objects, by the UIDs of these. */
  heirs: ReadonlyMap<string, string>;
  /** The data that stays in the inventory, since it is not known whether one will. */
  undecided: readonly InventoryEntry[];
}

const NO_MOVES: Moves = { heirs: new Map(), undecided: [] };

/** Many versions rename these, which alone is not worth the renders. */
const RENAMED: ReadonlySet<string> = new Set(['ConfigMap', 'Secret', 'Job']);

/** Finds which of the objects that leave a member of a set go to another member, by rendering those that are not that far yet. */
export async function movesInSet(run: ReleaseRun, leaving: readonly InventoryEntry[]): Promise<Moves> {
  const { services, release } = run;
  const name = release.metadata.labels?.[SET_LABEL];
  if (name === undefined || services.command !== undefined || leaving.every(({ kind }) => RENAMED.has(kind)))
    return NO_MOVES;
  const { next, present, isComplete } = await siblingsFor(run);
  const heirs = services.heirs.awaitedFrom(release);
  const unknown = new Set(next);
  for (const sibling of new Set([next, present].flatMap((some) => some.slice(0, MAX_SIBLINGS)))) {
    const keys = await keysOf(run, sibling);
    if (keys === undefined) continue;
    unknown.delete(sibling);
    for (const entry of leaving)
      if (keys.has(keyString(entry))) heirs.set(entry.uid ?? '', storeKey(sibling));
  }
  const isKnown = isComplete && unknown.size === 0;
  const undecided = leaving.filter((entry) => !isKnown && mayHoldData(entry) && !heirs.has(entry.uid ?? ''));
  if (undecided.length > 0) waitFor(run, [...unknown], undecided);
  return { heirs, undecided };
}

function waitFor(
  { services, release }: ReleaseRun,
  siblings: readonly Release[],
  undecided: readonly InventoryEntry[],
): void {
  for (const sibling of siblings.slice(0, MAX_SIBLINGS))
    services.dependents.add(storeKey(release), storeKey(sibling));
  const names = firstLines(siblings, 3, ({ metadata }) => metadata.name).join(', ');
  const who = names === '' ? 'another Release' : `the Release ${names}`;
  const message = `not pruned yet: ${firstLines(undecided, 5, describe).join(', ')}: ${who} may take that over, and is not rendered yet – check that one, or delete the objects yourself`;
  report(services, release, { type: 'Warning', reason: 'LeftBehind', action: 'Prune', message });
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

/** The members of an account ask at about the same time, and a prune may take many reconciles. */
const known = new LRUCache<string, { keys?: Set<string> }>({
  maxSize: 50_000,
  sizeCalculation: ({ keys }) => 1 + (keys?.size ?? 0),
  ttl: 60_000,
});

/** Renders with the rights of the Release that asks, and stores nothing. @returns undefined if that fails */
async function keysOf(run: ReleaseRun, sibling: Release): Promise<Set<string> | undefined> {
  const { services, release, signal } = run;
  const id = JSON.stringify([storeKey(sibling), digestOf(sibling), release.spec.serviceAccountName]);
  const render = async (): Promise<{ keys?: Set<string> }> => {
    try {
      const source = await readSourceOf(run, sibling);
      const ahead = { ...run, release: asType(sibling, source.type) };
      const { rendered } = await services.renderTurns.take(release.metadata.namespace ?? '', signal, () =>
        renderSource(ahead, source, undefined, { isKept: false }),
      );
      return { keys: new Set(rendered.objects.map((object) => keyString(keyOf(object)))) };
    } catch (error) {
      signal.throwIfAborted();
      const { reason } = haltOf(error);
      services.log.info(
        { release: storeKey(release), reason },
        `${sibling.metadata.name} cannot be rendered ahead`,
      );
      return {};
    }
  };
  const found = known.get(id) ?? (await render());
  known.set(id, found, { noUpdateTTL: known.has(id) });
  return found.keys;
}
