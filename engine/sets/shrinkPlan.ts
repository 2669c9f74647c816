// Decides what happens to the current plan of a set when some of its changes have left it.
//
// Example: the plan has cart and search, and a new commit replaces the change of search. Cart goes on in the same rollout, and keeps its
// soak. The plan is partial from then on: its revision still has the replaced content of search, which the rollout no longer proves.
import type { SetFacts } from './input.ts';
import { rolloutPhaseOf } from './rolloutPhase.ts';
import { type Change, changesOfPlan, isOpen, namesIn, type Plan, type SetState } from './state.ts';
import { unplanned } from './transitions.ts';

export function shrinkPlan(facts: SetFacts, state: SetState): SetState {
  const [plan, ...earlier] = state.plans;
  const { hold, completedVersions = [] } = facts.fleet?.status ?? {};
  if (plan === undefined || plan.isReplaced === true || hold !== undefined) return state;
  const staying = changesOfPlan(state, plan);
  const hasCompleted =
    rolloutPhaseOf(facts, plan.version) === 'Completed' ||
    (staying.length === 0 && completedVersions.includes(plan.version));
  if (hasCompleted || staying.length === plan.changes) return state;

  const stays = new Set(staying);
  const canGoOn =
    staying.length > 0 &&
    staying.length < plan.changes &&
    staying.every(isOpen) &&
    !hasLostNextOwner(state, plan, stays);
  const changes = state.changes.map((change) => (stays.has(change) ? change : unplanned(change)));
  const next = canGoOn ? planWithOnly(plan, staying) : { ...plan, isReplaced: true };
  return { ...state, changes, plans: [next, ...earlier] };
}

function planWithOnly(plan: Plan, changes: readonly Change[]): Plan {
  const names = new Set(changes.flatMap(namesIn));
  return {
    ...plan,
    changes: changes.length,
    isPartial: true,
    releases: plan.releases.filter((name) => names.has(name)),
    deleted: plan.deleted.filter(({ name }) => names.has(name)),
  };
}

/** Whether a deletion stays in the plan, while the change has left it that was to create the Releases which take over its objects. */
function hasLostNextOwner({ changes }: SetState, plan: Plan, stays: ReadonlySet<Change>): boolean {
  const created = new Set(plan.created);
  const wasToTakeOver = (change: Change): boolean =>
    change.inherits !== undefined && namesIn(change).some((name) => created.has(name));
  return (
    stays.values().some(({ kind }) => kind === 'Deletion') &&
    changes.some((change) => !stays.has(change) && wasToTakeOver(change))
  );
}
