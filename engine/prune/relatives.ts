// What the *relatives* of a Release say about an object that has left it. Relatives are the Releases and sets that the same change may
// have touched (neighbors.ts). The controller asks them by rendering their sources.
//
// Example: one commit moves a Service from the Release `a` to `b`. Before `a` deletes the Service, it asks `b`, whose render has it. So `b`
// is its next owner. If the source of `b` cannot be read, `a` waits for an answer, but only up to a time limit.
import type { Wait } from '../../api/inventory.ts';
import { keyString } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { mayHoldData } from '../plan/deletion.ts';
import { isClaim, userOf } from '../plan/successors.ts';
import { isAskedFor, needsConfirmation } from './confirmation.ts';
import { type Hold, timeOf } from './hold.ts';
import { isUnpruned } from './pruning.ts';
import type { PruneCandidate, Neighbor, Relative, Snapshot } from './snapshot.ts';

type Test = (relative: Relative) => boolean | undefined;

/** The first relative that passes the test. One that stays is preferred to one that a prune is going to delete. */
export function findRelative(entry: PruneCandidate, snapshot: Snapshot, test: Test): Relative | undefined {
  const found = relativesFor(entry, snapshot).filter(test);
  return found.find(({ isRemoved }) => isRemoved !== true) ?? found[0];
}

/** The relatives whose answers count for the object. */
function relativesFor(entry: PruneCandidate, { relatives }: Snapshot): Relative[] {
  return relatives.filter(({ denied, isAsker }) => {
    // What a rollback or a pin takes back is still in the source of the Release itself.
    const isOwnSource = isAsker === true && entry.leaving?.goesBack === true;
    return !isOwnSource && denied?.has(keyString(entry)) !== true;
  });
}

export function waitForNextOwner({ name, uid }: Neighbor): Wait {
  return { for: 'Handover', why: `it is handed over to ${name}, which has not applied it yet`, heir: uid };
}

const CONFIRMATION: Wait = { for: 'Confirmation', why: 'spec.syncPolicy.prune.confirm lists its kind' };

/** Holds an object until the relatives have answered, and until a user has confirmed it if `prune.confirm` lists its kind. */
export function holdForAnswers(entry: PruneCandidate, snapshot: Snapshot): Hold | undefined {
  const { release, asked, data, unseen, isUrgent = false, limitMs, now } = snapshot;
  const { wait: before, goesBack = false } = entry.leaving ?? {};
  const key = keyString(entry);
  const needsUser = needsConfirmation(entry, release);
  const inDeletion = needsUser || data.has(key) ? 'leave at the limit' : 'delete at the limit';

  // A rollback, and a prune that blocks a new object, do not wait for answers about an object that a source can bring back.
  if ((goesBack || isUrgent) && !needsUser && !mayHoldData(entry)) return undefined;

  if (!asked.has(key)) {
    // The relatives are not asked again while the object only waits for its confirmation.
    if (needsUser && !isAskedFor(entry, release) && before?.for === 'Confirmation')
      return { wait: CONFIRMATION, inDeletion };
    const why = 'the other Releases are being asked whether they want it';
    return { wait: before?.for === 'Answer' ? before : { for: 'Answer', why }, isUnasked: true, inDeletion };
  }

  if (isAskedFor(entry, release)) return undefined;
  if (needsUser) return { wait: CONFIRMATION, inDeletion };
  if (isClaim(entry) && unseen.has(entry.namespace)) {
    const why = `a pod may mount it, but this Release may not list the pods in ${entry.namespace}`;
    return { wait: { for: 'Answer', why }, inDeletion };
  }

  // No answer is not a no. But a relative that stays silent does not hold a prune for ever.
  const silent = silentRelatives(entry, snapshot);
  const until = (before?.for === 'Answer' ? before.until : undefined) ?? timeOf(now + limitMs);
  if (silent.length === 0 || now >= Date.parse(until)) return undefined;
  return { wait: { for: 'Answer', why: firstLines(silent, 3).join('; '), until }, inDeletion };
}

/** A line for each relative that may want the object, and cannot say. */
function silentRelatives(entry: PruneCandidate, snapshot: Snapshot): string[] {
  // A user who deletes a Release moves nothing to another one.
  if (snapshot.isDeletedByUser === true) return [];
  // A relative that was broken long before the change does not count, or it would delay all prunes.
  const earliest = Date.parse(entry.leaving?.at ?? '') - snapshot.limitMs;
  const lines = relativesFor(entry, snapshot).flatMap(({ name, isRemoved, noAnswer }) => {
    const mayWantIt =
      isRemoved !== true && noAnswer?.about.has(keyString(entry)) === true && noAnswer.since >= earliest;
    return mayWantIt ? `${name} may want it, but ${noAnswer.why}` : [];
  });
  return [...new Set(lines)];
}

/**
 * Whether to ask the relatives about an object at once. That is not worth it while the object waits for something else. When that wait is
 * over, its verdict says `isUnasked`.
 */
export function isWorthAsking(
  entry: PruneCandidate,
  { release, manifests }: Pick<Snapshot, 'release' | 'manifests'>,
): boolean {
  const { wait, goesBack = false } = entry.leaving ?? {};
  // A handover waits until the next owner says that it has applied the object.
  if (entry.handedOver === true) return wait !== undefined;
  if (release.metadata.deletionTimestamp !== undefined) return true;
  if (isUnpruned(entry, release)) return false;
  const isHeldByOwnRender = (!goesBack || isClaim(entry)) && userOf(entry, manifests) !== undefined;
  if (isHeldByOwnRender) return false;
  // A wait for a workload without live users is one for the render of a relative.
  if (wait?.for === 'Workload') return wait.users?.length === 0;
  return wait === undefined || wait.for === 'Answer' || wait.for === 'Object';
}
