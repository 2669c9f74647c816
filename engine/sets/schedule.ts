// Chooses the open changes that the next rollout of a set can have, and its first wave (docs/reference/fleet.md, "One rollout at a time").
// A rollout has one first wave, so changes can only share it if each of them has a Release in that wave.
//
// Example: cart runs in staging and eu, and dns only in eu and us. With both, the first wave would be staging, which proves nothing for dns.
// So cart is due, and dns waits for a rollout of its own, which begins in eu.
import { API_VERSION } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { waitingBehindHolds } from './behindHolds.ts';
import { isSameContent, nameOf } from './content.ts';
import { checkDeletions } from './deletable.ts';
import { affectedIn } from './edits.ts';
import { accountFor, firstWaveOf } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import type { Pruning } from './prune.ts';
import { isLeftOut } from './releaseHealth.ts';
import { siteOf } from './siblings.ts';
import { type Change, type DueChange, isHeld, isPaused, namesIn, type SetState } from './state.ts';
import { commandFor } from './waysOut.ts';

export interface Schedule {
  due: DueChange[];
  /** The accounts of their first wave. */
  canary: string[];
  /** Why each of the other open changes waits, by its name. */
  waiting: Map<string, string>;
  /** The changes whose rollout begins again, so that the others can join it. */
  yielding?: readonly Change[];
  /** When the waiting changes may join the rollout, if nothing else happens (ms). */
  joinAt?: number;
}

interface Choice {
  pruning: Pruning;
  /** All other changes wait for the next rollout. */
  only?: ReadonlySet<Change>;
  /** If the changes have different first waves, the one that has waited longest decides. Otherwise the earliest wave does. */
  isOldestFirst?: boolean;
}

export function scheduleOf(facts: SetFacts, state: SetState, choice: Choice): Schedule {
  const { pruning, isOldestFirst = false } = choice;
  const { candidates: all, waiting } = candidatesOf(facts, state, choice);
  let candidates = all;
  let due = all;

  // Each round takes changes out, which can move the first wave: with fewer accounts, a percentage takes fewer of them.
  for (;;) {
    const { possible, blocked } = checkDeletions(facts, due, pruning);
    if (blocked.size > 0) {
      for (const [name, why] of blocked) waiting.set(name, why);
      // A deletion that has to wait may have displaced the change that it waits for, so all others get a new chance.
      candidates = candidates.filter(({ change }) => change.kind !== 'Deletion' || !waiting.has(change.name));
      due = candidates;
      continue;
    }

    const { canary, provable } = firstWaveFor(facts, state, possible);
    const sharing = possible.filter((one) => provable.includes(one) || isReplacedBy(provable, one, pruning));
    if (sharing.length === possible.length) {
      const chosen = new Set(sharing.map(({ change }) => change));
      for (const { change } of candidates)
        if (!chosen.has(change))
          waiting.set(change.name, 'it has another first wave than the changes before it');
      return { due: sharing, canary, waiting };
    }

    const isOldestLeftOut = sharing.length > 0 && oldestSince(possible) < oldestSince(sharing);
    due = isOldestFirst && isOldestLeftOut ? possible.filter((one) => !sharing.includes(one)) : sharing;
  }
}

function oldestSince(changes: readonly DueChange[]): number {
  return Math.min(...changes.map(({ change }) => change.since ?? 0));
}

/** The open changes that could begin if they were alone, and why the others cannot. */
function candidatesOf(
  facts: SetFacts,
  state: SetState,
  { pruning, only }: Choice,
): { candidates: DueChange[]; waiting: Map<string, string> } {
  const { set, spec, live, orphans } = facts;
  const behindHeld = waitingBehindHolds(facts, state);
  const releasesOf = releaseFinder(facts, state);
  const unapprovedSites = new Set(
    orphans.filter((one) => pruning.unapproved.has(nameOf(one))).map((one) => siteOf(one, spec)),
  );
  // After a rename, the new Release would fail for as long as the old one has its objects.
  const replacesUnapproved = (release: Release): boolean =>
    !live.has(nameOf(release)) && unapprovedSites.has(siteOf(release, spec));

  const whyWaiting = ({ change, releases }: DueChange): string | undefined => {
    if (isPaused(change)) return `the set is paused, until: ${commandFor(set.metadata, 'resume', undefined)}`;
    if (change.waitsFor !== undefined) return change.waitsFor;
    if (only?.has(change) === false)
      return 'it gets the next rollout, when the one that is under way has ended';
    if (change.kind === 'Content' && releases.some(replacesUnapproved))
      return 'it may replace Releases whose deletion needs an approval';
    return undefined;
  };

  const candidates: DueChange[] = [];
  const waiting = new Map(behindHeld);
  for (const change of state.changes) {
    if (isHeld(change) || change.kind === 'Install' || behindHeld.has(change.name)) continue;
    const candidate = { change, releases: releasesOf(change) };
    const why = whyWaiting(candidate);
    if (why !== undefined) waiting.set(change.name, why);
    else if (change.kind === 'Deletion' || candidate.releases.length > 0) candidates.push(candidate);
  }
  return { candidates, waiting };
}

