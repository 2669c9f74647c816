// An upgrade of Convoy must not finish a version that had hung (docs/operation/compatibility.md, "Stored data"). For example, the
// hook of a chart has waited for months for a load balancer, which now counts as healthy. It starts only with a sync request.
import { syncCommand } from '../../engine/summary/remedies.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import type { CurrentRender, ReleaseRun } from './run.ts';

export function hasHung({ release }: ReleaseRun, { rendered }: CurrentRender): boolean {
  return release.status?.hungRender === rendered.renderRef;
}

/** @param what the step that waits, such as `the prune` */
export function heldSinceUpgrade({ release: { metadata } }: ReleaseRun, what: string): ReconcileError {
  const command = syncCommand({ name: metadata.name, namespace: metadata.namespace ?? '' });
  const message = `${what} has waited since before the upgrade of Convoy, and goes on with the next version, or with: ${command}`;
  return new ReconcileError(message, { reason: 'WaitingForSync', resume: 'event' });
}
