import type { Member } from './member.ts';
import type { Memory, Remembered } from './memory.ts';
import { currentRollout, type Situation, type Write } from './situation.ts';
import { attemptId, isUnderWay, type Update } from './updates.ts';
import { Versions } from './versions.ts';

/** Members that are written in one tick. */
const MAX_WRITES = 200;
/** Whoever changes a version back within this time would restart the pods in turns with Convoy. */
const CONTESTED_MS = 10 * 60_000;

/** Begins the updates that are scheduled, and corrects other members whose version is not the one of the Fleet. */
export function writeMembers(situation: Situation): { writes: Write[]; memory: Memory } {
  const { members, upMs } = situation;
  const versions = new Versions(situation);
  const begins = updatesToBegin(situation);
  const isCompleted = currentRollout(situation)?.status?.state === 'Completed';
  const learned = new Map<string, Remembered>();
  const writes: Write[] = [];
  for (const member of members) {
    if (member.skippedBy !== undefined || writes.length >= MAX_WRITES) continue;
    const known = situation.memory.get(member.key);
    const update = begins.get(member.uid);
    if (update !== undefined) {
      writes.push(update);
      if (known !== undefined)
        learned.set(member.key, { ...known, isContested: false, correctedAtMs: undefined });
      continue;
    }
    if (!isCompleted && isUnreached(member, situation.updateOf.get(member.uid))) continue;
    const version = versions.of(member);
    if (version === undefined || version === member.version || known === undefined) continue;
    const { write, after } = correct(member, version, known, upMs);
    if (write !== undefined) writes.push(write);
    learned.set(member.key, after);
  }
  const memory = learned.size === 0 ? situation.memory : new Map([...situation.memory, ...learned]);
  return { writes, memory };
}

/** True if an update was recorded and never began. If its rollout was stopped, it never will. */
function isUnreached({ attempt }: Member, update: Update | undefined): boolean {
  if (update === undefined || !isUnderWay(update)) return false;
  const rollout = update.part.replace(/-\d+-\d+$/, '');
  return attempt !== attemptId(rollout, update.record.attempt ?? 0);
}

/** By UID of the member. */
function updatesToBegin(situation: Situation): ReadonlyMap<string, Write> {
  const rollout = currentRollout(situation);
  const { state, attempt = 1 } = rollout?.status ?? {};
  if (rollout === undefined || state !== 'Running') return new Map();
  const id = attemptId(rollout.metadata.name, attempt);
  const isToBegin = (update: Update): boolean =>
    isUnderWay(update) && update.record.attempt === attempt && update.member?.attempt !== id;
  const begins = situation.updates.filter(isToBegin);
  return new Map(
    begins.flatMap(({ record: { uid }, member }) =>
      member === undefined
        ? []
        : [
            [
              uid,
              {
                do: 'updateMember',
                member,
                change: { version: rollout.spec.version, attempt: { id, isForced: attempt > 1 } },
              },
            ],
          ],
    ),
  );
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
