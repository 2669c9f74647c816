// Changes the status when a Release finds itself on a new target: its Namespace was deleted and created again, or it was restored from a
// backup. `status.arrival` says what that target had, until a version is applied (docs/reference/hooks.md, "Which hooks run").
//
// Example: a user deletes the Namespace of a chart, and creates it again. The status then forgets what was installed, and has the arrival
// `Empty`. So the next sync runs the install hooks again. If the Namespace had claims or workloads, the arrival is `Data`: an upgrade.
import type { JobRecord, ReleaseStatus } from '../../api/release.ts';
import { defined, omit } from '../objects/value.ts';
import { withoutInstallation } from './installation.ts';
import { lastHooksIn } from './stranded.ts';

type Arrival = NonNullable<ReleaseStatus['arrival']>;

/** The status on a target that lacks the applied version. A hook that had failed before a backup stays failed. */
export function withNewTarget(status: ReleaseStatus, state: 'Empty' | 'Data'): ReleaseStatus {
  const failedHook = status.arrival?.state === 'Checkpoint' ? failedHookIn(status) : undefined;
  const jobs = state === 'Data' ? jobsOfAllVersions(status) : [];
  return {
    ...withoutInstallation(state === 'Data' ? asRestored(status) : omit(status, 'afterRestore')),
    ...(jobs.length > 0 && { jobs }),
    arrival: defined({ state, failedHook: failedHook ?? status.arrival?.failedHook }),
  };
}

/** `status.afterRestore` before any finding. It is not `{}`, which server-side apply would turn into a null that the API server rejects. */
export const NOTHING_LACKS_YET: NonNullable<ReleaseStatus['afterRestore']> = { missing: [] };

/** Starts the check of whether a restore has brought back what the hooks of a chart had made. */
export function asRestored(status: ReleaseStatus): ReleaseStatus {
  return status.chart === undefined ? status : { ...status, afterRestore: NOTHING_LACKS_YET };
}

/** The Jobs that have completed unchanged in each version. The data on the target has seen them, so they must not run again, as a seed would. */
function jobsOfAllVersions({ jobs = [], history = [] }: ReleaseStatus): JobRecord[] {
  const hasRunIn = (job: JobRecord, renderRef: string): boolean =>
    jobs.some((one) => one.renderRef === renderRef && one.body === job.body && one.result === 'Complete');
  return jobs.filter((job) => history.every(({ renderRef }) => hasRunIn(job, renderRef)));
}

/** The hook that has stopped the last sync, with the version that it belongs to. */
function failedHookIn(status: ReleaseStatus): Arrival['failedHook'] {
  const { chart } = status;
  const { hooks = [], hookSync } = lastHooksIn(status);
  const hook = hooks.find(
    ({ phase, state }) =>
      state === 'Failed' &&
      (phase === 'preSync' || phase === 'postSync') &&
      hookSync?.passed?.includes(phase) !== true,
  );
  if (hook === undefined || hookSync === undefined) return undefined;
  const { input } = chart?.renders.find(({ renderRef }) => renderRef === hookSync.renderRef) ?? {};
  return { name: hook.name, version: input ?? hookSync.renderRef };
}

/** Whether a hook has succeeded for a version that is not applied. Restored objects do not show whether their data has that migration. */
export function hasHookAhead({ hooks = [], hookSync, lastSuccessful }: ReleaseStatus): boolean {
  return (
    hookSync?.renderRef !== lastSuccessful?.renderRef && hooks.some(({ state }) => state === 'Succeeded')
  );
}

/** Whether a hook or an object of the Release may have reached its target. */
export function hasBegun({ lastSuccessful, history, attempt, hooks = [] }: ReleaseStatus = {}): boolean {
  return (
    (lastSuccessful ?? history ?? attempt?.waves) !== undefined ||
    hooks.some((one) => one.startedAt !== undefined)
  );
}
