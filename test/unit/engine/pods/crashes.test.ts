import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { cannotStart, crashLoopOf } from '../../../../engine/pods/crashes.ts';
import { podGroups, podGroupText } from '../../../../engine/pods/podGroups.ts';
import type { ContainerStatus, Pod } from '../../../../engine/pods/podStatus.ts';
import { isPodOf, isReadyAtStart, newRevisionOf } from '../../../../engine/pods/workload.ts';
import { crashingPods, type CrashCheck } from '../../../../engine/rollout/baking.ts';

const NOW = Date.parse('2026-03-01T12:00:00Z');
const ago = (seconds: number): string => new Date(NOW - seconds * 1000).toISOString();

function pod(
  container: Partial<ContainerStatus>,
  { revision = 'new', age = 60, phase = 'Running' } = {},
): Pod {
  const metadata = {
    ...{ name: revision, creationTimestamp: ago(age), labels: { 'pod-template-hash': revision } },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: `web-${revision}`, uid: '1', controller: true },
    ],
  };
  const conditions = [
    { type: 'Ready', status: container.ready === true ? 'True' : 'False', lastTransitionTime: ago(age) },
  ];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    status: { phase, conditions, containerStatuses: [{ name: 'main', ...container }] },
  };
}

function runs(
  restartCount: number,
  seconds: number,
  { ran = 5, reason = 'Error' } = {},
): Partial<ContainerStatus> {
  const terminated = { exitCode: 1, reason, startedAt: ago(seconds + ran), finishedAt: ago(seconds) };
  return {
    restartCount,
    ready: true,
    state: { running: { startedAt: ago(seconds) } },
    lastState: { terminated },
  };
}

const waits = (reason: string, restartCount = 0): Partial<ContainerStatus> => ({
  restartCount,
  state: { waiting: { reason } },
});
const BACKS_OFF = waits('CrashLoopBackOff', 3);

test.for<[string, Pod, boolean]>([
  ['waits for its next start', pod(BACKS_OFF), true],
  ['is ready between two crashes', pod(runs(2, 3)), true],
  ['crashes every two minutes', pod(runs(2, 100, { ran: 120 })), true],
  [
    'has just ended for the second time',
    pod({ restartCount: 1, state: { terminated: { exitCode: 0 } } }),
    true,
  ],
  ['has ended once', pod({ restartCount: 0, state: { terminated: { exitCode: 1 } } }), false],
  ['was restarted once', pod(runs(1, 3)), false],
  ['crashed until its database was there', pod(runs(4, 30)), false],
  ['was lost with its node', pod(runs(2, 3, { reason: 'Unknown' })), false],
  ['was evicted', pod(BACKS_OFF, { phase: 'Failed' }), false],
  ['waits for its image', pod(waits('ImagePullBackOff')), false],
])('A container that %s', ([, of, isCrashing]) => {
  expect(crashLoopOf(of, NOW) !== undefined).toBe(isCrashing);
});

const TRIAL: CrashCheck = {
  renderRef: 'v2',
  previous: undefined,
  since: NOW - 90_000,
  dueAt: NOW,
  isLast: true,
};

test.for<[string, Pod[], Partial<CrashCheck> & { isChanged?: boolean }, number]>([
  ['pods of a changed template', [pod(BACKS_OFF, { age: 999 })], { isChanged: true }, 1],
  ['pods that a restart has brought', [pod(BACKS_OFF)], {}, 1],
  ['more pods of a template that ran before', [pod(BACKS_OFF), pod(runs(0, 999), { age: 999 })], {}, 0],
  ['pods of the version after it', [pod(BACKS_OFF, { age: 10 })], { createdBy: NOW - 30_000 }, 0],
  [
    'its own pods beside those',
    [pod(BACKS_OFF, { revision: 'old' }), pod(BACKS_OFF, { age: 10 })],
    { createdBy: NOW - 30_000 },
    1,
  ],
  ['crashes that began a day after its deadline', [pod(BACKS_OFF)], { dueAt: NOW - 86_400_000 }, 0],
  [
    'crashes that have lasted since its deadline',
    [pod(waits('CrashLoopBackOff', 16))],
    { dueAt: NOW - 3_600_000 },
    1,
  ],
])('What counts against a version: %s', ([, pods, { isChanged = false, ...trial }, count]) => {
  expect(crashingPods(pods, { ...TRIAL, ...trial }, { isChanged, now: NOW })).toHaveLength(count);
});

function evicted(revision: string, age: number): Pod {
  const one = pod(
    { state: { terminated: { exitCode: 137, reason: 'ContainerStatusUnknown' } } },
    { revision, age, phase: 'Failed' },
  );
  return { ...one, status: { ...one.status, reason: 'Evicted' } };
}

