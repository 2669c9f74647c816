import type { WAVE_STEPS } from '../../../api/fleet/rollout.ts';
import { count } from '../../../api/text.ts';
import { withReferences } from '../evidence/baseline.ts';
import { areTooManyUnreachable, tooManyAway } from '../evidence/budget.ts';
import { canaryOf, doubtAbout, isProven } from '../evidence/canary.ts';
import { isFinished } from '../evidence/gate.ts';
import { whyLate } from './late.ts';
import { isWatched, type Look } from './look.ts';
import { isWell, lacks, runs } from '../members/member.ts';
import { ailingOf, isCandidate, measure, scheduleAll, scheduleNext } from '../evidence/schedule.ts';
import { gateFails, noCanary, soak } from './soak.ts';
import { isDue, isLive, type LiveUpdate, type Update } from '../members/updates.ts';
import { completeWave, endRollout, held, isLeftBehind, type RolloutChange, waitingFor } from './wave.ts';
import { awaitGate, troubleOf } from './wait.ts';
import { ranItBefore } from '../evidence/firstRecord.ts';

/** How the current wave continues. */
export const STEPS: Readonly<Record<(typeof WAVE_STEPS)[number], (look: Look) => RolloutChange>> = {
  Waiting: (look) => {
    const { gate, schedule, hold, situation } = look;
    const { members, unmeasured, isEnough } = measure(gate.updates, schedule);
    const due = look.live.filter(
      (update) => isCandidate(update, schedule) && isDue(update.record, schedule.attempt),
    );
    if (isBeforeCanary(look)) return emptyWave(look);
    if (members + due.length === 0)
      return (isProven(look.rollout) ? awaitGate(look, undefined) : undefined) ?? emptyWave(look);
    if (isIdle(due, look)) return asFound(look, due, completeWave);
    const waits = awaitGate(look, hold);
    if (waits !== undefined) return waits;
    if (situation.unanswered !== undefined)
      return { status: waitingFor(look, 'Measurement', situation.unanswered) };
    // They have gone away since their wave, which would have stayed open.
    if (areTooManyUnreachable(look.behind) && !look.rollout.spec.completedBefore)
      return { status: waitingFor(look, 'Measurement', tooManyAway(look.behind)) };
    const clock = { now: look.clock.now, deadlineFrom: look.clock.now };
    if (isEnough) return { status: { step: 'Updating', waiting: undefined, clock, healthySince: undefined } };
    const who = `${unmeasured.length} of ${count(members, 'member')} in wave ${schedule.wave}`;
    const message = `the health of ${who} is not known, such as ${unmeasured[0]?.member.key ?? ''}`;
    return { status: waitingFor(look, 'Measurement', message) };
  },

  Updating: (look) => {
    const { gate, live, rollout, schedule, hold, situation } = look;
    if (isBeforeCanary(look)) return completeWave(look);
    const open = live.filter(
      (update) =>
        isCandidate(update, schedule) && !isFinished(update, rollout) && !isLeftBehind(update, look),
    );
    const isHeld = hold !== undefined && open.some(({ record }) => isDue(record, schedule.attempt));
    // If the gate stops holding, the rest of the wave waits like one that has not begun.
    const trouble = isHeld && isWatched(look) ? troubleOf(look) : undefined;
    if (isHeld && (trouble?.isFailure === true || trouble?.for === 'Gate'))
      return awaitGate(look, hold) ?? held(look, hold);
    if (!gate.isPassed) return gateFails(look);
    if (open.length === 0) return { status: { step: 'Soaking', ...soak(look).status } };
    if (isHeld) return held(look, hold);
    const known = withReferences(gate.updates, schedule.spec, schedule.gating);
    const updates = situation.unanswered === undefined ? scheduleNext(known, schedule) : known;
    const who = `${count(open.length, 'member')} of wave ${schedule.wave} must run the version and pass the gate`;
    return updating(
      look,
      { before: known, updates },
      `${who}: ${situation.unanswered ?? whyNoFurther(look) ?? firstOf(open, look)}`,
    );
  },

  Soaking: (look) => (isBeforeCanary(look) ? completeWave(look) : soak(look)),
};

/** With a version that has completed before, a wave in which nothing changes has nothing to prove. */
function isIdle(due: readonly LiveUpdate[], { rollout, schedule, live }: Look): boolean {
  return (
    rollout.spec.completedBefore &&
    due.every((update) => ranItBefore(update, schedule) !== undefined) &&
    live.every(({ wave, record }) => wave !== schedule.wave || record.attempt === undefined)
  );
}

