// Sums the members of a rollout up in its status: the counts of each wave, the failing members, and the condition Ready.
import type { FleetRollout, FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import { FLEET_ROLLOUT_REASONS } from '../../../api/conditions.ts';
import { sentence } from '../../../api/text.ts';
import { MAX_FAILING } from '../../../api/limits.ts';
import { defined } from '../../objects/value.ts';
import { timestamp, withCondition } from '../../status/conditions.ts';
import { isAway } from '../evidence/budget.ts';
import type { Failing } from '../evidence/gate.ts';
import { breachOf } from './pauseReason.ts';
import type { RolloutSnapshot, StatusChange } from './snapshot.ts';
import { lateMembers, whyUnjudged } from './late.ts';
import { isLive, type Update } from '../members/updates.ts';
import { runs } from '../members/member.ts';
import { isOutage } from '../state/outage.ts';
import { outageIn } from './outage.ts';

export function statusAfter(
  snapshot: RolloutSnapshot,
  change: StatusChange,
  updates: readonly Update[],
): FleetRolloutStatus {
  const { status, gate, input, rollout } = snapshot;
  const next: FleetRolloutStatus = defined({
    ...status,
    ...change,
    waves: countWaves(rollout, updates, gate.failing),
    signals: input.gating.signals.filter((signal) =>
      snapshot.live.some(({ member }) => signal.of(member) !== undefined),
    ).length,
    late:
      change.endedAt === undefined ? lateMembers({ ...snapshot, live: updates.filter(isLive) }) : undefined,
    outage: outageAfter(snapshot, { ...status, ...change }, updates),
    failing: listFailing(gate.failing, status, timestamp(input.now)),
  });
  return withReady(rollout, next, input.now);
}

const WAITS_FOR_MEMBERS: ReadonlySet<string> = new Set(['Measurement', 'Update', 'Gate']);

function outageAfter(
  snapshot: RolloutSnapshot,
  { state, pause, waiting }: StatusChange,
  updates: readonly Update[],
): string | undefined {
  if (state === 'Paused') return isOutage(pause) ? pause?.member : undefined;
  const isWaiting = snapshot.input.ofSet !== undefined && WAITS_FOR_MEMBERS.has(waiting?.for ?? '');
  return isWaiting ? outageIn({ ...snapshot, live: updates.filter(isLive) })?.member.key : undefined;
}

/** The status with the condition that says the same as its state. */
export function withReady(
  { metadata: { generation = 1 }, spec }: Pick<FleetRollout, 'metadata' | 'spec'>,
  status: FleetRolloutStatus,
  at: Date,
): FleetRolloutStatus {
  const { state = 'Running', waiting, pause } = status;
  const message = {
    Running: waiting?.message ?? `updating to ${spec.version}`,
    Paused: pause?.message ?? '',
    Completed: `all members run ${spec.version}${describeLeftBehind(status)}`,
    Aborted: 'the rollout was aborted',
    Superseded: 'another version was wanted',
  }[state];
  const said = { reason: state, message: sentence(message) };
  const ready = { status: FLEET_ROLLOUT_REASONS[state].status, ...said };
  const context = { now: timestamp(at), generation };
  const conditions = withCondition(status.conditions ?? [], 'Ready', ready, context);
  return { ...status, observedGeneration: generation, conditions };
}

/** The members that the rollout has left behind. */
function describeLeftBehind({ waves = [], following = 0 }: FleetRolloutStatus): string {
  const sum = (field: 'failed' | 'unreachable' | 'skipped'): number =>
    waves.reduce((total, { [field]: members = 0 }) => total + members, 0);
  const parts = [
    { members: sum('failed'), why: 'whose update failed' },
    { members: sum('unreachable'), why: 'whose Cluster does not answer' },
    { members: sum('skipped'), why: 'left out' },
    { members: following, why: 'that joined late' },
  ].filter(({ members }) => members > 0);
  if (parts.length === 0) return '';
  return `, except for ${parts.map(({ members, why }) => `${members} ${why}`).join(' and ')}`;
}

type WaveCounts = NonNullable<FleetRolloutStatus['waves']>[number];

function countWaves(
  { spec }: FleetRollout,
  updates: readonly Update[],
  failing: readonly Failing[],
): WaveCounts[] {
  const waves = spec.waves.map(({ number }): WaveCounts & { unreachable: number } => ({
    number,
    members: 0,
    converged: 0,
    failed: 0,
    unreachable: 0,
    exempt: 0,
    failing: 0,
  }));
  for (const update of updates) {
    const counts = waves[update.wave];
    if (counts === undefined || update.member === undefined) continue;
    if (update.member.skippedBy !== undefined) {
      if (!runs(update.member, spec.version)) counts.skipped = (counts.skipped ?? 0) + 1;
      continue;
    }
    const { state, exempt } = update.record;
    counts.members += 1;
    if (isAway(update)) counts.unreachable += 1;
    else if (state === 'Converged') counts.converged += 1;
    else if (state === 'Failed') counts.failed += 1;
    if (exempt !== undefined) counts.exempt += 1;
  }
  for (const { update } of failing) {
    const counts = waves[update.wave];
    if (counts !== undefined) counts.failing += 1;
  }
  return waves;
}

function listFailing(
  failing: readonly Failing[],
  { failing: known = [] }: FleetRolloutStatus,
  now: string,
): FleetRolloutStatus['failing'] {
  // Not by value: each change of the order would be a write.
  const rank = ({ verdict }: Failing): number =>
    verdict.is === 'unmeasured' ? 2 : Number(verdict.signal.onBreach !== 'Pause');
  const entries = failing
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, MAX_FAILING)
    .map((one) => {
      const breach = breachOf(one);
      const same = known.find(({ member, signal }) => member === breach.member && signal === breach.signal);
      const why = whyUnjudged(one.verdict);
      return {
        ...breach,
        since: same?.since ?? now,
        ...(why !== undefined && { why }),
      };
    });
  return entries.length === 0 ? undefined : entries;
}
