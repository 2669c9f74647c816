// What a set knows about its staging: which Releases it has, whether it is missing, and whether what it has shown still counts.
//
// Example: a change of web-prod alone has begun while web-staging was ready. It is past staging, so a later build for staging does not stop
// it. If web-staging then goes down with its known-good content, that proof is lost, and the change waits again.
import { isSameContent, nameOf } from './content.ts';
import { accountFor } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { lanesOf, pendingIn, stagingOf } from './lanes.ts';
import { isDown, isLeftOut, isOutOfReach } from './releaseHealth.ts';
import { type Change, isOpen, type SetState } from './state.ts';

/** The fields of the state that describe staging, after the latest expansion. */
export function stagingNow(facts: SetFacts, before: SetState): Pick<SetState, 'staging' | 'ownAccounts'> {
  const { latest, live, spec } = facts;
  const { staging } = lanesOf(facts, [...latest.releases.values()]);
  const had = new Set([
    ...(before.ownAccounts ?? []),
    ...[...staging, ...live.values()].map((one) => accountFor(facts, one)),
  ]);
  return {
    staging: staging.map(nameOf),
    ownAccounts: spec.ownAccounts?.filter((account) => had.has(account)),
  };
}

/** An own account that has had Releases, and has none now. */
export function missingAccount(facts: SetFacts, { staging = [], ownAccounts }: SetState): string | undefined {
  const present = new Set(
    staging.flatMap((name) => facts.latest.releases.get(name) ?? []).map((one) => accountFor(facts, one)),
  );
  return ownAccounts?.find((account) => !present.has(account));
}

/** Whether it is an open change of production alone that a user has sent past staging, or that has begun and still has its proof. */
export function isPastStaging(facts: SetFacts, state: SetState, change: Change): boolean {
  const isLetGo =
    change.skipsCanary === true || (change.hasBegun === true && !hasLostProof(facts, state, change));
  return isLetGo && isOpen(change) && pendingIn(facts, state, change).staging.length === 0;
}

/** Whether the staging of its application has left the set, or is down with its known-good content. */
function hasLostProof(facts: SetFacts, state: SetState, change: Change): boolean {
  const staging = stagingOf(facts, change.name);
  if (staging.length === 0) return missingAccount(facts, state) !== undefined;
  return staging
    .flatMap((release) => facts.live.get(nameOf(release)) ?? [])
    .filter((release) => !isOutOfReach(release) && !isLeftOut(release))
    .some((release) => isSameContent(release, state.good.get(nameOf(release))) && isDown(release, facts));
}

/** The names of the Releases that fail the gate. It also lists one that only starts as not healthy, but that one has not interrupted a soak. */
export function failingAtGate({ rollout }: SetFacts): Set<string | undefined> {
  const { failing = [], lastFailed } = rollout?.status ?? {};
  const breaches = failing.filter(({ signal }) => signal !== 'healthy');
  return new Set([...breaches, lastFailed].map((one) => one?.member.split('/')[1]));
}
