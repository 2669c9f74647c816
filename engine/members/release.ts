import { FLEET_ATTEMPT, SYNC } from '../../api/annotations.ts';
import { FLEET_DEFAULTS, MAX_SUPERSEDED } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { formatSyncRequest, type SyncRequest, unhandledRequest } from '../../api/syncRequest.ts';
import { wasHealthyBeforeOutage } from '../health/outage.ts';
import { conditionOf, hasUnexpectedError } from '../status/conditions.ts';
import type {
  Failure,
  MemberAdapter,
  MemberChange,
  MemberPatch,
  MembersSpec,
  MemberState,
} from './adapter.ts';
import { fieldPatch, fieldSlotOf, firstLineOf, versionAt } from './field.ts';

/** A Release of Convoy. */
export const RELEASE_MEMBERS: MemberAdapter = {
  read: (object, members) =>
    readRelease(
      object as Release,
      members,
      versionAt(object, members.versionPath ?? FLEET_DEFAULTS.versionPath).version,
    ),
  slotOf: fieldSlotOf,
  patch: (object, members, change) => patchOf(object as Release, members, change),
};

export function readRelease(
  release: Release,
  members: MembersSpec,
  version: string | undefined,
): MemberState {
  const { metadata, spec, status = {} } = release;
  const {
    versionPath = FLEET_DEFAULTS.versionPath,
    observedVersionPath = FLEET_DEFAULTS.observedVersionPath,
  } = members;
  const id = metadata.annotations?.[FLEET_ATTEMPT];
  const waiting = waitingRequest(release);
  const isTaken = id !== undefined && waiting?.id !== id && waiting?.supersedes.includes(id) !== true;
  const isByReport = observedVersionPath === FLEET_DEFAULTS.observedVersionPath;
  const said = isByReport ? undefined : versionAt(release, observedVersionPath).version;
  const reports = spec.healthAssessment?.report !== undefined;
  const health = conditionOf(status.conditions, 'Healthy');
  const isAssessed = health !== undefined && health.reason !== 'NotAssessed';
  // A Fleet has a state and a budget of its own for members that it cannot reach.
  const isWell = health?.status === 'True' || wasHealthyBeforeOutage(status);
  const isHealthy = isAssessed ? isWell && health.observedGeneration === metadata.generation : undefined;
  const { pods, message, isUnnamed = version === undefined } = status.inFleet ?? {};
  const isRunning = isApplied(release) && pods !== 'Old' && pods !== 'Replaced';
  const ready = conditionOf(status.conditions, 'Ready');
  return {
    ...{ version, isTaken, reports },
    running: said ?? (isRunning && (isByReport || !reports) ? version : undefined),
    // The version of a chart or a commit is not the one that pods report.
    isAskedForVersion: reports && isByReport && !versionPath.startsWith('/spec/source/'),
    failure: isTaken || id === undefined ? failureOf(release) : undefined,
    isHealthy: hasUnexpectedError(status.conditions) ? false : isHealthy,
    isDegraded: health?.reason === 'Degraded',
    heldBy: spec.suspend === true ? 'suspended' : spec.pin === undefined ? undefined : 'pinned',
    isManual: spec.syncPolicy?.mode === 'Manual',
    isEmpty: pods === 'None',
    pods: pods === 'None' ? undefined : pods,
    // The controller of the Release replaces such pods.
    isStuck: false,
    unnamedIn: isUnnamed ? status.lastSuccessful?.renderRef.slice(7, 23) : undefined,
    detail: firstLineOf(ready?.status === 'True' ? (message ?? ready.message) : ready?.message),
  };
}

function waitingRequest({ metadata, status }: Release): SyncRequest | undefined {
  return unhandledRequest(metadata.annotations?.[SYNC], status?.sync?.recent?.map(({ id }) => id) ?? []);
}

/** Whether its present spec is applied. After a rollback or a pin, another one is. */
function isApplied({ metadata, status }: Release): boolean {
  const applied = conditionOf(status?.conditions, 'Applied');
  return (
    applied?.reason === 'Applied' &&
    applied.status === 'True' &&
    applied.observedGeneration === metadata.generation
  );
}

const FINAL: ReadonlySet<string> = new Set(['WaveFailed', 'RolloutFailed', 'DryRunFailed', 'HookFailed']);
/** Reasons for which a version is not even tried. */
const NOT_TRIED: ReadonlySet<string> = new Set([
  'SourceFailed',
  'RenderFailed',
  'OrderInvalid',
  'OwnershipConflict',
  'AccessDenied',
]);

function failureOf(release: Release): Failure | undefined {
  const { metadata, status = {} } = release;
  const [ready, applied] = (['Ready', 'Applied'] as const)
    .map((type) => conditionOf(status.conditions, type))
    .map((condition) => (condition?.observedGeneration === metadata.generation ? condition : undefined));
  if (ready !== undefined && NOT_TRIED.has(ready.reason) && applied?.status !== 'True')
    return {
      reason: ready.reason,
      message: ready.message.slice(ready.message.indexOf('\n') + 1),
      mayPass: true,
    };
  if (applied === undefined) return undefined;
  const { reason, message } = applied;
  if (reason === 'Retrying') return { reason, message, mayPass: true };
  // While the last request has no result, the conditions are about the time before it.
  const last = status.sync?.recent?.[0];
  if (last !== undefined && last.result === undefined) return undefined;
  if (FINAL.has(reason)) return { reason, message, mayPass: false };
  if (reason === 'ApplyFailed') return { reason, message, mayPass: true };
  const { state, startedAt = '', message: why = '' } = status.rollout ?? {};
  const isNew = last === undefined || Date.parse(startedAt) >= Date.parse(last.at);
  if (isNew && (state === 'Failed' || state === 'RolledBack'))
    return { reason: state, message: why, mayPass: false };
  return undefined;
}

/** The version, and the request to sync it, which replaces a waiting one. */
function patchOf(
  release: Release,
  { versionPath = FLEET_DEFAULTS.versionPath }: MembersSpec,
  { version, attempt }: MemberChange,
): MemberPatch {
  const { resourceVersion = '' } = release.metadata;
  const annotations = attempt && { [FLEET_ATTEMPT]: attempt.id, [SYNC]: requestFor(release, attempt) };
  return fieldPatch(
    release,
    { versionPath, version },
    { resourceVersion, ...(annotations && { annotations }) },
  );
}

export function requestFor(release: Release, { id, isForced }: NonNullable<MemberChange['attempt']>): string {
  const waiting = waitingRequest(release);
  return formatSyncRequest({
    id,
    force: isForced || waiting?.force === true,
    supersedes: waiting === undefined ? [] : [waiting.id, ...waiting.supersedes].slice(0, MAX_SUPERSEDED),
  });
}
