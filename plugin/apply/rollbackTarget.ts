// Decides which version `rollback` goes to without `--to` (docs/reference/rollout.md, "History and pins").
//
// Example: versions 1, 2 and 4 were healthy, 3 has failed, and 4 runs. The first rollback goes to 2. A second one goes further back to 1, and
// never forth to 4.
import type { Release } from '../../api/release.ts';
import { hasVersionPassed, lastPassed } from '../../api/version.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { parseReference, type Reference } from '../../client/history/stored.ts';
import { readinessOf, releaseCondition } from '../../client/state/readiness.ts';
import { pinnedNumber } from '../../engine/rollout/renders.ts';
import { goodVersionBefore, goodVersionBehindFailure, versionsOf } from '../../engine/rollout/versions.ts';
import { HELD, isCancelled, isRollbackPin } from './holds.ts';

export type RollbackTarget =
  /** The last version has failed, and this good one runs already. */
  | { stays: number }
  /** `isContinued`: an earlier rollback to this version is not complete. */
  | { to: Reference; isContinued?: true };

/** @throws CliProblem if the records do not name a version */
export function rollbackTargetOf(release: Release): RollbackTarget {
  const stays = restoredVersion(release);
  if (stays !== undefined) {
    refuseUnhealthy(release, stays);
    return { stays };
  }
  const unfinished = unfinishedRollback(release);
  if (unfinished !== undefined) return { to: unfinished, isContinued: true };
  const earlier = goodVersionBefore(release, presentIndex(release))?.number;
  if (earlier !== undefined) return { to: { number: earlier } };
  const digest = passedBeforeHistory(release);
  if (digest !== undefined) return { to: { digest } };
  const { name, namespace = '' } = release.metadata;
  throw new CliProblem(`Release ${name} in ${namespace} has no healthy version before the present one`, {
    hints: [`to list the versions, one of which you can choose with --to: ${historyCommand(release)}`],
  });
}

/** The number of the good version that runs since the one after it has failed, or since `--atomic` has taken that back. */
function restoredVersion(release: Release): number | undefined {
  const hasAtomicGoneBack = isCancelled(release) && readinessOf(release).status === 'True';
  return hasAtomicGoneBack ? pinnedNumber(release) : goodVersionBehindFailure(release);
}

/** The good version that an earlier `rollback` has pinned, if the Release is not ready with it yet. */
function unfinishedRollback(release: Release): Reference | undefined {
  const isOfRollback = isRollbackPin(release) || isRollbackPin(release, HELD);
  if (!isOfRollback || readinessOf(release).status === 'True') return undefined;
  const renderRef = release.spec.pin?.renderRef ?? release.status?.pin?.renderRef;
  if (!hasVersionPassed(release, renderRef)) return undefined;
  return parseReference(String(pinnedNumber(release) ?? renderRef), 'spec.pin');
}

/** Where the way back starts among the versions, which are newest first: at the pinned one, or else at the newest. */
function presentIndex(release: Release): number {
  const pin = release.status?.pin;
  if (pin === undefined) return 0;
  const index = versionsOf(release).findLastIndex(
    ({ renderRef, number }) =>
      renderRef === pin.renderRef && (pin.history === undefined || pin.history === number),
  );
  return Math.max(index, 0);
}

/** Many bad versions in a row push the last healthy one out of the history, but its render stays stored. @returns its digest then */
function passedBeforeHistory(release: Release): string | undefined {
  const { history = [] } = release.status ?? {};
  const passed = lastPassed(release);
  if (passed === undefined || history.length === 0) return undefined;
  const areAllLater = history.every(
    ({ renderRef, appliedAt }) => renderRef !== passed.renderRef && appliedAt >= passed.at,
  );
  return areAllLater ? passed.renderRef : undefined;
}

/** The version may have begun to crash, or may only be starting a pod. So neither a success nor going further back is safe. */
function refuseUnhealthy(release: Release, number: number): void {
  const { status = 'True', message = '' } = releaseCondition(release, 'Healthy') ?? {};
  if (status === 'True') return;
  const { name, namespace = '' } = release.metadata;
  throw new CliProblem(`Release ${name} in ${namespace} runs version ${number}, which is not healthy now`, {
    why: ['it was healthy before, and the version after it has failed, so nothing was changed', message],
    hints: [`to go further back, choose a version with --to: ${historyCommand(release)}`],
  });
}

export function historyCommand({ metadata: { name, namespace = '' } }: Release): string {
  return `kubectl convoy release history ${name} -n ${namespace}`;
}
