import pMap from 'p-map';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { GROUP } from '../../../api/group.ts';
import { keyString, type ObjectKey, storeKey } from '../../../api/object.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
import type { Release } from '../../../api/release.ts';
import { CONCURRENCY } from '../../../apply/cluster/cluster.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { asNeighbor, isSettled, type Maker } from '../../../engine/prune/neighbors.ts';
import type { Answers } from '../../../engine/prune/verdict.ts';
import { isAccessDenied } from '../../../kube/refusal.ts';
import type { Round } from '../../observer/questions.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { Poll, type PollOptions, type Reply } from './poll.ts';
import { Reader } from './reader.ts';
import { Touched } from './touched.ts';

/** Rounds in a row that a push may spoil. */
const TRIES = 3;

/**
 * Asks the Releases that could want objects which leave this one (docs/reference/deletion.md, "Does another Release want it?").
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
      if (tries === TRIES) return { answers: new Map(), awaited: round.awaited };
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

/** Decides which replies count for which object. */
class Tally {
  readonly #run: ReleaseRun;
  readonly #reader: Reader;
  readonly #poll: Poll;
  readonly #touched: Touched;
  readonly #dropped = new Map<Maker, Promise<boolean>>();
  readonly #rights = new Map<string, Promise<boolean>>();
  readonly #awaited = new Set<string>();

  constructor(run: ReleaseRun, reader: Reader, poll: Poll) {
    this.#run = run;
    this.#reader = reader;
    this.#poll = poll;
    this.#touched = new Touched(run, reader);
  }

  async of(replies: readonly Reply[], entries: readonly InventoryEntry[]): Promise<Round> {
    const answer = async (entry: InventoryEntry): Promise<[string, Answers]> => [
      keyString(entry),
      await this.#answersFor(entry, replies),
    ];
    return {
      answers: new Map(await pMap(entries, answer, { concurrency: CONCURRENCY })),
      awaited: this.#awaited,
    };
  }

  async #answersFor(entry: InventoryEntry, replies: readonly Reply[]): Promise<Answers> {
    const { release } = this.#run;
    const silent: Answers['silent'][number][] = [];
    for (const reply of replies) {
      if (
        ('wants' in reply && !reply.wants.keys.has(keyString(entry))) ||
        !(await this.#counts(reply, entry))
      )
        continue;
      const { from } = reply;
      const neighbor = asNeighbor('wantsAll' in reply ? release : from, release);
      const coming = 'silence' in reply ? (reply.coming ?? []) : [];
      for (const one of [from, ...this.#poll.families.ancestorsOf(from), ...coming])
        this.#awaited.add(storeKey(one));
      if ('silence' in reply) {
        silent.push({ ...neighbor, why: reply.silence });
        continue;
      }
      const hasApplied =
        'wants' in reply &&
        from.kind === 'Release' &&
        from !== release &&
        isSettled(from) &&
        from.status?.lastSuccessful?.renderRef === reply.wants.renderRef;
      return { heir: { ...neighbor, hasApplied }, silent: [] };
    }
    return { silent };
  }

  async #counts(reply: Reply, entry: InventoryEntry): Promise<boolean> {
    const { from } = reply;
    const { release } = this.#run;
    // What a rollback or a pin takes back is still in the source.
    if (from === release && entry.leaving?.goesBack === true) return false;
    if (reply.isAbandoned === true && !mayHoldData(entry)) return false;
    const [parent] = this.#poll.families.ancestorsOf(from);
    if ('wantsAll' in reply)
      return await this.#mayWrite(
        from,
        {
          group: GROUP,
          kind: 'Release',
          namespace: release.metadata.namespace ?? '',
          name: release.metadata.name,
        },
        true,
      );
    if ('silence' in reply) {
      if (await this.#dropped.getOrInsertComputed(from, () => this.#poll.isDropped(from))) return false;
      if (reply.isNew !== true && !(await this.#touched.has(reply, parent, entry))) return false;
    }
    if (await this.#mayWrite(from, entry)) return true;
    return (
      parent !== undefined && this.#poll.isUnderWay(parent, from) && (await this.#mayWrite(parent, entry))
    );
  }

  /** Otherwise anybody who can create a Release could keep the objects of others. Only a clear refusal is a no. */
  #mayWrite(maker: Maker, key: ObjectKey, isAtHome = false): Promise<boolean> {
    const { services, release, signal } = this.#run;
    const { others } = services;
    const isNear = maker.metadata.namespace === release.metadata.namespace;
    const acting = (
      maker.kind === 'Release'
        ? maker
        : { ...maker, spec: { serviceAccountName: maker.spec.serviceAccountName } }
    ) as Release;
    const hasTarget = isAtHome || others.targetOf(acting) === others.targetOf(release);
    // A parent or set without rights on that cluster can still make a Release beside this one.
    if (!hasTarget || (maker.kind === 'ReleaseSet' && isNear))
      return Promise.resolve(isNear || this.#poll.families.ancestorsOf(release).includes(maker));
    const tried = async (): Promise<boolean> => {
      const { target, actsAs } = others.servicesOf(acting);
      if (actsAs?.user === services.actsAs?.user && target.name === services.target.name) return true;
      const resource = await target.discovery.resourceFor(key.group, key.kind);
      if (resource !== undefined)
        await target.client.patch(resource, key, { type: 'merge', patch: {} }, { dryRun: true, signal });
      return true;
    };
    const id = JSON.stringify([
      maker.metadata.namespace,
      acting.spec.serviceAccountName,
      acting.spec.clusterRef,
      keyString(key),
    ]);
    return this.#rights.getOrInsertComputed(id, () =>
      tried().catch((error: unknown) => {
        if (!(error instanceof ApiError)) this.#reader.unlessSilent(error);
        return !isAccessDenied(error);
      }),
    );
  }
}
