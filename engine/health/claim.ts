// A claim waits for a volume, and an administrator then creates its StorageClass with WaitForFirstConsumer. That makes the claim
// healthy, but does not change it, so no watch reports anything.
import { persistentVolumeClaim } from './others.ts';
import type { HealthCheck } from './subject.ts';

/** Time between two assessments of a claim that waits (ms). In between these limits, it is half the age of the claim. */
const APART_MS = { least: 5000, most: 60_000 };

/** Health of a PersistentVolumeClaim, which is assessed again for as long as a new StorageClass could make it healthy. */
export const claim: HealthCheck = (subject) => {
  const { metadata, spec, status, facts, now } = subject;
  const found = persistentVolumeClaim(subject);
  const isWaiting = found.state === 'Progressing' && status.text('phase') === 'Pending';
  if (!isWaiting || spec.text('storageClassName') === '' || facts.lateBinding === undefined) return found;
  const ageMs = now.getTime() - (metadata.time('creationTimestamp') ?? now.getTime());
  return { ...found, recheckAfterMs: Math.min(Math.max(ageMs / 2, APART_MS.least), APART_MS.most) };
};
