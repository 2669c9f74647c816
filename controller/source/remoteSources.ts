import { mkdtemp, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import type { Remote, RemoteContent } from '../../source/remote/remote.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { hasPath } from '../../engine/source/pushes.ts';
import { FairSemaphore } from '../../runtime/queue/fairSemaphore.ts';
import { removeAbandoned, temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { timerMs, unlessAborted } from '../../runtime/time/clock.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import { Uses } from '../base/uses.ts';
import { Untrusted } from '../../source/verify/trust.ts';

export interface RemoteSourcesOptions {
  /** Where the servers may be. */
  networks: AllowedNetworks;
  /** Called for each Release that should read its source again: it has changed, or a slow fetch has ended. */
  wake: (release: string) => void;
  /** Called instead if only its interval is over. */
  onDue?: (release: string) => void;
  /** Called if the files of an earlier fetch cannot be deleted. */
  onLeftover: (error: unknown) => void;
}

/** The Release that reads a source, and how old the content may be. */
export interface Reader {
  /** Its key in the work queue. */
  release: string;
  /** What it needs the source for. */
  part?: string;
  namespace: string;
  /** The server is asked again after this time. */
  maxAgeMs: number;
  /** Id of a sync request: the server is asked again, since the request may follow a push. */
  request: string | undefined;
  /** What the last content did not have. The server is asked again, once for all that lack the same. */
  lacks?: string | undefined;
}

/** The content of a source, and why a newer one could not be fetched. */
export interface RemoteResult {
  content: RemoteContent;
  /** How long ago the server was last asked, and had this content. */
  ageMs: number;
  problem?: SourceError;
  /** `verify` has refused a newer version. So this content must not begin to be applied. */
  isSuperseded?: boolean;
}

/** A Release can read several sources, each under a name of its own: its key, a space, and the part. */
const releaseOf = (reader: string): string => reader.split(' ')[0] ?? '';

/** Begins the name of a reader that reads once, and is never woken. */
export const NOT_A_RELEASE = '?';

/** The Release that asked for a new revision is applied before all others that use the source. */
const HEAD_START_MS = 1_000;
/** Downloaded files that are kept (bytes). */
const MAX_DISK = 512 * 1024 * 1024;
/** A reconcile may still read the files of a revision that was replaced. */
const REPLACED_MS = 60_000;
/** After a failure, other Releases with the same source do not ask again so soon. */
const FAILED_MS = 10_000;
/** A signature is pushed after its artifact. So the server is asked this often, whatever the back-off of the Releases is. */
const UNSIGNED_MS = 20_000;
/** Sources that are fetched at the same time. */
const PLACES = 16;
const TIMEOUT_MS = 90_000;
/** A reconcile waits this long for a fetch, and is repeated when a longer one ends. So a slow server delays only its own Releases. */
const PATIENCE_MS = 3_000;

/** While a Release lacks something in a source, the server is asked so often. Longer than a fetch can take. */
const LACKING_MS = 120_000;

/** However many pushes there are, a source is fetched only so often. */
const PUSH_MS = 5_000;

/** Only once in a process: the folders with its id count as those of an earlier one. */
let cleaned: Promise<void> | undefined;

interface KnownSource {
  remote: Remote;
  /** The Releases that read it, and how old its content may be for each. */
  releases: Map<string, number>;
  /** Those that wait for a fetch. */
  asking: Set<string>;
  latest: { content: RemoteContent; folder: string } | undefined;
  /** When the last successful fetch began. */
  askedMs: number;
  running: Promise<void> | undefined;
  /** The error of the last fetch. */
  failure: { problem: SourceError; startedMs: number; endedMs: number } | undefined;
  /** Since the last successful fetch, `verify` has refused a version. An outage does not lift that. */
  isRefused?: boolean;
  /** Wakes a Release when the content becomes too old for it. */
  timer: NodeJS.Timeout | undefined;
  /** Whose turn its fetches take. */
  namespace: string;
  /** When the last fetch for a push began, and whether another one is to follow. */
  push: { atMs: number; isDue: boolean };
}

/**
 * Fetches sources from outside of the cluster. Releases with the same source, version and credentials share one fetch, and if it finds a
 * new revision for one of them, the others are woken.
 */
export class RemoteSources {
  readonly #options: RemoteSourcesOptions;
  readonly #known = new Map<string, KnownSource>();
  readonly #ofRelease = new Map<string, string>();
  readonly #parts = new Uses();
  /** The last request of each Release, and when it was first seen. */
  readonly #requests = new Map<string, { id: string; seenMs: number }>();
  /** When something was first found to be missing. */
  readonly #lacked = new LRUCache<string, number>({ max: 1_000 });
  readonly #semaphore = new FairSemaphore(PLACES);
  readonly #stopped = new AbortController();
  /** The folder of each fetch with its size. Those that were not used for the longest time are deleted first. */
  readonly #folders = new LRUCache<string, number>({
    maxSize: MAX_DISK,
    sizeCalculation: (bytes) => Math.max(bytes, 1),
    ttlAutopurge: true,
    ttl: 0,
    dispose: (_, folder) => void rm(folder, { recursive: true, force: true }).catch(this.#options.onLeftover),
  });
  #root: Promise<string> | undefined;

  constructor(options: RemoteSourcesOptions) {
    this.#options = {
      ...options,
      wake: (reader) => (reader.startsWith(NOT_A_RELEASE) ? undefined : options.wake(releaseOf(reader))),
    };
  }

  get networks(): AllowedNetworks {
    return this.#options.networks;
  }

  /**
   * Returns the latest content of a source; asks its server if the answer is too old for the reader.
   * @throws SourceError if there is no content
   * @throws ReconcileError if the fetch takes long
   */
  async read(remote: Remote, { part = '', ...given }: Reader, signal: AbortSignal): Promise<RemoteResult> {
    this.#parts.add(given.release, part);
    const maxAgeMs = Math.min(given.maxAgeMs, given.lacks === undefined ? Infinity : LACKING_MS);
    const reader = { ...given, maxAgeMs, release: `${given.release} ${part}` };
    const known = this.#follow(remote, reader);
    const requestedMs = this.#requestedAt(reader);
    const needsAnswer =
      reader.request !== undefined || (reader.lacks !== undefined && known.askedMs < requestedMs);
    while (!this.#isAnswered(known, reader, requestedMs)) {
      const running = known.running ?? this.#start(known, reader.namespace);
      const isLate = await this.#isLate(known, running, reader, signal);
      if (isLate && (known.latest === undefined || needsAnswer))
        throw new ReconcileError(`fetching ${remote.label}`, {
          reason: 'Progressing',
          resume: 'event',
          summary: 'The source is being read.',
        });
      // Drift is corrected with the last revision while a server does not answer.
      if (isLate) break;
      // Files that no Release reads are deleted at once, so each further fetch would be in vain.
      if (known.releases.size === 0) break;
    }
    const { latest, failure } = known;
    // Whoever requests a sync after a push must not be told that it was applied.
    const isUsable = !needsAnswer || failure === undefined;
    if (latest !== undefined && isUsable && this.#folders.has(latest.folder))
      return {
        content: latest.content,
        ageMs: performance.now() - known.askedMs,
        ...(failure && { problem: failure.problem, isSuperseded: known.isRefused === true }),
      };
    throw failure?.problem ?? new SourceError(`${remote.label} has no content`, { retryable: true });
  }

  /** Whether a source of the Release is being fetched for the first time. */
  isFetchingFor(release: string): boolean {
    return [...this.#parts.usedBy(release)].some((part) => {
      const known = this.#known.get(this.#ofRelease.get(`${release} ${part}`) ?? '');
      return known?.running !== undefined && (known.latest ?? known.failure) === undefined;
    });
  }

  /** Fetches the sources of a repository again, and wakes their Releases if there is news. */
  pushed(path: string): void {
    for (const known of this.#known.values())
      if (!known.push.isDue && hasPath(known.remote.label, path)) void this.#afterPush(known);
  }

  /** The same for the sources of one Release or set. */
  refresh(release: string): void {
    for (const known of this.#known.values())
      if (!known.push.isDue && [...known.releases.keys()].some((reader) => releaseOf(reader) === release))
        void this.#afterPush(known);
  }

  async #afterPush(known: KnownSource): Promise<void> {
    const { push, failure } = known;
    push.isDue = true;
    const pausedUntilMs = (failure?.endedMs ?? 0) + (failure?.problem.retryAfterMs ?? 0);
    const waitMs = Math.max(push.atMs + PUSH_MS, pausedUntilMs) - performance.now();
    if (waitMs > 0) await delay(waitMs, undefined, { ref: false });
    // A fetch that has begun before may not see the push.
    await known.running;
    known.push = { atMs: performance.now(), isDue: false };
    if (this.#stopped.signal.aborted || known.releases.size === 0) return;
    const before = known.latest?.content;
    await (known.running ?? this.#start(known, known.namespace));
    // After a failure, the Releases try again by themselves.
    if (known.latest?.content !== before || known.failure !== undefined || failure !== undefined)
      for (const release of known.releases.keys()) this.#options.wake(release);
  }

  /** Called for a Release that does not read its sources any more, or not for now. @param kept the parts that it still reads */
  forget(release: string, kept: ReadonlySet<string> = new Set()): void {
    for (const part of this.#parts.forget(release)) if (!kept.has(part)) this.#leave(`${release} ${part}`);
    for (const part of kept) this.#parts.add(release, part);
  }

  #leave(release: string): void {
    this.#requests.delete(release);
    const id = this.#ofRelease.get(release);
    const known = this.#known.get(id ?? '');
    this.#ofRelease.delete(release);
    if (id === undefined || known === undefined) return;
    known.releases.delete(release);
    if (known.releases.size > 0) return;
    this.#known.delete(id);
    clearTimeout(known.timer);
    if (known.latest !== undefined) this.#folders.delete(known.latest.folder);
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    for (const { timer } of this.#known.values()) clearTimeout(timer);
    await Promise.all(this.#running());
    if (this.#root !== undefined) await rm(await this.#root, { recursive: true, force: true });
  }

  #running(): Promise<void>[] {
    return [...this.#known.values()].flatMap(({ running }) => running ?? []);
  }

  #follow(remote: Remote, { release, maxAgeMs, namespace }: Reader): KnownSource {
    if (this.#ofRelease.get(release) !== remote.id) this.#leave(release);
    const known = this.#known.get(remote.id) ?? {
      remote,
      releases: new Map(),
      asking: new Set(),
      latest: undefined,
      askedMs: -Infinity,
      running: undefined,
      failure: undefined,
      timer: undefined,
      namespace,
      push: { atMs: -Infinity, isDue: false },
    };
    known.releases.set(release, maxAgeMs);
    this.#known.set(remote.id, known);
    this.#ofRelease.set(release, remote.id);
    return known;
  }

  /** When its last sync request, or what it lacks, was seen first: an older answer may not contain what was pushed before it. */
  #requestedAt({ release, request, lacks }: Reader): number {
    if (lacks !== undefined) {
      if (!this.#lacked.has(lacks)) this.#lacked.set(lacks, performance.now());
      return this.#lacked.get(lacks) ?? -Infinity;
    }
    const isNew = request !== undefined && this.#requests.get(release)?.id !== request;
    if (isNew) this.#requests.set(release, { id: request, seenMs: performance.now() });
    return this.#requests.get(release)?.seenMs ?? -Infinity;
  }

  #isAnswered({ askedMs, latest, failure }: KnownSource, { maxAgeMs }: Reader, requestedMs: number): boolean {
    const now = performance.now();
    // Not even a sync request ends a pause that the server has asked for.
    if (failure !== undefined && now - failure.endedMs < (failure.problem.retryAfterMs ?? 0)) return true;
    if (failure !== undefined) return failure.startedMs >= requestedMs && now - failure.endedMs < FAILED_MS;
    // Using the folder keeps it from being deleted.
    const hasFiles = latest !== undefined && this.#folders.get(latest.folder) !== undefined;
    return hasFiles && askedMs >= Math.max(requestedMs, now - maxAgeMs);
  }

  /** Waits for a fetch, but not too long: then the Release is woken at its end. */
  async #isLate(
    { asking }: KnownSource,
    done: Promise<void>,
    { release }: Reader,
    signal: AbortSignal,
  ): Promise<boolean> {
    asking.add(release);
    try {
      const patience = delay(PATIENCE_MS, true, { ref: false });
      const isLate = await unlessAborted(Promise.race([done.then(() => false), patience]), signal);
      if (isLate) void done.then(() => this.#options.wake(release));
      return isLate;
    } finally {
      asking.delete(release);
    }
  }

  #start(known: KnownSource, group: string): Promise<void> {
    const startedMs = performance.now();
    const { signal } = this.#stopped;
    known.running = this.#semaphore
      .run({ group, signal }, async () => {
        const limit = AbortSignal.timeout(TIMEOUT_MS);
        return await this.#fetch(known, AbortSignal.any([signal, limit]));
      })
      .then(
        (latest) => this.#learn(known, latest, startedMs),
        (error: unknown) => {
          const problem = problemOf(error, known.remote);
          known.failure = { problem, startedMs, endedMs: performance.now() };
          if (!(error instanceof Untrusted)) return;
          known.isRefused = true;
          this.#awaitSignature(known);
        },
      )
      .finally(() => (known.running = undefined));
    return known.running;
  }

  #learn(known: KnownSource, latest: NonNullable<KnownSource['latest']>, startedMs: number): void {
    const before = known.latest;
    known.askedMs = startedMs;
    known.failure = undefined;
    known.isRefused = false;
    known.latest = latest;
    this.#plan(known);
    // The last Release may have been deleted in the meantime.
    if (known.releases.size === 0) this.#folders.delete(latest.folder);
    if (before === undefined || before.content === latest.content) return;
    const size = this.#folders.get(before.folder);
    if (size !== undefined) this.#folders.set(before.folder, size, { ttl: REPLACED_MS });
    const others = [...known.releases.keys()].filter((release) => !known.asking.has(release));
    setTimeout(() => others.forEach((release) => this.#options.wake(release)), HEAD_START_MS).unref();
  }

  #awaitSignature(known: KnownSource): void {
    clearTimeout(known.timer);
    known.timer = setTimeout(() => void this.#afterPush(known), UNSIGNED_MS).unref();
  }

  #plan(known: KnownSource): void {
    clearTimeout(known.timer);
    const [first] = [...known.releases].sort(([, a], [, b]) => a - b);
    if (first === undefined) return;
    const [release, maxAgeMs] = first;
    const { wake, onDue = wake } = this.#options;
    known.timer = setTimeout(() => onDue(releaseOf(release)), timerMs(maxAgeMs)).unref();
  }

  async #fetch(
    { remote, latest }: KnownSource,
    signal: AbortSignal,
  ): Promise<NonNullable<KnownSource['latest']>> {
    this.#root ??= (cleaned ??= removeAbandoned()).then(temporaryFolder);
    const folder = await mkdtemp(join(await this.#root, 'fetch-'));
    const last = latest !== undefined && this.#folders.has(latest.folder) ? latest : undefined;
    let isKept = false;
    try {
      const { networks } = this.#options;
      const content = await remote.fetch({ last: last?.content, folder, networks, signal });
      if (last !== undefined && content === last.content) return last;
      this.#folders.set(folder, await sizeOf(content));
      isKept = true;
      return { content, folder };
    } finally {
      if (!isKept) await rm(folder, { recursive: true, force: true });
    }
  }
}

async function sizeOf({ archives }: RemoteContent): Promise<number> {
  const files = archives.flatMap(({ content }) => (typeof content === 'string' ? [stat(content)] : []));
  return (await Promise.all(files)).reduce((sum, { size }) => sum + size, 0);
}

/** Nothing tells when a server answers again or has what is missing, so every fetch is repeated. */
function problemOf(error: unknown, { label }: Remote): SourceError {
  const reason = error instanceof Error ? error.message : String(error);
  const message =
    error instanceof SourceError
      ? reason
      : `${label} cannot be fetched: ${/timeout/i.test(reason) ? `it took longer than ${TIMEOUT_MS / 1000}s` : reason}`;
  const retryAfterMs = error instanceof SourceError ? error.retryAfterMs : undefined;
  return new SourceError(message, { retryable: true, cause: error, retryAfterMs });
}
