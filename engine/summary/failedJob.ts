import { storeKey } from '../../api/object.ts';
import type { JobRecord, Release } from '../../api/release.ts';

/** A Job that has failed stays Degraded, so nothing can make this version healthy. */
export function failedJobOf({ status = {} }: Release): JobRecord | undefined {
  const { degradedJobs = [], jobs = [], lastAttempted } = status;
  return jobs.find(
    (job) =>
      job.result === 'Failed' &&
      job.renderRef === lastAttempted?.renderRef &&
      degradedJobs.includes(storeKey(job)),
  );
}
