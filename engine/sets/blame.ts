// Decides which changes of a plan have failed when the gate of the Fleet pauses their rollout.
//
// Example: a plan has cart and search, and the pause names search-staging. Only search is blamed, so cart gets a new plan and goes on.
// If no Release stands out, as when a signal of the whole Fleet fails, both are blamed.
import { isOutage } from '../fleet/state/outage.ts';
import { isSameContent, nameOf } from './content.ts';
import type { SetFacts } from './input.ts';
import { isOutOfReach, isReady } from './releaseHealth.ts';
import { type Change, isInPlan, namesIn, type Plan, type SetState } from './state.ts';

/** The failed changes, each with the Release that is to blame if there is one. */
export function blamedChanges(facts: SetFacts, state: SetState, plan: Plan): Map<Change, string | undefined> {
  const pause = facts.rollout?.status?.pause;
  // The pause names a member as `namespace/name`.
  const named = pause?.member?.split('/')[1];
  if (isOutage(pause) || (named !== undefined && hasLeftPlan(plan, named))) return new Map();

  const suspects = new Set(suspectsOf(facts, plan, named));
  const suspectIn = (change: Change): string | undefined => {
    // A later build may have taken the Releases of staging out of a change. The gate still judges them for it.
    const ofApplication = (facts.applications.get(change.name) ?? []).map(nameOf);
    return [...namesIn(change), ...ofApplication].find((name) => suspects.has(name));
  };
  const inPlan = state.changes.filter((change) => isInPlan(change, plan.version));
  const all = inPlan.map((change) => [change, suspectIn(change)] as const);
  const withSuspect = all.filter(([, suspect]) => suspect !== undefined);
  return new Map(withSuspect.length > 0 ? withSuspect : all);
}

/** Whether the Release was in the plan, and has left it with its change while the other changes go on. */
export function hasLeftPlan(plan: Plan, name: string): boolean {
  return (
    plan.isPartial === true && !plan.releases.includes(name) && !plan.deleted.some((one) => one.name === name)
  );
}

/** The names of the Releases that the best evidence points to. */
function suspectsOf({ rollout, live, revisions }: SetFacts, plan: Plan, named: string | undefined): string[] {
  const planContent = revisions.get(plan.version)?.releases;
  const unready = plan.releases.filter((name) => {
    const release = live.get(name);
    return release !== undefined && !isReady(release) && !isOutOfReach(release);
  });
  const updatedAndUnready = unready.filter((name) => isSameContent(live.get(name), planContent?.get(name)));
  const inPause = named === undefined ? [] : [named];
  // A member that was not updated may only have waited for one that fails.
  const byStrength =
    rollout?.status?.pause?.signal === 'NotUpdated'
      ? [updatedAndUnready, unready, inPause]
      : [inPause, updatedAndUnready, unready];
  return byStrength.find((names) => names.length > 0) ?? [];
}
