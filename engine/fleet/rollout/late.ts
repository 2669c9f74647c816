// Words why a rollout waits for a member, for its status and for `fleet why`.
import type { FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import { isMeasured, type SignalVerdict } from '../evidence/judge.ts';
import { awaitsAnswer } from '../evidence/verdict.ts';
import type { RolloutSnapshot } from './snapshot.ts';
import { isCandidate } from '../evidence/schedule.ts';
import { lacks } from '../members/member.ts';
import { isUnhealthy } from '../evidence/memory.ts';
import { isDue, type LiveUpdate } from '../members/updates.ts';
import { versionName } from '../state/versionName.ts';

const MAX_LATE = 5;

/** Why the rollout waits for a member, as the end of a sentence that begins with its name. */
export function whyLate(late: LiveUpdate, { rollout, schedule, gate, input }: RolloutSnapshot): string {
  const { record, member } = late;
  const { version } = rollout.spec;
  const name = versionName(input.fleet, version);
  if (!member.isReachable) return 'is on a Cluster that does not answer';
  if (isDue(record, schedule.attempt)) {
    if (!isMeasured(member, schedule.gating)) return 'has no known health';
    return isUnhealthy(schedule.memory, member)
      ? 'is not healthy, and is updated when it recovers or after 5m'
      : 'waits for its turn';
  }
  if (record.state === 'Failed') return `has failed to run ${name}`;
  if (member.isStuck && record.kept !== undefined)
    return 'has an old pod that is not ready: delete it, if it stays';
  if (record.mustRecover === true) return 'still has its failure';
  if (record.state !== 'Converged') {
    const running = versionName(input.fleet, member.running ?? version);
    return `does not run ${name} yet${running === name ? '' : `, but ${running}`}`;
  }
  const { verdict } = gate.failing.find(({ update }) => update.record.uid === record.uid) ?? {};
  if (verdict === undefined && awaitsAnswer(late, schedule)) return 'waits for the next answer of Prometheus';
  if (verdict === undefined) return lacks(member, version) ? `does not run ${name} any more` : 'is not ready';
  if (verdict.is === 'unmeasured' && verdict.lacks !== undefined)
    return whyUnjudged(verdict) ?? `does not run ${name} any more`;
  return verdict.is === 'failing'
    ? `fails ${verdict.signal.name}`
    : `has no data for ${verdict.signal ?? 'the gate'}`;
}

/** Names the member that the rollout waits for, and says why. Those that only wait for their turn come last. */
export function firstLate(open: readonly LiveUpdate[], snapshot: RolloutSnapshot): string {
  const first = open.find(({ record }) => !isDue(record, snapshot.schedule.attempt)) ?? open[0];
  return first === undefined ? 'they are being checked' : `${first.member.key} ${whyLate(first, snapshot)}`;
}

/** Why the gate cannot judge a member that runs the version and has data. */
export function whyUnjudged(verdict: SignalVerdict): string | undefined {
  if (verdict.is !== 'unmeasured') return undefined;
  const { signal = '' } = verdict;
  if (verdict.lacks === 'baseline')
    return `had no ${signal} before the update: resume with --accept-levels if it is normal`;
  return verdict.lacks === 'traffic' ? `has had too little traffic since it failed ${signal}` : undefined;
}

/** The first members that were updated and do not run the version, and those that cannot be updated yet. */
export function lateMembers(snapshot: RolloutSnapshot): FleetRolloutStatus['late'] {
  const { live, schedule } = snapshot;
  const isLate = (update: LiveUpdate): boolean => {
    const { record, member } = update;
    if (record.state !== 'Waiting') return record.state !== 'Converged' || !member.isReachable;
    return (
      isCandidate(update, schedule) &&
      (!member.isReachable || isUnhealthy(schedule.memory, member) || !isMeasured(member, schedule.gating))
    );
  };
  const late = live.filter(isLate).slice(0, MAX_LATE);
  if (late.length === 0) return undefined;
  return late.map((update) => {
    const { key, region, failure, detail } = update.member;
    // Until it has taken the update, what a healthy member says is about the version before.
    const isOld = !update.member.isTaken && update.record.state === 'Scheduled';
    const said = (failure?.message ?? (isOld ? '' : detail)).slice(0, 200);
    return {
      member: key,
      ...(region !== undefined && { region }),
      why: whyLate(update, snapshot),
      ...(said !== '' && { detail: said }),
    };
  });
}