/** Returns the Releases that a rollout of a change has. */
function releaseFinder(facts: SetFacts, state: SetState): (change: Change) => Release[] {
  const isAffected = affectedIn(facts, state);
  // A deleted Release that was never known-good is only known by its labels.
  const standIns = new Map<string, Release>();
  for (const { name, labels } of state.plans.flatMap(({ deleted }) => deleted))
    standIns.set(name, {
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata: { name, labels },
      spec: { source: {} },
    });
  return (change) => {
    if (change.kind === 'Deletion')
      return namesIn(change).flatMap(
        (name) => facts.live.get(name) ?? state.good.get(name) ?? standIns.get(name) ?? [],
      );
    const names = new Set(namesIn(change));
    return (facts.applications.get(change.name) ?? []).filter(
      (release) => names.has(nameOf(release)) && isAffected(release),
    );
  };
}

/** After a rename, the new Releases need the objects of the old ones. So that deletion joins their rollout, even if it begins in a later wave. */
function isReplacedBy(
  others: readonly DueChange[],
  { change, releases }: DueChange,
  { nextOwners }: Pruning,
): boolean {
  if (change.kind !== 'Deletion') return false;
  const updated = new Set(others.flatMap((other) => other.releases.map(nameOf)));
  return releases.every(
    (orphan) => nextOwners.get(nameOf(orphan))?.some((name) => updated.has(name)) === true,
  );
}

/** The first wave of a rollout with all these changes, and those of them that it can prove. */
function firstWaveFor(
  facts: SetFacts,
  state: SetState,
  due: readonly DueChange[],
): { canary: string[]; provable: DueChange[] } {
  const tried = new Set(due.flatMap((one) => triedReleases(facts, state, one)));
  const canary = firstWaveOf(
    facts,
    due.flatMap(({ releases }) => releases),
    (release) => tried.has(release),
  );
  const accounts = new Set(canary);
  const inFirstWave = ({ releases }: DueChange): Release[] =>
    releases.filter((release) => accounts.has(accountFor(facts, release)));

  const keepsItsFirstWave = (one: DueChange): boolean =>
    inFirstWave(one).some((release) => tried.has(release)) ||
    !one.releases.some((release) => tried.has(release));
  const hasActiveCanary = (one: DueChange): boolean =>
    inFirstWave(one).some((release) => !isLeftOut(facts.live.get(nameOf(release)) ?? release));
  // If no change meets a condition, all are taken anyway. Without an active canary, the Fleet then pauses, and says why.
  const preferring = (all: DueChange[], isBetter: (one: DueChange) => boolean): DueChange[] =>
    all.some(isBetter) ? all.filter(isBetter) : all;
  const present = due.filter((one) => inFirstWave(one).length > 0);
  return { canary, provable: preferring(preferring(present, keepsItsFirstWave), hasActiveCanary) };
}

/** The Releases in which a change has begun before. They stay its first wave, so that a failure does not move on to another account. */
function triedReleases(facts: SetFacts, { good }: SetState, { change, releases }: DueChange): Release[] {
  if (change.kind === 'Deletion') return releases.filter((release) => !facts.live.has(nameOf(release)));
  const canary = change.canary && new Set(change.canary);
  if (canary !== undefined) return releases.filter((release) => canary.has(accountFor(facts, release)));
  return releases.filter((wanted) => {
    const release = facts.live.get(nameOf(wanted));
    return release !== undefined && !isLeftOut(release) && !isSameContent(release, good.get(nameOf(wanted)));
  });
}
