// Decides when a set replaces its current plan, and so gives its Fleet a new revision to roll out. plan.ts builds the new one.
//
// Example: the plan has the changes of cart and search. While both roll out, it stays. When search fails and is held, the rollout cannot go
// on with it, so cart needs a plan of its own. During a user's pause, only a command or the end of a change leads to a new plan.
import { revisionNameOf } from '../revisions/revision.ts';
import { isSameContent, nameOf } from './content.ts';
import { accountFor } from './firstWave.ts';
import { isIn } from './goBack.ts';
import type { SetFacts } from './input.ts';
import { rolloutPhaseOf } from './rolloutPhase.ts';
import type { Schedule } from './schedule.ts';
import {
  changesOfPlan,
  type DueChange,
  isHeld,
  isRequestedByUser,
  isRollingOut,
  type Plan,
  type SetState,
} from './state.ts';

/**
 * Whether the set must replace its current plan.
 * @param schedule the changes that queue.ts has chosen for rollout (`due`), and the accounts of their canary wave
 */
export function needsNewPlan(facts: SetFacts, state: SetState, schedule: Schedule): boolean {
  const { fleet, revisions } = facts;
  const { due } = schedule;
  const [plan] = state.plans;

  const hasUsablePlan = plan !== undefined && fleet !== undefined && revisions.has(plan.version);
  if (!hasUsablePlan) return needsFirstPlan(state, due);

  // With `fleet set-version`, a user has made the Fleet roll out another version than that of the plan.
  const override = fleet.status?.hold;
  if (override?.declared === plan.version) return shouldEndOverride(facts, state, due, override.version);

  const inPlan = changesOfPlan(state, plan);
  const isRequested = due.some(({ change }) => isRequestedByUser(change));
  const cannotContinue =
    plan.isReplaced === true || inPlan.length !== plan.changes || isNeedlesslyEmpty(facts, state, plan);

  switch (rolloutPhaseOf(facts, plan.version)) {
    case 'Running':
    case 'Outage':
      return (
        cannotContinue || isRequested || inPlan.some(isHeld) || hasUnplannedWork(facts, state, plan, schedule)
      );
    case 'PausedByUser':
      return cannotContinue || isRequested;
    case 'Halted':
      return cannotContinue || due.length > 0 || inPlan.length === 0;
    case 'Completed':
      return due.length > 0 || isCompletedPlanOutdated(facts, state, plan);
  }
}

/** Even with no change due, the Fleet needs a version to report on, once the set has finished installing. */
function needsFirstPlan(state: SetState, due: readonly DueChange[]): boolean {
  const isInstalling = state.changes.some(({ kind }) => kind === 'Install');
  return due.length > 0 || (state.good.size > 0 && !isInstalling);
}

/** Whether the plan lacks a due change, or lacks a canary Release of a change that has not passed its canary yet. */
function hasUnplannedWork(facts: SetFacts, state: SetState, plan: Plan, { due, canary }: Schedule): boolean {
  if (due.some(({ change }) => !isRollingOut(change))) return true;

  // If somebody deletes a Release that has no known-good content, only a plan that lists it in `created` brings it back.
  const existingOrRestorable = plan.releases.filter((name) => facts.live.has(name) || state.good.has(name));
  const covered = new Set([...plan.created, ...existingOrRestorable]);
  const canaryAccounts = new Set(canary);
  return due
    .filter(({ change }) => change.kind === 'Content' && change.hasPassedCanary !== true)
    .flatMap(({ releases }) => releases)
    .some((release) => !covered.has(nameOf(release)) && canaryAccounts.has(accountFor(facts, release)));
}

/** Whether the set takes the Fleet back from the version that a user has chosen with `fleet set-version`. */
function shouldEndOverride(
  facts: SetFacts,
  state: SetState,
  due: readonly DueChange[],
  userVersion: string,
): boolean {
  switch (rolloutPhaseOf(facts, userVersion)) {
    // The user's rollout is unfinished, so a commit to an unrelated application must not cancel it.
    case 'Running':
    case 'PausedByUser': {
      const userContent = facts.revisions.get(userVersion)?.releases;
      if (userContent === undefined || userContent.size === 0) return true;
      return due.some(
        ({ change, releases }) =>
          !isIn(change, userContent) &&
          releases.some((release) => isAffectedByOverride(facts, state, nameOf(release), userVersion)),
      );
    }
    // The user's rollout is not moving. It stays only while a change is held and no other change is due.
    case 'Completed':
    case 'Halted':
    case 'Outage':
      return due.length > 0 || !state.changes.some(isHeld);
  }
}

/** Whether the Release has received the user's version, or still runs content that is not known-good. */
function isAffectedByOverride(
  { live }: SetFacts,
  { good }: SetState,
  name: string,
  userVersion: string,
): boolean {
  const release = live.get(name);
  if (release === undefined) return false;
  return revisionNameOf(release) === userVersion || !isSameContent(release, good.get(name));
}

/** Whether a completed plan no longer describes the Releases, so that the Fleet would report them as diverged. */
function isCompletedPlanOutdated(facts: SetFacts, state: SetState, plan: Plan): boolean {
  const generated = facts.latest.releases;
  const planContent = facts.revisions.get(plan.version)?.releases;
  const differsFromKnownGood = plan.releases.some(
    (name) => generated.has(name) && !isSameContent(state.good.get(name), planContent?.get(name)),
  );
  const deletesGeneratedRelease = plan.deleted.some(({ name }) => generated.has(name));
  return (
    plan.isPartial === true ||
    plan.isReplaced === true ||
    differsFromKnownGood ||
    deletesGeneratedRelease ||
    isNeedlesslyEmpty(facts, state, plan)
  );
}

/**
 * Whether the plan has no Releases, although it could list one that runs its known-good content.
 * A Fleet without members never reports its rollout as completed.
 */
function isNeedlesslyEmpty({ live }: SetFacts, { good }: SetState, plan: Plan): boolean {
  const isEmpty = plan.releases.length === 0 && plan.deleted.length === 0;
  return isEmpty && good.entries().some(([name, content]) => isSameContent(content, live.get(name)));
}
