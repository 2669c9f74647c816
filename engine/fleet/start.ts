import { isDeepStrictEqual } from 'node:util';
import type { Fleet, FleetStatus } from '../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import type { FleetWave, FleetWaveMember } from '../../api/fleet/wave.ts';
import { API_VERSION } from '../../api/group.ts';
import { MEMBERS_PER_SHARD } from '../../api/limits.ts';
import { ownedBy } from '../../api/ownership.ts';
import { timestamp } from '../status/conditions.ts';
import { type Member, memberKey, runs } from './member.ts';
import { withReady } from './running.ts';
import { newsOf } from './news.ts';
import { isActive, type Situation, type Write } from './situation.ts';
import { partName, partsOf, updatesOf } from './updates.ts';
import { type Account, type PlannedWave, planWaves } from './waves.ts';
import { keptOf } from './baseline.ts';
import { firstCanary } from './canary.ts';

/**
 * Records the rollout of the wanted version: the FleetRollout, its FleetWaves, and then its state, without which nothing is updated. If
 * the members change meanwhile, it begins again.
 * @returns undefined if the rollout is recorded, or if there is nothing to roll out
 */
export function recordRollout(situation: Situation): Write[] | undefined {
  const { fleet, rollouts, members } = situation;
  const { rollout: name, version, currentVersion } = fleet.status ?? {};
  const recorded = rollouts.find(({ metadata }) => metadata.name === name);
  if (name === undefined || version === undefined || members.length === 0) return undefined;
  if (recorded?.status?.state !== undefined) return undefined;
  const common = mostCommon(members.flatMap((member) => member.running ?? member.version ?? []));
  // What an earlier rollout has written without completing proves nothing.
  if (currentVersion === undefined && common !== undefined && lastRecorded(rollouts) === undefined)
    return [adoptVersion(fleet, common)];
  const waves = planWaves(fleet.spec, members, oldestFirst(situation));
  if (recorded === undefined) {
    const sourceVersion = lastRecorded(rollouts)?.spec.version ?? currentVersion;
    return [{ do: 'create', object: newRollout(fleet, waves, { name, version, sourceVersion }) }];
  }
  const parts = partsOf(recorded, situation.waves);
  const recordOf = recorderOf(situation);
  const planned = waves.flatMap(({ number, accounts }) =>
    partsWith(
      recorded,
      number,
      0,
      accounts.flatMap((account) => account.members.map(recordOf)),
    ),
  );
  const missing = planned.filter(
    ({ metadata }) => !parts.some((part) => part.metadata.name === metadata.name),
  );
  const isSamePlan =
    sizesOf(recorded.spec.waves) === sizesOf(countsOf(waves)) &&
    parts.every((part) => isPlanned(part, planned));
  if (!isSamePlan) return [...parts, recorded].map((object) => ({ do: 'delete', object }));
  if (missing.length > 0) return missing.map((object) => ({ do: 'create', object }));
  const object = started(situation, recorded);
  return [{ do: 'writeStatus', object }, ...newsOf(undefined, object)];
}

/** The waves of the next rollout. It replaces one that is still active. */
export function planNext({
  fleet,
  rollouts,
  members,
}: Pick<Situation, 'fleet' | 'rollouts' | 'members'>): PlannedWave[] {
  const former = rollouts.map((rollout): FleetRollout => {
    const { status } = rollout;
    return isActive(rollout) ? { ...rollout, status: { ...status, state: 'Superseded' } } : rollout;
  });
  return planWaves(fleet.spec, members, oldestFirst({ fleet, rollouts: former, members }));
}

/** What most members of a new Fleet run is the version to go back to. */
function adoptVersion(fleet: Fleet, currentVersion: string): Write {
  const status: FleetStatus = { ...fleet.status, currentVersion, completedVersions: [currentVersion] };
  return { do: 'writeStatus', object: { ...fleet, status } };
}

export function mostCommon(values: readonly string[]): string | undefined {
  const counts = Map.groupBy(values, (value) => value);
  return [...counts].sort(([a, ofA], [b, ofB]) => ofB.length - ofA.length || (a < b ? -1 : 1))[0]?.[0];
}

/** If the rollout replaces one that has not completed, accounts that still run the oldest version come first. */
function oldestFirst({
  fleet,
  rollouts,
  members,
}: Pick<Situation, 'fleet' | 'rollouts' | 'members'>): (account: Account) => boolean {
  if (lastRecorded(rollouts)?.status?.state !== 'Superseded') return () => false;
  const known = [...(fleet.status?.completedVersions ?? [])].reverse();
  const order = [...new Set([...known, ...rollouts.map(({ spec }) => spec.version)])];
  const ageOf = ({ version = '' }: Member): number => order.indexOf(version);
  const oldest = Math.min(...members.map(ageOf));
  return (account) => account.members.some((member) => ageOf(member) === oldest);
}

function lastRecorded(rollouts: readonly FleetRollout[]): FleetRollout | undefined {
  return rollouts.findLast(({ status }) => status?.state !== undefined);
}

