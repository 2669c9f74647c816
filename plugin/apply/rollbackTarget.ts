// Which version `rollback` goes to without `--to` (docs/reference/rollout.md, "History and pins").
import type { Release } from '../../api/release.ts';
import { hasVersionPassed, lastPassed } from '../../api/version.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { parseReference, type Reference } from '../../client/history/stored.ts';
import { readinessOf, releaseCondition } from '../../client/state/readiness.ts';
import { pinnedNumber } from '../../engine/rollout/renders.ts';
import { goodVersionBefore, goodVersionBehindFailure, versionsOf } from '../../engine/rollout/versions.ts';
import { isCancelled, isRollbackPin } from './wanted.ts';

/** Ends the mark of a pin that replaces one of `release pin`, so that no `apply` ends it either. */
export const HELD = ',held';

/** `stays`: the number of a good version that runs already. `isContinued`: an earlier rollback to it is not complete. */
export type RollbackTarget = { stays: number } | { to: Reference; isContinued?: true };

/**
 * A second rollback goes further back, never forth to the version that the first one has left.
 * @throws CliProblem if the records do not name a version
 */
export function rollbackTargetOf(release: Release): RollbackTarget {
  const isTakenBack = isCancelled(release) && readinessOf(release).status === 'True';
  const stays = isTakenBack ? pinnedNumber(release) : goodVersionBehindFailure(release);
  if (stays !== undefined) {
    refuseUnhealthy(release, stays);
    return { stays };
  }
  const { spec, status: { pin: pinned, history = [] } = {} } = release;
  const lastHealthy = lastPassed(release);
  const versions = versionsOf(release);
  const pinnedRef = spec.pin?.renderRef ?? pinned?.renderRef;
  const isUnderWay =
    (isRollbackPin(release) || isRollbackPin(release, HELD)) && readinessOf(release).status !== 'True';
  if (isUnderWay && hasVersionPassed(release, pinnedRef))
    return { to: parseReference(String(pinnedNumber(release) ?? pinnedRef), 'spec.pin'), isContinued: true };
  const at = versions.findLastIndex(
    ({ renderRef, number }) => renderRef === pinned?.renderRef && (pinned.history ?? number) === number,
  );
  const number = goodVersionBefore(release, Math.max(at, 0))?.number;
  if (number !== undefined) return { to: { number } };
  // Many bad versions in a row push the last healthy one out of the history, but it stays stored.
  const isPushedOut = history.every(
    ({ renderRef, appliedAt }) =>
      renderRef !== lastHealthy?.renderRef && appliedAt >= (lastHealthy?.at ?? ''),
  );
  if (lastHealthy !== undefined && history.length > 0 && isPushedOut)
    return { to: { digest: lastHealthy.renderRef } };
  const { name, namespace = '' } = release.metadata;
  throw new CliProblem(`Release ${name} in ${namespace} has no healthy version before the present one`, {
    hints: [`to list the versions, one of which you can choose with --to: ${historyCommand(release)}`],
  });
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
