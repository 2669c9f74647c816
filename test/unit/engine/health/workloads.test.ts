import { describe } from 'vitest';
import { condition, decides, type Parts } from './support.ts';

const available = condition('Available', 'True');

describe('Deployment', () => {
  const of = (status: Record<string, unknown>, spec: Record<string, unknown> = {}): Parts => ({
    spec: { replicas: 3, ...spec },
    status: {
      observedGeneration: 2,
      replicas: 3,
      updatedReplicas: 3,
      readyReplicas: 3,
      availableReplicas: 3,
      conditions: [available],
      ...status,
    },
  });
  const failure = condition('ReplicaFailure', 'True', { reason: 'FailedCreate', message: 'exceeded quota' });
  const deadline = condition('Progressing', 'False', {
    reason: 'ProgressDeadlineExceeded',
    message: 'ReplicaSet "web-1" has timed out progressing.',
  });
  const nothing = { replicas: 0, updatedReplicas: 0, readyReplicas: 0, availableReplicas: 0 };
  const down = (since: string, reason = 'NewReplicaSetAvailable') => {
    const outage = condition('Available', 'False', { lastTransitionTime: `2026-03-01T${since}:00Z` });
    const conditions = [outage, condition('Progressing', 'True', { reason })];
    return of({ readyReplicas: 0, availableReplicas: 0, conditions });
  };

  decides('apps/v1', 'Deployment', [
    ['all replicas are available', of({}), 'Healthy', '3 of 3 replicas are available'],
    ['no status yet', { spec: { replicas: 3 } }, 'Progressing', 'not processed it yet'],
    [
      'no status yet and no replicas wanted',
      { spec: { replicas: 0 } },
      'Progressing',
      'not processed it yet',
    ],
    [
      'the observed generation is outdated',
      of({ observedGeneration: 1 }),
      'Progressing',
      'generation 2, observed 1',
    ],
    [
      'some replicas are not updated',
      of({ updatedReplicas: 1 }),
      'Progressing',
      '1 of 3 replicas is updated',
    ],
    [
      'old replicas still exist',
      of({ replicas: 5 }),
      'Progressing',
      '2 replicas not ready, 2 old replicas still to be removed',
    ],
    [
      'it is scaled down',
      of({ replicas: 4, updatedReplicas: 4 }),
      'Progressing',
      '1 replica too many, still to be removed',
    ],
    ['some replicas are not ready', of({ readyReplicas: 2 }), 'Progressing', '2 of 3 replicas are ready'],
    [
      'some replicas are not available',
      of({ availableReplicas: 2 }),
      'Progressing',
      '2 of 3 replicas are available',
    ],
    ['the default of one replica applies', of({ ...nothing }, { replicas: null }), 'Progressing', '0 of 1'],
    ['scaled to 0', of({ ...nothing }, { replicas: 0 }), 'Healthy', 'scaled to 0'],
    ['Available is absent', of({ conditions: [] }), 'Progressing', 'Available is not True'],
    [
      'pods cannot be created',
      of({ ...nothing, conditions: [failure] }),
      'Progressing',
      '0 of 3 replicas are updated: FailedCreate: exceeded quota',
    ],
    [
      'the progress deadline is exceeded',
      of({ updatedReplicas: 1, conditions: [deadline] }),
      'Degraded',
      'ProgressDeadlineExceeded: ReplicaSet "web-1" has timed out',
    ],
    [
      'unavailable since its deadline, after a rollout',
      down('11:49'),
      'Degraded',
      '0 of 3 replicas are ready',
    ],
    ['unavailable for less', down('11:51'), 'Progressing', '0 of 3 replicas are ready'],
    ['unavailable, and a fix is rolled out', down('11:00', 'ReplicaSetUpdated'), 'Progressing', '0 of 3'],
    ['paused, and up to date', of({}, { paused: true }), 'Healthy', '3 of 3 replicas are available'],
    ['paused before a rollout', of({ updatedReplicas: 0 }, { paused: true }), 'Unknown', 'paused'],
    ['paused with an old replica', of({ replicas: 4 }, { paused: true }), 'Unknown', 'paused'],
    [
      'paused with a replica that is down',
      of({ availableReplicas: 2 }, { paused: true }),
      'Unknown',
      'paused',
    ],
    [
      'paused, and recovered after its deadline',
      of({ conditions: [deadline] }, { paused: true }),
      'Healthy',
      'paused',
    ],
    [
      'paused with a progress deadline exceeded before',
      of({ updatedReplicas: 1, conditions: [deadline] }, { paused: true }),
      'Unknown',
      'paused',
    ],
    [
      'it is being deleted, although all replicas are available',
      { ...of({}), metadata: { deletionTimestamp: '2026-03-01T11:00:00Z', finalizers: ['a/b'] } },
      'Progressing',
      'terminating, blocked by the finalizers a/b',
    ],
  ]);
});

