// What a set knows about its staging: which Releases it has, whether it is missing, and whether what it has shown still counts.
//
// Example: a change of web-prod alone has begun while web-staging was ready. It is past staging, so a later build for staging does not stop
// it. If web-staging then goes down with its known-good content, that proof is lost, until staging has been ready for a whole soak again.
import type { Release } from '../../api/release.ts';
import { isSameContent, nameOf } from './content.ts';
import { accountFor } from './firstWave.ts';
import { canarySoakMs, type SetFacts } from './input.ts';
import { lanesOf, pendingIn, stagingOf } from './lanes.ts';
import { isAsleep, isDown, isLeftOut, isOutOfReach, isReady } from './releaseHealth.ts';
import { type Change, isOpen, type SetState } from './state.ts';

/** The fields of the state that describe staging, after the latest expansion. */
export function stagingNow(facts: SetFacts, before: SetState): Pick<SetState, 'staging' | 'recovering'> {
  const staging = lanesOf(facts, [...facts.latest.releases.values()]).staging.map(nameOf);
  const cameBackAt = new Map(before.recovering?.map(([name, backAt]) => [name, backAt]));
  // A staging that leaves the set for a moment, or is deleted, must not come back without its past.
  const former = lanesOf(facts, facts.orphans).staging.map(nameOf);
  const recovering = [...new Set([...staging, ...former, ...cameBackAt.keys()])].flatMap(
    (name): NonNullable<SetState['recovering']> => {
      const release = facts.live.get(name);
      if (release !== undefined && isLeftOut(release)) return [];
      if (release !== undefined && isDown(release, facts) && !isOutOfReach(release)) return [[name]];
      if (!cameBackAt.has(name)) return [];
      const isOver = release === undefined || isRunning(release);
      const backAt = cameBackAt.get(name) ?? (isOver ? facts.now.getTime() : undefined);
      if (backAt === undefined) return [[name]];
      return facts.now.getTime() < backAt + canarySoakMs(facts.spec) ? [[name, backAt]] : [];
    },
  );
  return { staging, recovering: recovering.length > 0 ? recovering : undefined };
}

/** A Release without pods is ready too, but shows nothing. */
export function isRunning(release: Release): boolean {
  return isReady(release) && !isAsleep(release);
}

/** When the first Release of staging that is recovering has been ready for its soak (ms). */
export function endOfRecovery({ spec }: SetFacts, { recovering = [] }: SetState): number {
  return Math.min(...recovering.map(([, backAt = Infinity]) => backAt + canarySoakMs(spec)));
}

/** An account in `ownAccounts` without a Release: it has left the set, or its name is misspelled. */
export function missingAccount(facts: SetFacts, { staging = [] }: SetState): string | undefined {
  const releases = staging.flatMap((name) => facts.latest.releases.get(name) ?? []);
  const present = new Set(releases.map((release) => accountFor(facts, release)));
  return facts.spec.ownAccounts?.find((account) => !present.has(account));
}

/** Whether it is an open change of production alone that a user has sent past staging, or that has begun and still has its proof. */
export function isPastStaging(facts: SetFacts, state: SetState, change: Change): boolean {
  const isLetGo =
    change.skipsCanary === true || (change.hasBegun === true && !hasLostProof(facts, state, change));
  return isLetGo && isOpen(change) && pendingIn(facts, state, change).staging.length === 0;
}

/** Whether the staging of its application is missing, is out of reach, or has been down with its known-good content within its soak. */
function hasLostProof(facts: SetFacts, state: SetState, change: Change): boolean {
  const staging = stagingOf(facts, change.name).map(nameOf);
  if (missingAccount(facts, state) !== undefined) return true;
  if (staging.flatMap((name) => facts.live.get(name) ?? []).some(isOutOfReach)) return true;
  const recovering = (state.recovering ?? []).map(([name]) => name);
  return recovering.some(
    (name) => staging.includes(name) && isSameContent(facts.live.get(name), state.good.get(name)),
  );
}

/** The names of the Releases that fail the gate. It also lists one that only starts as not healthy, but that one has not interrupted a soak. */
export function failingAtGate({ rollout }: SetFacts): Set<string | undefined> {
  const { failing = [], lastFailed } = rollout?.status ?? {};
  const breaches = failing.filter(({ signal }) => signal !== 'healthy');
  return new Set([...breaches, lastFailed].map((one) => one?.member.split('/')[1]));
}
