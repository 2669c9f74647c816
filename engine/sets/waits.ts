// Decides whether production may get an open change, or has to wait for staging (docs/reference/sets.md, "Rollouts").
//
// Example: a commit changes only the overlay of web-prod, so its rollout has no staging in it. While web-staging is down, the change waits
// outside of the plan, and `set status` says why. If web-staging only restarts, the change keeps its place in the plan.
import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { attemptId } from '../fleet/members/updates.ts';
import { isSameContent, nameOf } from './content.ts';
import type { SetFacts } from './input.ts';
import { pendingIn, stagingOf } from './lanes.ts';
import { isDown, isLeftOut, isReady } from './releaseHealth.ts';
import { isPastStaging, missingAccount } from './staging.ts';
import { type Change, isHeld, isRollingOut, namesIn, type SetState } from './state.ts';
import { unplanned } from './transitions.ts';

const ONLY_SKIP = ', and only fleet expedite --skip-canary passes staging';

type Verdict =
  | { is: 'Free' }
  /** The wait is short, so the change keeps its rollout. */
  | { is: 'WaitsInPlan'; why: string }
  /** The change leaves the plan, so that other changes can go on. */
  | { is: 'WaitsOutside'; why: string }
  /** Staging is in order, and a Release of production has the change. */
  | { is: 'Begun' };

/** The changes, each with the reason why its production cannot begin. */
export function withWaits(facts: SetFacts, state: SetState): Change[] {
  const context = {
    facts,
    state,
    missing: missingAccount(facts, state),
    held: new Set(state.changes.filter(isHeld).flatMap(namesIn)),
  };
  return state.changes.map((before) => {
    const lacksConfigMap = missingConfigMap(facts, before) !== undefined || undefined;
    const change = { ...before, waitsFor: undefined, lacksConfigMap };
    const verdict = verdictFor(context, change);
    switch (verdict.is) {
      case 'Free':
        return change;
      case 'WaitsInPlan':
        return { ...change, waitsFor: verdict.why };
      case 'WaitsOutside':
        return unplanned({ ...change, waitsFor: verdict.why });
      case 'Begun':
        return { ...change, hasBegun: true };
    }
  });
}

interface Context {
  facts: SetFacts;
  state: SetState;
  /** An own account without a Release. */
  missing: string | undefined;
  /** The names of the held Releases. */
  held: ReadonlySet<string>;
}

function verdictFor(context: Context, change: Change): Verdict {
  const { facts, state } = context;
  if (change.kind !== 'Content' || isHeld(change)) return { is: 'Free' };
  const configMap = missingConfigMap(facts, change);
  if (configMap !== undefined)
    return { is: 'WaitsOutside', why: `ConfigMap ${configMap}, or its key, does not exist` };

  const pending = pendingIn(facts, state, change);
  if (pending.production.length === 0) return { is: 'Free' };
  const [replaced] = change.replaces ?? [];
  if (replaced !== undefined)
    return {
      is: 'WaitsOutside',
      why: `it is not known yet whether ${replaced} starts with the commit before; fleet expedite ends the wait`,
    };
  if (change.skipsCanary === true || isPastStaging(facts, state, change)) return { is: 'Free' };

  const hasReachedProduction = pending.production.some((release) => hasGotFromRollout(facts, release));
  return (
    waitForStaging(context, change, pending.staging) ?? {
      is: isRollingOut(change) && hasReachedProduction ? 'Begun' : 'Free',
    }
  );
}

/** A Release that has its content from an earlier commit does not count, since staging may have changed since then. */
function hasGotFromRollout({ live, rollout }: SetFacts, wanted: Release): boolean {
  const release = live.get(nameOf(wanted));
  if (rollout === undefined || !isSameContent(wanted, release)) return false;
  const attempt = attemptId(rollout.metadata.name, rollout.status?.attempt ?? 1);
  return release?.metadata.annotations?.[FLEET_ATTEMPT] === attempt;
}

/** @param changed the Releases of staging that the change itself updates. Its first wave judges those. */
function waitForStaging(
  { facts, state, missing, held }: Context,
  change: Change,
  changed: readonly Release[],
): Verdict | undefined {
  const { live } = facts;
  const staging = stagingOf(facts, change.name);
  if (missing !== undefined)
    return {
      is: 'WaitsOutside',
      why: `the own account ${missing} has left the set, or was never in it: correct its name in ownAccounts, or remove it`,
    };

  const active = staging.filter((release) => !isLeftOut(live.get(nameOf(release)) ?? release));
  if (active.length === 0 && staging.length > changed.length)
    return { is: 'WaitsOutside', why: `staging is pinned or suspended${ONLY_SKIP}` };

  const unchanged = active.filter((release) => !changed.includes(release)).map(nameOf);
  const down = unchanged.find((name) => held.has(name) || isDown(live.get(name), facts));
  if (down !== undefined) return { is: 'WaitsOutside', why: `${down} is down or held${ONLY_SKIP}` };

  const recovering = unchanged.find((name) => state.recovering?.some(([one]) => one === name));
  if (recovering !== undefined) return { is: 'WaitsOutside', why: mustSoak(recovering) };

  // The first wave is over, so no soak of the rollout would follow a crash since then.
  const proven = change.hasPassedCanary === true ? changed.map(nameOf) : [];
  const relapsed = state.recovering?.find(([name, backAt]) => backAt !== undefined && proven.includes(name));
  if (relapsed !== undefined) return { is: 'WaitsInPlan', why: mustSoak(relapsed[0]) };

  const starting = unchanged.find((name) => !isReady(live.get(name)));
  return starting === undefined
    ? undefined
    : { is: 'WaitsInPlan', why: `${starting} is not ready${ONLY_SKIP}` };
}

function mustSoak(staging: string): string {
  return `${staging} was down, and has to stay ready for its soak${ONLY_SKIP}`;
}

function missingConfigMap({ latest }: SetFacts, change: Change): string | undefined {
  if (change.kind !== 'Content') return undefined;
  return namesIn(change).flatMap((name) => latest.configMaps?.missing.get(name) ?? [])[0];
}
