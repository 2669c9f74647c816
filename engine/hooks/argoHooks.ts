import { keyOf, type ObjectKey } from '../../api/object.ts';
import type { JobRecord, Release } from '../../api/release.ts';
import { isJob } from '../health/workloads.ts';
import { listIn, weightOf } from '../objects/helmAnnotations.ts';
import { kindRank, objectsOfPlan, type Plan, type PlannedHook } from '../plan/plan.ts';
import { hasResult } from './chartHook.ts';

// Where the hooks of Argo CD differ from those of Helm (docs/guides/from-argo-cd.md, "Annotations"). None of it is in the render, whose digest
// would change.

export function isOfArgo({ content }: Release['spec']): boolean {
  return content?.compatibility?.includes('ArgoCD') === true;
}

/** Argo CD starts the hooks of a wave together. One at a time, those that are awaited have to come last. */
export function inArgoOrder(hooks: readonly PlannedHook[]): PlannedHook[] {
  const rank = ({ object }: PlannedHook): number => (hasResult(object) ? LAST : kindRank(keyOf(object)));
  const ofArgo = hooks
    .filter(({ ofChart }) => ofChart !== undefined)
    .sort((a, b) => waveOf(a) - waveOf(b) || rank(a) - rank(b));
  return [...hooks.filter(({ ofChart }) => ofChart === undefined), ...ofArgo];
}

const LAST = Number.MAX_SAFE_INTEGER;

function waveOf({ object }: PlannedHook): number {
  const text = listIn(object, 'argocd.argoproj.io/sync-wave').join();
  return /^[-+]?\d+$/.test(text) ? Number(text) : weightOf(object);
}

/** Whether a Job with `hook: Sync` has failed between two records of the Jobs of a render. */
export function hasSyncJobFailed(
  { plan, renderRef }: { plan: Plan; renderRef: string },
  before: readonly JobRecord[],
  after: readonly JobRecord[],
): boolean {
  const hasFailed = (jobs: readonly JobRecord[], { namespace, name }: ObjectKey): boolean =>
    jobs.some(
      (job) =>
        job.result === 'Failed' &&
        job.renderRef === renderRef &&
        job.namespace === namespace &&
        job.name === name,
    );
  return objectsOfPlan(plan).some(
    ({ key, object }) =>
      isJob(key) &&
      listIn(object, 'argocd.argoproj.io/hook').includes('Sync') &&
      hasFailed(after, key) &&
      !hasFailed(before, key),
  );
}
