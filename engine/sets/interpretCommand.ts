// Says what a command on the Fleet of a set means for its changes. The Fleet words its answer from that (answers.ts), the set makes its
// next state from it (applyCommand.ts), and the preview lists the Releases that would move (moves.ts). So the three cannot disagree.
//
// Example: web has failed in staging, and has had a commit since. `fleet resume --application web` is a Retry that takes only web-staging,
// because nobody has seen what production would get. With `--version`, it takes web-prod too.
import type { FleetActionSpec } from '../../api/fleet/action.ts';
import type { Release } from '../../api/release.ts';
import { applicationsIn } from './applications.ts';
import { type Digests, nameOf } from './content.ts';
import { isIn } from './goBack.ts';
import type { SetFacts } from './input.ts';
import { isDown } from './releaseHealth.ts';
import { type Change, isHeld, isInPlan, isOpen, isPaused, type SetState } from './state.ts';
import { hasNewerCommit } from './transitions.ts';

export type Command = Omit<FleetActionSpec, 'fleet' | 'reason'>;

/** For each change that a command opens or hurries, the Releases that it takes. The other Releases of the change stay as they are. */
export type Taken = ReadonlyMap<Change, Digests>;

export type Effect =
  /** `fleet pause`. It also keeps later changes from beginning. */
  | { is: 'Pause'; changes: ReadonlySet<Change> }
  /** `fleet abort`, for all applications or for one. */
  | { is: 'Abort'; changes: ReadonlySet<Change> }
  /** `fleet resume` without an application. */
  | { is: 'EndPause'; taken: Taken }
  /** `fleet resume --application`. */
  | { is: 'Retry'; taken: Taken }
  | {
      is: 'Expedite';
      taken: Taken;
      /** The Releases that wait for a window to return to their known-good content, each with its application. */
      returning: ReadonlyMap<string, string>;
      /** It takes all changes of the Fleet's rollout as they are, so the Fleet can hurry that rollout itself. */
      takesRollout: boolean;
    }
  /** `fleet set-version`. */
  | { is: 'GoBack'; version: string; application: string | undefined }
  /** `fleet clear-hold`, which returns to the revision of the set. */
  | { is: 'Reopen'; changes: ReadonlySet<Change> }
  /** The command concerns only the Fleet, as an approval does. */
  | { is: 'None' };

export interface CommandContext extends Pick<SetFacts, 'fleet' | 'live' | 'revisions' | 'spec' | 'now'> {
  state: SetState;
  /** The version of the Fleet's rollout. */
  version: string | undefined;
}

export function interpretCommand(command: Command, context: CommandContext): Effect {
  const { state, revisions, version } = context;
  const { application } = command;
  switch (command.verb) {
    case 'Pause':
      return { is: 'Pause', changes: new Set(state.changes.filter(isUnderWay)) };
    case 'Abort':
      return { is: 'Abort', changes: abortedChanges(context, application) };
    case 'Resume': {
      const taken = takenFrom(state, application, (change) => resumedPart(change, command, context));
      return { is: application === undefined ? 'EndPause' : 'Retry', taken };
    }
    case 'Expedite': {
      const taken = takenFrom(state, application, (change) => expeditedPart(change, command, context));
      const returning = returningReleases(state, application);
      return { is: 'Expedite', taken, returning, takesRollout: takesRollout(taken, context) };
    }
    case 'SetVersion':
      return { is: 'GoBack', version: command.version ?? '', application };
    case 'ClearHold': {
      const declared = revisions.get(version ?? '')?.releases ?? new Map<string, Release>();
      const changes = revisions.has(version ?? '') ? state.changes.filter((one) => isIn(one, declared)) : [];
      return { is: 'Reopen', changes: new Set(changes) };
    }
    case 'Approve':
    case 'Edit':
    case 'Join':
      return { is: 'None' };
  }
}

/** Queued changes count too, since they may come from the same commit as the rollout. */
function isUnderWay(change: Change): boolean {
  return isOpen(change) && change.kind !== 'Install';
}

/** Whether the change is what keeps the Fleet's rollout paused. */
function isBehindPause(change: Change, version: string | undefined): boolean {
  return isPaused(change) || (change.phase.is === 'Failed' && isInPlan(change, version));
}

function abortedChanges(
  { state, fleet, version }: CommandContext,
  application: string | undefined,
): Set<Change> {
  const isRolloutOfUser = version === fleet?.status?.hold?.version;
  const isAborted = (change: Change): boolean =>
    isUnderWay(change) ||
    isBehindPause(change, version) ||
    (isRolloutOfUser && change.phase.is === 'Reverting');
  return new Set(
    state.changes.filter((change) => isAborted(change) && (application ?? change.name) === change.name),
  );
}

function takenFrom(
  { changes }: SetState,
  application: string | undefined,
  partOf: (change: Change) => Digests,
): Taken {
  const selected = changes.filter(({ name }) => application === undefined || name === application);
  return new Map(
    selected.map((change) => [change, partOf(change)] as const).filter(([, part]) => part.length > 0),
  );
}

/** A resume frees production only for content that the user has seen: that of the hold, or that of a revision that the command names. */
function resumedPart(change: Change, command: Command, { state, version }: CommandContext): Digests {
  const isResumable =
    command.application === undefined ? isBehindPause(change, version) : isHeld(change) || isPaused(change);
  if (!isResumable) return [];
  const needsRevision = hasNewerCommit(change.phase) || change.phase.is === 'Reverting';
  return needsRevision && !namesRevision(command) ? lanesIn(state, change).staging : change.wanted;
}

/** With `--skip-canary`, production goes on alone if staging is down. Nothing else lets an expedite open a held change. */
function expeditedPart(change: Change, command: Command, context: CommandContext): Digests {
  const { staging, production } = lanesIn(context.state, change);
  const skipsCanary = command.skipCanary === true;
  if (isHeld(change)) return skipsCanary && namesRevision(command) ? production : [];
  if (change.kind === 'Install') return [];
  const isStagingDown = staging.some(([name]) => isDown(context.live.get(name), context));
  return skipsCanary && isStagingDown ? production : change.wanted;
}

function namesRevision({ application, version }: Command): boolean {
  return application !== undefined && version !== undefined;
}

function lanesIn(state: SetState, { wanted }: Change): Record<'staging' | 'production', Digests> {
  const names = new Set(state.staging);
  const { staging = [], production = [] } = Object.groupBy(wanted, ([name]) =>
    names.has(name) ? 'staging' : 'production',
  );
  return { staging, production };
}

function returningReleases(
  { good, returning = [], bypassing }: SetState,
  application: string | undefined,
): Map<string, string> {
  const applicationOf = applicationsIn(good);
  const expeditedBefore = new Set(bypassing);
  const waiting = returning
    .filter((name) => !expeditedBefore.has(name))
    .flatMap((name) => good.get(name) ?? []);
  const selected = waiting.filter(
    (release) => application === undefined || applicationOf(release) === application,
  );
  return new Map(selected.map((release) => [nameOf(release), applicationOf(release)]));
}

function takesRollout(taken: Taken, { state, version }: CommandContext): boolean {
  const inRollout = state.changes.filter((change) => isInPlan(change, version));
  const isTakenAsItIs = (change: Change): boolean =>
    change.waitsFor === undefined && isTakenWhole(taken, change);
  return inRollout.length > 0 && inRollout.every(isTakenAsItIs);
}

export function isTakenWhole(taken: Taken, change: Change): boolean {
  return taken.get(change)?.length === change.wanted.length;
}
