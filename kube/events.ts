import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { keyOf, keyString, type KubeObject } from '../api/object.ts';
import type { EventsV1EventSeries, Wire } from '../api/wire.ts';
import type { KubeClient } from './client.ts';
import { Budget } from '../runtime/queue/budget.ts';
import { builtIn } from './resource.ts';
import { microTime } from '../runtime/time/clock.ts';
import { isAlreadyExists, unlessGone } from './transport/errors.ts';

const EVENTS = builtIn('events.k8s.io', 'Event', 'events');

/** A Kubernetes Event to record about an object. */
export interface EventInput {
  regarding: KubeObject;
  type: 'Normal' | 'Warning';
  /** Machine-readable reason in CamelCase. */
  reason: string;
  /** What the controller did, in CamelCase. */
  action: string;
  /** Human-readable description. */
  message: string;
}

/** The component that reports the event. */
export interface Reporter {
  /** For example `convoy.kumodo.io/controller`. */
  controller: string;
  /** Name of the pod. */
  instance: string;
}

/** Length limits of events.k8s.io/v1 (kubernetes/pkg/apis/core/validation/events.go). */
const LIMITS = { note: 1024, reason: 128, action: 128, instance: 128, name: 253 };

/** Length of a dot and a hexadecimal timestamp. */
const SUFFIX_LENGTH = 24;

/**
 * Truncates the message to the limit of the API server. Messages that differ only after that count as the
 * same.
 */
function noteOf(message: string): string {
  return clipBytes(message, LIMITS.note);
}

/** Builds a new Event. `unique` makes its name unique among the Events of the same object. */
function eventBody(input: EventInput, reporter: Reporter, at: Date, unique: string): KubeObject {
  const { regarding, type } = input;
  const namespace = regarding.metadata.namespace ?? 'default';
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { name: eventName(regarding.metadata.name, unique), namespace },
    eventTime: microTime(at),
    type,
    reason: clipBytes(input.reason, LIMITS.reason),
    action: clipBytes(input.action, LIMITS.action),
    note: noteOf(input.message),
    regarding: reference(regarding),
    reportingController: reporter.controller,
    reportingInstance: clipBytes(reporter.instance, LIMITS.instance),
  };
}

/** Patch that turns an Event into a series or updates its count. */
function seriesPatch(count: number, last: Date): { series: Wire<EventsV1EventSeries> } {
  return { series: { count, lastObservedTime: microTime(last) } };
}

function reference({ apiVersion, kind, metadata }: KubeObject): object {
  const { name, namespace, uid, resourceVersion } = metadata;
  return { apiVersion, kind, name, namespace, uid, resourceVersion };
}

/** Some kinds allow names (RBAC: colons, upper case) that are invalid for an Event. */
function eventName(name: string, unique: string): string {
  const allowed = name
    .toLowerCase()
    .replaceAll(/[^a-z0-9.-]/g, '-')
    .slice(0, LIMITS.name - SUFFIX_LENGTH);
  const labels = allowed.split('.').map((label) => label.replaceAll(/^-+|-+$/g, ''));
  return [...labels.filter((label) => label !== ''), unique].join('.');
}

function clipBytes(text: string, limit: number): string {
  if (Buffer.byteLength(text) <= limit) return text;
  const ellipsis = '…';
  const room = Buffer.from(text).subarray(0, limit - Buffer.byteLength(ellipsis));
  // Remove U+FFFD, which is what a truncated character decodes to.
  return room.toString('utf8').replace(/\uFFFD+$/, '') + ellipsis;
}

export interface EventRecorderOptions {
  client: KubeClient;
  reporter: Reporter;
  /** Milliseconds since the epoch. */
  now?: () => number;
  /** Called if an event could not be written; the write is not retried. */
  onError?: (error: unknown, event: EventInput) => void;
  /** Maximum length of the queue; further events are dropped. */
  maxQueued?: number;
  /** Number of events per object before `perMinute` applies. */
  burst?: number;
  perMinute?: number;
}

interface Series {
  input: EventInput;
  count: number;
  /** The count of the last write, successful or not. */
  sentCount: number;
  first: number;
  last: number;
  sentAt: number;
  queued: boolean;
  /** The Event in the cluster; undefined before the first successful write. */
  written: { namespace: string; name: string } | undefined;
}

/** After this time without a repetition, the next occurrence starts a new Event (finishTime in client-go). */
const SERIES_ENDS_MS = 6 * 60_000;

/** Minimum time between two updates of the same series; flush() writes the rest. */
const SERIES_UPDATE_MS = 30_000;

const MAX_SERIES = 4096;

/** Further events that are written at once when the program ends. */
const AT_THE_END = 4;

/** How long a caller waits for an event: slow events must not hold back a status. */
const WRITE_ONCE_MS = 5000;

/**
 * Writes events.k8s.io/v1 Events in the background, one at a time and in order. Repeated events increase the
 * count of the same Event. Never throws into the caller, because losing an event must not fail a reconcile.
 */
export class EventRecorder {
  readonly #options: Required<EventRecorderOptions>;
  readonly #budget: Budget;
  readonly #series = new LRUCache<string, Series>({ maxSize: MAX_SERIES, sizeCalculation: () => 1 });
  readonly #queue: Series[] = [];

  readonly #closed = new AbortController();
  #working: Promise<void> | undefined;
  #names = 0;

