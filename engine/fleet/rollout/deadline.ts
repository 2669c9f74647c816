// Says why a wave has missed its deadline, by the strongest evidence that there is (docs/reference/fleet.md, "What pauses a rollout").
//
// Example: wave 2 has not completed within an hour. If a member fails a signal, the pause names both. If none does, it names a member that
// does not run the version yet. If only a Cluster is missing in a set, the pause is an outage, and ends by itself.
import { parseDuration } from '../../../api/duration.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import { sinceMs } from '../members/clock.ts';
import type { Failing } from '../evidence/gate.ts';
import { breachOf, inconclusive, placeOf, type Reason } from './pauseReason.ts';
import type { RolloutSnapshot } from './snapshot.ts';
import { failingOutsideGate } from '../evidence/schedule.ts';
import type { LiveUpdate } from '../members/updates.ts';
import { storeKey } from '../../../api/object.ts';
import { isProven } from '../evidence/canary.ts';
import { OUTAGE } from '../../../api/fleet/rollout.ts';
import { outageIn } from './outage.ts';

function waveDeadlineOf({ input: { fleet } }: RolloutSnapshot): string {
  return fleet.spec.pace?.waveDeadline ?? FLEET_DEFAULTS.waveDeadline;
}

/** `waveDeadline`, and the time that the own signals of a member may take. */
export function waveDeadlineMsOf(snapshot: RolloutSnapshot): number {
  const signalsMs = snapshot.live.reduce((most, { member }) => Math.max(most, member.signalsMs ?? 0), 0);
  return (parseDuration(waveDeadlineOf(snapshot)) ?? 0) + signalsMs;
}

export function isPastDeadline(snapshot: RolloutSnapshot): boolean {
  return sinceMs(snapshot.clock, snapshot.clock.deadlineFrom) >= waveDeadlineMsOf(snapshot);
}

export function deadlineReason(snapshot: RolloutSnapshot): Reason {
  const away = outageIn(snapshot);
  if (away !== undefined) {
    const { key, isReachable } = away.member;
    const what = isReachable ? `${key} has no pods` : `the Cluster of ${key} does not answer`;
    const message = `${what}; the rollout resumes by itself when it is back`;
    return { ...placeOf(away), signal: OUTAGE, message };
  }
  return snapshot.status.step === 'Waiting' ? whyWaveDidNotBegin(snapshot) : whyWaveDidNotComplete(snapshot);
}

function whyWaveDidNotBegin(snapshot: RolloutSnapshot): Reason {
  const { status, gate, schedule } = snapshot;
  const message = `the gate did not hold within ${waveDeadlineOf(snapshot)} while wave ${schedule.wave} was waiting`;
  // A lack of traffic is no failure of the member.
  const failing = gate.failing.find(({ verdict }) => verdict.is === 'failing' || verdict.lacks !== 'traffic');
  if (failing !== undefined) return reasonFor(snapshot, failing, message);
  // The member passes at this moment, but has made the soak start over.
  if (status.waiting?.for === 'Soak' && status.lastFailed !== undefined)
    return { ...status.lastFailed, message };
  return inconclusive(lostProof(snapshot) ?? `within ${waveDeadlineOf(snapshot)}, ${lastWait(snapshot)}`);
}

function whyWaveDidNotComplete(snapshot: RolloutSnapshot): Reason {
  const { status, gate, live, schedule, canary } = snapshot;
  const message = `wave ${schedule.wave} did not complete within ${waveDeadlineOf(snapshot)}`;
  const failing = gate.failing[0] ?? failingOutsideGate(live, schedule)[0];
  if (failing !== undefined) return reasonFor(snapshot, failing, message);

  const late = lateMember(snapshot);
  if (late !== undefined)
    return {
      ...placeOf(late),
      signal: late.record.state === 'Waiting' ? 'NotUpdated' : 'NotConverged',
      message,
    };
  if (status.lastFailed !== undefined) return { ...status.lastFailed, message };
  if (canary !== undefined) return inconclusive(`within ${waveDeadlineOf(snapshot)}, ${lastWait(snapshot)}`);
  return { message: `${message}: ${lastWait(snapshot)}` };
}

/** A member that should run the version by now. A set blames the change of that member, so there one that can be reached comes first. */
function lateMember({ live, schedule, input }: RolloutSnapshot): LiveUpdate | undefined {
  const late = live.filter(({ wave, record }) => wave <= schedule.wave && record.state !== 'Converged');
  const reachable = input.ofSet === undefined ? undefined : late.find(({ member }) => member.isReachable);
  return reachable ?? late[0];
}

/** If the member lacks data because Prometheus does not answer, the message says that too. */
function reasonFor({ input: { unanswered } }: RolloutSnapshot, failing: Failing, message: string): Reason {
  const isUnanswered = failing.verdict.is === 'unmeasured' && unanswered !== undefined;
  return { ...breachOf(failing), message: isUnanswered ? `${message}: ${unanswered}` : message };
}

function lastWait({ status }: RolloutSnapshot): string {
  return status.waiting?.message ?? 'nothing was measured';
}

/** The budgets let a rollout go on without some members, but not if all that is known of the version is a failure. */
export function lostProof({ gate, rollout, schedule: { attempt } }: RolloutSnapshot): string | undefined {
  if (gate.verdicts.passing > 0 || gate.failing.length > 0 || !isProven(rollout)) return undefined;
  const failed = gate.updates.find(
    ({ record }) => record.failedIn === attempt || (record.state === 'Failed' && record.attempt === attempt),
  );
  return (
    failed &&
    `no updated member passes the gate, and ${storeKey(failed.record)} has failed: go back if the version is the cause, or else resume`
  );
}
