// A wave begins only if the gate has held for the last soak (docs/reference/fleet.md, "Pacing").
import { count } from '../../../api/text.ts';
import { timestamp } from '../../status/conditions.ts';
import { type Failing, isFinished } from '../evidence/gate.ts';
import { scheduleRetries } from '../evidence/outOfTurn.ts';
import { lostTraffic } from '../evidence/traffic.ts';
import { closedWindow } from '../state/holds.ts';
import { type Clock, sinceMs } from '../members/clock.ts';
import { type Hold, isHold } from '../members/hold.ts';
import { isLive, type LiveUpdate } from '../members/updates.ts';
import { whyLate } from './late.ts';
import { isWatched, type Look, soakingWave, soakMsOf, soakOf, type StatusChange } from './look.ts';
import { whoStarts } from './waking.ts';
import { lastFailedBy } from './soak.ts';
import { held, isLeftBehind, type RolloutChange, waitingFor } from './wave.ts';
import { lostProof } from './pause.ts';

/** Why the gate does not hold. Only a failure counts toward the deadline while something else holds the wave. */
interface Trouble {
  for: 'Gate' | 'Update';
  message: string;
  isFailure?: boolean;
  failing?: Failing;
}

/**
 * One tick of a wave that has not begun, or that was held in its middle.
 * @returns undefined if the gate has held for long enough, and nothing else holds the wave
 */
export function awaitGate(look: Look, hold: Hold | undefined): RolloutChange | undefined {
  const { clock, status, situation, gate } = look;
  const isGated = isWatched(look) && gate.updates.some(({ record }) => record.state !== 'Waiting');
  if (!isGated) return hold && held(look, hold);
  const trouble = troubleOf(look);
  const healthyFrom = trouble === undefined ? (clock.healthyFrom ?? clock.now) : undefined;
  const hasSoaked = healthyFrom !== undefined && sinceMs(clock, healthyFrom) >= soakMsOf(look);
  const updated = look.live.filter(({ record, member }) => record.state === 'Converged' && !member.isEmpty);
  const starting = hasSoaked ? whoStarts(look, updated) : undefined;
  if (hold === undefined && hasSoaked && starting === undefined) return undefined;
  const deadlineFrom = deadlineOf(look, hold, trouble);
  const next: Clock = {
    now: clock.now,
    ...(healthyFrom !== undefined && { healthyFrom }),
    ...(deadlineFrom !== undefined && { deadlineFrom }),
  };
  const { for: what, message } = trouble ?? {
    for: 'Soak' as const,
    message: starting?.message ?? soakText(look),
  };
  return {
    ...(hold === undefined && starting && { updates: starting.updates }),
    status: {
      ...(hold === undefined ? waitingFor(look, what, message) : held(look, hold).status),
      step: 'Waiting',
      ...(hasTrafficAgain(look) && { idleWave: undefined }),
      clock: next,
      healthySince: trouble === undefined ? (status.healthySince ?? timestamp(situation.now)) : undefined,
      ...(trouble?.failing?.update.record.passed === true && {
        lastFailed: lastFailedBy(trouble.failing, look),
      }),
    },
  };
}

/** @returns undefined unless a resume tries members again while a wave waits */
export function retryStep(look: Look): RolloutChange | undefined {
  const { situation, rollout, status, gate, clock, hold } = look;
  if (status.step !== 'Waiting' || !isWatched(look) || hold?.for === 'Requirement') return undefined;
  if ((situation.unanswered ?? closedWindow(situation, rollout)) !== undefined) return undefined;
  const updates = scheduleRetries(gate.updates, look.schedule);
  if (updates.every((update, index) => update === gate.updates[index])) return undefined;
  return { updates, status: { clock: { now: clock.now, deadlineFrom: clock.now }, healthySince: undefined } };
}

/** A resume excuses only the lack of traffic that has paused the rollout. */
function hasTrafficAgain(look: Look): boolean {
  const { idleWave } = look.status;
  return idleWave === soakingWave(look) && lostTraffic(look.live, idleWave) === undefined;
}

/** During a hold, the deadline runs only while the gate fails. It begins when the hold ends, and when the members that were tried again have passed. */
function deadlineOf(
  { clock, status }: Look,
  hold: Hold | undefined,
  trouble: Trouble | undefined,
): number | undefined {
  const { now, deadlineFrom = now } = clock;
  const before = status.waiting?.for;
  if (hold !== undefined) return trouble?.isFailure === true ? deadlineFrom : undefined;
  return isHold(before) || (before === 'Update' && trouble === undefined) ? now : deadlineFrom;
}

/** The first of these: failing members, members that are tried again, a proof that is lost, and a lack of traffic. */
export function troubleOf(look: Look): Trouble | undefined {
  const { gate, live, rollout, status } = look;
  const withoutTraffic = gate.failing.filter(lacksTraffic);
  const failing = gate.failing.filter((one) => !lacksTraffic(one));
  // A member that has just been updated may not have reported yet.
  const counted = failing.filter(
    ({ update, verdict }) => verdict.is === 'failing' || isFinished(update, rollout),
  );
  const first = counted.find(({ update }) => isFinished(update, rollout)) ?? counted[0];
  const nonePasses = gate.verdicts.passing === 0;
  const open = gate.updates.filter(isLive).filter((update) => isOpen(update, look));
  if (first !== undefined && (counted.length > gate.maxFailing || nonePasses)) {
    const what = open.length > 0 ? 'Update' : 'Gate';
    return {
      for: what,
      message: mustPass(counted.length, first.update, look),
      isFailure: true,
      failing: first,
    };
  }
  if (open[0] !== undefined) return { for: 'Update', message: mustPass(open.length, open[0], look) };
  const unproven = lostProof(look);
  if (unproven !== undefined) return { for: 'Gate', message: unproven, isFailure: true };
  if (withoutTraffic[0] !== undefined && (!gate.isPassed || nonePasses))
    return { for: 'Gate', message: mustPass(withoutTraffic.length, withoutTraffic[0].update, look) };
  const wave = soakingWave(look);
  const lost = status.idleWave === wave ? undefined : lostTraffic(live, wave);
  return lost === undefined ? undefined : { for: 'Gate', message: lost };
}

function lacksTraffic({ verdict }: Failing): boolean {
  return verdict.is === 'unmeasured' && verdict.lacks === 'traffic';
}

/** It is tried again, and has not passed yet. */
function isOpen(update: LiveUpdate, look: Look): boolean {
  const { record, member } = update;
  const isUpdated = record.state !== 'Waiting' && record.attempt !== undefined && record.exempt === undefined;
  return isUpdated && member.isReachable && !isFinished(update, look.rollout) && !isLeftBehind(update, look);
}

function mustPass(members: number, first: LiveUpdate, look: Look): string {
  const who = `${count(members, 'updated member')} must pass the gate before wave ${look.schedule.wave}`;
  return `${who}: ${first.member.key} ${whyLate(first, look)}`;
}

function soakText(look: Look): string {
  const { lastFailed } = look.status;
  const again =
    lastFailed === undefined ? '' : `; it has started over for ${lastFailed.signal} of ${lastFailed.member}`;
  return `the gate must hold for ${soakOf(look)} before wave ${look.schedule.wave}${again}`;
}

/** A resume passes the lack of traffic for which a wave could not begin. */
export function idleWaveOf(look: Look, { signal }: { signal?: string }): StatusChange {
  const wave = soakingWave(look);
  const isSo =
    look.status.step === 'Waiting' && signal === 'Inconclusive' && lostTraffic(look.live, wave) !== undefined;
  return isSo ? { idleWave: wave } : {};
}
