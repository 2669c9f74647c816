import pMap from 'p-map';
import { TAKEN_BACK } from '../../api/annotations.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe, keyString, type ObjectKey, storeKey } from '../../api/object.ts';
import { type ApplyError, applyErrorLines, applyErrorOf } from '../../apply/object/applyError.ts';
import { CONCURRENCY, partition } from '../../apply/cluster/cluster.ts';
import { decideDeletions, decideEachAlone } from '../../apply/delete/decide.ts';
import type { DeletionDecision, DeletionScope } from '../../apply/delete/scope.ts';
import { markPasswords } from '../../apply/delete/marks.ts';
import { freeClaims } from '../../apply/delete/mountedClaims.ts';
import { awaitChange, awaitGone, blockers } from '../../apply/live/awaitDeletion.ts';
import { awaitEndOfWait } from '../../apply/live/awaitWaits.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import type { Deletable } from '../../apply/live/liveObjects.ts';
import { type DeletionStage, isRelease } from '../../engine/plan/deletion.ts';
import { ADMISSION, webhooksOf } from '../../engine/plan/existence.ts';
import { type Decision, type Verdict, waitBeside, type Waiting } from '../../engine/prune/verdict.ts';
import { isConflict, isForbidden, unless, unlessGone } from '../../kube/transport/errors.ts';
import { waitsToEnd } from '../observer/heirs.ts';
import { report } from '../run/report.ts';
import { type DeletionRun, keptBeside, type Removed, scopeOf } from './deletionScope.ts';

/** Why objects are deleted. */
type DeletionCause =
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

export interface DeletionOptions extends Removed {
  cause: DeletionCause;
  /** How long to wait in each stage until its objects are deleted, before the reconcile ends (ms). */
  waitMs: number;
  /** Whether the objects may go now. It is asked again before each stage, since a deletion takes time. Without it, all may. */
  decide?: () => Decision;
}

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

type Blocked = Extract<DeletionDecision, { action: 'wait' }>;

/** The steps of one deletion. Each keeps the inventory up to date. */
export class Deleter {
  readonly #run: DeletionRun;
  readonly #options: DeletionOptions;
  readonly #kept: readonly InventoryEntry[];
  readonly #waiting = new Map<InventoryEntry, Waiting>();
  #verdicts: Decision['verdicts'] = new Map();
  /** The passwords that are marked, as JSON. */
  readonly #marked = new Set<string>();
  /** Objects that are kept on purpose. */
  readonly #left: ObjectKey[] = [];
  /** Objects that are decided again at the end; undefined from then on. */
  #putOff: Set<InventoryEntry> | undefined = new Set();

  constructor(run: DeletionRun, options: DeletionOptions) {
    this.#run = run;
    this.#options = options;
    this.#kept = keptBeside(options);
  }

