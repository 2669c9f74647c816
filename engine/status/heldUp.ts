import type { Release, WaveProgress } from '../../api/release.ts';
import { deadlineMsOf, type Rollout } from '../rollout/rollout.ts';
import { conditionOf } from './conditions.ts';

// Objects that are applied late through no fault of their render get a new deadline (docs/reference/rollout.md, "States").

const HOLDS: ReadonlySet<string> = new Set([
  'Suspended',
  'WaitingForClusterWave',
  'ClusterWaveFailed',
  'ClusterUnavailable',
]);

/** A rollout that is still undecided after its deadline had no controller, or nothing unhealthy. */
export function wasHeldUp(release: Release, rollout: Rollout | undefined, now: Date): boolean {
  const endsAt = (rollout?.startedAt ?? Infinity) + (deadlineMsOf(release) ?? Infinity);
  return now.getTime() >= endsAt || HOLDS.has(conditionOf(release.status?.conditions, 'Ready')?.reason ?? '');
}

/** Whether objects are applied that were not before. */
export function isFurther(now: readonly WaveProgress[] = [], before: readonly WaveProgress[]): boolean {
  const [last, earlier] = [now.at(-1), before.at(-1)];
  if (last === undefined || earlier === undefined) return last !== undefined;
  return last.number === earlier.number ? last.applied > earlier.applied : last.number > earlier.number;
}
