// What a status keeps when its target is another one (docs/reference/hooks.md, "Which hooks run").
import type { JobRecord, ReleaseStatus } from '../../api/release.ts';
import { defined, omit } from '../objects/value.ts';
import { withoutInstallation } from './installation.ts';
import { lastHooksIn } from './stranded.ts';

type Arrival = NonNullable<ReleaseStatus['arrival']>;

/** The status on a target that lacks its version. A hook that had failed before a backup stays failed. */
export function withNewTarget(status: ReleaseStatus, state: 'Empty' | 'Data'): ReleaseStatus {
  const failedHook = status.arrival?.state === 'Checkpoint' ? failedHookIn(status) : undefined;
  const jobs = state === 'Data' ? jobsOfAllVersions(status) : [];
  return {
    ...withoutInstallation(state === 'Data' ? asRestored(status) : omit(status, 'afterRestore')),
    ...(jobs.length > 0 && { jobs }),
    arrival: defined({ state, failedHook: failedHook ?? status.arrival?.failedHook }),
  };
}

/** Server-side apply would turn an empty map that replaces a filled one into a null, which the API server rejects. */
export const NOTHING_LACKS_YET: NonNullable<ReleaseStatus['afterRestore']> = { missing: [] };

/** The status that asks whether the restore has brought back what the hooks of a chart had made. */
export function asRestored(status: ReleaseStatus): ReleaseStatus {
  return status.chart === undefined ? status : { ...status, afterRestore: NOTHING_LACKS_YET };
}

/** A Job that no version has changed has run on the data of each of them, and may be one that fills it. */
function jobsOfAllVersions({ jobs = [], history = [] }: ReleaseStatus): JobRecord[] {
  const hasRunIn = (job: JobRecord, renderRef: string): boolean =>
    jobs.some((one) => one.renderRef === renderRef && one.body === job.body && one.result === 'Complete');
  return jobs.filter((job) => history.every(({ renderRef }) => hasRunIn(job, renderRef)));
}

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

/** Whether a hook has run for a version that is not applied. The objects of a restored target cannot show if its data has seen that. */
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
