import type { Random } from '../../runtime/time/clock.ts';

const NUMBER = /^[1-9]\d{0,38}$/;

/**
 * Whether resourceVersion `a` is older than `b`. Kubernetes uses increasing integers (KEP-5504); for other
 * formats the order is unknown, so the result is false.
 */
export function isOlderVersion(a: string | undefined, b: string | undefined): boolean {
  if (a === undefined || b === undefined || !NUMBER.test(a) || !NUMBER.test(b)) return false;
  return a.length === b.length ? a < b : a.length < b.length;
}

/*
 * A broken connection can look open (a proxy hangs, a router drops its state), HTTP/1.1 has no ping, and a
 * quiet watch gets a bookmark only about once a minute. But a server ends each watch after the requested
 * time, so we use short watches: if one does not end in time, the connection is dead. Starting a new watch
 * costs one request and no list.
 */

/** Minimum duration of a watch (s). */
const SHORTEST_S = 15;
/**
 * Maximum duration of a watch with many others open, before jitter (s). Bookmarks then reveal a broken
 * connection.
 */
const LONGEST_S = 300;
/**
 * Maximum number of watches of one kind restarted per second, because a thousand short watches would burden
 * the server.
 */
const MAX_RESTARTS_PER_SECOND = 5;
/** Jitter: a watch lasts up to this fraction longer. */
const JITTER = 2 / 3;
/** Time for a watch to end, or for a page of a list to arrive (ms). */
const GRACE_MS = 3_000;

/**
 * Returns the duration of the next watch in whole seconds, with jitter so that watches do not all end
 * together: 15 to 25, or more if many watches are open.
 * @param crowd number of open watches of this kind in the process
 */
export function watchSeconds(random: Random, crowd = 1): number {
  const shortest = Math.min(LONGEST_S, Math.max(SHORTEST_S, crowd / MAX_RESTARTS_PER_SECOND));
  return Math.floor(shortest * (1 + JITTER * random()));
}

/**
 * Returns how long a healthy server can be silent during a watch, in milliseconds: the duration of the watch
 * plus a few seconds for its end.
 */
export function idleMs(seconds: number): number {
  return seconds * 1_000 + GRACE_MS;
}

/** Default limit for a single watch. */
export const IDLE_MS = idleMs(SHORTEST_S * (1 + JITTER));

/** Limit for a page of a list. A busy API server may queue it, and allows it a minute. */
export const PAGE_MS = idleMs(60);
