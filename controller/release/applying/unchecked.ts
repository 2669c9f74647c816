// Keeps a Release from going on by the status of another one that may be out of date.
//
// Example: the controller was down while the pods of `db` began to crash. After its start, the status of `db` still says Ready. So `shop`,
// which depends on `db`, waits until `db` has been reconciled once.
import type { SyncStrategy } from '../../../api/annotations.ts';
import { storeKey } from '../../../api/object.ts';
import { earlierStagesOf } from '../../../engine/promotion/stageRefs.ts';
import { readWaveStrategy } from '../../../engine/waves/clusterWave.ts';
import { dependenciesOf } from '../../../engine/waves/dependencies.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import type { StaleReason } from '../../observer/staleStatuses.ts';
import type { ReleaseRun } from '../../run/run.ts';

/** A Release that another one needs, and whose status may hide a failure. */
interface Unchecked {
  key: string;
  staleReason: StaleReason;
  reason: 'WaitingForDependency' | 'WaitingForPromotion' | 'WaitingForClusterWave';
}

const SINCE: Readonly<Record<StaleReason, string>> = {
  inherited: 'Convoy started',
  contradicted: 'one of its objects became unhealthy',
};

/** The last such Release that this one needs. It is likely to be the last in the queue too, so waiting for it saves reconciles. */
export function uncheckedBefore({ services, release }: ReleaseRun): Unchecked | undefined {
  const { stale, clusterWaves } = services;
  if (!stale.hasStaleStatuses) return undefined;
  const ifStale = (key: string, strategy: SyncStrategy, reason: Unchecked['reason']): Unchecked[] => {
    const staleReason = stale.staleReasonOf(key);
    // `inherited`: the status is from before the controller started. `contradicted`: a watch has seen an unhealthy object since it was
    // written, which does not matter to a Release that only waits for the other one to be applied.
    const counts =
      staleReason === 'inherited' || (staleReason !== undefined && strategy !== 'waitForApplied');
    return counts ? [{ key, staleReason, reason }] : [];
  };
  const place = readWaveStrategy(release);
  return [
    ...clusterWaves.below(release).flatMap((key) => ifStale(key, place.strategy, 'WaitingForClusterWave')),
    ...dependenciesOf(release).flatMap(({ key, strategy }) => ifStale(key, strategy, 'WaitingForDependency')),
    ...earlierStagesOf(release).flatMap(({ key }) => ifStale(key, 'waitForHealthy', 'WaitingForPromotion')),
  ].at(-1);
}

/** The stop that lasts until the other Release is reconciled. */
export function untilChecked(
  { services, release }: ReleaseRun,
  { key, staleReason, reason }: Unchecked,
): ReconcileError {
  services.dependents.add(storeKey(release), key);
  // It may have been reconciled since it was looked at, and no event would then follow.
  const dueAt = services.stale.staleReasonOf(key) === undefined ? services.now().getTime() : undefined;
  const message = `the Release ${key} has not been checked since ${SINCE[staleReason]}`;
  return new ReconcileError(message, { reason, resume: 'event', dueAt });
}
