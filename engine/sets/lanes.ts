// The two lanes of an application in a set: staging is the own accounts, and production all others (docs/reference/sets.md, "Rollouts").
import type { Release } from '../../api/release.ts';
import { isOwnAccount } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { type Change, notGood, type SetState } from './state.ts';

export type Lanes = Record<'staging' | 'production', Release[]>;

export function lanesOf(facts: SetFacts, releases: readonly Release[]): Lanes {
  const { staging = [], production = [] } = Object.groupBy(releases, (release) =>
    isOwnAccount(facts, release) ? 'staging' : 'production',
  );
  return { staging, production };
}

/** The generated Releases of an application in staging. */
export function stagingOf(facts: SetFacts, application: string): Release[] {
  return lanesOf(facts, facts.applications.get(application) ?? []).staging;
}

/** The generated Releases to which a change gives content that is not known-good yet. */
export function pendingIn(facts: SetFacts, state: SetState, { wanted }: Change): Lanes {
  const releases = notGood(state, wanted).flatMap(([name]) => facts.latest.releases.get(name) ?? []);
  return lanesOf(facts, releases);
}
