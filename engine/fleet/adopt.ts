// Lets a new Fleet take the version that it finds on its members as completed, if they pass with it (docs/reference/fleet.md, "A new Fleet").
//
// Example: a Fleet with the version 1.4 is created for 40 healthy members that run 1.3. It records 1.3 as completed, so going back to 1.3 needs
// no canary. It keeps trying until it has changed the version of a member, since the first reports may come later.
import type { FleetStatus } from '../../api/fleet/fleet.ts';
import { medianOf } from './evidence/baseline.ts';
import { mayFail } from './evidence/budget.ts';
import { type Baseline, fixedBreach, isMeasured, judge } from './evidence/judge.ts';
import { isWell, type Member } from './members/member.ts';
import { numberOf } from './rollout/names.ts';
import { currentRollout, type OfSet, type FleetInput, type Write } from './state/input.ts';
import { mostCommon } from './state/versions.ts';
import { MAX_COMPLETED_VERSIONS } from '../../api/limits.ts';

export function adoptVersion(input: FleetInput): Write[] | undefined {
  const { fleet, members, isAsking = false } = input;
  if (input.ofSet !== undefined) return adoptOfSet(input, input.ofSet);
  const { version: wanted, currentVersion } = fleet.status ?? {};
  if (wanted === undefined || currentVersion !== undefined || isAsking || !isUntouched(input))
    return undefined;
  const found = members.map(versionOn);
  const others = [...new Set(found)].filter((one) => one !== wanted && !hasStopped(one, members));
  // Otherwise, creating a Fleet again would send a version that was stopped to the remaining members.
  const version = found.every((one) => one === wanted)
    ? wanted
    : mostCommon(found.flatMap((one) => (one !== undefined && others.includes(one) ? one : [])));
  if (version === undefined || !passes(version, input)) return undefined;
  const status: FleetStatus = { ...fleet.status, currentVersion: version, completedVersions: [version] };
  return [{ do: 'writeStatus', object: { ...fleet, status } }];
}

/** A set knows itself which content is good. Its members alone would not tell: they may only be the canary. */
function adoptOfSet(input: FleetInput, { base, isGood }: OfSet): Write[] | undefined {
  const { fleet } = input;
  const { version, currentVersion, completedVersions = [] } = fleet.status ?? {};
  if (version === undefined || base === undefined || currentRollout(input) !== undefined) return undefined;
  const good = isGood ? [version, base] : [base];
  if (currentVersion === base && good.every((one) => completedVersions.includes(one))) return undefined;
  const all = [...new Set([...good, ...completedVersions])].slice(0, MAX_COMPLETED_VERSIONS);
  const status: FleetStatus = { ...fleet.status, currentVersion: base, completedVersions: all };
  return [{ do: 'writeStatus', object: { ...fleet, status } }];
}

function versionOn({ running, version }: Member): string | undefined {
  return running ?? version;
}

/** True if a former Fleet has written the version, and its rollout has not reached some account. */
function hasStopped(version: string | undefined, members: readonly Member[]): boolean {
  const rolloutOf = ({ attempt = '' }: Member): number => numberOf(attempt.split('/', 1).join()) || 0;
  const last = Math.max(0, ...new Set(members.filter((one) => one.version === version).map(rolloutOf)));
  const inReach = members.filter(({ skippedBy, isReachable }) => skippedBy === undefined && isReachable);
  return [...Map.groupBy(inReach, ({ account }) => account).values()].some((account) =>
    account.every((one) => one.version !== version && rolloutOf(one) < last),
  );
}

/** What a rollout has written without completing proves nothing. */
function isUntouched(input: FleetInput): boolean {
  const { fleet, rollouts, updates } = input;
  const current = currentRollout(input);
  return (
    (current === undefined || current.status?.state === 'Running') &&
    rollouts.every((rollout) => rollout === current || rollout.status?.state === undefined) &&
    updates.every(({ record }) => record.attempt === undefined || record.from === fleet.status?.version)
  );
}

function passes(version: string, input: FleetInput): boolean {
  const { fleet, members, gating } = input;
  const withPods = members.filter(({ isEmpty }) => !isEmpty);
  const own = withPods.filter((member) => versionOn(member) === version && member.skippedBy === undefined);
  const others = withPods.filter((member) => versionOn(member) !== version);
  const baseline: Baseline = {};
  for (const { name, of } of gating.signals) {
    const values = others.flatMap((one) => of(one) ?? []);
    if (values.length > 0) baseline[name] = medianOf(values);
  }
  // The levels from before a former Fleet wrote the version are lost, but the other members still have theirs.
  const isWorse = (member: Member): boolean =>
    member.attempt !== undefined &&
    others.length > 0 &&
    judge(member, { ...gating, baseline, before: member.sample?.report }).is !== 'passing';
  const isPassing = (member: Member): boolean =>
    member.running === version &&
    member.failure === undefined &&
    isWell(member) &&
    (!member.reports || isMeasured(member, gating)) &&
    fixedBreach(member, gating.signals) === undefined &&
    !isWorse(member);
  const passing = own.filter(isPassing).length;
  // Somebody has taken these back.
  const pinned = withPods.filter((one) => one.version === version && one.skippedBy === 'pinned').length;
  const budget = mayFail(fleet.spec, own.length);
  return passing > 0 && own.length - passing + (version === fleet.status?.version ? pinned : 0) <= budget;
}
