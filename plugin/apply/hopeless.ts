import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { SyncState } from '../../client/follow/verdict.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { clusterOf, readWaveStrategy } from '../../engine/waves/clusterWave.ts';
import { dependenciesOf } from '../../engine/waves/dependencies.ts';
import type { SyncView } from '../release/syncPage.ts';
import { failsCommand, waitsForOthers } from '../../engine/summary/reasons.ts';

export function isOver({ phase }: SyncState): boolean {
  return phase === 'done' || phase === 'failed';
}

/** If all that have not ended wait for other Releases, and one has failed, they would wait in vain. */
export function withoutHopeless<View extends SyncView>(views: readonly View[]): View[] {
  const waits = ({ release, state }: SyncView): boolean => {
    const { reason } = readinessOf(release);
    return (
      state.phase === 'running' && waitsForOthers(reason) && !failsCommand(reason) && !isNext(release, views)
    );
  };
  const isStuck =
    views.some(({ state }) => state.phase === 'failed') &&
    views.every((view) => isOver(view.state) || waits(view));
  return views.map((view) =>
    isStuck && waits(view)
      ? { ...view, state: { phase: 'failed', why: readinessOf(view.release).message } }
      : view,
  );
}

/** Whether those that a Release waits for have just succeeded, which its status does not show yet. */
function isNext(release: Release, views: readonly SyncView[]): boolean {
  const { reason } = readinessOf(release);
  const needed = views.filter(({ release: other }) =>
    reason === 'WaitingForClusterWave'
      ? clusterOf(other) === clusterOf(release) &&
        readWaveStrategy(other).wave < readWaveStrategy(release).wave
      : reason === 'WaitingForDependency' &&
        dependenciesOf(release).some(({ key }) => key === storeKey(other)),
  );
  return needed.length > 0 && needed.every(({ state }) => state.phase === 'done');
}
