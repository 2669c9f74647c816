import pMap from 'p-map';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { GROUP } from '../../../api/group.ts';
import { keyString, type ObjectKey, storeKey } from '../../../api/object.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
import type { Release } from '../../../api/release.ts';
import { labelValue } from '../../../api/ownership.ts';
import { CONCURRENCY, partition } from '../../../apply/cluster/cluster.ts';
import { inventoriesOf } from '../../../apply/live/lineage.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { asNeighbor, isSettled, type ReleaseOrSet, silentSince } from '../../../engine/prune/neighbors.ts';
import type { Relative } from '../../../engine/prune/snapshot.ts';
import { isAccessDenied } from '../../../kube/refusal.ts';
import type { Round } from '../../observer/questions.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { type NoAnswer, Poll, type PollOptions, type Reply } from './poll.ts';
import { Reader } from './reader.ts';

/** Rounds in a row that a push may spoil. */
const TRIES = 3;
const AT_ONCE = 4;

/**
 * Asks the Releases that could want objects which leave this one (docs/reference/handover.md, "Who is asked").
 * @throws ApiError, ConnectionError if it cannot be known which Releases there are
 */
export async function askNeighbors(
  run: ReleaseRun,
  entries: readonly InventoryEntry[],
  own: PollOptions['own'],
): Promise<Round> {
  await catchUp(run, entries, own);
  const heirs = new Set(entries.flatMap(({ leaving }) => leaving?.wait?.heir ?? []));
  for (let tries = 1; ; tries++) {
    const reader = new Reader(run);
    try {
      const poll = new Poll(run, reader, { own, heirs, isAboutData: entries.some(mayHoldData) });
      const round = await new Tally(run, reader, poll).of(await poll.replies(), entries);
      if (reader.isConsistent) return round;
      if (tries === TRIES) return { relatives: [], asked: new Set(), awaited: round.awaited };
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
  const { releases } = services.heirs;
  const near = releases.list().filter(({ metadata }) => metadata.namespace === release.metadata.namespace);
  const mayMove = own?.inputs !== undefined && (near.length > 1 || own.children.length > 0);
  if (!mayMove && !entries.some(mayHoldData)) return;
  await Promise.all([
    services.sources.catchUp(near.map(storeKey), signal),
    releases.catchUp('Releases', signal),
  ]);
}

/** Finds out what the decision needs to know about each reply. That costs requests, so only for the objects that it concerns. */
class Tally {
  readonly #run: ReleaseRun;
  readonly #reader: Reader;
  readonly #poll: Poll;
  readonly #rights = new Map<string, Promise<boolean>>();
  readonly #awaited = new Set<string>();

  constructor(run: ReleaseRun, reader: Reader, poll: Poll) {
    this.#run = run;
    this.#reader = reader;
    this.#poll = poll;
  }

  async of(replies: readonly Reply[], entries: readonly InventoryEntry[]): Promise<Round> {
    const describeAll = async (
      some: readonly Reply[],
      about: readonly InventoryEntry[],
    ): Promise<Relative[]> =>
      (await pMap(some, (reply) => this.#describe(reply, about), { concurrency: AT_ONCE })).flat();
    const [unanswered, answered] = partition(replies, ({ kind }) => kind === 'no answer');
    const found = await describeAll(answered, entries);
    // For an object with an heir, it does not matter who else may want it.
    const hasHeir = (key: string): boolean =>
      found.some(
        ({ renders, denied, isAsker }) =>
          isAsker !== true && renders?.has(key) === true && denied?.has(key) !== true,
      );
    const open = entries.filter((entry) => !hasHeir(keyString(entry)));
    return {
      relatives: [...found, ...(open.length === 0 ? [] : await describeAll(unanswered, open))],
      asked: keysOf(entries),
      awaited: this.#awaited,
    };
  }

  /** @returns none if the reply concerns none of the objects */
  async #describe(reply: Reply, entries: readonly InventoryEntry[]): Promise<Relative[]> {
    const { release } = this.#run;
    const { from } = reply;
    const concerned = await this.#concernedBy(reply, entries);
    if (concerned.length === 0) return [];
    const denied = await filtered(concerned, async (entry) => !(await this.#counts(reply, entry)));
    const coming = reply.kind === 'no answer' ? (reply.coming ?? []) : [];
    if (denied.length < concerned.length)
      for (const one of [from, ...this.#poll.families.ancestorsOf(from), ...coming])
        this.#awaited.add(storeKey(one));
    const relative = { ...asNeighbor(from, release), denied: keysOf(denied), isAsker: from === release };
    switch (reply.kind) {
      case 'makes it again':
        return [{ ...relative, ...asNeighbor(release, release), renders: keysOf(entries) }];
      case 'no answer': {
        const since = reply.isNew === true ? Infinity : silentSince(from);
        return [{ ...relative, noAnswer: { why: reply.why, about: keysOf(concerned), since } }];
      }
      case 'applied':
        return [{ ...relative, names: reply.names }];
      case 'rendered': {
        const { keys: renders, names, renderRef } = reply.wants;
        return [{ ...relative, renders, names, hasApplied: from !== release && hasApplied(from, renderRef) }];
      }
    }
  }

  /** The objects that the reply says something about. */
  async #concernedBy(reply: Reply, entries: readonly InventoryEntry[]): Promise<readonly InventoryEntry[]> {
    switch (reply.kind) {
      case 'makes it again':
        return entries;
      case 'applied':
        return entries.filter((entry) => reply.names.has(keyString(entry)));
      case 'rendered': {
        const { keys, names } = reply.wants;
        return entries.filter((entry) => keys.has(keyString(entry)) || names.has(keyString(entry)));
      }
      case 'no answer':
        return await this.#mayBeWantedBy(reply, entries);
    }
  }

  /** One that cannot answer may want each object, unless it is going away. */
  async #mayBeWantedBy(
    reply: Reply & NoAnswer,
    entries: readonly InventoryEntry[],
  ): Promise<readonly InventoryEntry[]> {
    const { from } = reply;
    if (await this.#poll.isDropped(from)) return [];
    return reply.isClosed === true ? await this.#listedBy(from, entries) : entries;
  }

  async #listedBy({ metadata }: ReleaseOrSet, entries: readonly InventoryEntry[]): Promise<InventoryEntry[]> {
    const owner = { namespace: metadata.namespace ?? '', name: labelValue(metadata.name) };
    const shards = await inventoriesOf(this.#run.services.home.client, owner);
    const listed = keysOf(shards.flatMap(({ spec }) => spec.entries));
    return entries.filter((entry) => listed.has(keyString(entry)));
  }

  /** A reply counts only if that Release or its parent may write the object. */
  async #counts(reply: Reply, entry: InventoryEntry): Promise<boolean> {
    const { from } = reply;
    const { namespace = '', name } = this.#run.release.metadata;
    if (reply.kind === 'makes it again')
      return await this.#mayWrite(from, { group: GROUP, kind: 'Release', namespace, name }, true);
    if (await this.#mayWrite(from, entry)) return true;
    const [parent] = this.#poll.families.ancestorsOf(from);
    return (
      parent !== undefined && this.#poll.isUnderWay(parent, from) && (await this.#mayWrite(parent, entry))
    );
  }

  /** Otherwise anybody who can create a Release could keep the objects of others. Only a clear refusal is a no. */
  #mayWrite(creator: ReleaseOrSet, key: ObjectKey, isAtHome = false): Promise<boolean> {
    const { services, release, signal } = this.#run;
    const { others } = services;
    const isNear = creator.metadata.namespace === release.metadata.namespace;
    const acting = (
      creator.kind === 'Release'
        ? creator
        : { ...creator, spec: { serviceAccountName: creator.spec.serviceAccountName } }
    ) as Release;
    const hasTarget = isAtHome || others.sharesTarget(acting, release);
    // A parent or set without rights on that cluster can still make a Release beside this one.
    if (!hasTarget || (creator.kind === 'ReleaseSet' && isNear))
      return Promise.resolve(isNear || this.#poll.families.ancestorsOf(release).includes(creator));
    const tried = async (): Promise<boolean> => {
      const { target, actsAs } = others.servicesOf(acting);
      if (actsAs?.user === services.actsAs?.user && target.name === services.target.name) return true;
      const resource = await target.discovery.resourceFor(key.group, key.kind);
      if (resource !== undefined)
        await target.client.patch(resource, key, { type: 'merge', patch: {} }, { dryRun: true, signal });
      return true;
    };
    const id = JSON.stringify([
      creator.metadata.namespace,
      acting.spec.serviceAccountName,
      acting.spec.clusterRef,
      keyString(key),
    ]);
    return this.#rights.getOrInsertComputed(id, () =>
      tried().catch((error: unknown) => {
        if (!(error instanceof ApiError)) this.#reader.unlessNoAnswer(error);
        return !isAccessDenied(error);
      }),
    );
  }
}

function hasApplied(one: ReleaseOrSet, renderRef: string): boolean {
  return one.kind === 'Release' && isSettled(one) && one.status?.lastSuccessful?.renderRef === renderRef;
}

function keysOf(objects: readonly ObjectKey[]): Set<string> {
  return new Set(objects.map(keyString));
}

async function filtered<T>(items: readonly T[], test: (item: T) => Promise<boolean>): Promise<T[]> {
  const results = await pMap(items, test, { concurrency: CONCURRENCY });
  return items.filter((_, index) => results[index] === true);
}
