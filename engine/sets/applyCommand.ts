// Makes the next state of a set from a command that its Fleet has accepted. interpretCommand.ts says which changes the command means.
//
// Example: one Failed change holds web-staging and web-prod, and a resume takes only web-staging. The change is split in two: a retried
// change for web-staging, and the rest, which stays Failed.
import type { FleetAction } from '../../api/fleet/action.ts';
import { hasCanary } from './firstWave.ts';
import { goBack } from './goBack.ts';
import type { SetFacts } from './input.ts';
import { type Effect, interpretCommand, type Taken } from './interpretCommand.ts';
import { type Change, isInPlan, isRetried, namesIn, type SetState } from './state.ts';
import { afterPause, expedited, hasNewerCommit, reopened, retried, stoppedByUser } from './transitions.ts';
import { originIn } from '../revisions/revision.ts';

export function applyCommand(facts: SetFacts, state: SetState, action: FleetAction): SetState {
  const { metadata, spec, status } = action;
  if (status?.result !== 'Done') return state;
  const version = status.targetVersion ?? '';
  const effect = interpretCommand(spec, { ...facts, state, version });
  const whyFor = (deed: string): string => `${deed} by ${spec.actor ?? 'a user'}: ${spec.reason}`;
  // During `fleet set-version`, the Fleet may have paused, resumed or expedited the user's own rollout, which has no changes.
  const wasForRolloutOfUser =
    facts.fleet?.status?.hold !== undefined && facts.rollout?.status?.lastAction === metadata.name;

  switch (effect.is) {
    case 'Pause':
      if (effect.changes.size === 0 && !wasForRolloutOfUser) return { ...state, pause: whyFor('paused') };
      return withEach(state, effect.changes, (change) => stoppedByUser(change, whyFor('paused'), 'Paused'));
    case 'Abort': {
      const next = withEach(state, effect.changes, (change) =>
        stoppedByUser(change, whyFor('aborted'), 'Aborted'),
      );
      return spec.application === undefined ? { ...next, pause: undefined } : next;
    }
    case 'EndPause':
      return withPauseEnded(facts, state, effect.taken);
    case 'Retry':
      if (wasForRolloutOfUser) return state;
      return withTaken(state, effect.taken, (part) => retried(resumed(facts, part)));
    case 'Expedite':
      return wasForRolloutOfUser ? state : withExpedited(facts, state, { effect, action, version });
    case 'GoBack':
      return goBack(facts, state, { ...effect, why: whyFor(`set to ${originIn(effect.version)}`) });
    case 'Reopen':
      return withEach(state, effect.changes, (change) => resumed(facts, change));
    case 'None':
      return state;
  }
}

function withPauseEnded(facts: SetFacts, state: SetState, taken: Taken): SetState {
  const next = withTaken(state, taken, (part) => {
    const open = { ...resumed(facts, part), replaces: part.replaces };
    return hasNewerCommit(part.phase) ? retried(open) : open;
  });
  return { ...next, changes: next.changes.map(afterPause), pause: undefined };
}

function withExpedited(
  facts: SetFacts,
  state: SetState,
  {
    effect,
    action,
    version,
  }: { effect: Extract<Effect, { is: 'Expedite' }>; action: FleetAction; version: string },
): SetState {
  const { skipCanary: skipsCanary, mayBypass } = action.spec;
  // If the Fleet hurries its rollout itself, the changes in that need no new plan.
  const needsPlan = (change: Change): boolean => !(effect.takesRollout && isInPlan(change, version));
  const taken = new Map(effect.taken.entries().filter(([change]) => needsPlan(change)));
  const next = withTaken(state, taken, (part) =>
    expedited({ ...resumed(facts, part), skipsCanary }, action.metadata.name, { isRetried: isRetried(part) }),
  );
  const bypassing = [...(state.bypassing ?? []), ...(mayBypass === true ? effect.returning.keys() : [])];
  return { ...next, bypassing: bypassing.length > 0 ? bypassing : undefined };
}

/** If the first wave of a change has left the set, only a user's command lets another wave become the first. */
function resumed(facts: SetFacts, change: Change): Change {
  return { ...reopened(change), canary: hasCanary(facts, change) ? change.canary : undefined };
}

function withEach(
  state: SetState,
  selected: ReadonlySet<Change>,
  next: (change: Change) => Change,
): SetState {
  return { ...state, changes: state.changes.map((change) => (selected.has(change) ? next(change) : change)) };
}

/** Gives the taken part of each change to `next`. The Releases that are not taken remain as a change of their own. */
function withTaken(state: SetState, taken: Taken, next: (part: Change) => Change): SetState {
  const changes = state.changes.flatMap((change) => {
    const wanted = taken.get(change);
    if (wanted === undefined) return [change];
    const takenNames = new Set(namesIn({ wanted }));
    const rest = change.wanted.filter(([name]) => !takenNames.has(name));
    const part = next({ ...change, wanted });
    return rest.length === 0 ? [part] : [part, { ...change, wanted: rest }];
  });
  return { ...state, changes };
}
