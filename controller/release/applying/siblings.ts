import { LRUCache } from 'lru-cache';
import { SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { describe, keyOf, keyString, storeKey } from '../../../api/object.ts';
import { MAX_LABEL } from '../../../api/ownership.ts';
import type { Release } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { firstLines } from '../../../api/text.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { digestOf, isOfSet, revisionNameOf } from '../../../engine/revisions/revision.ts';
import { siblingsOf } from '../../../engine/sets/siblings.ts';
import { isLeftOut } from '../../../engine/sets/target.ts';
import { asType } from '../../../engine/source/contentType.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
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
  const { namespace = '', labels: { [SET_LABEL]: name } = {} } = release.metadata;
  if (name === undefined || services.command !== undefined || leaving.every(({ kind }) => RENAMED.has(kind)))
    return NO_MOVES;
  const set = await setOf(run, name);
  // The set writes its status after its Releases.
  const own = revisionNameOf(release) ?? '';
  const status = set?.status?.revisions?.includes(own) === true ? set.status : undefined;
  const revision = set && (await services.revisions.latest(set, status?.revision ?? own));
  if (set === undefined || revision === undefined) return NO_MOVES;

  const liveOf = (one: string): Release | undefined =>
    services.heirs.releases.get(storeKey({ namespace, name: one }));
  const namespaces = new Set(leaving.map((entry) => entry.namespace));
  const heirs = new Map(services.heirs.awaitedFrom(release));
  const unknown: Release[] = [];
  // Then the revision may still have a Release that a later commit has removed or corrected.
  const isOver = conditionOf(status?.conditions, 'Ready')?.status === 'True';
  for (const sibling of siblingsOf(release, namespaces, { set, revision, liveOf })) {
    const keys = await keysOf(run, sibling);
    if (keys === undefined && (!isOver || isLeftOut(liveOf(sibling.metadata.name) ?? sibling)))
      unknown.push(sibling);
    for (const entry of leaving)
      if (keys?.has(keyString(entry)) === true) heirs.set(entry.uid ?? '', storeKey(sibling));
  }
  const undecided = leaving.filter((entry) => mayHoldData(entry) && !heirs.has(entry.uid ?? ''));
  if (unknown.length === 0 || undecided.length === 0) return { heirs, undecided: [] };
  for (const sibling of unknown) services.dependents.add(storeKey(release), storeKey(sibling));
  const names = firstLines(unknown, 3, ({ metadata }) => metadata.name).join(', ');
  const message = `not pruned yet: ${firstLines(undecided, 5, describe).join(', ')}: the Release ${names} of its set may take that over, but cannot be rendered – correct that one, or delete the objects yourself`;
  report(services, release, { type: 'Warning', reason: 'LeftBehind', action: 'Prune', message });
  return { heirs, undecided };
}

/** @param label shortens a long name */
async function setOf(
  { services, release, signal }: ReleaseRun,
  label: string,
): Promise<ReleaseSet | undefined> {
  const { namespace = '' } = release.metadata;
  const named = label.length < MAX_LABEL && { fieldSelector: `metadata.name=${label}` };
  const { items } = await services.home.client.listAll<ReleaseSet>(RESOURCES.ReleaseSet, {
    namespace,
    ...named,
    signal,
  });
  return items.find(({ metadata }) => isOfSet(release, metadata.name));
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
      const { rendered } = await renderSource(ahead, source, undefined, { isKept: false });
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
  const found =
    known.get(id) ?? (await services.renderTurns.take(release.metadata.namespace ?? '', signal, render));
  known.set(id, found, { noUpdateTTL: known.has(id) });
  return found.keys;
}
