// Decides what became of a change that a newer commit replaces before its outcome is known.
//
// Example: web-staging is still starting with image 2 when a commit gives it image 3. If its pods crash already, the change to image 2 has
// failed. If they only start, production waits: should image 2 fail there after all, the commit may have repaired only staging.
import type { Release } from '../../api/release.ts';
import { digestOf } from '../revisions/revision.ts';
import { isSameContent, nameOf } from './content.ts';
import { type Group, isChanged, type Tracking } from './edits.ts';
import { accountFor } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { pendingIn } from './lanes.ts';
import { isAsleep, isDown, isLeftOut, isOutOfReach, outcomeOf } from './releaseHealth.ts';
import { isSameChangeAsInStaging } from './sameChange.ts';
import { failingAtGate } from './staging.ts';
import { type Change, isHeld, isOpen, notGood } from './state.ts';
import { failed } from './transitions.ts';

/**
 * Marks a change as Failed if its pods crash and the application has a newer commit. Otherwise that commit, which may be
 * the fix, would have to wait until the crashing change reaches its deadline.
 */
export function failCrashingChanges(tracking: Tracking, { generated, earlier }: Group): Change[] {
  const { facts, state, edits } = tracking;
  const hasNewCommit = generated.some((release) => isChanged(edits, release));
  const isSuperseded = (change: Change): boolean =>
    hasNewCommit || earlier.some((other) => isOpen(other) && (other.since ?? 0) > (change.since ?? 0));

  return earlier.map((change) => {
    if (isHeld(change) || change.kind !== 'Content' || !isSuperseded(change)) return change;
    const crashing = notGood(state, change.wanted).find(([name, digest]) => crashesWith(facts, name, digest));
    if (crashing === undefined) return change;
    const [releaseName] = crashing;
    return failedByCrash(tracking, change, releaseName);
  });
}

/** Whether the Release runs the content with this digest, and its pods crash. */
function crashesWith(facts: SetFacts, name: string, digest: string): boolean {
  const release = facts.live.get(name);
  return digestOf(release) === digest && release?.status?.crashing !== undefined && isDown(release, facts);
}

function failedByCrash({ facts, state }: Tracking, change: Change, releaseName: string): Change {
  // A change that has nothing new for production holds only staging.
  const changesProduction = pendingIn(facts, state, change).production.length > 0;
  const staging = new Set(state.staging);
  const wanted = changesProduction ? change.wanted : change.wanted.filter(([name]) => staging.has(name));
  return failed({ ...change, wanted }, 'its new pods keep crashing, or cannot pull their image', releaseName);
}

/**
 * The names of the Releases that were not ready when a commit changed their content, and are still not ready. The set
 * stores them in `Change.replaces`, and production waits for them.
 */
export function releasesReplacedWhileUnready(tracking: Tracking, { generated, earlier }: Group): string[] {
  const { facts, state, edits } = tracking;
  if (earlier.some(({ kind }) => kind === 'Install')) return [];
  const replacedEarlier = new Set(earlier.flatMap(({ replaces = [] }) => replaces));
  const canaryAccounts = new Set(earlier.flatMap(({ canary = [] }) => canary));
  const staging = new Set(state.staging);
  const failingGate = failingAtGate(facts);

  const isReplaced = (name: string): boolean => edits.changed.has(name) || replacedEarlier.has(name);
  const isUnready = (wanted: Release): boolean => {
    const name = nameOf(wanted);
    const release = facts.live.get(name);
    if (release === undefined) return false;
    const runsUnverifiedContent = !isSameContent(release, state.good.get(name));

    // The Release is unreachable, asleep, suspended or pinned, so its status may hide a crash. Assume one in the canary wave.
    if (isOutOfReach(release) || isAsleep(release) || isLeftOut(release))
      return runsUnverifiedContent && canaryAccounts.has(accountFor(facts, wanted));

    // The health of a production Release with known-good content says nothing about the change.
    if (!runsUnverifiedContent && !staging.has(name)) return false;

    return outcomeOf(release) !== 'ready' || failingGate.has(name);
  };
  const names = generated.filter((wanted) => isReplaced(nameOf(wanted)) && isUnready(wanted)).map(nameOf);
  // If staging is about to test all that production would get, it does not matter how the replaced content would have ended.
  const isOnlyStaging = names.length > 0 && names.every((name) => staging.has(name));
  return isOnlyStaging && isSameChangeAsInStaging(tracking, { generated, earlier }) ? [] : names;
}
