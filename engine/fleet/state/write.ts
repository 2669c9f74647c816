// Decides the writes to the members of a Fleet. It begins the updates that are scheduled. Nothing else changes the version of a member that
// runs, except to undo what somebody else has written during a rollout.
//
// Example: the stored record of a member is Scheduled, so it gets the version. A GitOps tool sets it back, and the Fleet corrects that once.
// If it happens again within ten minutes, the member is contested: the Fleet stops writing it, and its update fails.
import type { Fleet } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { closedWindow } from './holds.ts';
import { isNew, type Member } from '../members/member.ts';
import type { Memory, Remembered } from '../evidence/memory.ts';
import { currentRollout, isActive, type FleetInput, type Write } from './input.ts';
import { attemptId, isCarried, isUnderWay, needsNoWrite, type Update } from '../members/updates.ts';
import { versionFor } from './versions.ts';
import { needsForce } from '../../summary/reasons.ts';

/** Members that are written in one tick. */
const MAX_WRITES = 200;
/** Whoever changes a version back within this time would restart the pods in turns with Convoy. */
const CONTESTED_MS = 10 * 60_000;

/** What a tick does with one member, and what it remembers of that. */
interface Act {
  write?: Write;
  after: Remembered;
}

export function writeMembers(input: FleetInput): { writes: Write[]; memory: Memory } {
  const rollout = currentRollout(input);
  const isOpen = rollout !== undefined && isActive(rollout) && closedWindow(input, rollout) === undefined;
  const rollouts = { current: rollout, open: isOpen ? rollout : undefined };
  const remembered = new Map<string, Remembered>();
  const writes: Write[] = [];
  for (const member of input.members) {
    if (writes.length >= MAX_WRITES) break;
    const act = actFor(input, member, rollouts);
    if (act === undefined) continue;
    if (act.write !== undefined) writes.push(act.write);
    remembered.set(member.key, act.after);
  }
  const memory = remembered.size === 0 ? input.memory : new Map([...input.memory, ...remembered]);
  return { writes, memory };
}

/** @param rollouts `open` is the current rollout, if it is active and its windows are open */
function actFor(
  input: FleetInput,
  member: Member,
  { current, open }: Record<'current' | 'open', FleetRollout | undefined>,
): Act | undefined {
  const known = input.memory.get(member.key);
  const update = input.updateOf.get(member.uid);
  if (member.skippedBy !== undefined || known === undefined) return undefined;
  if (update !== undefined && isCarried(update.record)) return undefined;

  // 1. Begin a scheduled update.
  const write = open && update && (beginOf(member, update, open) ?? bypassOf(member, update, open));
  if (write !== undefined)
    return { write, after: { ...known, isContested: false, correctedAtMs: undefined } };

  // 2. Replace old pods that block the update, once for each state of the member.
  if (current !== undefined && update !== undefined && isStuck(update, current, input.fleet)) {
    const stuckIn = `${member.attempt ?? ''} ${member.detail}`;
    if (stuckIn !== known.replacedIn)
      return { write: { do: 'replacePods', member }, after: { ...known, replacedIn: stuckIn } };
  }

  // 3. Give the member the version that it has to have.
  const version = mayCorrect(input, member, update, open) ? versionFor(input, member) : undefined;
  return version === undefined || version === member.version
    ? undefined
    : correct(member, version, known, input.upMs);
}

/** A member that runs is only corrected during a rollout. A new one gets its version here if the webhook has not given it. */
function mayCorrect(
  { now }: FleetInput,
  member: Member,
  update: Update | undefined,
  open: FleetRollout | undefined,
): boolean {
  // A set corrects the members that wait, and nothing spreads in its pause.
  if (member.inSet !== undefined && (open?.status?.state !== 'Running' || update?.record.state === 'Waiting'))
    return false;
  const isStarting = (update?.record.state ?? 'Waiting') === 'Waiting' && isNew(member, now);
  return isStarting || (update !== undefined && open !== undefined && !isUnreached(update, open));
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

function correct(member: Member, version: string, known: Remembered, upMs: number): Act {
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
