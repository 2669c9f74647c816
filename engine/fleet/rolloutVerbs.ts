// What the commands for an active rollout change in its status (docs/reference/fleet.md, "Pacing"). actions.ts stores the change.
//
// Example: `fleet expedite` comes while the canary still soaks. The mode becomes CanaryFirst, so the canary finishes, and all other members
// follow at once. With `--skip-canary`, or after the canary, the mode is Expedited at once.
import type { FleetAction } from '../../api/fleet/action.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { timestamp } from '../status/conditions.ts';
import type { StatusChange } from './rollout/snapshot.ts';
import type { FleetInput } from './state/input.ts';
import { canaryOf, isProven, resumedCanary } from './evidence/canary.ts';
import { firstUnapproved, unapprovedWaves } from './state/holds.ts';
import { closureAt } from '../time/windows.ts';
import { isHold } from './members/hold.ts';
import { isOutage } from './state/outage.ts';

type Outcome = StatusChange | { refused: string };

export type RolloutVerb = (rollout: FleetRollout, input: FleetInput, action: FleetAction) => Outcome;

export function pause(
  { status = {}, spec: { completedBefore } }: FleetRollout,
  { now }: FleetInput,
  { spec }: FleetAction,
): Outcome {
  if (status.state === 'Paused' && !isOutage(status.pause))
    return { refused: 'the rollout is already paused' };
  const at = timestamp(now);
  const message = `paused by ${spec.actor ?? 'an operator'}: ${spec.reason}`;
  // Nothing watches the gate in a pause, so a wave that was held in its middle soaks before it goes on.
  const isHeld = isHold(status.waiting?.for) && status.mode === 'Progressive' && !completedBefore;
  return {
    ...(isHeld && { step: 'Waiting' }),
    state: 'Paused',
    outage: undefined,
    pause: { by: 'Operator', wave: status.wave ?? 0, message, at },
    waiting: { for: 'Decision', since: at, message },
    healthySince: undefined,
    clock: { now: status.clock?.now ?? 0 },
  };
}

export function resume(rollout: FleetRollout, input: FleetInput): Outcome {
  return rollout.status?.state === 'Paused'
    ? resumed(rollout, input)
    : { refused: 'the rollout is not paused' };
}

export function expedite(rollout: FleetRollout, input: FleetInput, action: FleetAction): Outcome {
  const { status = {}, spec } = rollout;
  const { skipCanary = false, mayBypass = false } = action.spec;
  const closed = closedWindow(input, action);
  if (closed !== undefined) return closed;
  const canary = canaryOf(rollout);
  const needsCanary = !isProven(rollout) && !skipCanary;
  if (needsCanary && status.state === 'Paused')
    return {
      refused: `wave ${canary.wave} is paused, and this Fleet never completed ${spec.version}: use --skip-canary to update all members anyway`,
    };

  const skipsCanary = skipCanary && !spec.completedBefore;
  const change: StatusChange = {
    mode: needsCanary ? 'CanaryFirst' : 'Expedited',
    ...(skipsCanary && { canary: { wave: canary.wave, skippedBy: action.metadata.name } }),
    ...(mayBypass && { bypassesWindows: true }),
  };
  if (status.state === 'Paused') return { ...resumed(rollout, input), ...change };
  if (needsCanary) return change;
  // A soak that is under way ends, and the members get a new deadline.
  const now = status.clock?.now ?? 0;
  return { ...change, healthySince: undefined, clock: { now, deadlineFrom: now } };
}

export function abort(_: FleetRollout, { now }: FleetInput): Outcome {
  return {
    state: 'Aborted',
    endedAt: timestamp(now),
    step: undefined,
    waiting: undefined,
    late: undefined,
    pause: undefined,
    healthySince: undefined,
  };
}

export function approve(rollout: FleetRollout, input: FleetInput, action: FleetAction): Outcome {
  const { spec, status: { approved = [], wave: current = 0, waiting } = {} } = rollout;
  const first = firstUnapproved(input, rollout);
  // An expedited rollout can wait at the gate of a later wave than its current one.
  const awaited = waiting?.for === 'Approval' && Number.isFinite(first) ? first : Math.min(current, first);
  const { version = spec.version, wave = awaited } = action.spec;
  if (version !== spec.version)
    return { refused: `the approval is for ${version}, but ${spec.version} is being rolled out` };
  const open = unapprovedWaves(input, rollout);
  if (open.includes(wave)) return { approved: [...approved, wave] };
  const others = open.length === 0 ? 'no wave does' : `these waves do: ${open.join(', ')}`;
  return { refused: `wave ${wave} does not wait for an approval; ${others}` };
}

/** Expediting in a closed window needs its own right. */
export function closedWindow(
  { fleet, now }: FleetInput,
  { spec }: FleetAction,
): { refused: string } | undefined {
  const closure = spec.mayBypass === true ? undefined : closureAt(fleet.spec.windows, now.getTime());
  return (
    closure && {
      refused: `${closure.why}: to expedite now, ${spec.actor ?? 'the user'} needs the verb bypass on this Fleet`,
    }
  );
}

/** A new attempt: members that have not converged are updated again. */
function resumed(rollout: FleetRollout, { updates }: FleetInput): StatusChange {
  const { attempt = 1, step, clock } = rollout.status ?? {};
  const now = clock?.now ?? 0;
  return {
    state: 'Running',
    attempt: attempt + 1,
    step: step === 'Waiting' ? step : 'Updating',
    clock: { now, deadlineFrom: now },
    canary: resumedCanary(rollout, updates),
    pause: undefined,
    waiting: undefined,
    lastFailed: undefined,
  };
}
