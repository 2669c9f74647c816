import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Promoting } from '../../engine/fleet/members/promotion.ts';
import { countsOf } from '../../engine/fleet/summary.ts';
import type { Known } from './known.ts';

/** How long a Fleet waits for the next tick of one that it requires (ms). One that fails instead says so in its status. */
const TICK_MS = 15_000;

/** Keys of the members whose health speaks for the version of a rollout. Going back needs none. */
function healthyIn({ view }: Known, rollout: FleetRollout | undefined): string[] {
  if (rollout === undefined || rollout.spec.completedBefore) return [];
  return view.members
    .filter(({ version, isHealthy }) => version === rollout.spec.version && isHealthy === true)
    .filter(({ skippedBy, isReachable }) => skippedBy === undefined && isReachable)
    .map(({ key }) => key);
}

/** Waits until the health that a rollout goes on by is up to date: before its first update, that in the Fleets which it requires. */
export async function awaitHealth(
  rollout: FleetRollout | undefined,
  { own, required }: { own: Known; required: readonly Known[] },
  signal: AbortSignal,
): Promise<void> {
  const healthy = healthyIn(own, rollout);
  const check = async (other: Known): Promise<void> => {
    const theirs = healthyIn(other, rollout);
    if (theirs.length === 0) return;
    await other.source?.catchUp(signal, theirs);
    const { view } = other;
    other.wake();
    await other.ticked.until(() => other.view !== view, TICK_MS, signal);
  };
  const needsOthers = healthy.length === 0 && rollout?.status?.canary?.skippedBy === undefined;
  await Promise.all([own.source?.catchUp(signal, healthy), ...(needsOthers ? required.map(check) : [])]);
}

/** A required Fleet with the counts of its last tick: those in its status can be 30 seconds old, or from before a restart. */
export function asLastSeen({ fleet, rollouts }: Promoting, known: Known | undefined): Promoting {
  if (known?.hasTicked !== true) return { fleet, rollouts, silence: 'its members have not been checked yet' };
  const counts = countsOf(known.view.members, fleet.status?.version);
  return { fleet: { ...fleet, status: { ...fleet.status, ...counts } }, rollouts };
}
