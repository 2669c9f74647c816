import type { Fleet } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { closedWindow } from './holds.ts';
import { isNew, type Member } from '../members/member.ts';
import type { Memory, Remembered } from '../evidence/memory.ts';
import { currentRollout, isActive, type Situation, type Write } from './situation.ts';
import { attemptId, isCarried, isUnderWay, needsNoWrite, type Update } from '../members/updates.ts';
import { versionFor } from './versions.ts';
import { needsForce } from '../../summary/reasons.ts';

/** Members that are written in one tick. */
const MAX_WRITES = 200;
/** Whoever changes a version back within this time would restart the pods in turns with Convoy. */
const CONTESTED_MS = 10 * 60_000;

/**
 * Begins the updates that are scheduled. Nothing else changes the version of a member that runs, except to undo what somebody else has
 * written during a rollout. A new member gets its version here if the webhook has not given it.
 */
export function writeMembers(situation: Situation): { writes: Write[]; memory: Memory } {
  const { members, upMs, updateOf, now } = situation;
  const rollout = currentRollout(situation);
  const open =
    rollout && isActive(rollout) && closedWindow(situation, rollout) === undefined ? rollout : undefined;
  const learned = new Map<string, Remembered>();
  const writes: Write[] = [];
  for (const member of members) {
    const known = situation.memory.get(member.key);
    if (member.skippedBy !== undefined || writes.length >= MAX_WRITES || known === undefined) continue;
    const update = updateOf.get(member.uid);
    if (update !== undefined && isCarried(update.record)) continue;
    const begun = open && update && (beginOf(member, update, open) ?? bypassOf(member, update, open));
    if (begun !== undefined) {
      writes.push(begun);
      learned.set(member.key, { ...known, isContested: false, correctedAtMs: undefined });
      continue;
    }
    const stuckIn =
      rollout && update && isStuck(update, rollout, situation.fleet)
        ? `${member.attempt ?? ''} ${member.detail}`
        : undefined;
    if (stuckIn !== undefined && stuckIn !== known.replacedIn) {
      writes.push({ do: 'replacePods', member });
      learned.set(member.key, { ...known, replacedIn: stuckIn });
      continue;
    }
    const isStarting = (update?.record.state ?? 'Waiting') === 'Waiting' && isNew(member, now);
    if (!isStarting && (update === undefined || open === undefined || isUnreached(update, open))) continue;
    const version = versionFor(situation, member);
    if (version === undefined || version === member.version) continue;
    // A set corrects the members that wait, and nothing spreads in its pause.
    if (
      member.inSet !== undefined &&
      (open?.status?.state !== 'Running' || update?.record.state === 'Waiting')
    )
      continue;
    const { write, after } = correct(member, version, known, upMs);
    if (write !== undefined) writes.push(write);
    learned.set(member.key, after);
  }
  const memory = learned.size === 0 ? situation.memory : new Map([...situation.memory, ...learned]);
  return { writes, memory };
}

/** True if an update was recorded and has not begun. */
export function isUnreached(update: Update, { metadata, spec }: FleetRollout): boolean {
  if (update.member !== undefined && needsNoWrite(update.member, update.record, spec.version)) return false;
  return (
    isUnderWay(update) && update.member?.attempt !== attemptId(metadata.name, update.record.attempt ?? 0)
  );
}

function beginOf(member: Member, update: Update, rollout: FleetRollout): Write | undefined {
  const { state, attempt = 1 } = rollout.status ?? {};
  if (state !== 'Running' || update.record.attempt !== attempt || !isUnreached(update, rollout))
    return undefined;
  const id = attemptId(rollout.metadata.name, attempt);
  const { version } = rollout.spec;
  const isForced = attempt > 1 || (isRetry(member, rollout) && isGivenUp(member));
  return { do: 'updateMember', member, change: { version, attempt: { id, isForced } } };
}

/**
 * Lets a member pass its policies if a user with the verb bypass has expedited the rollout. Only a member that waits for a window gets
 * this second request, since the ServiceAccount of the Fleet needs the verb for it too.
 */
function bypassOf(
  member: Member,
  { record }: Update,
  { metadata, spec, status }: FleetRollout,
): Write | undefined {
  const id = attemptId(metadata.name, record.attempt ?? 0);
  const isFrozen =
    record.state === 'Scheduled' && member.attempt === id && member.isTaken && member.awaitsWindow === true;
  if (
    status?.state !== 'Running' ||
    status.bypassesWindows !== true ||
    !isFrozen ||
    member.hasBypass === true
  )
    return undefined;
  const attempt = { id, isForced: false, bypass: `the rollout ${metadata.name} is expedited` };
  return { do: 'updateMember', member, change: { version: spec.version, attempt } };
}

/** Such a Release starts over with the same render only if it is forced, which skips its dry run. */
function isGivenUp({ failure }: Member): boolean {
  // The state of a failed rollout is no reason of Ready.
  return needsForce(failure?.reason) || failure?.reason === 'Failed';
}

/** True if the rollout repeats the version that the member has already. */
export function isRetry({ version }: Member, { spec }: FleetRollout): boolean {
  return spec.sourceVersion === spec.version && version === spec.version;
}

/** Pods are looked at only if the member was broken before, or a user has expedited, so that other updates need no right to them. */
function isStuck(
  { record, member }: Update,
  rollout: FleetRollout,
  { spec: { mode }, status }: Fleet,
): boolean {
  const { spec } = rollout;
  if (member?.isStuck !== true || member.version !== spec.version || !isActive(rollout)) return false;
  const isFromUnproven = status?.completedVersions?.includes(record.from ?? '') !== true;
  const wasBroken =
    spec.completedBefore || isFromUnproven || record.kept !== undefined || record.exempt === 'Unhealthy';
  const isUrgent = mode !== 'Expedited' && (rollout.status?.mode ?? 'Progressive') !== 'Progressive';
  return (wasBroken || isUrgent) && record.state !== 'Waiting';
}

function correct(
  member: Member,
  version: string,
  known: Remembered,
  upMs: number,
): { write?: Write; after: Remembered } {
  const { correctedAtMs = -Infinity, correctedTo, isContested } = known;
  if (upMs - correctedAtMs >= CONTESTED_MS || correctedTo !== version)
    return {
      write: { do: 'updateMember', member, change: { version } },
      after: { ...known, correctedAtMs: upMs, correctedTo: version, isContested: false },
    };
  if (isContested) return { after: known };
  const message = `${member.key}: something else has changed its version from ${version} to ${member.version ?? 'none'} twice: leave the version out of its manifest`;
  return {
    write: { do: 'event', type: 'Warning', reason: 'Contested', message },
    after: { ...known, isContested: true },
  };
}
