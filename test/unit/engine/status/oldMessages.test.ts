// What format 7 has said only in a message is read once, and becomes a field.
import { expect, test } from 'vitest';
import { FLEET_CHECKPOINT } from '../../../../api/annotations.ts';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { stoppedBefore } from '../../../../engine/fleet/state/checkpoint.ts';
import { isOutage } from '../../../../engine/fleet/state/outage.ts';
import { isRollbackAhead } from '../../../../engine/objects/verdicts.ts';
import { migratedStatus } from '../../../../engine/migrate/migrate.ts';
import { failedJobOf } from '../../../../engine/summary/failedJob.ts';
import { before, condition, digest, release } from '../../plugin/release.ts';

const DRIFT = 'Drifted: ConfigMap a in apps (changed) – a sync request corrects this';

test.each([
  [undefined, [true, 'migrate', DRIFT]],
  [8, [false, undefined, undefined]],
])('The messages of a status with the format %s give %j', (format, wanted) => {
  const renderRef = digest('a');
  const message = 'a wave failed; it will be rolled back if it is not healthy by its deadline';
  const stored = release({
    ...(format && { format }),
    rollout: { state: 'Failed', renderRef, startedAt: before(9), message },
    lastAttempted: { renderRef, at: before(9) },
    jobs: [{ namespace: 'apps', name: 'migrate', body: '', renderRef, result: 'Failed' }],
    conditions: [
      condition('Applied', 'True', 'Applied', `${DRIFT}\n1 object applied`),
      condition(
        'Healthy',
        'False',
        'Degraded',
        '0 of 1 objects healthy: batch/Job migrate in apps (Degraded: no)',
      ),
    ],
  });
  const read = { ...stored, status: migratedStatus(stored) };
  expect([isRollbackAhead(read), failedJobOf(read)?.name, read.status.drift]).toEqual(wanted);
});

test.each([
  [{}, true],
  [{ signal: '' }, false],
])('A restored pause for a cluster with %j ends by itself: %s', (more, wanted) => {
  const message = 'the Cluster of a/b does not answer; the rollout resumes by itself when it is back';
  const stopped = { state: 'Paused', by: 'Gate', message, ...more };
  const annotations = {
    [FLEET_CHECKPOINT]: JSON.stringify({ name: 'f', uid: 'old', version: '1', stopped }),
  };
  const fleet = {
    metadata: { name: 'f', uid: 'new', annotations },
    status: { version: '1' },
  } as unknown as Fleet;
  expect(isOutage(stoppedBefore(fleet))).toBe(wanted);
});
