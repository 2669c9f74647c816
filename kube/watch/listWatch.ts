import type { KubeObject } from '../../api/object.ts';
import type { KubeClient, ListOptions, WatchEvent, WatchOptions, WatchScope } from '../client.ts';
import { type ListResult, type PagesOptions, readPages } from '../pages.ts';
import type { ApiResource } from '../resource.ts';
import type { Clock } from '../../runtime/time/clock.ts';
import { ProtocolError, statusError } from '../transport/errors.ts';
import { Watchdog } from '../transport/watchdog.ts';

/**
 * The collection that a reflector mirrors. Both methods respect `options.signal` and throw the errors of
 * Transport.
 */
export interface ListWatch<T> {
  list(options: ListOptions): Promise<ListResult<T>>;
  watch(options: WatchOptions): AsyncIterable<WatchEvent<T>>;
}

/** Creates a ListWatch for a kind. */
export function listWatchOf<T extends KubeObject = KubeObject>(
  client: Pick<KubeClient, 'list' | 'watch'>,
  resource: ApiResource,
  scope: WatchScope = {},
): ListWatch<T> {
  return {
    list: (options) => client.list<T>(resource, { ...options, ...scope }),
    watch: (options) => client.watch<T>(resource, { ...options, ...scope }),
  };
}

/** Clock and limits of the requests of a reflector. */
export interface Exchange {
  clock: Clock;
  /** Maximum time for a page of a list, or until the next event or bookmark of a watch. */
  idleMs: number;
  signal: AbortSignal;
}

/**
 * Reads the whole collection page by page.
 * @throws ProtocolError if the list has no resourceVersion
 */
export async function listAll<T extends KubeObject>(
  listWatch: ListWatch<T>,
  options: PagesOptions<T>,
  exchange: Exchange,
): Promise<ListResult<T>> {
  return await readPages((page) => listPage(listWatch, page, exchange), options);
}

async function listPage<T extends KubeObject>(
  listWatch: ListWatch<T>,
  options: ListOptions,
  { clock, idleMs, signal }: Exchange,
): Promise<ListResult<T>> {
  const watchdog = new Watchdog(clock, idleMs, 'list', signal);
  try {
    const page = await watchdog.guard(() => listWatch.list({ ...options, signal: watchdog.signal }));
    if (page.resourceVersion === '') throw new ProtocolError('list: the answer has no resourceVersion');
    for (const item of page.items) requireName(item);
    return page;
  } finally {
    watchdog.close();
  }
}

/**
 * Yields the events of one watch until the server ends it. Leaving the loop closes the connection.
 * @throws IdleTimeoutError if neither an event nor a bookmark arrives in time (half-open connection), ApiError
 * for an ERROR event, ProtocolError for an invalid event
 */
export async function* watchEvents<T extends KubeObject>(
  listWatch: ListWatch<T>,
  options: WatchOptions,
  { clock, idleMs, signal }: Exchange,
): AsyncGenerator<WatchEvent<T>, void, undefined> {
  const watchdog = new Watchdog(clock, idleMs, 'watch', signal);
  const events = listWatch.watch({ ...options, signal: watchdog.signal })[Symbol.asyncIterator]();
  try {
    for (;;) {
      const step = await watchdog.guard(() => events.next());
      if (step.done === true) return;
      yield checked(step.value);
    }
  } finally {
    watchdog.close();
    // Do not wait for the end of the connection, which could take forever, and ignore its errors.
    events.return?.().then(undefined, () => undefined);
  }
}

function checked<T extends KubeObject>(event: WatchEvent<T>): WatchEvent<T> {
  if (event.type === 'ERROR') throw statusError('watch', 0, event.object);
  const version = (event.object.metadata as T['metadata'] | undefined)?.resourceVersion;
  if (typeof version !== 'string' || version === '') {
    throw new ProtocolError(`watch: a ${event.type} event has no resourceVersion`);
  }
  if (event.type !== 'BOOKMARK') requireName(event.object);
  return event;
}

/** The fields of `metadata` that are kept in memory. */
const KEPT = ['name', 'namespace', 'uid', 'resourceVersion'] as const;
/** Longer than any of them is in Kubernetes (characters). */
const MAX_LENGTH = 1024;

/** Checks what stores and keys are made of, since a server may send anything. */
function requireName(object: KubeObject): void {
  const metadata = object.metadata as unknown as Partial<Record<string, unknown>> | undefined;
  if (typeof metadata?.['name'] !== 'string' || metadata['name'] === '')
    throw new ProtocolError('the server sent an object without a name');
  for (const field of KEPT) {
    const value = metadata[field] ?? '';
    if (typeof value !== 'string' || value.length > MAX_LENGTH)
      throw new ProtocolError(`the server sent an object with an invalid metadata.${field}`);
  }
}
