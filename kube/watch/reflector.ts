import { type KubeObject, storeKey } from '../../api/object.ts';
import { type WatchEvent, type WatchScope, type KubeClient } from '../client.ts';
import { Backoff, type BackoffLimits } from '../../runtime/time/backoff.ts';
import { type Clock, pause, type Random, systemClock, unlessAborted } from '../../runtime/time/clock.ts';
import type { ApiResource } from '../resource.ts';
import { ApiError, ConnectionError, isGone, isRetryable } from '../transport/errors.ts';
import { BRIEF_WATCH_S, CatchUps } from './catchUp.ts';
import { ListCheck } from './listCheck.ts';
import { listAll, watchEvents, listWatchOf, type Exchange, type ListWatch } from './listWatch.ts';
import { mayBlameVersion, mustRelist, retryAfterMs, wasConnected } from './resume.ts';
import { isOlderVersion, IDLE_MS, idleMs, PAGE_MS, watchSeconds } from './watchTimes.ts';
import { ObjectStore, type ChangeHandler } from './store.ts';

/** A failure that the reflector has already handled. */
export interface ReflectorFault {
  during: 'list' | 'watch' | 'handler' | 'transform';
  error: unknown;
}

export interface ReflectorOptions<T> {
  /** Called for each fault. Must not throw. */
  onFault: (fault: ReflectorFault) => void;
  /**
   * Trims an object as soon as it arrives; must keep namespace, name, uid and resourceVersion. If it throws,
   * the original object is stored, because a missing object would look deleted.
   */
  transform?: (object: T) => T;
  /** Objects per page of a list; default: 500. */
  pageSize?: number;

  /**
   * Maximum time without an event, a bookmark, the end of a watch or a page of a list; default: 28 s
   * (watchTimes.ts).
   */
  idleMs?: number;
  /**
   * Number of open watches of this kind in the process. With many of them, each watch lasts longer
   * (watchTimes.ts); default: 1.
   */
  crowd?: () => number;
  /** Back-off after failures; default: 0.8 s to 30 s, as in client-go. */
  backoff?: BackoffLimits;
  clock?: Clock;
  random?: Random;
}

const DEFAULT_BACKOFF: BackoffLimits = { baseMs: 800, maxMs: 30_000 };
const BACKOFF_RESET_MS = 120_000;
/** A watch that ends earlier counts as a failure ("very short watch" in client-go). */
const SHORT_WATCH_MS = 1000;
/**
 * A watch that lasted at least this long resets the back-off, because reconnecting this rarely does not
 * burden the server.
 */
const STABLE_WATCH_MS = 5_000;
/** Cap the back-off while the server is unreachable, so that we reconnect soon after it returns. */
const MAX_UNREACHABLE_BACKOFF_MS = 8_000;
/**
 * Some servers always answer 500 for an old resourceVersion, so list again after this many failures in a row.
 */
const MAX_FAILED_RESUMES = 5;

/** Aborts a watch that has missed events, or may have. */
class MissedEvents extends Error {
  override name = 'MissedEvents';
}

/**
 * Mirrors one collection of an API server into a store and calls handlers for each change, with the
 * guarantees of the client-go reflector and shared informer: it lists, watches from the resourceVersion of
 * the list, resumes from the last resourceVersion after a disconnect, and lists again if that has expired.
 */
export class Reflector<T extends KubeObject> {
  #listWatch: ListWatch<T>;
  readonly #options: ReflectorOptions<T>;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #backoff: Backoff;
  readonly #catchUps: CatchUps;
  readonly #store = new ObjectStore<T>((error) => this.#failed('handler', error));
  readonly #synced = Promise.withResolvers<undefined>();
  readonly #first = Promise.withResolvers<undefined>();
  #fault: ReflectorFault | undefined;
  /** Where the next watch resumes; undefined before the first list and after a 410. */
  #resourceVersion: string | undefined;
  #failedResumes = 0;
  /** Aborts the current watch, or the pause before the next one. */
  #watching = new AbortController();
  #check: ListCheck | undefined;
  /** The mirror has missed events, so list again before the next watch. */
  #isOutdated = false;
  #hasSynced = false;
  #isRejected = false;
  #started = false;

  constructor(listWatch: ListWatch<T>, options: ReflectorOptions<T>) {
    this.#listWatch = listWatch;
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#random = options.random ?? Math.random;
    this.#catchUps = new CatchUps(this.#clock);
    this.#backoff = new Backoff(
      options.backoff ?? DEFAULT_BACKOFF,
      BACKOFF_RESET_MS,
      this.#clock,
      this.#random,
    );
    this.synced.then(this.#first.resolve, this.#first.reject);
    // Prevents an unhandled rejection if no caller waits for it.
    this.first.catch(() => undefined);
  }

