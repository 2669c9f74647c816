import { describe, expect, it } from 'vitest';
import { podGroups, podGroupText } from '../../../../engine/pods/podGroups.ts';
import { podState } from '../../../../engine/pods/podState.ts';
import type { Pod } from '../../../../engine/pods/podStatus.ts';

type Status = NonNullable<Pod['status']>;
type Container = NonNullable<Status['containerStatuses']>[number];

function pod(status: Status, name = 'web-1', metadata: Partial<Pod['metadata']> = {}): Pod {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'apps', ...metadata }, status };
}

function waits(reason: string, changes: Partial<Container> = {}, message = ''): Container {
  return { name: 'web', restartCount: 0, state: { waiting: { reason, message } }, ...changes };
}

const crash = (restartCount: number, exitCode = 1, reason = 'Error') =>
  waits(
    'CrashLoopBackOff',
    { restartCount, lastState: { terminated: { exitCode, reason } } },
    'back-off 40s',
  );
const isReady = {
  conditions: [{ type: 'Ready', status: 'True' }],
  containerStatuses: [{ name: 'web', restartCount: 2 }],
};

describe('The state of a pod', () => {
  it.each<[string, Pod, object]>([
    [
      'a crash loop',
      pod({ phase: 'Running', containerStatuses: [crash(4)] }),
      {
        severity: 'failing',
        reason: 'CrashLoopBackOff',
        exitCode: 1,
        restarts: 4,
        container: 'web',
        message: 'back-off 40s',
      },
    ],
    [
      'a container without enough memory',
      pod({ containerStatuses: [crash(2, 137, 'OOMKilled')] }),
      { reason: 'CrashLoopBackOff, OOMKilled', exitCode: 137 },
    ],
    [
      'a missing image',
      pod({
        phase: 'Pending',
        containerStatuses: [waits('ImagePullBackOff', {}, 'Back-off pulling image "x"')],
      }),
      { severity: 'failing', reason: 'ImagePullBackOff', message: 'Back-off pulling image "x"', restarts: 0 },
    ],
    [
      'a failing init container',
      pod({
        initContainerStatuses: [{ ...crash(1), name: 'init' }],
        containerStatuses: [waits('PodInitializing')],
      }),
      { reason: 'CrashLoopBackOff', container: 'init' },
    ],
    [
      'a terminated container',
      pod({
        phase: 'Running',
        containerStatuses: [
          { name: 'web', restartCount: 1, state: { terminated: { exitCode: 2, reason: 'Error' } } },
        ],
      }),
      { severity: 'failing', reason: 'Error', exitCode: 2, restarts: 1 },
    ],
    [
      'an evicted pod',
      pod({ phase: 'Failed', reason: 'Evicted', message: 'low on memory' }),
      { severity: 'failing', reason: 'Evicted', message: 'low on memory' },
    ],
    [
      'an unschedulable pod',
      pod({
        phase: 'Pending',
        conditions: [
          { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: '0/3 nodes' },
        ],
      }),
      { severity: 'failing', reason: 'Unschedulable', message: '0/3 nodes' },
    ],
    [
      'a starting pod',
      pod({ phase: 'Pending', containerStatuses: [waits('ContainerCreating')] }),
      { severity: 'starting', reason: 'ContainerCreating' },
    ],
    [
      'a running pod that is not ready',
      pod({
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'False', message: 'unready: [web]' }],
        containerStatuses: [
          { name: 'side', ready: true, state: { running: {} } },
          { name: 'web', ready: false, state: { running: {} } },
        ],
      }),
      { severity: 'starting', reason: 'not ready', message: 'unready: [web]', container: 'web' },
    ],
    [
      'a ready pod',
      pod({ phase: 'Running', ...isReady }),
      { severity: 'fine', reason: 'ready', restarts: 2 },
    ],
    ['a completed pod', pod({ phase: 'Succeeded' }), { severity: 'fine', reason: 'completed' }],
    [
      'a pod that is being deleted',
      pod({ phase: 'Running', ...isReady }, 'w', { deletionTimestamp: '2026-03-01T12:00:00Z' }),
      { severity: 'fine', reason: 'being deleted' },
    ],
    [
      'a pod without a status',
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'new' } },
      { severity: 'starting', reason: 'no status yet' },
    ],
  ])('is correct for %s', (_, of, state) => {
    expect(podState(of)).toMatchObject(state);
  });
});

