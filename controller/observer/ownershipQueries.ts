import { SET_LABEL } from '../../api/annotations.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import type { Relative } from '../../engine/prune/snapshot.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { unlessAborted, within } from '../../runtime/time/clock.ts';
import { UnreadChanges } from './unreadChanges.ts';

/** What one round of asking has found. */
export interface QueryResult {
  relatives: readonly Relative[];
  /** The keys of the objects that it is about. */
  asked: ReadonlySet<string>;
  /** `namespace/name` of the Releases and sets whose changes can change the answers. */
  awaited: ReadonlySet<string>;
}

/** How long a reconcile waits for the first round about a change, and for each further one (ms). */
const FIRST_MS = 10_000;
const FURTHER_MS = 1_000;
/** An answer that no reconcile has taken in this time is too old (ms). */
const VALID_MS = 30_000;
/** Changes of other Releases that come faster share a round (ms). */
const APART_MS = 300;

interface OwnershipQuery {
  /** The change that it is about. */
  changeId: string;
  awaited: ReadonlySet<string>;
  open?: Open | undefined;
}

/** A round that no reconcile has taken yet. */
interface Open {
  result: Promise<QueryResult>;
  stop: AbortController;
  endedMs?: number;
  /** The Releases and sets that have changed since it began. */
  changed: Set<string>;
}

/**
 * The questions of Releases to their neighbors, whether these want objects that are about to be deleted. A round goes on beside the
 * reconciles of its Release, so that a slow neighbor holds nothing else up.
 */
export class OwnershipQueries {
  /** The changes of specs and sources in this shard. After a start, each may have changed. */
  readonly unread = new UnreadChanges();
  /** How long an object waits for an answer. */
  readonly limitMs: number;
  readonly #wake: (release: string, delayMs?: number) => void;
  readonly #ownershipQueries = new Map<string, OwnershipQuery>();

  constructor(
    releases: Pick<Reflector<Release>, 'addHandler'>,
    { wake, limitMs }: { wake: (release: string, delayMs?: number) => void; limitMs: number },
  ) {
    this.#wake = wake;
    this.limitMs = limitMs;
    const changed = (release: Release): void => this.#changed(release);
    releases.addHandler({
      onAdd: changed,
      onDelete: changed,
      onUpdate: (release, before) => {
        if (this.#ownershipQueries.size > 0 && factsOf(release) !== factsOf(before)) changed(release);
      },
    });
  }

  /**
   * Takes the result of a round, and starts one if none is open.
   * @param changeId identifies the change; a round about another one is ended
   * @returns undefined if the round takes long; the Release is woken at its end
   * @throws what the round throws; the reason of the signal
   */
  async ask(
    key: string,
    changeId: string,
    start: (signal: AbortSignal) => Promise<QueryResult>,
    signal: AbortSignal,
  ): Promise<QueryResult | undefined> {
    const isFirst = this.#ownershipQueries.get(key)?.changeId !== changeId;
    if (isFirst) this.forget(key);
    const query = this.#ownershipQueries.getOrInsertComputed(key, () => ({ changeId, awaited: new Set() }));
    if (performance.now() - (query.open?.endedMs ?? Infinity) > VALID_MS) query.open = undefined;
    // Without a wait so far, the Release expects to end its prune in this reconcile.
    const patienceMs = query.open === undefined && query.awaited.size === 0 ? FIRST_MS : FURTHER_MS;
    const open = (query.open ??= opened(start));
    const ended = Promise.allSettled([open.result]).then(() => (open.endedMs ??= performance.now()));
    if (!(await unlessAborted(within(ended, patienceMs), signal))) {
      void ended.then(() => (open.stop.signal.aborted ? undefined : this.#wake(key)));
      return undefined;
    }
    query.open = undefined;
    const result = await open.result;
    query.awaited = result.awaited;
    if (result.awaited.size === 0) this.#ownershipQueries.delete(key);
    else if ([...result.awaited].some((name) => open.changed.has(name))) this.#wake(key, APART_MS);
    return result;
  }

  /** Ends the question of a Release that has nothing to delete, or is gone. */
  forget(key: string): void {
    this.#ownershipQueries.get(key)?.open?.stop.abort();
    this.#ownershipQueries.delete(key);
  }

  stop(): void {
    for (const key of this.#ownershipQueries.keys()) this.forget(key);
  }

  #changed(release: Release): void {
    const set = release.metadata.labels?.[SET_LABEL];
    const names = [
      storeKey(release),
      ...(set === undefined ? [] : [storeKey({ ...release.metadata, name: set })]),
    ];
    for (const [key, { open, awaited }] of this.#ownershipQueries) {
      if (open !== undefined) for (const name of names) open.changed.add(name);
      else if (names.some((name) => awaited.has(name))) this.#wake(key, APART_MS);
    }
  }
}

function opened(start: (signal: AbortSignal) => Promise<QueryResult>): Open {
  const stop = new AbortController();
  return { result: start(stop.signal), stop, changed: new Set() };
}

/** All that an answer depends on. */
function factsOf({ metadata, status = {} }: Release): string {
  const { source, inputs, inventory, awaited, attempt } = status;
  const wanted = wantedVersion(status);
  const applied = appliedVersion(status);
  return JSON.stringify([
    metadata.generation,
    metadata.labels,
    source,
    inputs,
    wanted,
    applied,
    inventory,
    awaited,
    attempt?.kind,
  ]);
}
