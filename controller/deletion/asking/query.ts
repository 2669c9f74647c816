import pMap from 'p-map';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { keyString, type KubeObject, type ObjectKey, storeKey } from '../../../api/object.ts';
import { labelValue } from '../../../api/ownership.ts';
import { isAppliedVersion } from '../../../api/version.ts';
import { CONCURRENCY, partition } from '../../../apply/cluster/cluster.ts';
import { inventoriesOf } from '../../../apply/live/lineage.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { asNeighbor, isSettled, type ReleaseOrSet, silentSince } from '../../../engine/prune/neighbors.ts';
import type { Relative } from '../../../engine/prune/snapshot.ts';
import type { QueryResult } from '../../observer/ownershipQueries.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { Poll, type PollOptions, type Reply } from './poll.ts';
import { Reader } from './reader.ts';
import { Rights } from './rights.ts';

/** A push during a round gives replies about different commits, so it is repeated, at most so often. */
const TRIES = 3;
const AT_ONCE = 4;

/**
 * Asks the Releases that could want objects which leave this one (docs/reference/deletion.md, "Moving objects to another Release").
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
      if (tries === TRIES) return { relatives: [], asked: new Set(), awaited: result.awaited };
    } finally {
      reader.end();
    }
  }
}

/** A watch may be behind. Finding out takes a second, which a rollback or a deletion spends only for data. */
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

/** Turns the replies into what the decision needs. That costs requests, so a missing answer only counts for the objects without an heir. */
async function tally(asking: Asking, entries: readonly InventoryEntry[]): Promise<QueryResult> {
  const weigh = async (replies: readonly Reply[], about: readonly InventoryEntry[]): Promise<Weighed[]> =>
    (await pMap(replies, (reply) => weighed(asking, reply, about), { concurrency: AT_ONCE })).flat();
  const [unanswered, answered] = partition(await asking.poll.replies(), ({ kind }) => kind === 'no answer');
  const found = await weigh(answered, entries);
  const open = entries.filter(
    (entry) => !found.some(({ relative }) => isNextOwner(relative, keyString(entry))),
  );
  if (open.length > 0) found.push(...(await weigh(unanswered, open)));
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

/** @returns none if the reply concerns none of the objects */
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
      // It may want each object, unless it is going away, or nothing can have moved to it.
      if (await asking.poll.isDropped(from)) return { about: [], says: {} };
      const about = reply.isClosed === true ? among(await listedBy(asking.run, from)) : entries;
      const since = reply.isNew === true ? Infinity : silentSince(from);
      return { about, says: { noAnswer: { why: reply.why, about: keysOf(about), since } } };
    }
  }
}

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
