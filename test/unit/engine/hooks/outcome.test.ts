import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { hasEnded, heldBy, outcomeOf } from '../../../../engine/hooks/outcome.ts';

const CLOCK = { startedAt: 0, timeoutMs: 60_000, now: 1_000 };
const LATE = { ...CLOCK, now: 60_000 };

function jobWith(
  status: object,
  metadata: Partial<KubeObject['metadata']> = {},
  spec: object = {},
): KubeObject {
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'a', ...metadata }, spec, status };
}

const COMPLETE = { conditions: [{ type: 'Complete', status: 'True' }] };
const failed = (reason: string, message = 'details') => ({
  conditions: [{ type: 'Failed', status: 'True', reason, message }],
});
const DELETED = { deletionTimestamp: '2026-01-01T00:00:00Z' };

test.each([
  ['was just created', jobWith({}), CLOCK, 'Running', '0 active, 0 done, 0 failed'],
  ['is running', jobWith({ active: 2, failed: 1 }), CLOCK, 'Running', '2 active, 0 done, 1 failed'],
  [
    'is about to fail',
    jobWith({ conditions: [{ type: 'FailureTarget', status: 'True' }] }),
    CLOCK,
    'Running',
    '0 active, 0 done, 0 failed',
  ],
  ['is complete', jobWith(COMPLETE), CLOCK, 'Succeeded', ''],
  ['is complete after the timeout', jobWith(COMPLETE), LATE, 'Succeeded', ''],
  [
    'is complete and being deleted',
    jobWith(COMPLETE, { ...DELETED, finalizers: ['a.io/b'] }),
    CLOCK,
    'Succeeded',
    '',
  ],
  ['has failed', jobWith(failed('BackoffLimitExceeded')), CLOCK, 'Failed', 'BackoffLimitExceeded: details'],
  [
    'reached the timeout of the hook',
    jobWith(failed('DeadlineExceeded'), {}, { activeDeadlineSeconds: 60 }),
    CLOCK,
    'Failed',
    'it did not finish within its timeout of 1m0s',
  ],
  [
    'reached its own deadline',
    jobWith(failed('DeadlineExceeded'), {}, { activeDeadlineSeconds: 9 }),
    CLOCK,
    'Failed',
    'DeadlineExceeded: details',
  ],
  [
    'is still running after the timeout',
    jobWith({ active: 1 }),
    LATE,
    'Failed',
    'it did not finish within its timeout of 1m0s',
  ],
  [
    'has no pod after the timeout',
    jobWith({}),
    LATE,
    'Failed',
    'it did not finish within its timeout of 1m0s, and has no pod: `kubectl describe job` says why',
  ],
  [
    'is being deleted',
    jobWith({ active: 1 }, DELETED),
    CLOCK,
    'Failed',
    'its Job was deleted before it finished',
  ],
  [
    'is being deleted in the foreground',
    jobWith({}, { ...DELETED, finalizers: ['foregroundDeletion'] }),
    CLOCK,
    'Failed',
    'its Job was deleted before it finished',
  ],
  [
    'is blocked by a finalizer while being deleted',
    jobWith({}, { ...DELETED, finalizers: ['a.io/b', 'orphan'] }),
    CLOCK,
    'Failed',
    'its Job was deleted before it finished, and its deletion is blocked by the finalizer a.io/b',
  ],
  ['no longer exists', undefined, CLOCK, 'Failed', 'its Job was deleted before its result was seen'],
])('The state of a hook is correct if its Job %s', (_, job, clock, state, message) => {
  const isOverdue = (state === 'Failed' && _.endsWith('after the timeout')) || undefined;
  expect(outcomeOf(job, clock)).toEqual({ state, message, isOverdue });
});

test.each([
  ['deleted', undefined, true, []],
  ['running', jobWith({}, { finalizers: ['a.io/b'] }), false, ['a.io/b']],
  [
    'terminating its pods',
    jobWith({}, { ...DELETED, finalizers: ['foregroundDeletion', 'a.io/b'] }),
    false,
    ['a.io/b'],
  ],
  [
    'blocked by a finalizer after its pods were deleted',
    jobWith({}, { ...DELETED, finalizers: ['a.io/b'] }),
    true,
    ['a.io/b'],
  ],
])('hasEnded and heldBy are correct for a Job that is %s', (_, job, over, finalizers) => {
  expect(hasEnded(job)).toBe(over);
  expect(job === undefined ? [] : heldBy(job)).toEqual(finalizers);
});
