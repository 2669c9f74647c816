import { storeKey } from '../../api/object.ts';
import type { JobRecord, Release } from '../../api/release.ts';
import { wantedVersion } from '../../api/version.ts';

/** A Job that has failed stays Degraded, so nothing can make this version healthy. */
export function failedJobOf({ status = {} }: Release): JobRecord | undefined {
  const { degradedJobs = [], jobs = [] } = status;
  const wanted = wantedVersion(status);
  return jobs.find(
    (job) =>
      job.result === 'Failed' && job.renderRef === wanted?.renderRef && degradedJobs.includes(storeKey(job)),
  );
}
