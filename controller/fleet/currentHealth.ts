import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Promoting } from '../../engine/fleet/members/promotion.ts';
import { countsOf } from '../../engine/fleet/summary.ts';
import type { KnownFleet } from './known.ts';

/** How long a Fleet waits for the next tick of one that it requires (ms). One that fails instead says so in its status. */
const TICK_MS = 15_000;

/** Keys of the members whose health speaks for the version of a rollout. Going back needs none. */
function healthyIn({ view }: KnownFleet, rollout: FleetRollout | undefined): string[] {
  if (rollout === undefined || rollout.spec.completedBefore) return [];
  return view.members
    .filter(({ version, isHealthy }) => version === rollout.spec.version && isHealthy === true)
    .filter(({ skippedBy, isReachable }) => skippedBy === undefined && isReachable)
    .map(({ key }) => key);
}

/** The Fleets whose health a rollout goes on by. */
export interface HealthSources {
  rollout: FleetRollout | undefined;
  own: KnownFleet;
  /** Only before its first update, and only those with a healthy member of its version. */
  others: readonly KnownFleet[];
}

export function healthSourcesOf(
  rollout: FleetRollout | undefined,
  own: KnownFleet,
  required: readonly KnownFleet[],
): HealthSources {
  const needsOthers =
    required.length > 0 &&
    healthyIn(own, rollout).length === 0 &&
    rollout?.status?.canary?.skippedBy === undefined;
  return {
    rollout,
    own,
    others: needsOthers ? required.filter((other) => healthyIn(other, rollout).length > 0) : [],
  };
}

/** Names what `awaitHealth` checks. A required Fleet can join later, as with its first tick after a restart. */
export function subjectsOf({ rollout, own, others }: HealthSources): Set<string> {
  return new Set([own, ...others].map(({ uid }) => `${uid} ${rollout?.spec.version ?? ''}`));
}

/** Waits until the health of these Fleets is up to date. */
export async function awaitHealth(
  { rollout, own, others }: HealthSources,
  signal: AbortSignal,
): Promise<void> {
  const check = async (other: KnownFleet): Promise<void> => {
    await other.source?.catchUp(signal, healthyIn(other, rollout));
    const { view } = other;
    other.wake();
    await other.ticked.until(() => other.view !== view, TICK_MS, signal);
  };
  await Promise.all([own.source?.catchUp(signal, healthyIn(own, rollout)), ...others.map(check)]);
}

/** A required Fleet with the counts of its last tick: those in its status can be 30 seconds old, or from before a restart. */
export function asLastSeen({ fleet, rollouts }: Promoting, known: KnownFleet | undefined): Promoting {
  if (known?.hasTicked !== true)
    return { fleet, rollouts, whyStale: 'its members have not been checked yet' };
  const counts = countsOf(known.view.members, fleet.status?.version);
  return { fleet: { ...fleet, status: { ...fleet.status, ...counts } }, rollouts };
}
