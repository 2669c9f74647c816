// Says which emergency edits are allowed now (docs/reference/drift.md, "Emergency edits"). Times are in milliseconds since the epoch.
//
// Example: a user runs `release allow-drift` for the replicas of a Deployment, for 2 hours. Convoy then leaves that field alone. It warns 15
// minutes before the end, and corrects the field afterwards.
import { type Allowance, LONGEST_ALLOWANCE_MS } from '../../api/allowedDrift.ts';
import { ALLOWED_DRIFT } from '../../api/annotations.ts';
import { describe } from '../../api/object.ts';
import type { AllowedDrift, Release } from '../../api/release.ts';
import { wasHealthyBeforeOutage } from '../health/outage.ts';
import { conditionOf } from './conditions.ts';

const WARN_BEFORE_MS = 15 * 60_000;
/** The longest edit must also be allowed if the clock of its writer is a little ahead. */
const SKEW_MS = 60_000;

/** A short edit warns in its last quarter. */
function warnsAt({ since, until }: Allowance): number {
  const end = Date.parse(until);
  return end - Math.min(WARN_BEFORE_MS, (end - Date.parse(since)) / 4);
}

/** An entry that ends after more than 7 days does not count. Cutting it to 7 days instead would move its end with each reconcile. */
export function endsTooLate({ until }: Allowance, now: number): boolean {
  return Date.parse(until) > now + LONGEST_ALLOWANCE_MS + SKEW_MS;
}

export function tooLateText(allowance: Allowance): string {
  return `annotation ${ALLOWED_DRIFT}: edits of ${fieldsText(allowance)} are not allowed: until ${allowance.until} is more than 7 days from now – set an earlier end with: kubectl convoy release allow-drift`;
}

/** `status.allowedDrift` for the entries of the annotation. */
export function allowedNow(entries: readonly Allowance[], now: number): AllowedDrift[] {
  return entries
    .filter((entry) => now < Date.parse(entry.until) && !endsTooLate(entry, now))
    .map((entry) => (now < warnsAt(entry) ? entry : { ...entry, endsSoon: true }));
}

/** When the next warning or end is due. */
export function nextChangeOf(allowed: readonly AllowedDrift[] = []): number | undefined {
  const times = allowed.map((one) => (one.endsSoon === true ? Date.parse(one.until) : warnsAt(one)));
  return times.length === 0 ? undefined : Math.min(...times);
}

/** Such as `/spec/replicas of apps/Deployment web in shop`. */
export function fieldsText(allowance: Allowance): string {
  const { paths } = allowance;
  return `${paths.length === 0 ? 'all fields' : paths.join(', ')} of ${describe(allowance)}`;
}

/** Such as `INC-7, by anna`. */
export function excuseText({ reason, by }: Allowance): string {
  return by === undefined ? reason : `${reason}, by ${by}`;
}

/**
 * Whether the last emergency edit has ended, and the render has only been healthy while edits were in place. Its known health then says
 * nothing about the render itself, so its rollout starts again.
 */
export function wasHealthyByEdits({ status = {} }: Release, renderRef: string): boolean {
  const { allowedDrift, lastHealthy, lastSuccessful, rollout, conditions } = status;
  // No version becomes the fallback while an edit is allowed. So one that was healthy, and is not the fallback, was healthy only then.
  if (allowedDrift !== undefined || lastHealthy?.renderRef === renderRef) return false;
  if (rollout?.renderRef === renderRef) return rollout.state === 'Succeeded';
  // Without a failure policy, there is no rollout.
  const wasHealthy =
    conditionOf(conditions, 'Healthy')?.reason === 'AllHealthy' || wasHealthyBeforeOutage(status);
  return lastSuccessful?.renderRef === renderRef && wasHealthy;
}
