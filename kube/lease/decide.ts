import { microTime } from '../../runtime/time/clock.ts';
import type { LeaseRecord } from './record.ts';

/** A lease record and the monotonic local time (ms) at which it was first seen in this state. */
export interface LeaseObservation {
  record: LeaseRecord;
  at: number;
}

export interface LeaseCandidate {
  /** Unique among all candidates. */
  identity: string;
  leaseDurationMs: number;
}

/**
 * Like client-go: a short duration, so that a released lease also expires for candidates that only compare
 * times.
 */
const RELEASED_SECONDS = 1;

/**
 * Records the state of the lease. Expiry is measured from the local time at which a change was seen, never
 * from the times in the record, because clocks may differ between candidates (client-go,
 * tools/leaderelection).
 */
export function observe(
  previous: LeaseObservation | undefined,
  record: LeaseRecord,
  now: number,
): LeaseObservation {
  return previous !== undefined && isSame(previous.record, record) ? previous : { record, at: now };
}

/** @returns how many milliseconds the candidate still has to wait; 0 if it may take the lease */
export function heldFor({ record, at }: LeaseObservation, { identity }: LeaseCandidate, now: number): number {
  if (!isHeld(record) || record.holderIdentity === identity) return 0;
  return Math.max(0, at + (record.leaseDurationSeconds ?? 0) * 1000 - now);
}

export function isHeld({ holderIdentity }: LeaseRecord): boolean {
  return holderIdentity !== undefined && holderIdentity !== '';
}

/**
 * The record that a candidate writes to acquire or renew the lease.
 * @param before undefined if the Lease does not exist
 * @param now informational only
 */
export function claimed(before: LeaseRecord | undefined, candidate: LeaseCandidate, now: Date): LeaseRecord {
  const { identity, leaseDurationMs } = candidate;
  const time = microTime(now);
  const isOwn = before?.holderIdentity === identity;
  const transitions = before?.leaseTransitions ?? 0;
  return {
    holderIdentity: identity,
    leaseDurationSeconds: Math.ceil(leaseDurationMs / 1000),
    acquireTime: isOwn ? (before.acquireTime ?? time) : time,
    renewTime: time,
    leaseTransitions: before === undefined || isOwn ? transitions : transitions + 1,
  };
}

/** The record that a holder writes to release the lease, so that others can take it immediately. */
export function released({ leaseTransitions = 0 }: LeaseRecord, now: Date): LeaseRecord {
  const time = microTime(now);
  return {
    holderIdentity: '',
    leaseDurationSeconds: RELEASED_SECONDS,
    acquireTime: time,
    renewTime: time,
    leaseTransitions,
  };
}

function isSame(a: LeaseRecord, b: LeaseRecord): boolean {
  return (
    a.holderIdentity === b.holderIdentity &&
    a.leaseDurationSeconds === b.leaseDurationSeconds &&
    a.acquireTime === b.acquireTime &&
    a.renewTime === b.renewTime &&
    a.leaseTransitions === b.leaseTransitions
  );
}
