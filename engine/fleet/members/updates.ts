// An update is one member in one rollout: its stored record, joined with the member as it is now.
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { FleetWave, FleetWaveMember } from '../../../api/fleet/wave.ts';
import { MAX_REQUEST_ID } from '../../../api/limits.ts';
import { shortened } from '../../../api/ownership.ts';
import { isWell, type Member, runs } from './member.ts';

/** The update of one member in a rollout. */
export interface Update {
  wave: number;
  /** Name of the FleetWave that contains the record. */
  part: string;
  record: FleetWaveMember;
  /** Undefined if it was deleted. */
  member: Member | undefined;
}

/** An update whose member exists, and is neither left out nor carried. */
export type LiveUpdate = Update & { member: Member };

export function isLive(update: Update): update is LiveUpdate {
  return update.member !== undefined && update.member.skippedBy === undefined && !isCarried(update.record);
}

export function isGivenUp({ state }: FleetWaveMember): boolean {
  return state === 'Failed' || state === 'Unreachable';
}

/** True if an earlier rollout has left the member behind, and this one only keeps it on record. */
export function isCarried(record: FleetWaveMember): boolean {
  return record.attempt === undefined && isGivenUp(record);
}

/** True if the member was left behind, and has not recovered since. */
export function isStillBehind(record: FleetWaveMember | undefined, member: Member, version: string): boolean {
  if (record?.uid !== member.uid || !(isGivenUp(record) || record.mustRecover === true)) return false;
  const isSound = member.isReachable && member.failure === undefined && (member.isEmpty || isWell(member));
  return !isSound || !runs(member, version);
}

/** True if the member is being updated, whether its Cluster answers or not. */
export function isUnderWay({ record }: Update): boolean {
  return record.state === 'Scheduled' || (record.state === 'Unreachable' && !isCarried(record));
}

/** `<rollout>-<wave>-<part>` */
export function partName(rollout: string, wave: number, part: number): string {
  return `${rollout}-${wave}-${part}`;
}

/** Created when it is needed, since the first collator of a process takes 10 ms. */
let inOrder: Intl.Collator['compare'] | undefined;

/** The FleetWaves of a rollout in order: `kura-2-10-0` comes after `kura-2-9-0`. */
export function partsOf({ metadata: { uid } }: FleetRollout, waves: readonly FleetWave[]): FleetWave[] {
  inOrder ??= new Intl.Collator('en', { numeric: true }).compare;
  const compare = inOrder;
  return waves
    .filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.uid === uid))
    .sort((a, b) => compare(a.metadata.name, b.metadata.name));
}

/** The updates of a rollout in the order in which members are updated. */
export function updatesOf(
  rollout: FleetRollout,
  waves: readonly FleetWave[],
  members: readonly Member[],
): Update[] {
  const byUid = new Map(members.map((member) => [member.uid, member]));
  return partsOf(rollout, waves).flatMap((part) => {
    const { name } = part.metadata;
    const wave = parseInt(name.slice(rollout.metadata.name.length + 1), 10);
    const before = known.get(part) ?? [];
    const updates = part.spec.members.map((record, index) => {
      const member = byUid.get(record.uid);
      const same = before[index];
      return same !== undefined && same.member === member ? same : { wave, part: name, record, member };
    });
    known.set(part, updates);
    return updates;
  });
}

/** Creating thousands of updates at each tick would keep the garbage collector busy. */
const known = new WeakMap<FleetWave, readonly Update[]>();

/** The FleetWaves whose records have changed. */
export function changedParts(waves: readonly FleetWave[], updates: readonly Update[]): FleetWave[] {
  const records = Map.groupBy(updates, ({ part }) => part);
  return waves.flatMap((wave) => {
    const members = records.get(wave.metadata.name)?.map(({ record }) => record) ?? [];
    const isSame =
      members.length === wave.spec.members.length &&
      members.every((record, index) => record === wave.spec.members[index]);
    return isSame ? [] : [{ ...wave, spec: { members } }];
  });
}

/** Identifies one attempt to update a member. It is the id of the sync request, too. */
export function attemptId(rollout: string, attempt: number): string {
  const suffix = `/${attempt}`;
  return shortened(rollout, MAX_REQUEST_ID - suffix.length) + suffix;
}

/** True if the member has to be updated in this attempt. */
export function isDue({ state, attempt = 0 }: FleetWaveMember, current: number): boolean {
  return state === 'Waiting' || (state !== 'Converged' && attempt < current);
}

/** Whether a member of a set is not written, since it has the content: a sync would restart its hooks. A resume repeats one that has failed. */
export function needsNoWrite(
  { inSet, version, failure }: Member,
  { attempt = 1 }: FleetWaveMember,
  target: string,
): boolean {
  return (
    inSet !== undefined &&
    inSet.isRetried !== true &&
    version === target &&
    (attempt === 1 || failure === undefined)
  );
}
