import type { KubeObject } from '../../api/object.ts';
import type { KubeClient } from '../client.ts';
import type { ApiResource } from '../resource.ts';
import { Backoff } from '../../runtime/time/backoff.ts';
import { pause, systemClock } from '../../runtime/time/clock.ts';
import { isGone, isRetryable, unlessGone } from '../transport/errors.ts';
import { IdleTimeoutError } from '../transport/watchdog.ts';
import { listWatchOf, watchEvents } from './listWatch.ts';
import { isOlderVersion, IDLE_MS, watchSeconds } from './watchTimes.ts';

export interface Follow {
  client: KubeClient;
  resource: ApiResource;
  /** Omit for cluster-scoped kinds. */
  namespace?: string;
  /** Narrows the watch if the objects are known in advance. */
  fieldSelector?: string;
  /** Names of the objects to follow. The list may change; when it is empty, `followObjects` returns. */
  names: () => string[];
  /** Called with each state of a followed object; undefined if it does not exist. */
  seen: (name: string, object: KubeObject | undefined) => void;
  /** Start the watch from this resourceVersion instead of reading the objects first. */
  resourceVersion?: string;
  signal: AbortSignal;
}

const LIMITS = { baseMs: 100, maxMs: 10_000 };
const BACKOFF_RESETS_MS = 120_000;

/**
 * Follows a few objects of one type by name, without a cache of the whole type: reads each object, then
 * watches from the oldest resourceVersion seen, so that no change is missed. Restarts when the watch ends.
 * Returns when `names` is empty or the signal aborts.
 * @throws errors that a retry cannot fix
 */
export async function followObjects(follow: Follow): Promise<void> {
  const backoff = new Backoff(LIMITS, BACKOFF_RESETS_MS, systemClock, Math.random);
  let resourceVersion = follow.resourceVersion;
  while (!isEnded(follow)) {
    try {
      resourceVersion ??= await look(follow);
      if (resourceVersion !== undefined) resourceVersion = await watchFrom(follow, resourceVersion);
    } catch (error) {
      if (!isEnded(follow) && !isTransient(error)) throw error;
      resourceVersion = undefined;
      await pause(systemClock, backoff.next(), follow.signal);
    }
  }
}

function isTransient(error: unknown): boolean {
  return isGone(error) || isRetryable(error) || error instanceof IdleTimeoutError;
}

function isEnded({ signal, names }: Follow): boolean {
  return signal.aborted || names().length === 0;
}

/**
 * Reads the objects and returns the oldest resourceVersion. If none exists, returns the resourceVersion of a
 * list and reads the objects again, so that a creation in between is not missed.
 */
async function look(follow: Follow): Promise<string | undefined> {
  const { client, resource, namespace, signal } = follow;
  const versions = await Promise.all(follow.names().map((name) => lookAt(follow, name)));
  if (versions.every((version) => version === undefined) && !isEnded(follow)) {
    const scope = namespace === undefined ? {} : { namespace };
    const { resourceVersion } = await client.list(resource, { ...scope, limit: 1, signal });
    await Promise.all(follow.names().map((name) => lookAt(follow, name)));
    return resourceVersion;
  }
  return versions
    .filter((version) => version !== undefined)
    .reduce<string | undefined>(
      (low, version) => (low === undefined || isOlderVersion(version, low) ? version : low),
      undefined,
    );
}

async function lookAt(
  { client, resource, namespace, signal, seen }: Follow,
  name: string,
): Promise<string | undefined> {
  const at = namespace === undefined ? { name } : { namespace, name };
  const object = await client.get(resource, at, { signal }).catch(unlessGone);
  seen(name, object);
  return object?.metadata.resourceVersion;
}

/** @returns the resourceVersion from which the next watch can continue */
async function watchFrom(follow: Follow, resourceVersion: string): Promise<string> {
  const { client, resource, namespace, fieldSelector, names, seen, signal } = follow;
  const scope = {
    ...(namespace === undefined ? {} : { namespace }),
    ...(fieldSelector === undefined ? {} : { fieldSelector }),
  };
  const watched = listWatchOf(client, resource, scope);
  const options = { resourceVersion, allowWatchBookmarks: true, timeoutSeconds: watchSeconds(Math.random) };
  const exchange = { clock: systemClock, idleMs: IDLE_MS, signal };
  let last = resourceVersion;
  for await (const { type, object } of watchEvents(watched, options, exchange)) {
    last = object.metadata.resourceVersion ?? last;
    if (type === 'BOOKMARK') continue;
    const { name } = object.metadata;
    if (names().includes(name)) seen(name, type === 'DELETED' ? undefined : object);
    if (names().length === 0) break;
  }
  return last;
}
