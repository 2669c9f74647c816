import pMap from 'p-map';
import { TAKEN_BACK } from '../../api/annotations.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe, keyString, type ObjectKey, storeKey } from '../../api/object.ts';
import { type ApplyError, applyErrorLines, applyErrorOf } from '../../apply/applyError.ts';
import { CONCURRENCY } from '../../apply/cluster.ts';
import { decideDeletions } from '../../apply/deletion.ts';
import type { DeletionDecision, DeletionScope } from '../../apply/deletionScope.ts';
import { freeClaims, ordersOfMounted } from '../../apply/heldClaims.ts';
import { awaitChange, awaitGone, blockers } from '../../apply/gone.ts';
import { entryKey, type Inventory } from '../../apply/inventory.ts';
import type { Deletable } from '../../apply/liveObjects.ts';
import {
  type DeletionStage,
  isRelease,
  mayHoldData,
  namespacesInUse,
  planDeletion,
} from '../../engine/plan/deletion.ts';
import { ADMISSION, webhooksOf } from '../../engine/plan/existence.ts';
import { isConflict, unlessGone } from '../../kube/transport/errors.ts';
import { report } from '../run/report.ts';
import type { ReleaseRun } from '../run/run.ts';

/** Why objects are deleted. */
export type DeletionCause =
  /** The source no longer has them. */
  | 'Prune'
  /** Their purge-order is reached. */
  | 'Purge'
  /** The Release is deleted. */
  | 'Delete';

const LEFT_BEHIND: Readonly<Record<DeletionCause, string>> = {
  Prune: 'is no longer in the source, but left',
  Purge: 'is to be purged, but left',
  Delete: 'is left behind',
};

export interface DeletionOptions {
  cause: DeletionCause;
  inventory: Inventory;
  entries: readonly InventoryEntry[];
  /** How long to wait in each stage until its objects are deleted, before the reconcile ends (ms). */
  waitMs: number;
  goingBack?: DeletionScope['goingBack'];
  /** Those of the render, which may go on with the objects. */
  manifests?: DeletionScope['manifests'];
  /** Objects that a later prune deletes. */
  later?: ReadonlySet<InventoryEntry>;
  heirs?: Moves['heirs'];
  /** Finds more heirs, and what has to stay for now. */
  findMoves?: (entries: readonly InventoryEntry[]) => Promise<Moves>;
}

export interface Moves {
  /** Releases that have not asked for objects yet but will, by the UIDs of these. */
  heirs: ReadonlyMap<string, string>;
  /** The data that stays in the inventory, since it is not known whether one will. */
  undecided: readonly InventoryEntry[];
}

export const NO_MOVES: Moves = { heirs: new Map(), undecided: [] };

/** What blocks a deletion. */
export interface Obstacle {
  message: string;
  /** `event`: a watch reports when it is deleted; `retry`: nothing reports it, so the deletion is retried. */
  resume: 'event' | 'retry';
  /** When to look again at the latest, in milliseconds since the epoch. */
  dueAt?: number | undefined;
  /** The deleting identity lacks a right. */
  isDenied?: boolean;
  /** Missing rights are all that blocks. */
  isOnlyDenied?: boolean;
  /** Nothing has failed. */
  isWaiting?: boolean;
  /** Retrying cannot help. */
  isForGood?: boolean;
}

export type DeletionRun = Pick<ReleaseRun, 'services' | 'release' | 'stored' | 'signal'>;

/**
 * Deletes objects in delete waves, and in each wave in the reverse order of the stages (docs/reference/deletion.md, "Prune and deletion"). The
 * next stage begins when all objects of the previous one are deleted. The inventory drops an object as soon as it is deleted; the caller
 * writes it. Every step can run twice.
 * @returns what blocks; undefined if nothing is left to delete
 */
export async function deleteObjects(
  run: DeletionRun,
  options: DeletionOptions,
): Promise<Obstacle | undefined> {
  const { services, release, stored, signal } = run;
  // What is known to stay needs no wait for the neighbours. After that wait, more is known.
  const known = await withMoves(options);
  const deletion = new Deletion(run, known);
  if (!deletion.hasData) return await deletion.run();
  const message = await services.neighbours.objection(
    { ...stored.release, metadata: release.metadata },
    signal,
  );
  if (message !== undefined) return { message, resume: 'event', isWaiting: true };
  return await new Deletion(run, await withMoves(known)).run();
}

async function withMoves(options: DeletionOptions): Promise<DeletionOptions> {
  const { entries, heirs = [], findMoves } = options;
  const moves = (await findMoves?.(entries)) ?? NO_MOVES;
  const held = new Set(moves.undecided);
  return {
    ...options,
    entries: entries.filter((entry) => !held.has(entry)),
    heirs: new Map([...heirs, ...moves.heirs]),
  };
}