it('Pods are grouped by their problem, the most severe first', () => {
  const groups = podGroups([
    pod({ phase: 'Running', ...isReady }, 'a'),
    pod({ containerStatuses: [waits('ContainerCreating')] }, 'b'),
    pod({ containerStatuses: [crash(4)] }, 'c'),
    pod({ containerStatuses: [crash(3)] }, 'd'),
    pod({ containerStatuses: [crash(1, 2)] }, 'e'),
  ]);
  expect(groups.map(podGroupText)).toEqual([
    '2 pods: CrashLoopBackOff, exit code 1, up to 4 restarts',
    '1 pod: CrashLoopBackOff, exit code 2, 1 restart',
    '1 pod: ContainerCreating',
    '1 pod: ready, 2 restarts',
  ]);
  expect(groups[0]).toMatchObject({ pod: 'c', container: 'web', pods: 2 });
});

it('Ready pods say if they run another version than the failing ones', () => {
  const of = (hash: string) => ({ labels: { 'pod-template-hash': hash } });
  const ready = [
    pod({ phase: 'Running', ...isReady }, 'a', of('new')),
    pod({ phase: 'Running', ...isReady }, 'b', of('old')),
  ];
  expect(podGroups(ready).map(podGroupText)).toEqual(['2 pods: ready, 2 restarts']);
  expect(
    podGroups([...ready, pod({ containerStatuses: [crash(4)] }, 'c', of('new'))]).map(podGroupText),
  ).toEqual([
    '1 pod: CrashLoopBackOff, exit code 1, 4 restarts',
    '1 pod: ready, 2 restarts',
    '1 pod of another version: ready, 2 restarts',
  ]);
});

describe('The state of a pod with a sidecar', () => {
  const ended = (name: string, exitCode: number): Container => ({
    name,
    restartCount: 1,
    state: { terminated: { exitCode } },
  });
  const runs: Container = { name: 'migrate', state: { running: {} } };
  const of = (phase: string, init: Container[], main: Container, restartPolicy = 'Never'): Pod => ({
    ...pod({ phase, initContainerStatuses: init, containerStatuses: [main] }),
    spec: { restartPolicy, initContainers: [{ name: 'proxy', restartPolicy: 'Always' }, { name: 'setup' }] },
  });
  const [stopped, killed] = [ended('proxy', 143), ended('proxy', 137)];
  const done = { ...ended('migrate', 0), restartCount: 0 };

  it.each<[string, Pod, object]>([
    ['is fine after a success', of('Succeeded', [stopped], done), { severity: 'fine', restarts: 1 }],
    ['is fine if the sidecar had to be killed', of('Succeeded', [killed], done), { severity: 'fine' }],
    ['is not failing before the phase changes', of('Running', [stopped], done), { severity: 'starting' }],
    [
      'names the main container that has failed',
      of('Failed', [stopped], ended('migrate', 1)),
      { container: 'migrate', exitCode: 1 },
    ],
    [
      'names the init container that has failed',
      of('Failed', [stopped, ended('setup', 2)], waits('PodInitializing')),
      { container: 'setup' },
    ],
    [
      'names a sidecar that ends while the main container runs',
      of('Running', [killed], runs),
      { severity: 'failing', container: 'proxy' },
    ],
    [
      'names a sidecar that ends in a pod that restarts',
      of('Running', [killed], done, 'Always'),
      { severity: 'failing', container: 'proxy' },
    ],
  ])('%s', (_, given, expected) => {
    expect(podState(given, 0)).toMatchObject(expected);
  });
});
