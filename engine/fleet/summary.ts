import { isDeepStrictEqual } from 'node:util';
import { CONVERGED_REASONS, FLEET_READY_REASONS, type FleetReadyReason } from '../../api/conditions.ts';
import type { FleetStatus } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { MAX_VERSIONS } from '../../api/limits.ts';
import { timestamp, withCondition } from '../status/conditions.ts';
import { completedVersions } from './completed.ts';
import { isMeasured } from './judge.ts';
import { isReady, type Member } from './member.ts';
import { currentRollout, type Obstacle, type Situation, type Write } from './situation.ts';

/** Writes the status of the Fleet if it has changed. */
export function summarize(situation: Situation): Write[] {
  const { fleet, members, now } = situation;
  const rollout = currentRollout(situation);
  const { generation = 1 } = fleet.metadata;
  const context = { now: timestamp(now), generation };
  const ready = readyOf(situation, rollout);
  const status: FleetStatus = {
    ...fleet.status,
    ...completedVersions(fleet, rollout),
    observedGeneration: generation,
    ...(situation.lease === undefined ? {} : { lease: situation.lease }),
    conditions: withCondition(fleet.status?.conditions ?? [], 'Ready', ready, context),
    ...(isStarting(situation) ? {} : countsOf(members, fleet.status?.version)),
  };
  if (rollout?.status?.state !== undefined) {
    const { state, wave } = rollout.status;
    const reason = state === 'Superseded' ? 'Running' : state;
    const { message = '' } = rollout.status.conditions?.[0] ?? {};
    const converged = { status: CONVERGED_REASONS[reason].status, reason, message };
    status.conditions = withCondition(status.conditions ?? [], 'Converged', converged, context);
    if (wave !== undefined) status.wave = wave;
  }
  if (isDeepStrictEqual(fleet.status, status) || (mayWait(situation) && areOnlyCounts(fleet.status, status)))
    return [];
  return [{ do: 'writeStatus', object: { ...fleet, status } }];
}

/** True if this controller has just started, and does not know all reports yet. */
function isStarting({ fleet, members, gating, upMs, maxAgeMs }: Situation): boolean {
  const isUnknown = (member: Member): boolean => !member.isSkipped && !isMeasured(member, gating);
  return fleet.status?.members !== undefined && upMs < maxAgeMs && members.some(isUnknown);
}

/** In a large Fleet, the counts change at nearly every tick. */
const LARGE = { members: 500, everyMs: 30_000 };

function mayWait({ members, sinceSummaryMs }: Situation): boolean {
  return members.length > LARGE.members && sinceSummaryMs < LARGE.everyMs;
}

function areOnlyCounts(before: FleetStatus | undefined, after: FleetStatus): boolean {
  return isDeepStrictEqual(withoutCounts(before), withoutCounts(after));
}

function withoutCounts(before: FleetStatus = {}): object {
  const { members: _, versions: __, accounts: ___, ...status } = before;
  const conditions = status.conditions?.map(({ type, status: is, reason }) => [type, is, reason]);
  return { ...status, conditions };
}

function readyOf(
  { fleet, members, obstacle }: Situation,
  rollout: FleetRollout | undefined,
): { status: 'True' | 'False'; reason: FleetReadyReason; message: string } {
  const { version } = fleet.status ?? {};
  const found: Pick<Obstacle, 'reason' | 'message'> =
    obstacle ??
    (version === undefined
      ? { reason: 'NoVersion', message: 'set spec.version, or run `kubectl convoy fleet set-version`' }
      : members.length === 0
        ? { reason: 'NoMembers', message: 'no Release matches spec.members' }
        : { reason: 'Recorded', message: `the rollout of ${version} is ${rollout?.metadata.name ?? ''}` });
  const { reason, message } = found;
  return { reason, message, status: FLEET_READY_REASONS[reason].status };
}

function runsNow({ running, version }: Member): string | undefined {
  return running ?? version;
}

type Counts = Pick<FleetStatus, 'members' | 'accounts' | 'versions'>;

const counted = new WeakMap<readonly Member[], { wanted: string | undefined; counts: Counts }>();

export function countsOf(members: readonly Member[], wanted: string | undefined): Counts {
  const known = counted.get(members);
  if (known !== undefined && known.wanted === wanted) return known.counts;
  const counts = count(members, wanted);
  counted.set(members, { wanted, counts });
  return counts;
}

function count(members: readonly Member[], wanted: string | undefined): Counts {
  const counts = { total: members.length, updated: 0, ready: 0, skipped: 0 };
  const accounts = new Set<string>();
  const versions = new Map<string, number>();
  for (const member of members) {
    const version = runsNow(member);
    if (version === wanted) counts.updated += 1;
    if (member.isSkipped) counts.skipped += 1;
    else if (isReady(member)) counts.ready += 1;
    accounts.add(member.account);
    versions.set(version ?? 'unknown', (versions.get(version ?? 'unknown') ?? 0) + 1);
  }
  const byNumber = [...versions]
    .map(([version, its]) => ({ version, members: its }))
    .sort((a, b) => b.members - a.members || (a.version < b.version ? -1 : 1));
  return { members: counts, accounts: accounts.size, versions: byNumber.slice(0, MAX_VERSIONS) };
}
