import type { ConvoyKind } from '../../api/group.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { WorkQueue, type WorkQueueOptions } from '../../runtime/queue/workQueue.ts';
import { isRestoredByVelero } from '../../engine/objects/installed.ts';
import { awaitsStatusMs } from './restore.ts';
import {
  type Failure,
  type Reconciled,
  type Report,
  UnexpectedErrors,
  type UnexpectedServices,
} from './unexpected.ts';
import { UNEXPECTED_ERROR } from '../../api/conditions.ts';
import { storeKey } from '../../api/object.ts';
import { isEarlier, refuseNewerObject, StoredByNewer } from '../../engine/migrate/migrate.ts';
import { writeBack } from './writeBack.ts';

/** When an object is reconciled again without a change; never, if this is empty. Times are in milliseconds. */
export interface Requeue {
  /** Requeue with back-off: a failure may pass without any change. */
  retry?: boolean;
  /** With `retry`, replaces the back-off. */
  retryAfterMs?: number | undefined;
  /** Maximum time until the next reconcile, also with `retry`. */
  requeueAfterMs?: number | undefined;
  /** Nothing could be tried yet, so errors before and after this reconcile count as errors in a row. */
  isPostponed?: boolean;
}

/** What one reconcile gets from the loop. */
export interface ReconcileContext {
  key: string;
  signal: AbortSignal;
  /** The values of Secrets that the reconcile has seen, which the report of an error hides. */
  redaction: Redaction;
}

/** Puts the error into log, events and status. @returns undefined while the error is tolerated */
export type ReportError<T> = (
  details?: Pick<Failure<T>, 'summary' | 'statusOf'>,
) => Promise<Report<T> | undefined>;

/** What is special about the loop of one kind. */
export interface Reconciler<T> {
  concurrency: number;
  weightOf?: (key: string) => number;
  /** @returns undefined if the object is gone, or not ours */
  find: (key: string) => T | undefined | Promise<T | undefined>;
  forget?: (key: string) => void | Promise<void>;
  /** Whether the object comes from a backup; by default, if Velero has labelled it. */
  isRestored?: (object: T) => boolean;
  reconcile: (object: T, context: ReconcileContext) => Promise<Requeue>;
  /** Handles what `reconcile` has thrown. The object is retried with back-off. */
  failed: (object: T, error: unknown, report: ReportError<T>) => void | Promise<void>;
  /** Maximum time until that retry, in milliseconds. */
  retryWithinMs?: (error: unknown) => number | undefined;
}

/** The reconcile loop of any kind. Events add keys, one worker at a time handles a key, and namespaces take turns. */
export class ReconcileLoop<T extends Reconciled> {
  readonly #queue: WorkQueue;
  readonly #errors: UnexpectedErrors<T>;
  readonly #kind: ConvoyKind;
  readonly #services: UnexpectedServices;
  readonly #running = new Map<string, AbortController>();

  constructor(
    kind: ConvoyKind,
    services: UnexpectedServices,
    options: Pick<WorkQueueOptions, 'backoff' | 'hooks'>,
  ) {
    this.#kind = kind;
    this.#services = services;
    this.#errors = new UnexpectedErrors(kind, services);
    this.#queue = new WorkQueue({
      ...options,
      onHandlerError: (key, err) =>
        services.log.error({ [kind.toLowerCase()]: key, err }, 'the reconcile failed; retrying'),
      groupOf: (key) => key.slice(0, key.indexOf('/') + 1),
    });
  }

  /** Number of reconciles that are running. */
  get running(): number {
    return this.#running.size;
  }

  add(key: string, afterMs = 0): void {
    this.#queue.addAfter(key, afterMs);
  }

  /** Aborts the reconcile that is running for the key. The caller adds the key again. */
  supersede(key: string): void {
    this.#running.get(key)?.abort();
  }

  /** Runs until the signal aborts, which also aborts the running reconciles. */
  async run(reconciler: Reconciler<T>, signal: AbortSignal): Promise<void> {
    const { concurrency, weightOf = () => 1 } = reconciler;
    await this.#queue.run((key) => this.#process(reconciler, key, signal), { concurrency, weightOf, signal });
  }

  async #process(reconciler: Reconciler<T>, key: string, stopped: AbortSignal): Promise<void> {
    const object = await reconciler.find(key);
    if (object === undefined) {
      this.#errors.forget(key);
      await reconciler.forget?.(key);
      return;
    }
    const { isRestored = isRestoredByVelero } = reconciler;
    const waitMs = awaitsStatusMs(object, this.#services.now());
    if (waitMs > 0 && isRestored(object)) {
      this.#services.log.info(
        { [this.#kind.toLowerCase()]: key },
        `waiting for the restored status of ${key}`,
      );
      this.add(key, waitMs);
      return;
    }
    const superseded = new AbortController();
    const signal = AbortSignal.any([stopped, superseded.signal]);
    const redaction = new Redaction();
    this.#running.set(key, superseded);
    try {
      refuseNewerObject(object);
      const current = isEarlier(object.status)
        ? await writeBack(this.#services.home.client, this.#kind, object)
        : object;
      const next = await reconciler.reconcile(current, { key, signal, redaction });
      if (next.isPostponed !== true) this.#errors.forget(key);
      this.#requeue(key, next);
    } catch (error) {
      if (signal.aborted) return;
      if (error instanceof StoredByNewer) {
        this.#refuse(object, error);
        return;
      }
      const failure = { error, signal, redact: (text: string): string => redaction.apply(text) };
      await reconciler.failed(object, error, (details) =>
        this.#errors.report(object, { ...failure, ...details }),
      );
      this.#requeue(key, { retry: true, requeueAfterMs: reconciler.retryWithinMs?.(error) });
    } finally {
      this.#running.delete(key);
    }
  }

  /** Not even its status is written. */
  #refuse(object: T, { message }: StoredByNewer): void {
    const { log, events } = this.#services;
    log.error({ [this.#kind.toLowerCase()]: storeKey(object) }, message);
    events.record({
      regarding: object,
      type: 'Warning',
      reason: UNEXPECTED_ERROR,
      action: 'Reconcile',
      message,
    });
  }

  /** The only place that turns a result into the next reconcile. */
  #requeue(key: string, { retry, retryAfterMs, requeueAfterMs }: Requeue): void {
    if (retry !== true) this.#queue.forget(key);
    else if (retryAfterMs === undefined) this.#queue.addRateLimited(key);
    else this.#queue.addAfter(key, retryAfterMs);
    if (requeueAfterMs !== undefined) this.#queue.addAfter(key, requeueAfterMs);
  }
}
