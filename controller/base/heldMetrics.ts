// Which Releases wait for a window or for signals, so that no alert takes them for stuck (docs/operation/monitoring.md, "Alerts").
//
// Example: `staging` waits for its window until Monday. `production` promotes from it and falls behind, and their parent is not ready.
// All three are held by a window.
import { storeKey } from '../../api/object.ts';
import { labelledOwner, labelsOf } from '../../api/ownership.ts';
import type { ReadyReason } from '../../api/conditions.ts';
import type { Release } from '../../api/release.ts';
import { policyOf } from '../../engine/objects/policy.ts';
import { earlierStagesOf } from '../../engine/promotion/stageRefs.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { awaitsHealth } from '../../engine/summary/reasons.ts';
import type { Row } from '../../runtime/program/instruments.ts';

const HOLDS: Readonly<Record<'Window' | 'Signals', readonly ReadyReason[]>> = {
  Window: ['WaitingForWindow'],
  Signals: ['WaitingForSignals', 'WaitingForVerdict'],
};

export function heldRows(releases: readonly Release[]): Row[] {
  const waitersOf = waitersAmong(releases);
  return Object.entries(HOLDS).flatMap(([by, reasons]) => {
    const held = new Set(releases.filter((one) => reasons.some((reason) => reason === reasonOf(one))));
    // The loop also visits the Releases that it adds.
    for (const release of held) for (const waiter of waitersOf(release)) held.add(waiter);
    return [...held].map(({ metadata: { namespace = '', name } }): Row => [
      { namespace, release: name, by },
      1,
    ]);
  });
}

export function windowRows(release: Release): Row[] {
  if (reasonOf(release) !== 'WaitingForWindow') return [];
  const { namespace = '', name } = release.metadata;
  const { policy = '', opensAt } = release.status?.window ?? {};
  return [[{ namespace, release: name, policy }, opensAt === undefined ? 0 : Date.parse(opensAt) / 1000]];
}

/** @returns a function for the later stages, the dependents and the parent that wait for a Release */
function waitersAmong(releases: readonly Release[]): (awaited: Release) => Release[] {
  const waiters = new Map<string, Release[]>();
  const parents = new Map<string, Release>();
  for (const release of releases) {
    for (const key of awaitedBy(release)) waiters.getOrInsert(key, []).push(release);
    const reason = reasonOf(release);
    if (reason !== undefined && awaitsHealth(reason)) parents.set(labelsOf(storeKey(release)), release);
  }
  return (awaited) =>
    [waiters.get(storeKey(awaited)) ?? [], parents.get(labelledOwner(awaited)) ?? []].flat();
}

function awaitedBy(release: Release): string[] {
  const reason = reasonOf(release);
  const isBehind = release.status?.behindSince !== undefined || reason === 'WaitingForPromotion';
  const stages = isBehind ? earlierStagesOf(release) : [];
  const dependencies = reason === 'WaitingForDependency' ? policyOf(release).dependsOn : [];
  return [...stages, ...dependencies].map(
    ({ namespace = release.metadata.namespace ?? '', name }) => `${namespace}/${name}`,
  );
}

function reasonOf({ status }: Release): ReadyReason | undefined {
  return conditionOf(status?.conditions, 'Ready')?.reason as ReadyReason | undefined;
}
