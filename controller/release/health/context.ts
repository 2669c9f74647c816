import type { Attempt, JobRecord } from '../../../api/release.ts';
import type { SyncRequest } from '../../../api/syncRequest.ts';
import type { LifecycleHooks } from '../../hooks/lifecycleHooks.ts';
import type { StatusPatch } from '../outcome/statusPatch.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
/** What the steps of a rollout start from. None of them changes it. */
export interface RolloutContext {
  run: ReleaseRun;
  current: CurrentRender;
  /** The sync request that this reconcile has taken. */
  request: SyncRequest | undefined;
  /** The attempt that this reconcile continues, or has opened for the request. */
  attempt: Attempt | undefined;
  inputs: StatusPatch['inputs'];
  choice: StatusPatch['choice'];
  jobs: readonly JobRecord[];
  hooks: LifecycleHooks;
  /** Writes the status in the middle of the reconcile, with what was found up to the rollout and with this patch. */
  store: (patch: StatusPatch) => Promise<void>;
}
