import type { FleetSpec } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import { allowed, isAway } from './budget.ts';
import type { Memory } from './memory.ts';
import { type Baseline, judge, type Verdict } from './judge.ts';
import type { Gating } from './signals.ts';
import { isLive, type LiveUpdate, type Update } from './updates.ts';

/** What the gate says about the members that were updated so far. */
export interface Gate {
  /** All updates; those whose members pass for the first time are marked. */
  updates: readonly Update[];
  /** False if too many fail for the soak to go on. */
  isPassed: boolean;
  failing: readonly Failing[];
  /** UIDs of the members of the canary that pass, also exempt ones. Empty once the version is proven. */
  passing: ReadonlySet<string>;
  verdicts: Verdicts;
  /** A member with a signal that has to pause the rollout. */
  critical: Failing | undefined;
}

/** Number of updated members by what the gate says about them. */
export type Verdicts = Readonly<Record<Verdict['is'] | 'exempt', number>>;

export interface Failing {
  update: LiveUpdate;
  verdict: Exclude<Verdict, { is: 'passing' }>;
}

interface Judging {
  spec: FleetSpec;
  memory: Memory;
  gating: Gating;
  /** See controlOf. */
  control: Baseline | undefined;
  /** Undefined once the version is proven. */
  canaryWave: number | undefined;
}

/** True if the gate checks the member once it is updated. */
function isGated({ record }: Update, { spec }: FleetRollout): boolean {
  const ranItBefore = record.attempt === undefined && spec.completedBefore;
  return record.exempt === undefined && !ranItBefore;
}

/** True if nothing is left to do for the member, unless it fails later. */
export function isFinished(update: Update, rollout: FleetRollout): boolean {
  const { state, passed } = update.record;
  return state === 'Converged' && (passed === true || !isGated(update, rollout));
}

/**
 * Judges every updated member. One that has not passed yet is not counted against the budget: it holds its own wave up, so that a bad
 * version does not get further.
 */
export function judgeUpdates(updates: readonly Update[], rollout: FleetRollout, judging: Judging): Gate {
  const { spec, canaryWave } = judging;
  const passing = new Set<string>();
  const verdicts = { passing: 0, failing: 0, unmeasured: 0, exempt: 0 };
  const failing: Failing[] = [];
  const passedFirst = new Set<Update>();
  for (const update of updates) {
    if (update.record.state !== 'Converged' || !isLive(update) || isAway(update)) continue;
    const verdict = verdictOf(update, judging);
    if (verdict.is === 'passing' && update.wave === canaryWave) passing.add(update.record.uid);
    if (verdict.is === 'passing' && update.record.passed !== true) passedFirst.add(update);
    verdicts[isGated(update, rollout) ? verdict.is : 'exempt'] += 1;
    if (verdict.is !== 'passing' && isGated(update, rollout)) failing.push({ update, verdict });
  }
  const gated = verdicts.passing + verdicts.failing + verdicts.unmeasured;
  const maxFailing = allowed(spec.gate?.maxFailing ?? FLEET_DEFAULTS.maxFailing, gated, 'down');
  const counted = failing.filter(({ update }) => update.record.passed === true);
  const critical = failing.filter(
    ({ verdict }) => verdict.is === 'failing' && verdict.signal.onBreach === 'Pause',
  );
  return {
    updates:
      passedFirst.size === 0
        ? updates
        : updates.map((update) =>
            passedFirst.has(update) ? { ...update, record: { ...update.record, passed: true } } : update,
          ),
    isPassed: counted.length <= maxFailing,
    failing,
    passing,
    verdicts,
    critical: critical.length > maxFailing ? critical[0] : undefined,
  };
}

function verdictOf({ record, member }: LiveUpdate, { gating, memory, control }: Judging): Verdict {
  const { report, reportBefore } = memory.get(member.key) ?? {};
  const { baseline, passed } = record;
  const before = reportBefore ?? (passed === true ? report : undefined);
  return judge(member, { ...gating, baseline, before, drift: control && driftOf(control, record, gating) });
}

/** What the control group had changed before the member was scheduled is in its baseline already. */
function driftOf(
  control: Baseline,
  { control: before = {} }: LiveUpdate['record'],
  { signals }: Gating,
): Baseline {
  return Object.fromEntries(
    signals.flatMap(({ name, inReport }) => {
      const drift = (control[name] ?? NaN) - (inReport === undefined ? (before[name] ?? 0) : 0);
      return Number.isNaN(drift) ? [] : [[name, drift]];
    }),
  );
}