  /** The objects that do not go now. */
  get kept(): readonly InventoryEntry[] {
    return [...this.#kept, ...this.waiting];
  }

  get waiting(): readonly InventoryEntry[] {
    return [...this.#waiting.keys()];
  }

  /** Sets the objects aside that may not go now. One that is gone, or is never deleted, has nothing to wait for. @returns the others */
  async holdBack(entries: readonly InventoryEntry[]): Promise<InventoryEntry[]> {
    const { inventory, decide } = this.#options;
    if (decide === undefined || entries.length === 0) return [...entries];
    const { verdicts, passwords } = decide();
    this.#verdicts = verdicts;
    const verdictOf = (entry: InventoryEntry): Verdict => verdicts.get(keyString(entry)) ?? { is: 'go' };
    const [free, held] = partition(entries, (entry) => verdictOf(entry).is === 'go');
    await this.#hold(held, verdictOf);
    const { waiting } = this;
    const beside = new Map(free.map((entry) => [entry, waitBeside(entry, waiting)]));
    const [going, tied] = partition(free, (entry) => beside.get(entry) === undefined);
    await this.#hold(tied, (entry) => {
      const wait = beside.get(entry);
      return wait === undefined ? { is: 'go' } : { is: 'wait', wait, graceFrom: entry.leaving?.graceFrom };
    });
    for (const entry of going) if (entry.handedOver === true) inventory.waits(entry, undefined);
    const unmarked = passwords.filter((one) => !this.#marked.has(JSON.stringify(one)));
    await markPasswords(this.#run.services.target, unmarked, (key) => inventory.get(key) !== undefined);
    for (const one of unmarked) this.#marked.add(JSON.stringify(one));
    return going;
  }

  /** Reconciles the Release when a live object changes that something waits for. */
  watchWaits(): void {
    const { services, release } = this.#run;
    const waits = [...this.#waiting.values()].filter(({ on }) => on !== undefined);
    if (waits.length > 0)
      services.wakeups.add(storeKey(release), (signal) =>
        awaitEndOfWait(services.target, release, waits, signal),
      );
  }

  async #hold(
    entries: readonly InventoryEntry[],
    verdictOf: (entry: InventoryEntry) => Verdict,
  ): Promise<void> {
    if (entries.length === 0) return;
    const { inventory } = this.#options;
    for (const decision of await decideEachAlone(this.scope(), entries)) {
      const { entry, action } = decision;
      const verdict = action === 'leave' ? ({ is: action, why: decision.why } as const) : verdictOf(entry);
      if (action === 'gone' || action === 'moved') this.#drop(entry);
      else if (verdict.is === 'leave') {
        this.#leave(entry, verdict.why);
        if (action !== 'leave' || entry.leaving?.wait !== undefined) inventory.givenUp(entry);
      } else if (verdict.is === 'wait') {
        if (verdict.wait.for === 'Handover') this.#reportLeft(entry, verdict.wait.why);
        inventory.waits(entry, verdict.wait, verdict.graceFrom);
        this.#waiting.set(entry, verdict);
      }
    }
  }

  async deleteStage(stage: DeletionStage<InventoryEntry>): Promise<Obstacle | undefined> {
    const obstacle = await this.#deleteByRank(stage);
    return obstacle !== undefined && (await this.#deleteOwnWebhooks(obstacle))
      ? await this.#deleteByRank(stage)
      : obstacle;
  }

  /** Deletes objects that their Namespace would take along anyway, which it still does if a right is missing. */
  async deleteAhead(targets: readonly Deletable[]): Promise<Obstacle | undefined> {
    const obstacle = await this.#deleteTargets(targets, []);
    return obstacle?.isOnlyDenied === true ? undefined : obstacle;
  }

  /** Deletes the rights of the deletion itself, as far as those that remain allow it. */
  async deleteRights(entries: readonly InventoryEntry[]): Promise<Obstacle | undefined> {
    for (const entry of entries) {
      const decisions = await this.#decide([entry]).catch(unless(isForbidden));
      const obstacle = decisions && (await this.#deleteAll(decisions));
      if (obstacle !== undefined && obstacle.isOnlyDenied !== true) return obstacle;
      if (decisions === undefined || obstacle !== undefined)
        this.#leave(
          entry,
          'it is among the rights of this Release, and those that remain do not allow deleting it – delete it yourself',
        );
    }
    return undefined;
  }

  /** Decides again about the objects that something was bound to. */
  async deletePutOff(): Promise<Obstacle | undefined> {
    const putOff = [...(this.#putOff ?? [])];
    this.#putOff = undefined;
    return putOff.length === 0 ? undefined : await this.#deleteAll(await this.#decide(putOff));
  }

  /** Comes last: if a deletion is interrupted, the inventory still knows why a Namespace stays. */
  forgetLeft(): void {
    for (const key of this.#left) this.#drop(key);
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
      (entry) =>
        entry.group === ADMISSION &&
        this.#asListed(entry).kept !== true &&
        this.#options.inventory.get(entryKey(entry)) !== undefined,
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

  async #deleteByRank({ entries }: DeletionStage<InventoryEntry>): Promise<Obstacle | undefined> {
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
    return await this.#deleteTargets(
      decisions.flatMap((decision) => (decision.action === 'delete' ? [decision.target] : [])),
      decisions.filter((decision) => decision.action === 'wait'),
    );
  }

  async #deleteTargets(
    targets: readonly Deletable[],
    blocked: readonly Blocked[],
  ): Promise<Obstacle | undefined> {
    const { services, signal } = this.#run;
    const results = await pMap(targets, (target) => this.#delete(target), { concurrency: CONCURRENCY });
    const going = results.flatMap(({ going: target }) => target ?? []);
    await freeClaims(
      this.scope(),
      going.map(({ key }) => key),
    );
    const limit = AbortSignal.any([signal, AbortSignal.timeout(this.#options.waitMs)]);
    const [slow, prompt] = partition(going, (target) => this.#waitsItself(target));
    const remaining = [...slow, ...(await awaitGone(services.target, prompt, limit))];
    signal.throwIfAborted();
    for (const target of going) if (!remaining.includes(target)) this.#isGone(target.key);
    return this.#obstacleOf(
      results.flatMap(({ error }) => error ?? []),
      remaining,
      blocked,
    );
  }

  #waitsItself({ key }: Deletable): boolean {
    const { target, heirs } = this.#run.services;
    return target.isHome && isRelease(key) && waitsToEnd(heirs.releases.get(storeKey(key)));
  }

  scope(): DeletionScope {
    const listed = [...this.#kept, ...this.#options.entries.map((entry) => this.#asListed(entry))];
    return { ...scopeOf(this.#run, this.#options, this.#kept), listed, left: this.#left };
  }

  /** What waits must not go with its owner either. */
  #asListed(entry: InventoryEntry): InventoryEntry {
    const { inventory } = this.#options;
    const isHeld = (this.#verdicts.get(keyString(entry))?.is ?? 'go') !== 'go';
    return isHeld ? { ...entry, kept: true } : (inventory.get(entry) ?? entry);
  }

  /** Decides which objects to delete, and records those that need no deletion. */
  async #decide(entries: readonly InventoryEntry[]): Promise<DeletionDecision[]> {
    const going = await this.holdBack(entries);
    const decisions = await decideDeletions(this.scope(), going);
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
    waiting: readonly Blocked[],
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
      isWaiting: errors.length + waiting.length === 0 && remaining.every((one) => this.#waitsItself(one)),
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
    this.#reportLeft(key, why);
    this.#left.push(entryKey(key));
    // Nothing is kept for a cluster-scoped object, and the event must not repeat.
    if (key.namespace === '') this.#drop(key);
  }

  /** An object that is handed over has had its event. */
  #reportLeft(key: ObjectKey, why: string): void {
    const { services, release } = this.#run;
    const { cause, inventory } = this.#options;
    if (inventory.get(key)?.handedOver === true) return;
    const message = `${describe(key)} ${LEFT_BEHIND[cause]}: ${why}`;
    report(services, release, { type: 'Warning', reason: 'LeftBehind', action: cause, message });
  }

  #drop(key: ObjectKey): void {
    const { cause, inventory } = this.#options;
    if (cause === 'Purge') inventory.purged(key);
    else inventory.drop(key);
  }
}
