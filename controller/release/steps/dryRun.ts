// The step of a sync that tests the render before any of its objects is changed, and stores it for later rollbacks.
//
// Example: v2 has a Deployment with a misspelled field. The API server rejects it in the dry run, so the sync stops, and v1 keeps running
// untouched. Once a version has passed this step, its attempt says so, and later reconciles skip the dry run.
import type { KubeObject } from '../../../api/object.ts';
import type { Release, Attempt, JobRecord } from '../../../api/release.ts';
import type { RolloutContext } from '../health/context.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import { orClear, valueIn } from '../../../engine/status/update.ts';
import { within } from '../../../runtime/time/clock.ts';
import type { ReconcileError } from '../../base/reconcileError.ts';
import { toReconcileError } from '../../base/toReconcileError.ts';
import { type DryRunOptions, testBeforeHooks, testRender } from '../applying/dryRun.ts';
import { createNamespace, wantedNamespace } from '../../../apply/object/targetNamespace.ts';
import { recordTakeover } from '../applying/versionZero.ts';
import { storeWithWayBack } from '../rendering/wayBack.ts';
import { type Preparation, type Prepared, asTested, storeAttempt } from './attempt.ts';
import { skipsChecks } from '../../../engine/rollout/renders.ts';

/** A dry run that takes longer is reported in the status (ms). */
const LONG_TEST_MS = 1_000;

export async function dryRun(context: RolloutContext, prepared: Prepared): Promise<Preparation> {
  const { services, release, signal } = context.run;
  const attempt = valueIn(prepared.attempt);
  // The dry run needs the target Namespace. A ready Release with nothing to apply saves that request.
  const isIdle = attempt === undefined && conditionOf(release.status?.conditions, 'Ready')?.status === 'True';
  const namespace = isIdle
    ? undefined
    : await createNamespace(services.target, release, { dryRun: false, signal });

  const { isTested, jobs } = await testAndStore(context, attempt, () =>
    storeAttempt(context, prepared),
  ).catch((error: unknown) => {
    throw namespace === 'unknown' ? withUnknownNamespace(toReconcileError(error), release) : error;
  });
  return { ...(jobs.length > 0 && { jobs }), ...(isTested && { attempt: orClear(asTested(attempt)) }) };
}

/**
 * @param showProgress writes to the status that the dry run is under way
 * @returns `isTested`: false if the dry run has to be repeated after the hooks; `jobs`: see recordTakeover
 */
async function testAndStore(
  { run, current, hooks }: RolloutContext,
  attempt: Attempt | undefined,
  showProgress: () => Promise<void>,
): Promise<{ isTested: boolean; jobs: JobRecord[] }> {
  const isForced =
    attempt !== undefined && (attempt.request?.force === true || skipsChecks(run.release.spec.pin));
  // Without an attempt, the render is applied already, and the sync only corrects drift.
  const hasPassedBefore = attempt === undefined || attempt.dryRunPassed;
  const unforced = hasPassedBefore ? 'PassedBefore' : 'Full';
  let takenOver: KubeObject[] | undefined;
  const options: DryRunOptions = {
    mode: isForced ? 'OwnersOnly' : unforced,
    onForeign: (tested) => {
      takenOver = tested;
    },
  };

  const testing = hooks.mayPrepare
    ? testBeforeHooks(run, current, options)
    : testRender(run, current, options).then(() => true);
  const isSlow = !(await within(testing, LONG_TEST_MS));
  if (isSlow) {
    // Both must end before an error is thrown, or the write would race with that of the error.
    const ends = await Promise.allSettled([testing, showProgress()]);
    for (const end of ends) if (end.status === 'rejected') throw end.reason;
  }
  const isTested = await testing;
  if (hasPassedBefore) return { isTested, jobs: [] };

  const needsWayBack = current.purpose === 'Sync' && !isForced;
  const jobs = await recordTakeover(run, current, { tested: takenOver, needsWayBack });
  if (needsWayBack) await storeWithWayBack(run, current);
  return { isTested, jobs };
}

/** Without a right in a namespace, the API server gives the same answer whether it exists or not. */
function withUnknownNamespace(stopError: ReconcileError, release: Release): ReconcileError {
  const name = wantedNamespace(release)?.metadata.name ?? '';
  const advice = `if the Namespace ${name} does not exist, create it: the ServiceAccount may neither read nor create it`;
  if (stopError.reason === 'AccessDenied') stopError.reword((text) => `${text}\n${advice}`);
  return stopError;
}