describe('StatefulSet', () => {
  const of = (status: Record<string, unknown>, spec: Record<string, unknown> = {}): Parts => ({
    spec: { replicas: 3, ...spec },
    status: {
      observedGeneration: 2,
      replicas: 3,
      readyReplicas: 3,
      availableReplicas: 3,
      updatedReplicas: 3,
      currentRevision: 'b',
      updateRevision: 'b',
      ...status,
    },
  });
  const onDelete = { updateStrategy: { type: 'OnDelete' } };
  const partition = (value: number) => ({
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: value } },
  });
  const half = { currentRevision: 'a' };

  decides('apps/v1', 'StatefulSet', [
    ['all replicas are available', of({}), 'Healthy', '3 of 3 replicas are available'],
    [
      'no status yet and no replicas wanted',
      { spec: { replicas: 0 } },
      'Progressing',
      'not processed it yet',
    ],
    ['scaled to 0', of({ replicas: 0, updatedReplicas: 0 }, { replicas: 0 }), 'Healthy', 'scaled to 0'],
    ['replicas are missing', of({ replicas: 1 }), 'Progressing', '1 of 3 replicas is created'],
    ['it is scaled down', of({ replicas: 4 }), 'Progressing', '1 replica too many'],
    ['some are not ready', of({ readyReplicas: 2 }), 'Progressing', '2 of 3 replicas are ready'],
    ['some are not available', of({ availableReplicas: 0 }), 'Progressing', '0 of 3 replicas are available'],
    [
      'an old API server does not count available replicas',
      of({ availableReplicas: null }),
      'Healthy',
      '3 of 3',
    ],
    [
      'some are not updated',
      of({ ...half, updatedReplicas: 1 }),
      'Progressing',
      '1 of 3 replicas is updated',
    ],
    [
      'all replicas are updated, but the revision is not complete',
      of(half),
      'Progressing',
      'revision is not complete',
    ],
    [
      'the replicas above the partition are not updated',
      of({ ...half, updatedReplicas: 0 }, partition(2)),
      'Progressing',
      '0 of 1 replica is updated',
    ],
    [
      'the replicas above the partition are updated',
      of({ ...half, updatedReplicas: 1 }, partition(2)),
      'Healthy',
      'keeps replicas below 2 on the old revision',
    ],
    [
      'the partition covers all replicas',
      of({ ...half, updatedReplicas: 0 }, partition(5)),
      'Healthy',
      '3 of 3',
    ],
    [
      'the replicas above the partition are updated but not ready',
      of({ ...half, updatedReplicas: 1, readyReplicas: 2 }, partition(2)),
      'Progressing',
      '2 of 3 replicas are ready',
    ],
    [
      'OnDelete with old pods',
      of({ ...half, updatedReplicas: 1 }, onDelete),
      'Progressing',
      'waiting for pods to be deleted manually (OnDelete): 2 pods still run the old revision',
    ],
    ['OnDelete after all pods were deleted', of(half, onDelete), 'Healthy', '3 of 3'],
    ['OnDelete with pods that are not ready', of({ readyReplicas: 1 }, onDelete), 'Progressing', '1 of 3'],
  ]);
});

describe('DaemonSet', () => {
  const of = (status: Record<string, unknown>, spec: Record<string, unknown> = {}): Parts => ({
    spec,
    status: {
      observedGeneration: 2,
      desiredNumberScheduled: 3,
      currentNumberScheduled: 3,
      updatedNumberScheduled: 3,
      numberReady: 3,
      numberAvailable: 3,
      ...status,
    },
  });
  const onDelete = { updateStrategy: { type: 'OnDelete' } };
  const none = {
    desiredNumberScheduled: 0,
    currentNumberScheduled: 0,
    updatedNumberScheduled: 0,
    numberReady: 0,
    numberAvailable: 0,
  };

  decides('apps/v1', 'DaemonSet', [
    ['all pods are available', of({}), 'Healthy', '3 of 3 pods are available'],
    ['no status yet', {}, 'Progressing', 'not processed it yet'],
    [
      'pods have not been counted yet',
      of({ desiredNumberScheduled: null }),
      'Progressing',
      'not been counted yet',
    ],
    ['no node matches', of(none), 'Healthy', 'no node matches'],
    ['some are not scheduled', of({ currentNumberScheduled: 2 }), 'Progressing', '2 of 3 pods are scheduled'],
    ['some are not updated', of({ updatedNumberScheduled: 1 }), 'Progressing', '1 of 3 pods is updated'],
    ['some are not ready', of({ numberReady: 2 }), 'Progressing', '2 of 3 pods are ready'],
    ['some are not available', of({ numberAvailable: 2 }), 'Progressing', '2 of 3 pods are available'],
    [
      'OnDelete with old pods',
      of({ updatedNumberScheduled: 2 }, onDelete),
      'Progressing',
      'waiting for pods to be deleted manually (OnDelete): 1 pod still runs the old revision',
    ],
    ['OnDelete after all pods were deleted', of({}, onDelete), 'Healthy', '3 of 3'],
  ]);
});

describe.each([
  ['apps/v1', 'ReplicaSet'],
  ['v1', 'ReplicationController'],
])('%s %s', (apiVersion, kind) => {
  const of = (status: Record<string, unknown>, replicas = 2): Parts => ({
    spec: { replicas },
    status: {
      observedGeneration: 2,
      replicas: 2,
      fullyLabeledReplicas: 2,
      readyReplicas: 2,
      availableReplicas: 2,
      ...status,
    },
  });

  decides(apiVersion, kind, [
    ['all replicas are available', of({}), 'Healthy', '2 of 2 replicas are available'],
    ['no status yet', { spec: { replicas: 0 } }, 'Progressing', 'not processed it yet'],
    ['scaled to 0', of({ replicas: 0 }, 0), 'Healthy', 'scaled to 0'],
    ['replicas are missing', of({ replicas: 0 }), 'Progressing', '0 of 2 replicas are created'],
    ['it is scaled down', of({ replicas: 3 }), 'Progressing', '1 replica too many'],
    [
      'labels are missing',
      of({ fullyLabeledReplicas: 1 }),
      'Progressing',
      '1 of 2 replicas is fully labelled',
    ],
    ['some are not ready', of({ readyReplicas: 1 }), 'Progressing', '1 of 2 replicas is ready'],
    ['some are not available', of({ availableReplicas: 1 }), 'Progressing', '1 of 2 replicas is available'],
    [
      'pods cannot be created',
      of({ conditions: [condition('ReplicaFailure', 'True', { message: 'exceeded quota' })] }),
      'Progressing',
      'exceeded quota',
    ],
  ]);
});
