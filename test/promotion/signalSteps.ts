// The steps of the controller for signals, with a simulated clock and server. They follow controller/release/health/signals.ts and
// controller/signals/signalChecks.ts, and leave each decision to the engine.
import type { Release, ReleaseStatus } from '../../api/release.ts';
import type { ReleaseSignal, SignalsStatus } from '../../api/releaseSignals.ts';
import { isAppliedVersion } from '../../api/version.ts';
import { hasPassedBefore } from '../../engine/promotion/withdrawals.ts';
import { type Answer, counted, NO_ANSWERS, type Tally } from '../../engine/signals/answers.ts';
import {
  acceptedRecord,
  judgedRecord,
  lateRecord,
  newRecord,
  returnRecord,
  type Started,
} from '../../engine/signals/record.ts';
import { isHeldBySignals, isPassingSignals, recordOf, signalsStateOf } from '../../engine/signals/state.ts';
import { everyMsOf, firstAnswerAt, signalsOf } from '../../engine/signals/timing.ts';

/** A Release as it was last written. */
export interface Stored {
  readonly release: Release;
  write: (status: ReleaseStatus) => void;
}

export type Ask = (signal: ReleaseSignal, record: Started, nowMs: number) => Answer;

/** The record for a new try of a render. */
export function beginSignals(
  release: Release,
  renderRef: string,
  nowMs: number,
): { signals?: SignalsStatus } {
  if (signalsStateOf(release, renderRef) === 'NotNeeded') return {};
  const isReturn = hasPassedBefore(release, { renderRef });
  return { signals: isReturn ? returnRecord(renderRef, nowMs) : newRecord(release, renderRef, nowMs) };
}

/** @returns the record of a healthy render with its start; undefined if it has one, or needs none */
export function startSignals(release: Release, renderRef: string, nowMs: number): SignalsStatus | undefined {
  if (signalsStateOf(release, renderRef) === 'NotNeeded') return undefined;
  const known = release.status?.signals;
  const record = known?.renderRef === renderRef ? known : lateRecord(release, renderRef, nowMs);
  return record.since === undefined ? { ...record, since: new Date(nowMs).toISOString() } : undefined;
}

/** The answers that one controller has seen about the one signal of a stage. */
export class SignalCheck {
  readonly #ask: Ask;
  #check: { since: string; tally: Tally; dueAt: number } | undefined;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  forget(): void {
    this.#check = undefined;
  }

  /** Stores what a person or the answers say about the render. @returns when to reconcile again, in milliseconds */
  judge(stored: Stored, renderRef: string, nowMs: number): number {
    const { release } = stored;
    if (!isHeldBySignals(release, renderRef) || !isAppliedVersion(release.status, renderRef)) return Infinity;
    const before = recordOf(release, renderRef) ?? lateRecord(release, renderRef, nowMs);
    const { record, dueAt = Infinity } = this.#next(release, before, nowMs);
    stored.write({ ...release.status, signals: record });
    if (record.state !== 'Pending' && record.state !== 'Undecided') this.forget();
    const endsWait = isPassingSignals(release, renderRef) && !isPassingSignals(stored.release, renderRef);
    return endsWait ? nowMs : dueAt;
  }

  #next(release: Release, before: SignalsStatus, nowMs: number): { record: SignalsStatus; dueAt?: number } {
    const { spec } = release;
    const accepted = acceptedRecord(release, before);
    if (accepted !== undefined) return { record: accepted };
    const [{ since, state }, [signal]] = [before, signalsOf(spec)];
    if (signal === undefined || since === undefined || state === 'Failed' || spec.pin !== undefined)
      return { record: before };

    const started = { ...before, since };
    if (this.#check?.since !== since)
      this.#check = { since, tally: NO_ANSWERS, dueAt: firstAnswerAt(signal, since) };
    const check = this.#check;
    if (nowMs >= check.dueAt) {
      check.tally = counted(check.tally, this.#ask(signal, started, nowMs));
      check.dueAt = nowMs + everyMsOf(spec);
    }
    return { record: judgedRecord(spec, started, () => check.tally, nowMs), dueAt: check.dueAt };
  }
}
