// Turns the hold of an earlier stage into a stop (docs/reference/promotion.md, "The rules").
//
// Example: a user approves the head of the branch for production while staging still checks it. The render is made, but the sync stops
// here with the reason WaitingForPromotion. It goes on when staging has passed that commit.
import { ReconcileError } from '../../base/reconcileError.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { Choice } from '../../../engine/promotion/choose.ts';
import { hasUntestedSpec, holdText } from '../../../engine/promotion/stages.ts';
import { revisionWord } from '../../../engine/source/revisions.ts';
import { hasAppliedVersion } from '../../../api/version.ts';
import { policyOf } from '../../../engine/objects/policy.ts';

/** Why `syncPolicy.promoteFrom` keeps a new render from being applied; undefined if it does not. */
export function notPromoted(
  { services }: ReleaseRun,
  choice: Choice | undefined,
): ReconcileError | undefined {
  if (choice?.hold === undefined) return undefined;
  const { hold, taken } = choice;
  if (hold.cause === 'Unreadable') {
    const message = `spec.syncPolicy.promoteFrom: ${holdText(hold)}`;
    return new ReconcileError(message, { reason: 'AccessDenied', stage: 'ClusterWave', resume: 'retry' });
  }
  // A controller for one namespace does not watch the others, so it has to poll.
  const { onlyNamespace } = services.home;
  const isWatched = onlyNamespace === undefined || hold.stage.startsWith(`${onlyNamespace}/`);
  return new ReconcileError(`revision ${revisionWord(taken.revision)} does not start: ${holdText(hold)}`, {
    reason: 'WaitingForPromotion',
    resume: isWatched ? 'event' : 'retry',
  });
}

/** `kubectl apply` sends files in the order of their names, so the spec of production often comes before that of staging (ms). */
const SPECS_APART_MS = 5_000;

/**
 * Gives the earlier stages time to get the same change of the spec, which they then have to pass first.
 * @param since when the new render was first tried, in milliseconds since the epoch
 */
export function awaitsOtherSpecs(
  { services, release }: ReleaseRun,
  since: number,
): ReconcileError | undefined {
  const dueAt = since + SPECS_APART_MS;
  const hasChanged =
    policyOf(release).promoteFrom.length > 0 && hasAppliedVersion(release.status) && hasUntestedSpec(release);
  if (!hasChanged || services.now().getTime() >= dueAt) return undefined;
  return new ReconcileError(
    'its spec has changed, and it waits a few seconds in case the spec of an earlier stage changes too',
    {
      reason: 'WaitingForPromotion',
      resume: 'event',
      dueAt,
    },
  );
}
