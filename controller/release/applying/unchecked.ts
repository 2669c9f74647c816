import type { SyncStrategy } from '../../../api/annotations.ts';
import { storeKey } from '../../../api/object.ts';
import { readWaveStrategy } from '../../../engine/waves/clusterWave.ts';
import { dependenciesOf } from '../../../engine/waves/dependencies.ts';
import { Halt } from '../../base/halt.ts';
import type { Doubt } from '../../observer/staleStatuses.ts';
import type { ReleaseRun } from '../../run/run.ts';

/** A Release that another one needs, and whose status may hide a failure. */
interface Unchecked {
  key: string;
  doubt: Doubt;
  reason: 'WaitingForDependency' | 'WaitingForClusterWave';
}

const SINCE: Readonly<Record<Doubt, string>> = {
  inherited: 'Convoy started',
  contradicted: 'one of its objects became unhealthy',
};

/** The last of them, which is likely to be the last in the queue, too. */
export function uncheckedBefore({ services, release }: ReleaseRun): Unchecked | undefined {
  const { stale, clusterWaves } = services;
  if (!stale.hasDoubts) return undefined;
  const doubted = (key: string, strategy: SyncStrategy, reason: Unchecked['reason']): Unchecked[] => {
    const doubt = stale.doubtOf(key);
    const counts = doubt === 'inherited' || (doubt !== undefined && strategy !== 'waitForApplied');
    return counts ? [{ key, doubt, reason }] : [];
  };
  const place = readWaveStrategy(release);
  return [
    ...clusterWaves.below(release).flatMap((key) => doubted(key, place.strategy, 'WaitingForClusterWave')),
    ...dependenciesOf(release).flatMap(({ key, strategy }) => doubted(key, strategy, 'WaitingForDependency')),
  ].at(-1);
}

export function untilChecked({ services, release }: ReleaseRun, { key, doubt, reason }: Unchecked): Halt {
  services.dependents.add(storeKey(release), key);
  const dueAt = services.stale.doubtOf(key) === undefined ? services.now().getTime() : undefined;
  const message = `the Release ${key} has not been checked since ${SINCE[doubt]}`;
  return new Halt(message, { reason, resume: 'event', dueAt });
}
