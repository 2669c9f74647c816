// The step of a sync that gives the version before it its verdict, since a new render waits for the postSync hooks of that version.
import { hasPassed } from '../../../engine/hooks/sync.ts';
import { LifecycleHooks } from '../../hooks/lifecycleHooks.ts';
import { assess } from '../applying/apply.ts';
import { compareRender } from '../drift.ts';
import { healthReader, isAssessed } from '../health/health.ts';
import { workloadsOf } from '../health/probation.ts';
import type { Rolling } from '../health/rollout.ts';
import { appliedObjects } from '../rendering/listing.ts';
import { lastApplied } from '../rendering/render.ts';
import type { Preparation, Prepared } from './attempt.ts';

/** Records the running version as `lastHealthy` if it has passed meanwhile. Otherwise a rollback would skip it, and prune its storage. */
export async function proveRunning(rolling: Rolling, found: Prepared): Promise<Preparation> {
  const { run, current, hooks, jobs, store } = rolling;
  const { lastSuccessful, lastHealthy } = run.stored.release.status ?? {};
  const { record } = hooks;
  const renderRef = record.sync?.renderRef;
  const isTested =
    renderRef === lastSuccessful?.renderRef &&
    !hasPassed(record, 'postSync') &&
    record.hooks.some(({ phase, startedAt }) => phase === 'postSync' && startedAt !== undefined);
  const isOpen = renderRef !== current.rendered.renderRef && renderRef !== lastHealthy?.renderRef;
  const running =
    isTested && isOpen && current.purpose === 'Sync' ? await lastApplied(run, current) : undefined;
  if (running === undefined || new LifecycleHooks(run, running, undefined).verdict !== undefined) return {};
  const healthOf = isAssessed(run.release) ? healthReader(run, running) : undefined;
  if (healthOf !== undefined) await compareRender(run, running, appliedObjects(run.release, running), jobs);
  const { healthy } = assess(run, running, healthOf, true);
  if (healthy !== undefined) {
    const hasPods = workloadsOf(running.plan).length > 0;
    await store({ ...found, hooks: record, healthy, hasPods, ready: 'unchanged' });
  }
  return {};
}
