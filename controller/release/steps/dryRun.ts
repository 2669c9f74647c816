// The step of a sync that tests the render before any of its objects is changed.
import type { KubeObject } from '../../../api/object.ts';
import type { Release, Attempt, JobRecord } from '../../../api/release.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import { within } from '../../../runtime/time/clock.ts';
import type { ReconcileError } from '../../base/reconcileError.ts';
import { toReconcileError } from '../../base/toReconcileError.ts';
import { testBeforeHooks, testRender } from '../applying/dryRun.ts';
import type { RolloutContext } from '../health/rollout.ts';
import { createNamespace, wantedNamespace } from '../../../apply/object/targetNamespace.ts';
import { recordTakeover } from '../applying/versionZero.ts';
import { storeWithWayBack } from '../rendering/wayBack.ts';
import { type Preparation, type Prepared, asTested, storeAttempt } from './attempt.ts';
import { skipsChecks } from '../../../engine/rollout/renders.ts';

/** A dry run that takes longer is reported in the status (ms). */
const LONG_TEST_MS = 1_000;

/** Creates the target Namespace, asks the API server whether it would accept the render, and stores the render. */
export async function dryRun(context: RolloutContext, found: Prepared): Promise<Preparation> {
  const { services, release, signal } = context.run;
  const { attempt } = found;
  const isAtRest =
    attempt === undefined && conditionOf(release.status?.conditions, 'Ready')?.status === 'True';
  const made = !isAtRest && (await createNamespace(services.target, release, { dryRun: false, signal }));
  const { isTested, jobs } = await sendDryRun(context, attempt, () => storeAttempt(context, found)).catch(
    (error: unknown) => {
      throw made === 'unknown' ? withUnknownNamespace(toReconcileError(error), release) : error;
    },
  );
  return { ...(jobs.length > 0 && { jobs }), ...(isTested && { attempt: asTested(attempt) }) };
}

/** @returns `isTested`: false if the dry run is repeated after the hooks; `jobs`: see recordTakeover */
async function sendDryRun(
  { run, current, hooks }: RolloutContext,
  attempt: Attempt | undefined,
  store: () => Promise<void>,
): Promise<{ isTested: boolean; jobs: JobRecord[] }> {
  let foreign: KubeObject[] | undefined;
  const options = {
    isForced: attempt !== undefined && (attempt.request?.force === true || skipsChecks(run.release.spec.pin)),
    isSkipped: attempt?.dryRunPassed !== false,
    onForeign: (tested: KubeObject[]) => void (foreign = tested),
  };
  const testing = hooks.mayPrepare
    ? testBeforeHooks(run, current, options)
    : testRender(run, current, options).then(() => true);
  if (!(await within(testing, LONG_TEST_MS)))
    for (const end of await Promise.allSettled([testing, store()]))
      if (end.status === 'rejected') throw end.reason;
  const isTested = await testing;
  if (options.isSkipped) return { isTested, jobs: [] };
  const needsWayBack = current.purpose === 'Sync' && !options.isForced;
  const jobs = await recordTakeover(run, current, { tested: foreign, needsWayBack });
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
