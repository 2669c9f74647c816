import { UNEXPECTED_ERROR } from '../../api/conditions.ts';
import { type ConvoyKind, FIELD_MANAGER, GROUP, RESOURCES } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Condition } from '../../api/release.ts';
import { conditionOf, timestamp, withCondition } from '../../engine/status/conditions.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { EventRecorder } from '../../kube/events.ts';
import { findLive } from '../../kube/find.ts';
import { isConflict, isRetryable, isUnserved } from '../../kube/transport/errors.ts';
import type { Log } from '../../runtime/program/log.ts';
import type { Metrics } from './metrics.ts';

/** Errors in a row that are tolerated, if the next try may succeed. With back-off they take about 3 seconds, and conflicts a minute. */
const TOLERATED = { temporary: 4, conflict: 8 };

export interface Reconciled extends KubeObject {
  status?: { conditions?: Condition[]; format?: number };
}

export interface UnexpectedServices {
  home: { client: KubeClient };
  events: Pick<EventRecorder, 'record'>;
  metrics: Pick<Metrics, 'unexpectedErrors'>;
  log: Log;
  now: () => Date;
  lease: string;
}

/** What a loop adds to the report of an error. */
export interface Failure<T> {
  error: unknown;
  signal: AbortSignal;
  /** The sentence with which the message begins. */
  summary?: string;
  /** Removes the values of Secrets from a text. */
  redact: (text: string) => string;
  /** More fields for the status. */
  statusOf?: (current: T, message: string) => object;
}

/** What was reported, and the object if its status was written. */
export interface Report<T> {
  message: string;
  written?: T;
}

/**
 * Reports the errors that end a reconcile of one kind and that no step has turned into a status: otherwise the object would keep
 * its last status, which may say that it is ready. The loop retries with back-off, and its next status replaces the report.
 */
export class UnexpectedErrors<T extends Reconciled> {
  readonly #kind: ConvoyKind;
  readonly #services: UnexpectedServices;
  readonly #inRow = new Map<string, number>();

  constructor(kind: ConvoyKind, services: UnexpectedServices) {
    this.#kind = kind;
    this.#services = services;
  }

  /** Call this if a reconcile has ended without an error, or the object is gone. @param key `namespace/name` */
  forget(key: string): void {
    this.#inRow.delete(key);
  }

  /**
   * Logs and counts the error, records an event, and sets Ready to False. It never throws.
   * @returns undefined if the error is still tolerated
   */
  async report(object: T, failure: Failure<T>): Promise<Report<T> | undefined> {
    const { log, metrics, events } = this.#services;
    const { error, signal, summary, redact } = failure;
    const key = storeKey(object);
    const about = { [this.#kind.toLowerCase()]: key };
    const inRow = (this.#inRow.get(key) ?? 0) + 1;
    this.#inRow.set(key, inRow);
    const isTolerated = inRow <= toleratedFor(error);
    // After a conflict, the object has changed since it was read, and its watch event is on the way.
    if (!isTolerated || !isConflict(error))
      log.error({ ...about, err: loggable(error, redact) }, 'the reconcile failed; retrying');
    if (isTolerated) return undefined;

    metrics.unexpectedErrors.inc({ kind: this.#kind });
    const what = missingCrdIn(error) ?? redact(String(error));
    const message = summary === undefined ? what : `${summary}\n${what}`;
    if (conditionOf(object.status?.conditions, 'Ready')?.message !== message)
      events.record({
        regarding: object,
        type: 'Warning',
        reason: UNEXPECTED_ERROR,
        action: 'Reconcile',
        message,
      });
    try {
      const written = await this.#write(object, message, failure);
      return written === undefined ? { message } : { message, written };
    } catch (refusal) {
      if (!signal.aborted)
        log.warn({ ...about, err: loggable(refusal, redact) }, 'writing the error into the status failed');
      return { message };
    }
  }

  /** Sends a merge patch of a few fields, since computing or applying the whole status may be what has failed. */
  async #write(object: T, message: string, { signal, statusOf }: Failure<T>): Promise<T | undefined> {
    const { home, now, lease } = this.#services;
    const resource = RESOURCES[this.#kind];
    const { name, namespace = '', uid, generation = 0 } = object.metadata;
    const current = await findLive<T>(home.client, resource, { namespace, name }, { signal });
    // The error says nothing about a newer spec.
    if (current?.metadata.uid !== uid || current?.metadata.generation !== generation) return undefined;
    const ready = { status: 'False', reason: UNEXPECTED_ERROR, message } as const;
    const context = { now: timestamp(now()), generation };
    const status = {
      lease,
      ...statusOf?.(current, message),
      observedGeneration: generation,
      conditions: withCondition(current.status?.conditions ?? [], 'Ready', ready, context),
    };
    const patch = { metadata: { resourceVersion: current.metadata.resourceVersion }, status };
    const options = { fieldManager: FIELD_MANAGER, subresource: 'status', signal } as const;
    return await home.client.patch<T>(resource, { namespace, name }, { type: 'merge', patch }, options);
  }
}

/** A restore of namespaces brings only the CRDs of which they had objects. */
function missingCrdIn(error: unknown): string | undefined {
  if (!isUnserved(error)) return undefined;
  const [, group, plural] = /\/apis\/([^/]+)\/[^/]+\/(?:namespaces\/[^/]+\/)?(\w+)/.exec(error.request) ?? [];
  return group === GROUP
    ? `the cluster lacks the CRD ${plural ?? ''}.${GROUP}, as after a restore – to install it: kubectl convoy upgrade`
    : undefined;
}

function toleratedFor(error: unknown): number {
  return isConflict(error) ? TOLERATED.conflict : isRetryable(error) ? TOLERATED.temporary : 0;
}

function loggable(error: unknown, redact: (text: string) => string): object {
  if (!(error instanceof Error)) return { message: redact(String(error)) };
  return { type: error.name, message: redact(error.message), stack: redact(error.stack ?? '') };
}