  constructor(options: EventRecorderOptions) {
    const ignore = (): void => undefined;
    this.#options = { now: Date.now, onError: ignore, maxQueued: 1000, burst: 25, perMinute: 12, ...options };
    this.#budget = new Budget(this.#options, MAX_SERIES);
  }

  /** Queues an event and returns immediately. */
  record(input: EventInput): void {
    const now = this.#options.now();
    const key = seriesKey(input);
    const known = this.#series.get(key);
    if (known !== undefined && now - known.last < SERIES_ENDS_MS) this.#increaseCount(known, now);
    else this.#startSeries(key, input, now);
  }

  /**
   * Writes an event ahead of the queue, and resolves when it is written or has failed. Its name follows from its content, so a
   * program that starts again does not repeat it.
   * @param occasion distinguishes events that have the same text
   */
  async writeOnce(input: EventInput, occasion: string): Promise<void> {
    const { client, reporter, now, onError } = this.#options;
    const unique = hash('sha256', seriesKey(input) + occasion).slice(0, 16);
    const signal = AbortSignal.any([this.#closed.signal, AbortSignal.timeout(WRITE_ONCE_MS)]);
    try {
      await client.create(EVENTS, eventBody(input, reporter, new Date(now()), unique), { signal });
    } catch (error) {
      if (!isAlreadyExists(error)) onError(error, input);
    }
  }

  /** Resolves when all recorded events, including counts, have been written or have failed. */
  async flush(): Promise<void> {
    this.#series.rforEach((series) => {
      if (series.count > series.sentCount) this.#enqueue(series);
    });
    while (this.#working !== undefined) await this.#working;
  }

  /** Writes what is recorded, but for at most `limitMs`: an overloaded API server must not keep the program from ending. */
  async close(limitMs: number): Promise<void> {
    const limit = setTimeout(() => this.#closed.abort(new Error('the program ends')), limitMs);
    // Each has its time, so the last ones need not wait for each other.
    const others = Array.from({ length: Math.min(this.#queue.length, AT_THE_END) }, () => this.#work());
    await Promise.all([this.flush(), ...others]);
    clearTimeout(limit);
  }

  #startSeries(key: string, input: EventInput, now: number): void {
    if (this.#queue.length >= this.#options.maxQueued) return;
    // Many normal events must not use up what a warning needs.
    if (!this.#budget.take(`${input.type} ${objectKey(input.regarding)}`, now)) return;
    const { apiVersion, kind } = input.regarding;
    const { annotations: _a, labels: _l, managedFields: _m, ...metadata } = input.regarding.metadata;
    const series = {
      // A series lasts, and would keep each version of the whole object in memory.
      input: { ...input, regarding: { apiVersion, kind, metadata } },
      count: 1,
      sentCount: 0,
      first: now,
      last: now,
      sentAt: -Infinity,
      queued: false,
      written: undefined,
    };
    this.#series.set(key, series);
    this.#enqueue(series);
  }

  #increaseCount(series: Series, now: number): void {
    series.count++;
    series.last = now;
    if (now - series.sentAt >= SERIES_UPDATE_MS) this.#enqueue(series);
  }

  #enqueue(series: Series): void {
    if (series.queued) return;
    series.queued = true;
    this.#queue.push(series);
    this.#working ??= this.#work().finally(() => (this.#working = undefined));
  }

  async #work(): Promise<void> {
    for (let series = this.#queue.shift(); series !== undefined; series = this.#queue.shift()) {
      series.queued = false;
      const count = series.count;
      series.sentCount = count;
      series.sentAt = this.#options.now();
      try {
        await this.#write(series, count);
      } catch (error) {
        this.#options.onError(error, series.input);
      }
    }
  }

  async #write(series: Series, count: number): Promise<void> {
    if (series.written !== undefined && (await this.#updated(series.written, series, count))) return;
    const { client, reporter } = this.#options;
    const body = eventBody(series.input, reporter, new Date(series.first), this.#uniqueSuffix(series.first));
    const event: KubeObject = count === 1 ? body : { ...body, ...seriesPatch(count, new Date(series.last)) };
    const { metadata } = await client.create(EVENTS, event, { signal: this.#closed.signal });
    series.written = { name: metadata.name, namespace: metadata.namespace ?? 'default' };
  }

  /** Returns false if the Event no longer exists: by default the API server deletes Events after an hour. */
  async #updated(at: { namespace: string; name: string }, series: Series, count: number): Promise<boolean> {
    const patch = { type: 'merge', patch: seriesPatch(count, new Date(series.last)) } as const;
    const { signal } = this.#closed;
    return (await this.#options.client.patch(EVENTS, at, patch, { signal }).catch(unlessGone)) !== undefined;
  }

  /**
   * Like client-go, names Events after the time in hexadecimal; a counter replaces the nanoseconds, which
   * this clock lacks.
   */
  #uniqueSuffix(at: number): string {
    this.#names = (this.#names + 1) % 1_000_000;
    return (BigInt(Math.trunc(at)) * 1_000_000n + BigInt(this.#names)).toString(16);
  }
}

function objectKey(object: KubeObject): string {
  return `${keyString(keyOf(object))}|${object.metadata.uid ?? ''}`;
}

function seriesKey({ regarding, type, reason, action, message }: EventInput): string {
  return JSON.stringify([objectKey(regarding), type, reason, action, noteOf(message)]);
}