  /**
   * Resolves when the first list is in the store and handlers have been called for it; rejects if `run` ends
   * before that.
   */
  get synced(): Promise<undefined> {
    return this.#synced.promise;
  }

  get hasSynced(): boolean {
    return this.#hasSynced;
  }

  /**
   * Whether the mirror is up to date: the first list is complete, and the server has not rejected the watch
   * since (missing rights, type removed).
   */
  get isFollowing(): boolean {
    return this.#hasSynced && !this.#isRejected;
  }

  /** Like `synced`, but until then it rejects with the error of the first fault, so that nobody waits for a list that is not allowed. */
  get first(): Promise<undefined> {
    return this.#hasSynced ? this.synced : this.#first.promise;
  }

  /** The last fault, unless the mirror is up to date. */
  get fault(): ReflectorFault | undefined {
    return this.isFollowing ? undefined : this.#fault;
  }

  /** Returns the last known state of an object by `storeKey` (`shop/web`). Do not modify it. */
  get(key: string): T | undefined {
    return this.#store.get(key);
  }

  /** Returns the last known state of all objects. */
  list(): T[] {
    return this.#store.list();
  }

  /** Adds a handler and immediately calls it for all existing objects. */
  addHandler(handler: ChangeHandler<T>): void {
    this.#store.addHandler(handler);
  }

