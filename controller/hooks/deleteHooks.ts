// Deletes the objects of a Release between the delete hooks of its chart (docs/reference/content-helm.md, "Delete hooks").
//
// Example: a chart has a pre-delete Job that drains a queue. The deletion starts that Job, and waits. When it has succeeded, the objects are
// deleted, and then the post-delete hooks run. Each hook runs once, unless it has failed and a user requests a sync.
import { SYNC } from '../../api/annotations.ts';
import type { HookStatus, Release } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { parseSyncRequest } from '../../api/syncRequest.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import { hooksOf, isDeletePhase } from '../../engine/hooks/hook.ts';
import { beginSync, hasPassed, type HookRecord } from '../../engine/hooks/sync.ts';
import { planOf } from '../../engine/plan/plan.ts';
import { rendersToKeep } from '../../engine/rollout/renders.ts';
import type { ReleaseRun } from '../run/run.ts';
import { HookRunner } from './hookRunner.ts';
import type { Blocker } from '../deletion/objects/deleteRequests.ts';
import { deleteFailureText, withoutDeleteHooks } from '../../engine/hooks/texts.ts';

/** Whether the hooks in the status are those of the deletion. */
export function hasDeleteHooks({ status }: Release): boolean {
  return status?.hooks?.some(({ phase }) => isDeletePhase(phase)) === true;
}

/** @returns what blocks the deletion */
export async function withDeleteHooks(
  run: ReleaseRun,
  deleteObjects: () => Promise<Blocker | undefined>,
): Promise<Blocker | undefined> {
  const { services, release, redaction } = run;
  const { status = {} } = release;
  // A first version that has stopped halfway has an inventory. Without one, nothing was applied that a hook could clean up.
  const applied = appliedVersion(status) ?? (status.inventory && wantedVersion(status));
  if (applied?.renderRef === undefined) return await deleteObjects();
  const { renderRef, revision = '' } = applied;
  const rendered = await services.renders
    .load(services.target, release, renderRef)
    .catch((error: unknown) => {
      if (error instanceof RenderUnreadable) return error;
      throw error;
    });
  if (rendered instanceof RenderUnreadable)
    return {
      message: `the delete hooks cannot be read: ${rendered.why}\n${withoutDeleteHooks(release)}`,
      resume: 'retry',
    };
  redaction.hide(await services.renders.hidden(release, rendersToKeep(release, status)));
  const hooks = hooksOf(release, planOf(rendered.objects)).filter(({ phase }) => isDeletePhase(phase));
  if (hooks.length === 0) return await deleteObjects();
  const runner = new HookRunner(run, hooks, { renderRef, revision });
  const fresh = beginSync(hooks, { renderRef, request: requestOf(release) }, runner.now);
  runner.edit((record) => (hasDeleteHooks(release) ? continued(record, fresh) : fresh));
  await runner.observe();
  return (
    (await runPhase(runner, release, 'preDelete')) ??
    (await deleteObjects()) ??
    (await runPhase(runner, release, 'postDelete'))
  );
}

function requestOf({ metadata }: Release): string | undefined {
  const request = parseSyncRequest(metadata.annotations?.[SYNC] ?? '');
  return 'invalid' in request ? undefined : request.id;
}

/** The record to go on with. After a failure, a new sync request starts the failed phase again. */
function continued(record: HookRecord, fresh: HookRecord): HookRecord {
  const hasFailed = record.hooks.some(({ state }) => state === 'Failed');
  if (!hasFailed || fresh.sync === undefined || record.sync?.request === fresh.sync.request) return record;
  if (!hasPassed(record, 'preDelete')) return fresh;
  const isBefore = ({ phase }: HookStatus): boolean => phase === 'preDelete';
  return {
    sync: { ...fresh.sync, passed: ['preDelete'] },
    hooks: [...record.hooks.filter(isBefore), ...fresh.hooks.filter((hook) => !isBefore(hook))],
  };
}

async function runPhase(
  runner: HookRunner,
  release: Release,
  phase: 'preDelete' | 'postDelete',
): Promise<Blocker | undefined> {
  const due = await runner.advance(phase);
  await runner.store();
  if (due.next === 'passed') return undefined;
  if (due.next !== 'failed') {
    const { message, dueAt } = runner.errorFor(due.status);
    return { message, resume: 'event', dueAt };
  }
  return { message: deleteFailureText(release, due.status), resume: 'event' };
}
