// Sends the requests of a deletion, waits for their effect, and says what blocks. deleter.ts decides which objects may go.
//
// Example: three objects are deleted, and one has a finalizer that stays. After a while, the blocker names that finalizer, and a watch
// reconciles the Release when the object is gone.
import pMap from 'p-map';
import { DELETE_DATA, TAKEN_BACK } from '../../../api/annotations.ts';
import { describe, storeKey } from '../../../api/object.ts';
import { type ApplyError, applyErrorLines, applyErrorOf } from '../../../apply/object/applyError.ts';
import { CONCURRENCY, partition } from '../../../apply/cluster/cluster.ts';
import type { DeletionDecision, DeletionScope } from '../../../apply/delete/scope.ts';
import { freeClaims } from '../../../apply/delete/mountedClaims.ts';
import { awaitChange, awaitGone, blockers } from '../../../apply/live/awaitDeletion.ts';
import type { Deletable } from '../../../apply/live/liveObjects.ts';
import { isRelease } from '../../../engine/plan/deletion.ts';
import { deletesData } from '../../../engine/prune/confirmation.ts';
import { isConflict, unlessGone } from '../../../kube/transport/errors.ts';
import { waitsToEnd } from '../owners/nextOwners.ts';
import type { DeletionRun, Removed } from './deletionScope.ts';
import type { DeletionRecord } from './deletionRecord.ts';

/** What blocks a deletion. */
export interface Blocker {
  message: string;
  /** `event`: a watch reports when it is deleted; `retry`: nothing reports it, so the deletion is retried. */
  resume: 'event' | 'retry';
  /** When to look again at the latest, in milliseconds since the epoch. */
  dueAt?: number | undefined;
  /** The deleting identity lacks a right. */
  isDenied?: boolean;
  /** Missing rights are all that blocks. */
  isOnlyDenied?: boolean;
  /** Nothing has failed: all that blocks is a wait, such as a grace period. */
  isWaiting?: boolean;
  /** Retrying cannot help. */
  isForGood?: boolean;
}

type Blocked = Extract<DeletionDecision, { action: 'wait' }>;

interface RequestOptions extends Pick<Removed, 'goingBack'> {
  /** How long to wait until the objects are gone (ms). */
  waitMs: number;
  scope: () => DeletionScope;
}

export class DeleteRequests {
  readonly #run: DeletionRun;
  readonly #record: DeletionRecord;
  readonly #options: RequestOptions;

  constructor(run: DeletionRun, record: DeletionRecord, options: RequestOptions) {
    this.#run = run;
    this.#record = record;
    this.#options = options;
  }

  /** Carries out decisions. An object that has to wait becomes the blocker. */
  async carryOut(decisions: readonly DeletionDecision[]): Promise<Blocker | undefined> {
    return await this.deleteAll(
      decisions.flatMap((decision) => (decision.action === 'delete' ? [decision.target] : [])),
      decisions.filter((decision) => decision.action === 'wait'),
    );
  }

  /** Deletes objects side by side, and waits for a while until they are gone. */
  async deleteAll(targets: readonly Deletable[], blocked: readonly Blocked[]): Promise<Blocker | undefined> {
    const { services, signal } = this.#run;
    const results = await pMap(targets, (target) => this.send(target), { concurrency: CONCURRENCY });
    const going = results.flatMap(({ going: target }) => target ?? []);
    await freeClaims(
      this.#options.scope(),
      going.map(({ key }) => key),
    );
    const limit = AbortSignal.any([signal, AbortSignal.timeout(this.#options.waitMs)]);
    const [waitingReleases, others] = partition(going, (target) => this.#isWaitingRelease(target));
    const remaining = [...waitingReleases, ...(await awaitGone(services.target, others, limit))];
    signal.throwIfAborted();
    for (const target of going) if (!remaining.includes(target)) this.#record.deleted(target.key);
    return this.#blockerOf(
      results.flatMap(({ error }) => error ?? []),
      remaining,
      blocked,
    );
  }

  /** Whether it is a Release whose own deletion waits, which can take hours. */
  #isWaitingRelease({ key }: Deletable): boolean {
    const { target, nextOwners } = this.#run.services;
    return target.isHome && isRelease(key) && waitsToEnd(nextOwners.releases.get(storeKey(key)));
  }

  /**
   * Deletes with the UID that was seen, so that an object that was created again meanwhile is kept.
   * @returns `going` if the object still exists, as with a finalizer; neither field if it is gone
   */
  async send(target: Deletable): Promise<{ going?: Deletable; error?: ApplyError }> {
    const { services, signal } = this.#run;
    const { key, resource, live } = target;
    const { uid, deletionTimestamp } = live.metadata;
    if (deletionTimestamp !== undefined) return { going: target };
    try {
      await this.#annotateChild(target);
      const options = { uid, propagationPolicy: 'Background', signal } as const;
      const rest = await services.target.client.delete(resource, key, options).catch(unlessGone);
      if (rest !== undefined) return { going: { ...target, live: rest } };
      this.#record.deleted(key);
      return {};
    } catch (error) {
      signal.throwIfAborted();

      if (isConflict(error) && (await this.#isCreatedAgain(target))) {
        this.#record.leave(key, 'another user deleted it and created it again');
        return {};
      }
      return { error: applyErrorOf(key, error, { sent: live }) };
    }
  }

  /** A Release deletes its objects itself, so it has to know if a rollback deletes it, or `delete --with-data`. */
  async #annotateChild({ key, resource, live }: Deletable): Promise<void> {
    const { services, release, signal } = this.#run;
    const { goingBack } = this.#options;
    const withData = deletesData(release);
    if ((goingBack === undefined && !withData) || !isRelease(key)) return;
    const annotations = { [TAKEN_BACK]: goingBack, [DELETE_DATA]: withData ? live.metadata.uid : undefined };
    const patch = { metadata: { annotations } };
    await services.target.client.patch(resource, key, { type: 'merge', patch }, { signal }).catch(unlessGone);
  }

  /** Reads the object again, because a conflict alone is no proof: webhooks and Namespaces answer with it, too. */
  async #isCreatedAgain({ key, resource, live }: Deletable): Promise<boolean> {
    const { services, signal } = this.#run;
    const now = await services.target.client.get(resource, key, { signal }).catch(unlessGone);
    return now !== undefined && now.metadata.uid !== live.metadata.uid;
  }

  #blockerOf(
    errors: readonly ApplyError[],
    remaining: readonly Deletable[],
    waiting: readonly Blocked[],
  ): Blocker | undefined {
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
      isWaiting:
        errors.length + waiting.length === 0 && remaining.every((one) => this.#isWaitingRelease(one)),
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
}