  /** Like `addHandler`, with one function for additions, updates and deletions. */
  onChange(changed: (object: T) => void): void {
    this.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed });
  }

  /**
   * Checks the mirror against a list of metadata, after the watch has caught up with that list. If events
   * were missed, everything is listed again and handlers get the missed changes.
   * @returns the number of objects with missed events; 0 if another check is running
   * @throws ApiError, ConnectionError, IdleTimeoutError of the list; the reason of the signal
   */
  async verify(signal: AbortSignal): Promise<number> {
    if (this.#check !== undefined || !this.isFollowing) return 0;
    const metadataOnly: ListWatch<T> = {
      list: (options) => this.#listWatch.list({ ...options, metadataOnly: true }),
      watch: (options) => this.#listWatch.watch(options),
    };
    const { pageSize } = this.#options;
    const listed = await listAll(metadataOnly, { pageSize }, this.#exchange(signal));
    const check = new ListCheck(listed, this.#store.list());
    if (check.missed.size === 0) return 0;
    this.#check = check;
    try {
      check.note(undefined, this.#resourceVersion);
      await unlessAborted(check.caughtUp.promise, signal);
    } finally {
      this.#check = undefined;
    }
    if (check.missed.size > 0) this.#restart();
    return check.missed.size;
  }

  /**
   * Waits until the mirror has what happened before this call, which takes a second. It is for decisions that cannot be taken back: a
   * broken connection looks like a quiet one for half a minute.
   * @param what names the objects in the error
   * @throws ConnectionError if the server does not answer; the reason of the signal
   */
  async catchUp(what: string, signal: AbortSignal): Promise<void> {
    if (!this.#catchUps.areWanted) this.#watching.abort(new MissedEvents());
    await this.#catchUps.wait(what, signal);
  }

  /** Mirrors another collection from now on, and waits until that is listed. @throws as catchUp */
  async switchTo(listWatch: ListWatch<T>, what: string, signal: AbortSignal): Promise<void> {
    this.#listWatch = listWatch;
    this.#restart();
    await this.#catchUps.wait(what, signal);
  }

  /**
   * Mirrors the collection until `signal` aborts. Errors of the server, handlers and transforms are reported,
   * not thrown. Can only be called once.
   */
  async run(signal: AbortSignal): Promise<void> {
    if (this.#started) throw new Error('the reflector is already running');
    this.#started = true;
    while (!signal.aborted) {
      const waitMs = await this.#attempt(signal);
      this.#watching = new AbortController();
      if (waitMs > 0) await pause(this.#clock, waitMs, AbortSignal.any([signal, this.#watching.signal]));
    }
    this.#synced.reject(signal.reason);
  }

  /**
   * Runs one watch, and a list before it if necessary. Returns the delay before the next attempt, in
   * milliseconds.
   */
  async #attempt(signal: AbortSignal): Promise<number> {
    let began = Infinity;
    const listWatch = this.#listWatch;
    if (this.#isOutdated) this.#resourceVersion = undefined;
    this.#isOutdated = false;
    try {
      const from = this.#resourceVersion ?? (await this.#relist(signal));
      if (listWatch !== this.#listWatch) return 0;
      began = this.#clock.now();
      await (this.#catchUps.areWanted ? this.#watchBriefly(from, signal) : this.#watch(from, signal));
      return this.#clock.now() - began < SHORT_WATCH_MS ? this.#backoff.next() : 0;
    } catch (error) {
      if (error instanceof MissedEvents) return 0;
      if (wasConnected(error) && this.#clock.now() - began >= STABLE_WATCH_MS) this.#backoff.reset();
      return signal.aborted ? 0 : this.#recover(error);
    }
  }

  /** @returns the resourceVersion of the list */
  async #relist(signal: AbortSignal): Promise<string> {
    const caughtUp = this.#catchUps.begin();
    const pages = { pageSize: this.#options.pageSize, keep: (object: T) => this.#trim(object) };
    const { items, resourceVersion } = await listAll(this.#listWatch, pages, this.#exchange(signal));
    this.#store.replace(items);
    this.#resourceVersion = resourceVersion;
    this.#check?.replaced();
    this.#hasSynced = true;
    this.#isRejected = false;
    this.#synced.resolve(undefined);
    caughtUp();
    return resourceVersion;
  }

  /** If it is rejected, stays silent or ends early, a list takes its place. */
  async #watchBriefly(resourceVersion: string, signal: AbortSignal): Promise<void> {
    const [began, caughtUp] = [this.#clock.now(), this.#catchUps.begin()];
    try {
      await this.#watch(resourceVersion, signal, BRIEF_WATCH_S);
    } catch (error) {
      this.#isOutdated ||= !(error instanceof MissedEvents || isRetryable(error));
      throw error;
    }
    if (this.#clock.now() - began >= SHORT_WATCH_MS) caughtUp();
    else this.#isOutdated = true;
  }

  async #watch(resourceVersion: string, signal: AbortSignal, briefS?: number): Promise<void> {
    const seconds = briefS ?? watchSeconds(this.#random, this.#options.crowd?.());
    this.#watching = new AbortController();
    const either = AbortSignal.any([signal, this.#watching.signal]);
    const exchange = this.#exchange(either, Math.max(briefS === undefined ? IDLE_MS : 0, idleMs(seconds)));
    const options = { allowWatchBookmarks: true, timeoutSeconds: seconds, resourceVersion };
    for await (const event of watchEvents(this.#listWatch, options, exchange)) {
      this.#backoff.reset();
      this.#failedResumes = 0;
      this.#isRejected = false;
      this.#apply(event);
    }
  }

  /** Ignores events older than the last one: they are repetitions and could bring back deleted objects. */
  #apply({ type, object }: WatchEvent<T>): void {
    if (isOlderVersion(object.metadata.resourceVersion, this.#resourceVersion)) return;
    if (type === 'DELETED') this.#store.remove(this.#trim(object));
    else if (type !== 'BOOKMARK') this.#store.put(this.#trim(object));
    this.#resourceVersion = object.metadata.resourceVersion;
    this.#check?.note(type === 'BOOKMARK' ? undefined : storeKey(object.metadata), this.#resourceVersion);
  }

  /** Decides after a failure whether to list again, and returns the delay in milliseconds. */
  #recover(error: unknown): number {
    const during = this.#resourceVersion === undefined ? 'list' : 'watch';
    if (!isGone(error)) this.#failed(during, error);
    if (!isGone(error) && error instanceof ApiError && !isRetryable(error)) this.#isRejected = true;

    if (during === 'watch' && mayBlameVersion(error)) this.#failedResumes += 1;
    if (mustRelist(error) || this.#failedResumes >= MAX_FAILED_RESUMES) {
      this.#resourceVersion = undefined;
      this.#failedResumes = 0;
    }
    const waitMs = this.#backoff.next();
    return Math.max(
      error instanceof ConnectionError ? Math.min(waitMs, MAX_UNREACHABLE_BACKOFF_MS) : waitMs,
      retryAfterMs(error),
    );
  }

  /** Events still in flight are applied, but the next watch does not resume from them. */
  #restart(): void {
    this.#isOutdated = true;
    this.#watching.abort(new MissedEvents());
  }

  #trim(object: T): T {
    const { transform } = this.#options;
    if (transform === undefined) return object;
    try {
      return transform(object);
    } catch (error) {
      this.#failed('transform', error);
      return object;
    }
  }

  #failed(during: ReflectorFault['during'], error: unknown): void {
    this.#fault = { during, error };
    this.#first.reject(error);
    this.#options.onFault(this.#fault);
  }

  #exchange(signal: AbortSignal, limitMs = PAGE_MS): Exchange {
    return { clock: this.#clock, idleMs: this.#options.idleMs ?? limitMs, signal };
  }
}

/** Mirrors a kind, or the part of it in `scope`. */
export function reflectorOf<T extends KubeObject = KubeObject>(
  client: KubeClient,
  resource: ApiResource,
  { scope, ...options }: ReflectorOptions<T> & { scope?: WatchScope },
): Reflector<T> {
  return new Reflector(listWatchOf<T>(client, resource, scope), options);
}
