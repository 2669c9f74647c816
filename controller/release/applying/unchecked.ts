import { storeKey } from '../../../api/object.ts';
import { dependenciesOf } from '../../../engine/waves/dependencies.ts';
import { Halt } from '../../base/halt.ts';
import type { ReleaseRun } from '../../run/run.ts';

/** A Release that another one needs, and that may have failed or changed while no controller ran. */
interface Unchecked {
  key: string;
  reason: 'WaitingForDependency' | 'WaitingForClusterWave';
}

/** The last of them, which is likely to be the last in the queue, too. */
export function uncheckedBefore({ services, release }: ReleaseRun): Unchecked | undefined {
  const { inherited } = services.stale;
  if (inherited.size === 0) return undefined;
  const dependency = dependenciesOf(release).findLast(({ key }) => inherited.has(key));
  if (dependency !== undefined) return { key: dependency.key, reason: 'WaitingForDependency' };
  const key = services.clusterWaves.below(release).findLast((one) => inherited.has(one));
  return key === undefined ? undefined : { key, reason: 'WaitingForClusterWave' };
}

export function untilChecked({ services, release }: ReleaseRun, { key, reason }: Unchecked): Halt {
  services.dependents.add(storeKey(release), key);
  const dueAt = services.stale.inherited.has(key) ? undefined : services.now().getTime();
  const message = `the Release ${key} has not been checked since Convoy started`;
  return new Halt(message, { reason, resume: 'event', dueAt });
}