function newRollout(
  fleet: Fleet,
  waves: readonly PlannedWave[],
  { name, version, sourceVersion }: { name: string; version: string; sourceVersion: string | undefined },
): FleetRollout {
  const { completedVersions = [] } = fleet.status ?? {};
  return {
    apiVersion: API_VERSION,
    kind: 'FleetRollout',
    metadata: { name, namespace: fleet.metadata.namespace ?? '', ownerReferences: [ownedBy(fleet)] },
    spec: {
      fleet: fleet.metadata.name,
      number: numberOf(name),
      version,
      ...(sourceVersion !== undefined && { sourceVersion }),
      completedBefore: completedVersions.includes(version),
      waves: countsOf(waves),
    },
  };
}

/** `kura-7` → 7 */
export function numberOf(rollout: string): number {
  return parseInt(rollout.slice(rollout.lastIndexOf('-') + 1), 10);
}

/** Returns a function for the first record of a member, with what it, or one of its name, keeps from the rollout before. */
function recorderOf({ fleet, rollouts, waves }: Situation): (member: Member) => FleetWaveMember {
  const rollout = lastRecorded(rollouts);
  if (rollout === undefined) return newRecord;
  const records = new Map(
    partsOf(rollout, waves).flatMap(({ spec }) => spec.members.map((one) => [memberKey(one), one] as const)),
  );
  return (member) => {
    const kept = keptOf(
      member,
      { rollout, record: records.get(member.key) },
      fleet.status?.completedVersions ?? [],
    );
    return { ...newRecord(member), ...(kept && { kept }) };
  };
}

/** @param first number of the first new part */
export function partsWith(
  rollout: FleetRollout,
  wave: number,
  first: number,
  records: readonly FleetWaveMember[],
): FleetWave[] {
  return Array.from({ length: Math.ceil(records.length / MEMBERS_PER_SHARD) }, (_, index) => {
    const members = records.slice(index * MEMBERS_PER_SHARD, (index + 1) * MEMBERS_PER_SHARD);
    return newPart(rollout, partName(rollout.metadata.name, wave, first + index), members);
  });
}

function newPart(rollout: FleetRollout, name: string, members: FleetWaveMember[]): FleetWave {
  return {
    apiVersion: API_VERSION,
    kind: 'FleetWave',
    metadata: { name, namespace: rollout.metadata.namespace ?? '', ownerReferences: [ownedBy(rollout)] },
    spec: { members },
  };
}

export function newRecord({ namespace, name, uid, account, version }: Member): FleetWaveMember {
  return { namespace, name, uid, account, ...(version !== undefined && { from: version }), state: 'Waiting' };
}

function countsOf(waves: readonly PlannedWave[]): FleetRollout['spec']['waves'] {
  return waves.map(({ number, name, soak, approval, accounts }) => ({
    ...{ number, name, soak, ...(approval && { approval }) },
    accounts: accounts.length,
    members: accounts.reduce((sum, { members }) => sum + members.length, 0),
  }));
}

function sizesOf(waves: FleetRollout['spec']['waves']): string {
  return waves.map(({ accounts, members }) => `${accounts}/${members}`).join();
}

function isPlanned({ metadata, spec }: FleetWave, planned: readonly FleetWave[]): boolean {
  const wanted = planned.find((part) => part.metadata.name === metadata.name);
  // What a member keeps depends on what it runs, which changes all the time.
  const stable = (records: readonly FleetWaveMember[] = []): object[] =>
    records.map((record) => ({ ...record, kept: undefined }));
  return isDeepStrictEqual(stable(wanted?.spec.members), stable(spec.members));
}

function started({ fleet, members, now, waves, actions }: Situation, rollout: FleetRollout): FleetRollout {
  const { name: lastAction, mode = 'Progressive' } = fleet.status?.lastAction ?? {};
  const { completedBefore, version } = rollout.spec;
  const at = timestamp(now);
  const isDone = completedBefore && members.every((member) => runs(member, version));
  const { skipCanary, expedite, mayBypass } =
    actions.find(({ metadata }) => metadata.name === lastAction)?.spec ?? {};
  const skipped = skipCanary === true && lastAction !== undefined && { skippedBy: lastAction };
  const status: FleetRolloutStatus = {
    state: isDone ? 'Completed' : 'Running',
    mode,
    attempt: 1,
    wave: 0,
    ...(isDone ? { endedAt: at, waves: rollout.spec.waves.map(converged) } : { step: 'Waiting' }),
    ...(!completedBefore && { canary: { ...firstCanary(updatesOf(rollout, waves, members)), ...skipped } }),
    ...(expedite === true && mayBypass === true && { bypassesWindows: true }),
    startedAt: at,
    waveStartedAt: at,
    clock: { now: 0, deadlineFrom: 0 },
    ...(lastAction !== undefined && { lastAction }),
  };
  return { ...rollout, status: withReady(rollout, status, now) };
}

function converged({
  number,
  members,
}: FleetRollout['spec']['waves'][number]): NonNullable<FleetRolloutStatus['waves']>[number] {
  return { number, members, converged: members, failed: 0, exempt: 0, failing: 0 };
}