test.for<[string, Pod[], string]>([
  [
    'evicted pods of the old version',
    [evicted('old', 5), evicted('old', 5), pod(waits('ImagePullBackOff'))],
    '1 pod: ImagePullBackOff',
  ],
  [
    'crashing pods of the old version',
    [pod(BACKS_OFF, { revision: 'old' }), pod(waits('ContainerCreating'))],
    '1 pod: ContainerCreating',
  ],
  [
    'pods that were evicted long ago',
    [evicted('new', 9_999), pod(waits('ContainerCreating'))],
    '1 pod: ContainerCreating',
  ],
  [
    'the pod that replaces an evicted one',
    [evicted('new', 5), pod(waits('ContainerCreating'))],
    '1 pod: Evicted',
  ],
])('The cause is not hidden by %s', ([, pods, cause]) => {
  expect(podGroups(pods, { revision: 'new', now: NOW }).map(podGroupText)[0]).toBe(cause);
});

const workload = (kind: string, rest: object = {}, metadata: object = {}): KubeObject => ({
  ...{ apiVersion: 'apps/v1', kind, metadata: { name: 'web', uid: '2', ...metadata } },
  ...rest,
});

test('Each kind of workload tells its new revision, and its own pods', () => {
  const progress = (message: string) =>
    workload('Deployment', { status: { conditions: [{ type: 'Progressing', message }] } });
  expect(newRevisionOf(progress('ReplicaSet "web-api-7f9c" is progressing.'), [])).toBe('7f9c');
  expect(newRevisionOf(progress('Created new replica set "web-7f9c"'), [])).toBe('7f9c');
  expect(newRevisionOf(progress('Deployment is paused'), [])).toBeUndefined();
  expect(newRevisionOf(workload('StatefulSet', { status: { updateRevision: 'web-5' } }), [])).toBe('web-5');
  const labels = { 'pod-template-generation': '3', 'controller-revision-hash': 'abc' };
  const daemons = workload(
    'DaemonSet',
    {},
    { annotations: { 'deprecated.daemonset.template.generation': '3' } },
  );
  expect(newRevisionOf(daemons, [pod({}), { ...pod({}), metadata: { name: 'd', labels } }])).toBe('abc');
  const owners = [
    workload('Deployment'),
    workload('Deployment', {}, { name: 'web-api' }),
    workload('StatefulSet'),
  ];
  expect(owners.map((owner) => isPodOf(owner, pod({})))).toEqual([true, false, false]);
});

test.for<[string, object, boolean]>([
  ['Deployment', { template: { spec: { containers: [{}] } } }, true],
  ['DaemonSet', { minReadySeconds: 0, template: { spec: { containers: [{ readinessProbe: null }] } } }, true],
  ['Deployment', { template: { spec: { containers: [{}, { readinessProbe: {} }] } } }, false],
  ['StatefulSet', { minReadySeconds: 5, template: { spec: { containers: [{}] } } }, false],
  ['Deployment', { template: { spec: { containers: 'none' } } }, false],
  ['ControllerRevision', { template: { spec: { containers: [{}] } } }, false],
])('Whether the pods of a %s with %j are ready at their start', ([kind, spec, expected]) => {
  expect(isReadyAtStart(workload(kind, { spec }))).toBe(expected);
});

const leaving = (one: Pod): Pod => ({ ...one, metadata: { ...one.metadata, deletionTimestamp: ago(1) } });
const OLD = pod({ ready: true }, { revision: 'old' });

test.for<[string, Pod[], string]>([
  ['Recreate has replaced its pod', [pod(BACKS_OFF)], 'new'],
  ['an old pod is still being deleted', [leaving(OLD), pod(BACKS_OFF)], 'new'],
  ['an evicted old pod is left', [evicted('old', 5), pod(waits('ImagePullBackOff'))], 'new'],
  ['nothing has replaced its pod yet', [leaving(OLD)], 'old'],
  ['only an evicted pod of another version is left', [evicted('older', 5)], 'old'],
  ['its pod runs beside one of another version', [pod(BACKS_OFF), OLD], 'old'],
])('The new revision is found if the condition names a finished rollout, and %s', ([, pods, revision]) => {
  const message = 'ReplicaSet "web-old" has successfully progressed.';
  const conditions = [{ type: 'Progressing', reason: 'NewReplicaSetAvailable', message }];
  expect(newRevisionOf(workload('Deployment', { status: { conditions } }), pods)).toBe(revision);
});

test('The pods that still run are not the new ones of a rollout that has begun', () => {
  const message = 'Created new replica set "web-new"';
  const conditions = [{ type: 'Progressing', reason: 'NewReplicaSetCreated', message }];
  expect(newRevisionOf(workload('Deployment', { status: { conditions } }), [OLD])).toBe('new');
});

test.for<[string, Pod, boolean]>([
  ['keeps crashing', pod(BACKS_OFF), true],
  ['cannot pull its image', pod(waits('ImagePullBackOff'), { phase: 'Pending' }), true],
  ['pulls its image', pod(waits('ContainerCreating'), { phase: 'Pending' }), false],
  ['has crashed once', pod(runs(1, 3)), false],
  ['is not ready after an hour', pod({ state: { running: { startedAt: ago(3600) } } }), false],
])('Whether a pod that %s is more than slow', ([, given, wanted]) => {
  expect(cannotStart(given, NOW)).toBe(wanted);
});
