// Turns the hold of an earlier stage into a stop (docs/reference/promotion.md, "The rules").
//
// Example: a user approves the head of the branch for production while staging still checks it. The render is made, but the sync stops
// here with the reason WaitingForPromotion. It goes on when staging has passed that commit.
import { ReconcileError } from '../../base/reconcileError.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { Choice } from '../../../engine/promotion/choose.ts';
import { holdText } from '../../../engine/promotion/stages.ts';
import { revisionWord } from '../../../engine/source/revisions.ts';

/** Why `syncPolicy.promoteFrom` keeps a new render from being applied; undefined if it does not. */
export function notPromoted(
  { services, release }: ReleaseRun,
  choice: Choice | undefined,
): ReconcileError | undefined {
  if (choice?.hold === undefined) return undefined;
  const { hold, taken } = choice;
  if (hold.cause === 'Unreadable') {
    const grant = `kubectl convoy install --team ${release.metadata.namespace ?? ''} --promote-from ${hold.stage}`;
    const message = `spec.syncPolicy.promoteFrom: ${holdText(hold)}: grant it the verb get on that Release. For the ServiceAccount deployer, run: ${grant}`;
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