/** Records that members run the version already, and goes on. */
function asFound(
  look: Look,
  found: readonly LiveUpdate[],
  next: (look: Look) => RolloutChange,
): RolloutChange {
  const those = new Set<Update>(found.filter(({ record }) => record.state !== 'Converged'));
  const updates = look.gate.updates.map((update): Update =>
    those.has(update) ? { ...update, record: { ...update.record, state: 'Converged' } } : update,
  );
  return { ...next({ ...look, gate: { ...look.gate, updates } }), updates };
}

/** Ends the first rollout of a Fleet that has adopted its version meanwhile. */
export function endAdopted(look: Look): RolloutChange | undefined {
  const { live, schedule } = look;
  const { spec } = look.rollout;
  if (spec.completedBefore || !schedule.completed.includes(spec.version) || live.length === 0)
    return undefined;
  return live.every(({ member }) => runs(member, spec.version)) ? asFound(look, live, endRollout) : undefined;
}

/** Updates all members at once, without the gate. */
export function expedite(look: Look): RolloutChange {
  const { gate, live, schedule, hold } = look;
  const updates = hold === undefined ? scheduleAll(gate.updates, schedule) : gate.updates;
  const open = updates
    .filter(isLive)
    .filter((update) => !isLeftBehind(update, look) && !isDoneAtOnce(update, look));
  const isUnchanged = updates.every((update, index) => update === gate.updates[index]);
  if (isUnchanged && open.length === 0) return withoutCanary(look) ?? endRollout(look);
  if (hold !== undefined && open.some(({ record }) => isDue(record, schedule.attempt)))
    return held(look, hold);
  const who = `${open.length} of ${count(live.length, 'member')} must run the version and be ready`;
  return updating(look, { before: gate.updates, updates }, `${who}: ${firstOf(open, look)}`);
}

function isDoneAtOnce({ record, member }: LiveUpdate, { rollout }: Look): boolean {
  if (record.state !== 'Converged' || lacks(member, rollout.spec.version)) return false;
  // What an abandoned version has broken has to recover.
  return (record.kept ?? record).exempt !== undefined || member.isEmpty || isWell(member);
}

/** A version that is new to the Fleet does not complete before a pod is ready with it. */
function withoutCanary(look: Look): RolloutChange | undefined {
  const { gate, live, rollout, status } = look;
  const isTaken = gate.updates.some(({ record }) => record.state === 'Converged');
  if (!isTaken || rollout.spec.completedBefore || status.canary?.provenBy !== undefined) return undefined;
  if (live.some((update) => doubtAbout(update, rollout) === undefined && isWell(update.member)))
    return undefined;
  const message = `a member must be ready with ${rollout.spec.version}`;
  const first = live.find(({ member }) => !member.isEmpty);
  if (first === undefined) return held(look, { for: 'Pods', message: `${message}, and none has pods` });
  const why = doubtAbout(first, rollout) ?? 'it is not ready';
  return { status: waitingFor(look, 'Update', `${message}; ${first.member.key}: ${why}`) };
}

/** The deadline runs from the last member that was scheduled. */
function updating(
  look: Look,
  { before, updates }: Record<'before' | 'updates', readonly Update[]>,
  message: string,
): RolloutChange {
  const { clock } = look;
  const hasScheduled = updates.some((update, index) => update !== before[index]);
  const deadline = hasScheduled ? { clock: { ...clock, deadlineFrom: clock.now } } : {};
  return { updates, status: { step: 'Updating', ...deadline, ...waitingFor(look, 'Update', message) } };
}

/** A member outside of the gate that holds the others back. */
function whyNoFurther({ live, schedule, behind }: Look): string | undefined {
  const ailing = ailingOf(live, schedule);
  const [first] = ailing;
  if (first === undefined || ailing.length <= behind.maxFailed) return undefined;
  return `${first.update.member.key} has the version already, and fails ${first.verdict.signal.name}`;
}

/** Those that wait for their turn do not hold the wave up. */
function firstOf(open: readonly LiveUpdate[], look: Look): string {
  const first = open.find(({ record }) => !isDue(record, look.schedule.attempt)) ?? open[0];
  return first === undefined ? 'they are being checked' : `${first.member.key} ${whyLate(first, look)}`;
}

/** The members of such a wave were left out or gone when the canary was chosen. If they return, they wait for its proof. */
function isBeforeCanary({ rollout, schedule }: Look): boolean {
  return !isProven(rollout) && schedule.wave < canaryOf(rollout).wave;
}

/** An empty wave completes at once, unless it should have proven the version. */
function emptyWave(look: Look): RolloutChange {
  const { gate, schedule, canary, rollout } = look;
  if (rollout.spec.completedBefore) return completeWave(look);
  const hasOwn =
    schedule.wave === 0 && gate.updates.some(({ wave, member }) => wave === 0 && member !== undefined);
  return canary !== undefined || (hasOwn && !isBeforeCanary(look)) ? noCanary(look) : completeWave(look);
}
