import type { KubeObject } from '../../api/object.ts';

/** A backup tool creates an object, and writes its status with a second request. This is how long that may take. */
const STATUS_WITHIN_MS = 10_000;

/** How long a restored object is left alone: without its status, its stored renders would count as unused. */
export function awaitsStatusMs({ metadata, status }: KubeObject, now: Date): number {
  const ageMs = now.getTime() - Date.parse(metadata.creationTimestamp ?? '');
  // The clock of the API server may be ahead.
  return status === undefined && Math.abs(ageMs) < STATUS_WITHIN_MS ? STATUS_WITHIN_MS - ageMs : 0;
}
