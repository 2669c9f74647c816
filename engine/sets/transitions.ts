// Makes each transition of a change in a set. The callers decide when one happens, and this file says what it does to the change.
//
//   from         to           when                                                    function
//   (the source) Queued       a commit gives Releases other content                   queued
//   Queued       RollingOut   a plan takes it                                         planned
//   RollingOut   Queued       the next plan lacks it, or it has to wait               unplanned
//   RollingOut   (known-good) its rollout completes, which ends the change
//   open         Failed       the gate blames it, or its pods crash                   failed
//   open         Stopped      a user pauses or aborts, or Convoy takes a precaution   stoppedWithRollout, stoppedByUser, stoppedByConvoy
//   any          Reverting    fleet set-version                                       reverting
//   held         open         fleet resume, fleet expedite                            reopened, retried, expedited
//
// Example: image 2 of web is queued, planned, and fails in staging. `fleet resume --application web` makes it a retried, Queued change again.
import { type Change, type HeldChange, type HeldPhase, isHeld, type OpenPhase } from './state.ts';

const MAX_WHY = 300;
const MAX_SAME_IN = 20;

const QUEUED = { is: 'Queued', isPaused: false, isRetried: false, expeditedBy: undefined } as const;

/** A new change. It is retried if it replaces a change that a user has resumed, and that has had no plan since. */
export function queued(change: Omit<Change, 'phase'>, { isRetried = false } = {}): Change {
  return { ...change, phase: { ...QUEUED, isRetried } };
}

/** The plan answers a `fleet resume` or `fleet expedite`, so the change forgets these. */
export function planned(change: Change, plan: string): Change {
  return { ...change, phase: { is: 'RollingOut', plan } };
}

export function unplanned(change: Change): Change {
  const { phase } = change;
  switch (phase.is) {
    case 'Queued':
      return change;
    case 'RollingOut':
      return { ...change, phase: QUEUED };
    case 'Failed':
    case 'Stopped':
    case 'Reverting':
      return { ...change, phase: { ...phase, plan: undefined } };
  }
}

/** A queued change waits for the end of a pause. */
export function behindPause(change: Change): Change {
  return change.phase.is === 'Queued' ? { ...change, phase: { ...change.phase, isPaused: true } } : change;
}

/** The pause has ended. That alone opens no held change. */
export function afterPause(change: Change): Change {
  return change.phase.is === 'RollingOut'
    ? change
    : { ...change, phase: { ...change.phase, isPaused: false } };
}

/** @param release the Release that is to blame, if one stands out */
export function failed(change: Change, why: string, release: string | undefined): HeldChange {
  return { ...change, phase: { is: 'Failed', release, ...holdFor(change, why) } };
}

/** A precaution: staging may no longer tell anything about the change. */
export function stoppedByConvoy(change: Change, why: string): HeldChange {
  return { ...change, phase: { is: 'Stopped', by: 'Convoy', release: undefined, ...holdFor(change, why) } };
}

/** The Fleet reports that the rollout with the change is paused or aborted. */
export function stoppedWithRollout(change: Change, why: string, how: 'Paused' | 'Aborted'): HeldChange {
  const hold = { ...holdFor(change, why), isPaused: how === 'Paused' };
  return { ...change, phase: { is: 'Stopped', by: 'User', release: undefined, ...hold } };
}

/** `fleet pause` or `fleet abort`. An abort of a failed change keeps the name of the Release that is to blame. */
export function stoppedByUser(change: Change, why: string, how: 'Paused' | 'Aborted'): HeldChange {
  const stopped = stoppedWithRollout(reopened(change), why, how);
  const release = 'release' in change.phase ? change.phase.release : undefined;
  return { ...stopped, phase: { ...stopped.phase, is: 'Stopped', by: 'User', release } };
}

export function reverting(change: Change, why: string): HeldChange {
  const open = reopened(change);
  return { ...open, phase: { is: 'Reverting', except: [], ...holdFor(open, why) } };
}

/** A commit has changed the application of a held change. */
export function withNewerCommit(change: HeldChange): HeldChange {
  return { ...change, phase: { ...change.phase, hasNewer: true, sameIn: [] } };
}

/** The latest expansion has this revision. A held change remembers it, so that a commit to another application outdates no resume. */
export function seenIn(change: Change, version: string): Change {
  if (!isHeld(change) || change.phase.sameIn.includes(version)) return change;
  return {
    ...change,
    phase: { ...change.phase, sameIn: [...change.phase.sameIn, version].slice(-MAX_SAME_IN) },
  };
}

/** The change without its hold and its waits. It goes on in its plan, unless a commit has made that plan and its proof outdated. */
export function reopened({
  name,
  kind,
  phase,
  wanted,
  canary,
  hasPassedCanary,
  since,
  inherits,
}: Change): Change {
  const kept = { name, kind, wanted, canary, since, inherits };
  if (hasNewerCommit(phase)) return queued(kept);
  const plan = phase.is === 'Queued' ? undefined : phase.plan;
  return { ...kept, hasPassedCanary, phase: plan === undefined ? QUEUED : { is: 'RollingOut', plan } };
}

/** A user wants the change tried again, in a new plan. */
export function retried(change: Change): Change {
  return queued(change, { isRetried: true });
}

/** The change gets a new plan before all others. @param action the name of the FleetAction */
export function expedited(change: Change, action: string, { isRetried }: { isRetried: boolean }): Change {
  return { ...change, phase: { ...QUEUED, isRetried, expeditedBy: action } };
}

export function hasNewerCommit(phase: OpenPhase | HeldPhase): boolean {
  return 'hasNewer' in phase && phase.hasNewer;
}

/** A new hold keeps the plan of the change, or else its place behind a pause. */
function holdFor({ phase }: Change, why: string): Omit<HeldPhase, 'is'> {
  return {
    why: why.slice(0, MAX_WHY),
    hasNewer: false,
    sameIn: [],
    isPaused: phase.is === 'Queued' && phase.isPaused,
    plan: phase.is === 'Queued' ? undefined : phase.plan,
  };
}
