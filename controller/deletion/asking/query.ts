// Turns the replies of a poll into what the decision about a prune needs: for each relative, which of the leaving objects it wants or may want
// (docs/reference/deletion.md, "Moving objects to another Release").
//
// Example: a claim and a Service leave the Release `a`. `b` renders the claim, and may write it, so it is the next owner of that. `c` cannot be
// rendered, which now only holds the Service.
import pMap from 'p-map';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { keyString, type KubeObject, type ObjectKey, storeKey } from '../../../api/object.ts';
import { labelValue } from '../../../api/ownership.ts';
import { isAppliedVersion } from '../../../api/version.ts';
import { CONCURRENCY, partition } from '../../../apply/cluster/cluster.ts';
import { inventoriesOf } from '../../../apply/live/lineage.ts';
import { AT_ONCE, type PollOptions, type Reply } from './reply.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { asNeighbor, isSettled, type ReleaseOrSet, silentSince } from '../../../engine/prune/neighbors.ts';
import type { Relative } from '../../../engine/prune/snapshot.ts';
import type { QueryResult } from '../../observer/ownershipQueries.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { Poll } from './poll.ts';
import { Reader } from './reader.ts';
import { Rights } from './rights.ts';

/** A push during a poll gives replies about different commits, so the poll is repeated, at most so often. */
const TRIES = 3;

/**
 * Asks the Releases that could want objects which leave this one.
 * @throws ApiError, ConnectionError if it cannot be known which Releases there are
 */
export async function askNeighbors(
  run: ReleaseRun,
  entries: readonly InventoryEntry[],
  own: PollOptions['own'],
): Promise<QueryResult> {
  await catchUp(run, entries, own);
  const nextOwners = new Set(entries.flatMap(({ leaving }) => leaving?.wait?.heir ?? []));
  for (let tries = 1; ; tries++) {
    const reader = new Reader(run);
    try {
      const poll = new Poll(run, reader, { own, nextOwners, isAboutData: entries.some(mayHoldData) });
      const result = await tally({ run, poll, rights: new Rights(run, reader, poll) }, entries);
      if (reader.isConsistent) return result;
      // Nothing counts as asked then, so all objects wait for the next poll.
      if (tries === TRIES) return { relatives: [], asked: new Set(), awaited: result.awaited };
    } finally {
      reader.end();
    }
  }
}

/**
 * Waits until the watches have seen each Release and source that exists by now. That takes a second, so it is skipped if no object has data
 * and none can have moved, as in a rollback, in a deletion, or for the only Release of a namespace.
 */
async function catchUp(
  { services, release, signal }: ReleaseRun,
  entries: readonly InventoryEntry[],
  own: PollOptions['own'],
): Promise<void> {
  const { releases } = services.nextOwners;
  const near = releases.list().filter(({ metadata }) => metadata.namespace === release.metadata.namespace);
  const mayMove = own?.inputs !== undefined && (near.length > 1 || own.children.length > 0);
  if (!mayMove && !entries.some(mayHoldData)) return;
  await Promise.all([
    services.sources.catchUp(near.map(storeKey), signal),
    releases.catchUp('Releases', signal),
  ]);
}

interface Asking {
  run: ReleaseRun;
  poll: Poll;
  rights: Rights;
}

/** Checking the rights of a relative costs requests, so a missing answer is only weighed for the objects without a next owner. */
async function tally(asking: Asking, entries: readonly InventoryEntry[]): Promise<QueryResult> {
  const weigh = async (replies: readonly Reply[], about: readonly InventoryEntry[]): Promise<Weighed[]> =>
    (await pMap(replies, (reply) => weighed(asking, reply, about), { concurrency: AT_ONCE })).flat();
  const [unanswered, answered] = partition(await asking.poll.replies(), ({ kind }) => kind === 'no answer');
  const found = await weigh(answered, entries);
  const unclaimed = entries.filter(
    (entry) => !found.some(({ relative }) => isNextOwner(relative, keyString(entry))),
  );
  if (unclaimed.length > 0) found.push(...(await weigh(unanswered, unclaimed)));
  return {
    relatives: found.map(({ relative }) => relative),
    asked: keysOf(entries),
    awaited: new Set(found.flatMap(({ awaited }) => awaited.map(storeKey))),
  };
}

function isNextOwner({ renders, denied, isAsker }: Relative, key: string): boolean {
  return isAsker !== true && renders?.has(key) === true && denied?.has(key) !== true;
}

interface Weighed {
  relative: Relative;
  /** The Releases and sets whose change can change the reply. */
  awaited: readonly KubeObject[];
}

/** Checks for which of the objects a reply counts (see rights.ts). @returns nothing if the reply concerns none of them */
async function weighed(asking: Asking, reply: Reply, entries: readonly InventoryEntry[]): Promise<Weighed[]> {
  const { run, poll, rights } = asking;
  const { from } = reply;
  const { about, says } = await meaningOf(asking, reply, entries);
  if (about.length === 0) return [];
  const counts = await pMap(about, (entry) => rights.counts(reply, entry), { concurrency: CONCURRENCY });
  const denied = keysOf(about.filter((_, index) => counts[index] !== true));
  const coming = reply.kind === 'no answer' ? (reply.coming ?? []) : [];
  return [
    {
      relative: { ...asNeighbor(from, run.release), denied, isAsker: from === run.release, ...says },
      awaited: counts.includes(true) ? [from, ...poll.families.ancestorsOf(from), ...coming] : [],
    },
  ];
}

/** The objects that a reply is about, and what it says of them. */
async function meaningOf(
  asking: Asking,
  reply: Reply,
  entries: readonly InventoryEntry[],
): Promise<{ about: readonly InventoryEntry[]; says: Partial<Relative> }> {
  const { release } = asking.run;
  const { from } = reply;
  const among = (...keys: ReadonlySet<string>[]): InventoryEntry[] =>
    entries.filter((entry) => keys.some((some) => some.has(keyString(entry))));
  switch (reply.kind) {
    case 'makes it again':
      // The Release that comes back has the name of this one, and wants all its objects.
      return { about: entries, says: { ...asNeighbor(release, release), renders: keysOf(entries) } };
    case 'applied':
      return { about: among(reply.names), says: { names: reply.names } };
    case 'rendered': {
      const { keys: renders, names, renderRef } = reply.wants;
      return {
        about: among(renders, names),
        says: { renders, names, hasApplied: from !== release && hasApplied(from, renderRef) },
      };
    }
    case 'no answer': {
      if (await asking.poll.isDropped(from)) return { about: [], says: {} };
      // It may want each object. But if its branch is gone, it can only want those that its inventory lists.
      const about = reply.isRefGone === true ? among(await listedBy(asking.run, from)) : entries;
      const since = reply.isNew === true ? Infinity : silentSince(from);
      return { about, says: { noAnswer: { why: reply.why, about: keysOf(about), since } } };
    }
  }
}

/** The keys of the objects in the inventory of another Release. */
async function listedBy({ services }: ReleaseRun, { metadata }: ReleaseOrSet): Promise<Set<string>> {
  const owner = { namespace: metadata.namespace ?? '', name: labelValue(metadata.name) };
  const shards = await inventoriesOf(services.home.client, owner);
  return keysOf(shards.flatMap(({ spec }) => spec.entries));
}

function hasApplied(one: ReleaseOrSet, renderRef: string): boolean {
  return one.kind === 'Release' && isSettled(one) && isAppliedVersion(one.status, renderRef);
}

function keysOf(objects: readonly ObjectKey[]): Set<string> {
  return new Set(objects.map(keyString));
}
