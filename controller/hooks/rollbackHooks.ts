// Runs the pre-rollback and post-rollback hooks of a chart (docs/reference/content-helm.md, "Rollback hooks").
//
// Example: v2 fails, and the render of v1 has a pre-rollback Job. That hook is added to the record of the failed sync, and runs before the
// objects of v1 are applied, as with `helm rollback`.
import type { ReleaseStatus } from '../../api/release.ts';
import { isAppliedVersion } from '../../api/version.ts';
import { isRollbackPhase } from '../../engine/hooks/hook.ts';
import { pending, type HookRecord, UNTIL_HEALTHY } from '../../engine/hooks/sync.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import { type HookRunner } from './hookRunner.ts';
import { failureText, textOf } from '../../engine/hooks/texts.ts';

/** Whether a pin to a render takes anything back. One that only holds the present version does not. */
export function isGoingBack(status: ReleaseStatus, to: string): boolean {
  const { hookSync, hooks = [], rollout } = status;
  if (!isAppliedVersion(status, to)) return true;
  // A rollback hook that has failed gets another try.
  if (hooks.some(({ phase, state }) => isRollbackPhase(phase) && state === 'Failed')) return true;
  // No object of a later version is applied, but its hooks have run, and no rollback has undone them.
  const hasRun = hooks.some(({ object, startedAt }) => object !== undefined && startedAt !== undefined);
  return hasRun && hookSync?.renderRef !== to && rollout?.state !== 'RolledBack';
}

/** The record of the sync of a render that has failed, with the hooks of its rollback. */
export function withRollbackHooks(
  record: HookRecord,
  { hooks, now }: HookRunner,
  failed: string,
): HookRecord {
  if (hooks.length === 0 || record.hooks.some(({ phase }) => isRollbackPhase(phase))) return record;
  return {
    sync: record.sync ?? { renderRef: failed, startedAt: now },
    hooks: [...record.hooks, ...hooks.map(pending)],
  };
}

/** @returns false if the hooks wait for health @throws ReconcileError `WaitingForHook`, `HookFailed` */
export async function runRollbackPhase(
  runner: HookRunner,
  phase: 'preRollback' | 'postRollback',
  isHealthy = true,
): Promise<boolean> {
  const own = runner.record.hooks.filter((status) => status.phase === phase);
  if (own.length === 0) return true;
  if (!runner.hooks.some((hook) => hook.phase === phase)) {
    runner.skip([phase], 'spec.content.helm.rollbackHooks is false');
    return true;
  }
  const mayStart = isHealthy || own.some(({ state }) => state !== 'Pending');
  const due = await runner.advance(phase, () => (mayStart ? 'now' : { held: UNTIL_HEALTHY }));
  if (due.next === 'wait') throw runner.errorFor(due.status);
  if (due.next !== 'failed') return due.next === 'passed';
  runner.skip(['preRollback', 'postRollback'], `${textOf(due.status)} failed`);
  const remedy =
    'to run it again, pin that render, or request a sync if it is pinned; to go on without it, set spec.content.helm.rollbackHooks: false';
  const stage = phase === 'preRollback' ? 'PreSync' : 'PostSync';
  throw new ReconcileError(`${failureText(due.status)} – ${remedy}`, {
    reason: 'HookFailed',
    stage,
    resume: 'change',
  });
}
