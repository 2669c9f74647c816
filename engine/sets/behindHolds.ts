// Finds the applications of a set whose open change waits because another application is held.
//
// Example: one commit changes operator and app, which names operator in `dependsOn`. If operator fails in staging, app waits too, since its
// new version may need the new operator. An application that depends on app waits in turn.
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { dependenciesOf } from '../waves/dependencies.ts';
import { nameOf } from './content.ts';
import { accountFor, wavesOf } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { type Change, isHeld, isOpen, namesIn, notGood, type SetState } from './state.ts';

/** The reason for each waiting application, by its name. */
export function waitingBehindHolds(facts: SetFacts, state: SetState): Map<string, string> {
  const contents = state.changes.filter(({ kind }) => kind !== 'Deletion');
  const held = contents.filter(isHeld);
  const open = contents.filter(isOpen);
  if (held.length === 0 || open.length === 0) return new Map();
  return new Map([...laterStages(facts, held, open), ...dependents(facts, state, { held, open })]);
}

function dependents(
  facts: SetFacts,
  state: SetState,
  { held, open }: Record<'held' | 'open', readonly Change[]>,
): Map<string, string> {
  const changedBy = (changes: readonly Change[]): Set<string> =>
    new Set(namesIn({ wanted: changes.flatMap(({ wanted }) => notGood(state, wanted)) }));
  const inHeld = changedBy(held);
  const inOpen = changedBy(open);
  const releasesOf = (application: string): readonly Release[] => facts.applications.get(application) ?? [];

  // By `namespace/name` of a Release, the applications with an open change that depend on it.
  const dependingOn = new Map<string, string[]>();
  for (const { name } of open) {
    const changing = releasesOf(name).filter((release) => inOpen.has(nameOf(release)));
    for (const { key } of changing.flatMap(dependenciesOf)) dependingOn.getOrInsert(key, []).push(name);
  }

  const waiting = new Map<string, string>();
  const blocking = new Set(held.map(({ name }) => name));
  // The loop also visits the applications that it adds.
  for (const blocker of blocking) {
    const isStuck = (release: Release): boolean =>
      inHeld.has(nameOf(release)) || (waiting.has(blocker) && inOpen.has(nameOf(release)));
    const keys = releasesOf(blocker)
      .filter(isStuck)
      .map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`);
    for (const dependent of keys.flatMap((key) => dependingOn.get(key) ?? [])) {
      if (dependent !== blocker && !waiting.has(dependent))
        waiting.set(dependent, `it depends on ${blocker}`);
      blocking.add(dependent);
    }
  }
  return waiting;
}

/**
 * Without `spec.application`, folders such as `shop-staging` and `shop-prod` are guessed to be two applications. A failure of the first is
 * still a warning for the second. So an application waits if it only runs in waves after those of a held one.
 */
function laterStages(facts: SetFacts, held: readonly Change[], open: readonly Change[]): [string, string][] {
  const { set, spec, latest, applications } = facts;
  const all = [...latest.releases.values()];
  const accountLabel = spec.accountLabel ?? FLEET_DEFAULTS.accountLabel;
  const hasAccounts = all.some(({ metadata }) => metadata.labels?.[accountLabel] !== undefined);
  if (set.spec.application !== undefined || !hasAccounts) return [];

  const waves = wavesOf(facts, all, () => false);
  const waveOf = new Map(
    waves.flatMap((accounts, wave) => accounts.map((account) => [account, wave] as const)),
  );
  const wavesWith = (application: string): number[] =>
    (applications.get(application) ?? []).map((release) => waveOf.get(accountFor(facts, release)) ?? 0);
  const [earliest] = held
    .map(({ name }) => ({ name, lastWave: Math.max(...wavesWith(name)) }))
    .sort((a, b) => a.lastWave - b.lastWave);
  if (earliest === undefined) return [];
  return open
    .filter(({ name }) => Math.min(...wavesWith(name)) > earliest.lastWave)
    .map(({ name }) => [
      name,
      `it may be a later stage of ${earliest.name}; if it is not, set spec.application`,
    ]);
}
