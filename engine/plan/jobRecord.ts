import { keyString } from '../../api/object.ts';
import type { JobRecord } from '../../api/release.ts';
import { isJob } from '../health/workloads.ts';
import type { PlannedObject } from './plan.ts';

interface Render {
  renderRef: string;
  bodies: ReadonlyMap<string, { digest: string }>;
}

/** The records of a Job as this render has it. A Job with a purge-order runs for every render, even for one that does not change it. */
export function recordsOf(
  jobs: readonly JobRecord[],
  { renderRef, bodies }: Render,
  { key, purgeOrder }: PlannedObject,
): JobRecord[] {
  if (!isJob(key)) return [];
  const body = bodies.get(keyString(key))?.digest ?? '';
  return jobs.filter(
    (job) =>
      job.namespace === key.namespace &&
      job.name === key.name &&
      job.body === body &&
      (purgeOrder === undefined || job.renderRef === renderRef),
  );
}
