// The budgets of a rollout: how many members may fail their update, be unreachable, or fail the gate.
//
// Example: a rollout has 200 members, and `pace.maxFailed` is 1 %. It goes on with two failed updates, and pauses at the third.
import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import { count } from '../../../api/text.ts';
import { isDue, type LiveUpdate, type Update } from '../members/updates.ts';

/** A number of members, or a percentage of them such as `5%`. */
export type Budget = number | string;

/** @param round 'down' for a limit, 'up' so that a percentage of a few members allows at least one */
export function allowed(budget: Budget, members: number, round: 'up' | 'down'): number {
  if (typeof budget === 'number') return budget;
  const share = (parseInt(budget, 10) * members) / 100;
  return round === 'up' ? Math.ceil(share) : Math.floor(share);
}

/** Updated members that a rollout may leave behind. */
export interface Behind {
  failed: readonly LiveUpdate[];
  /** Those that are tried again, or are about to be, and have not passed since their failure. */
  unrecovered: readonly LiveUpdate[];
  maxFailed: number;
  unreachable: readonly LiveUpdate[];
  maxUnreachable: number;
}

/** @param live all updates of the rollout */
export function leftBehind(live: readonly LiveUpdate[], { pace = {} }: FleetSpec, attempt: number): Behind {
  const { maxFailed = FLEET_DEFAULTS.maxFailed, maxUnreachable = FLEET_DEFAULTS.maxUnreachable } = pace;
  const tried = live.filter(({ record }) => !isDue(record, attempt));
  return {
    failed: tried.filter(({ record }) => record.state === 'Failed'),
    unrecovered: live.filter(({ record }) => isUnrecovered(record, attempt)),
    maxFailed: allowed(maxFailed, live.length, 'down'),
    unreachable: tried.filter(isAway),
    maxUnreachable: allowed(maxUnreachable, live.length, 'down'),
  };
}

function isUnrecovered(record: LiveUpdate['record'], attempt: number): boolean {
  const { state, failedIn, mustRecover } = record;
  if (failedIn === undefined) return false;
  if (state === 'Failed') return isDue(record, attempt);
  return state === 'Scheduled' && (mustRecover === true || attempt > 1);
}

/** True if the member was updated, and its Cluster does not answer. */
export function isAway({ record, member }: Update): boolean {
  return record.state === 'Unreachable' || (record.state === 'Converged' && member?.isReachable === false);
}

export function areTooManyUnreachable({ unreachable, maxUnreachable }: Behind): boolean {
  return unreachable.length > maxUnreachable;
}

export function tooManyAway({ unreachable, maxUnreachable }: Behind): string {
  const who = count(unreachable.length, 'updated member');
  const first = unreachable[0]?.member.key ?? '';
  return `the Clusters of ${who} do not answer, and ${maxUnreachable} may: ${first}`;
}

export function haveTooManyFailed({ failed, maxFailed }: Behind): boolean {
  return failed.length > maxFailed;
}

/** How many of the members that the gate checks may fail it. */
export function mayFail({ gate }: FleetSpec, members: number): number {
  return allowed(gate?.maxFailing ?? FLEET_DEFAULTS.maxFailing, members, 'down');
}
