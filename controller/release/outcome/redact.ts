import { BEFORE_RENDER } from '../../../engine/status/syncRequests.ts';
import type { ReconcileError } from '../../base/reconcileError.ts';
import type { ReleaseRun } from '../../run/run.ts';

/**
 * Hides the values of Secrets in a stop. Call it before a text of the stop is stored or copied.
 * @param renders those that were applied before: an API server may quote their objects, with the values that Secrets had then
 */
export async function redact(
  { services, release, redaction }: ReleaseRun,
  stop: ReconcileError,
  renders: ReadonlySet<string>,
): Promise<void> {
  if (stop.stage !== undefined && !BEFORE_RENDER.has(stop.stage))
    redaction.hide(await services.renders.hidden(release, renders));
  stop.reword((text) => redaction.apply(text));
}
