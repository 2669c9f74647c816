// Ends the wait for Releases that only wait for a failed Release of the same command.
//
// Example: `apply` writes `db` and `shop`, and `shop` depends on `db`. If `db` fails, `shop` fails too, instead of waiting for the timeout.
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { failedWith, type RolloutState } from '../../client/follow/rolloutFollower.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { earlierStagesOf } from '../../engine/promotion/stageRefs.ts';
import { clusterOf, readWaveStrategy } from '../../engine/waves/clusterWave.ts';
import { dependenciesOf } from '../../engine/waves/dependencies.ts';
import { failsCommand, waitsForOthers } from '../../engine/summary/reasons.ts';
import type { RolloutView } from './progress.ts';

export function isOver({ phase }: RolloutState): boolean {
  return phase === 'done' || phase === 'failed';
}

/** Fails the waiting Releases if one Release has failed, and no other one still works. */
export function withoutHopeless(views: readonly RolloutView[]): RolloutView[] {
  const unfinished = views.filter(({ state }) => !isOver(state));
  const hasFailure = views.some(({ state }) => state.phase === 'failed');
  const isHopeless = hasFailure && unfinished.every((view) => isBlocked(view, views));
  if (!isHopeless) return [...views];
  return views.map((view) =>
    isOver(view.state)
      ? view
      : { ...view, state: failedWith({ kind: 'Blocked', message: readinessOf(view.release).message }) },
  );
}

function isBlocked({ release, state }: RolloutView, views: readonly RolloutView[]): boolean {
  const { reason } = readinessOf(release);
  if (state.phase !== 'running' || !waitsForOthers(reason) || failsCommand(reason)) return false;
  // The awaited Releases may have just succeeded, which the status of this one does not show yet.
  const awaited = views.filter((other) => waitsFor(release, other.release));
  const isNext = awaited.length > 0 && awaited.every((other) => other.state.phase === 'done');
  return !isNext;
}

function waitsFor(release: Release, other: Release): boolean {
  switch (readinessOf(release).reason) {
    case 'WaitingForClusterWave':
      return (
        clusterOf(other) === clusterOf(release) &&
        readWaveStrategy(other).wave < readWaveStrategy(release).wave
      );
    case 'WaitingForDependency':
      return dependenciesOf(release).some(({ key }) => key === storeKey(other));
    case 'WaitingForPromotion':
      return earlierStagesOf(release).some(({ key }) => key === storeKey(other));
    default:
      return false;
  }
}
