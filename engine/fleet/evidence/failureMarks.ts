// Writes into the record of a member what the gate has seen of it. A failure is remembered, since the member may be gone at the next tick,
// and taking a failing member away must not let the version pass.
//
// Example: the canary passes, crashes, and is ready again. Its record gets `passed`, then `failedIn`, and then a `lapse` in place of that.
// The lapse is forgotten when the member has passed a whole soak since.
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import { omit } from '../../objects/value.ts';
import { type Clock, sinceMs } from '../members/clock.ts';
import type { LiveUpdate } from '../members/updates.ts';
import { fixedBreach, type SignalVerdict } from './judge.ts';
import { withOldErrors } from './oldErrors.ts';
import type { Signal } from './signals.ts';

export interface Marking {
  rollout: FleetRollout;
  signals: readonly Signal[];
  /** The wave of the canary, even if the version is proven. */
  firstWave: number;
  clock: Clock;
  /** The length of the soak that counts now. */
  soakMs: number;
}

/** @param verdict undefined until the member runs the version and can be judged. @returns the same object if there is nothing new */
export function markedRecord(
  update: LiveUpdate,
  verdict: SignalVerdict | undefined,
  marking: Marking,
): FleetWaveMember {
  const marked =
    verdict?.is === 'passing' ? afterPass(update, marking) : withoutPass(update, verdict, marking);
  const record = withFailedSignal(marked, verdict);
  // The version before makes errors until its pods are gone.
  const hasOldPods = record.state === 'Scheduled' && record.wasFailing !== undefined;
  return hasOldPods ? withOldErrors(record, update.member, marking.signals) : record;
}

function afterPass({ record, wave }: LiveUpdate, marking: Marking): FleetWaveMember {
  const { passed, failedIn, failedSignal } = record;
  // This is the case of nearly each member in each tick, so it copies nothing.
  if (passed === true && failedIn === undefined && failedSignal === undefined)
    return withoutOldLapse(record, marking);

  const cleared = omit(record, 'failedIn', 'failedSignal');
  if (passed !== true) return { ...cleared, passed: true };
  if (failedIn === undefined || wave !== marking.firstWave) return cleared;
  // A canary that keeps crashing passes between its crashes.
  const lapse = { attempt: failedIn, wave: marking.rollout.status?.wave ?? 0, clock: marking.clock.now };
  return { ...cleared, lapse };
}

/** A lapse without a reading of the clock begins now. */
function withoutOldLapse(record: FleetWaveMember, { clock, soakMs }: Marking): FleetWaveMember {
  const { lapse } = record;
  if (lapse === undefined) return record;
  if (lapse.clock === undefined) return { ...record, lapse: { ...lapse, clock: clock.now } };
  return sinceMs(clock, lapse.clock) >= soakMs ? omit(record, 'lapse') : record;
}

function withoutPass(
  update: LiveUpdate,
  verdict: SignalVerdict | undefined,
  marking: Marking,
): FleetWaveMember {
  const { record, member } = update;
  const { attempt = 1, canary } = marking.rollout.status ?? {};
  const failed =
    record.failedIn === attempt || !countsFailures(update, marking)
      ? record
      : { ...record, failedIn: attempt };

  // The member had the version before the rollout came to it. Only fixed limits can judge it, as it has no baseline.
  if (record.state === 'Waiting') {
    if (fixedBreach(member, marking.signals) !== undefined)
      return record.kept?.exempt === undefined ? failed : record;
    return record.failedIn === undefined ? record : omit(record, 'failedIn', 'failedSignal');
  }
  // The member that has proven the version by recovering is not exempt any more.
  if (record.exempt !== undefined && member.key !== canary?.provenBy) return record;
  return verdict !== undefined || failsWhileUpdating(update, marking) ? failed : record;
}

/** Nothing is held against a version that has completed before, nor during a pause. An expedited rollout only watches its canary. */
function countsFailures({ wave }: LiveUpdate, { rollout: { spec, status }, firstWave }: Marking): boolean {
  if (status?.state !== 'Running' || spec.completedBefore) return false;
  return status.mode !== 'Expedited' || (wave === firstWave && status.canary?.provenBy !== undefined);
}

/** Whether the member has got the version from this rollout, and fails before the gate has a verdict for it. */
function failsWhileUpdating({ record, member }: LiveUpdate, { rollout, signals }: Marking): boolean {
  if (record.attempt === undefined || member.version !== rollout.spec.version) return false;
  if (record.state === 'Failed' || member.failure !== undefined) return true;
  return record.state !== 'Converged' && fixedBreach(member, signals) !== undefined;
}

/** Only a member that runs the version has a verdict, so starting is no failure. A signal with `traffic` replaces another. */
function withFailedSignal(record: FleetWaveMember, verdict: SignalVerdict | undefined): FleetWaveMember {
  if (verdict?.is !== 'failing' || verdict.signal.name === record.failedSignal) return record;
  const { name, needsTraffic = false } = verdict.signal;
  return needsTraffic || record.failedSignal === undefined ? { ...record, failedSignal: name } : record;
}
