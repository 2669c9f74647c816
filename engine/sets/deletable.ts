// Decides which orphans of a deletion can go in the next rollout of a set. A wave must not wait for a deletion that cannot happen.
//
// Example: search is removed, and search-us is pinned. The deletion rolls out without search-us. Were search-staging pinned instead, the
// whole deletion would wait, because its first wave has to show that nothing needs search.
import type { Release } from '../../api/release.ts';
import { nameOf } from './content.ts';
import { accountFor, firstWaveOf } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { isProtected, type Pruning } from './prune.ts';
import type { DueChange } from './state.ts';

/** Splits the changes into those that can roll out together, and the deletions that have to wait, with the reason by their name. */
export function checkDeletions(
  facts: SetFacts,
  due: readonly DueChange[],
  pruning: Pruning,
): { possible: DueChange[]; blocked: Map<string, string> } {
  const context = { facts, pruning, inRollout: new Set(due.flatMap(({ releases }) => releases.map(nameOf))) };
  const possible: DueChange[] = [];
  const blocked = new Map<string, string>();
  for (const { change, releases } of due) {
    if (change.kind !== 'Deletion') {
      possible.push({ change, releases });
      continue;
    }
    const why = whyDeletionWaits(context, releases);
    if (why === undefined)
      possible.push({ change, releases: releases.filter((one) => blockerOf(context, one) === undefined) });
    else blocked.set(change.name, why);
  }
  return { possible, blocked };
}

interface Context {
  facts: SetFacts;
  pruning: Pruning;
  /** The names of the Releases that the rollout would update or delete. */
  inRollout: ReadonlySet<string>;
}

function whyDeletionWaits(context: Context, orphans: readonly Release[]): string | undefined {
  const { facts } = context;
  const firstWave = new Set(firstWaveOf(facts, orphans, (orphan) => !exists(facts, orphan)));
  const blockers = orphans.map((orphan) => ({ orphan, why: blockerOf(context, orphan) }));
  const blocked = blockers.filter(({ why }) => why !== undefined);

  const inFirstWave = blocked.find(({ orphan }) => firstWave.has(accountFor(facts, orphan)));
  if (inFirstWave !== undefined) return inFirstWave.why;
  const canAnyGo = blockers.some(({ orphan, why }) => why === undefined && exists(facts, orphan));
  return canAnyGo ? undefined : (blocked[0]?.why ?? 'its Releases are gone');
}

/** Why the orphan cannot be deleted in this rollout. */
function blockerOf(context: Context, orphan: Release): string | undefined {
  const { facts, pruning, inRollout } = context;
  const name = nameOf(orphan);
  if (!exists(facts, orphan)) return undefined;
  if (isProtected(orphan, facts.latest))
    return `${name} is pinned, suspended or protected, or its Cluster does not list this namespace`;
  if (pruning.inGrace.has(name)) return `${name} is still in its grace`;
  if (pruning.unapproved.has(name)) return 'it needs an approval';
  const dependent = pruning.dependents.get(name)?.find((other) => !goesInSameWave(context, other, orphan));
  if (dependent !== undefined) return `${dependent} depends on ${name}, and is deleted first`;
  const nextOwner = pruning.nextOwners.get(name)?.find((other) => !inRollout.has(other));
  return nextOwner === undefined ? undefined : `${nextOwner} may take over objects of ${name}`;
}

function goesInSameWave(context: Context, dependent: string, orphan: Release): boolean {
  const { facts, inRollout } = context;
  const release = facts.live.get(dependent);
  if (release === undefined || !inRollout.has(dependent)) return false;
  return (
    accountFor(facts, release) === accountFor(facts, orphan) && blockerOf(context, release) === undefined
  );
}

function exists({ live }: SetFacts, orphan: Release): boolean {
  const release = live.get(nameOf(orphan));
  return release !== undefined && release.metadata.deletionTimestamp === undefined;
}