class Deletion {
  readonly #run: DeletionRun;
  readonly #options: DeletionOptions;
  readonly #kept: readonly InventoryEntry[];
  /** Objects that are kept on purpose. */
  readonly #left: ObjectKey[] = [];
  /** Objects that are decided again at the end; undefined from then on. */
  #putOff: Set<InventoryEntry> | undefined = new Set();

  constructor(run: DeletionRun, options: DeletionOptions) {
    const { inventory, entries } = options;
    this.#run = run;
    this.#options = options;
    const leaving = new Set(entries.map((entry) => keyString(entry)));
    this.#kept = inventory.entries().filter((entry) => !leaving.has(keyString(entry)));
  }

  get hasData(): boolean {
    const inUse = namespacesInUse(this.#options.entries, this.#kept);
    return this.#options.entries.some((entry) => mayHoldData(entry) && !inUse.includes(entry));
  }

  async run(): Promise<Obstacle | undefined> {
    const raised = await ordersOfMounted(this.#run.services.target, this.#options.entries);
    const waves = planDeletion(this.#options.entries, this.#kept.map(entryKey), raised);
    for (const wave of waves) {
      for (const stage of wave.stages) {
        let obstacle = await this.#deleteStage(stage);
        if (obstacle !== undefined && (await this.#deleteOwnWebhooks(obstacle)))
          obstacle = await this.#deleteStage(stage);
        if (obstacle !== undefined) return obstacle;
      }
    }
    const putOff = [...(this.#putOff ?? [])];
    this.#putOff = undefined;
    const last = putOff.length === 0 ? undefined : await this.#deleteAll(await this.#decide(putOff));
    if (last !== undefined) return last;
    // Only now: if this is interrupted, the inventory still knows why a Namespace stays.
    for (const key of this.#left) this.#drop(key);
    return undefined;
  }

  /**
   * Deletes the configuration of each webhook that blocks the deletion because it no longer answers, if the webhook belongs to the Release.
   * @returns true if there was one
   */
  async #deleteOwnWebhooks({ message }: Obstacle): Promise<boolean> {
    const silent = [...message.matchAll(/failed calling webhook "([^"]+)"/g)].map(([, name = '']) => name);
    if (silent.length === 0) return false;
    const { services, signal } = this.#run;
    const own = this.#options.entries.filter(
      (entry) => entry.group === ADMISSION && this.#options.inventory.get(entryKey(entry)) !== undefined,
    );
    let isAny = false;
    for (const decision of await this.#decide(own)) {
      if (decision.action !== 'delete') continue;
      const { key, resource } = decision.target;
      const configuration = await services.target.client.get(resource, key, { signal });
      if (!webhooksOf(configuration).some((name) => silent.includes(name))) continue;
      await this.#delete(decision.target);
      isAny = true;
    }
    return isAny;
  }

  async #deleteStage({ entries }: DeletionStage<InventoryEntry>): Promise<Obstacle | undefined> {
    const ranks = Map.groupBy(await this.#decide(entries), (decision) =>
      decision.action === 'delete' ? decision.rank : Number.MAX_SAFE_INTEGER,
    );
    for (const [, decisions] of [...ranks].sort(([a], [b]) => b - a)) {
      const obstacle = await this.#deleteAll(decisions);
      if (obstacle !== undefined) return obstacle;
    }
    return undefined;
  }

  async #deleteAll(decisions: readonly DeletionDecision[]): Promise<Obstacle | undefined> {
    const { services, signal } = this.#run;
    const targets = decisions.flatMap((decision) => (decision.action === 'delete' ? [decision.target] : []));
    const results = await pMap(targets, (target) => this.#delete(target), { concurrency: CONCURRENCY });
    const going = results.flatMap(({ going: target }) => target ?? []);
    await freeClaims(
      this.#scope(),
      going.map(({ key }) => key),
    );
    const limit = AbortSignal.any([signal, AbortSignal.timeout(this.#options.waitMs)]);
    const remaining = await awaitGone(services.target, going, limit);
    signal.throwIfAborted();
    for (const target of going) if (!remaining.includes(target)) this.#isGone(target.key);
    return this.#obstacleOf(
      results.flatMap(({ error }) => error ?? []),
      remaining,
      decisions.flatMap((decision) => (decision.action === 'wait' ? [decision] : [])),
    );
  }

  #scope(): DeletionScope {
    const { services, release, signal } = this.#run;
    return {
      cluster: services.target,
      home: services.home.client,
      release,
      listed: [...this.#kept, ...this.#options.entries],
      manifests: this.#options.manifests ?? [],
      keptUids: new Set(
        this.#kept.flatMap((entry) => (this.#options.later?.has(entry) === true ? [] : (entry.uid ?? []))),
      ),
      left: this.#left,
      awaited: new Map([...(this.#options.heirs ?? []), ...services.heirs.awaitedFrom(release)]),
      rivalFor: (key) => services.observer.neighbourWith(release, key),
      goingBack: this.#options.goingBack,
      signal,
    };
  }

  /** Decides which objects to delete, and records those that need no deletion. */
  async #decide(entries: readonly InventoryEntry[]): Promise<DeletionDecision[]> {
    const decisions = await decideDeletions(this.#scope(), entries);
    for (const decision of decisions) {
      const key = entryKey(decision.entry);
      if (decision.action === 'gone') this.#isGone(key);
      else if (decision.action === 'moved') this.#drop(key);
      else if ('isForNow' in decision && this.#putOff !== undefined) this.#putOff.add(decision.entry);
      else if (decision.action === 'leave') this.#leave(key, decision.why);
    }
    return decisions;
  }

  /** Deletes with the UID that was seen, so that an object that was created again meanwhile is kept. */
  async #delete(target: Deletable): Promise<{ going?: Deletable; error?: ApplyError }> {
    const { services, signal } = this.#run;
    const { key, resource, live } = target;
    const { uid, deletionTimestamp } = live.metadata;
    if (deletionTimestamp !== undefined) return { going: target };
    try {
      await this.#markTakenBack(target);
      const options = { uid, propagationPolicy: 'Background', signal } as const;
      const rest = await services.target.client.delete(resource, key, options).catch(unlessGone);
      if (rest !== undefined) return { going: { ...target, live: rest } };
      this.#isGone(key);
      return {};
    } catch (error) {
      signal.throwIfAborted();

      if (isConflict(error) && (await this.#isCreatedAgain(target))) {
        this.#leave(key, 'another user deleted it and created it again');
        return {};
      }
      return { error: applyErrorOf(key, error, { sent: live }) };
    }
  }

  /** A Release deletes its objects itself, so it has to know that nobody has asked for that. */
  async #markTakenBack({ key, resource }: Deletable): Promise<void> {
    const { services, signal } = this.#run;
    const { goingBack } = this.#options;
    if (goingBack === undefined || !isRelease(key)) return;
    const patch = { metadata: { annotations: { [TAKEN_BACK]: goingBack } } };
    await services.target.client.patch(resource, key, { type: 'merge', patch }, { signal }).catch(unlessGone);
  }

  /** Reads the object again, because a conflict alone is no proof: webhooks and Namespaces answer with it, too. */
  async #isCreatedAgain({ key, resource, live }: Deletable): Promise<boolean> {
    const { services, signal } = this.#run;
    const now = await services.target.client.get(resource, key, { signal }).catch(unlessGone);
    return now !== undefined && now.metadata.uid !== live.metadata.uid;
  }

  #obstacleOf(
    errors: readonly ApplyError[],
    remaining: readonly Deletable[],
    waiting: readonly Extract<DeletionDecision, { action: 'wait' }>[],
  ): Obstacle | undefined {
    const lines = [
      ...(errors.length === 0 ? [] : [applyErrorLines(errors)]),
      ...waiting.map(({ entry, why, advice }) => `${describe(entry)} is kept: ${why} – ${advice}`),
      ...(remaining.length === 0 ? [] : [blockers(remaining.map(({ live }) => live))]),
    ];
    if (lines.length === 0) return undefined;
    const awaited = [...remaining, ...waiting.flatMap((one) => one.awaited)];
    if (awaited.length > 0) this.#wakeOnChange(awaited);
    return {
      message: lines.join('\n'),
      resume: errors.length > 0 ? 'retry' : 'event',
      isDenied: errors.some(({ forbidden }) => forbidden),
      isOnlyDenied: awaited.length === 0 && errors.every(({ forbidden }) => forbidden),
    };
  }

  #wakeOnChange(awaited: Deletable[]): void {
    const { services, release } = this.#run;
    const reported = blockers(awaited.map(({ live }) => live));
    services.wakeups.add(storeKey(release), (signal) =>
      awaitChange(services.target, awaited, reported, signal),
    );
  }

  #isGone(key: ObjectKey): void {
    this.#drop(key);
    this.#run.services.metrics.deleted.inc();
  }

  #leave(key: ObjectKey, why: string): void {
    const { services, release } = this.#run;
    const { cause } = this.#options;
    this.#left.push(key);
    // Nothing is kept for a cluster-scoped object, and this event must not repeat.
    if (key.namespace === '') this.#drop(key);
    const message = `${describe(key)} ${LEFT_BEHIND[cause]}: ${why}`;
    report(services, release, { type: 'Warning', reason: 'LeftBehind', action: cause, message });
  }

  #drop(key: ObjectKey): void {
    const { cause, inventory } = this.#options;
    if (cause === 'Purge') inventory.purged(key);
    else inventory.drop(key);
  }
}
