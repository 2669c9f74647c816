// What a set reads from the status of one of its Releases.
import { FLEET_HOLD } from '../../api/annotations.ts';
import type { ReadyReason } from '../../api/conditions.ts';
import type { Release } from '../../api/release.ts';
import { awaitsUnpin } from '../revisions/unpin.ts';
import { signalsLimitMs } from '../signals/timing.ts';
import { conditionOf } from '../status/conditions.ts';
import { isFailing, listedStateOf } from '../summary/listedState.ts';
import { type SetFacts, waveDeadlineMs } from './input.ts';

/** What a Release says about its present spec. */
export function outcomeOf(release: Release): 'ready' | 'failed' | 'progressing' {
  const ready = conditionOf(release.status?.conditions, 'Ready');
  if (ready === undefined || ready.observedGeneration !== release.metadata.generation) return 'progressing';
  const listed = listedStateOf(release, { reason: ready.reason as ReadyReason, message: ready.message });
  // Without its rollout, a degraded Release has no time left.
  if (isFailing(listed, {})) return 'failed';
  return ready.status === 'True' ? 'ready' : 'progressing';
}

export function isReady(release: Release | undefined): boolean {
  return release !== undefined && outcomeOf(release) === 'ready';
}

/** Whether a Release is not merely starting: it has failed, its new pods crash, or it has taken longer than a wave may. */
export function isDown(release: Release | undefined, { spec, now }: Pick<SetFacts, 'spec' | 'now'>): boolean {
  const { conditions, crashing, rollout } = release?.status ?? {};
  const ready = conditionOf(conditions, 'Ready');
  if (release === undefined || ready === undefined) return false;
  if (ready.status === 'True' || ready.observedGeneration !== release.metadata.generation) return false;
  if (outcomeOf(release) === 'failed' || crashing !== undefined) return true;
  if (ready.reason === 'WaitingForWindow') return false;

  const unreadySince = Date.parse(ready.lastTransitionTime);
  const startedAt = rollout?.startedAt === undefined ? unreadySince : Date.parse(rollout.startedAt);
  const startingMs = now.getTime() - Math.max(unreadySince, startedAt);
  return startingMs > waveDeadlineMs(spec) + signalsLimitMs(release.spec);
}

/** Whether a Fleet does not write the Release. Only the status says that a paused Cluster suspends it. */
export function isLeftOut(release: Release): boolean {
  const { metadata, spec, status } = release;
  return (
    spec.suspend === true ||
    (spec.pin !== undefined && !awaitsUnpin(release)) ||
    metadata.annotations?.[FLEET_HOLD] !== undefined ||
    conditionOf(status?.conditions, 'Ready')?.reason === 'Suspended'
  );
}

export function isOutOfReach({ status }: Release): boolean {
  return conditionOf(status?.conditions, 'Ready')?.reason === 'ClusterUnavailable';
}

/** Whether all its workloads are scaled to zero. */
export function isAsleep({ status }: Release): boolean {
  return status?.inFleet?.pods === 'None';
}
