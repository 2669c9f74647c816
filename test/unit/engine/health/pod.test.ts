import { describe, expect, it } from 'vitest';
import { assess } from '../../../../engine/health/assess.ts';
import { ago, condition, decides, NOW, object, type Parts } from './support.ts';

const notReady = (seconds: number) =>
  condition('Ready', 'False', { reason: 'ContainersNotReady', lastTransitionTime: ago(seconds) });

const waitingFor = (reason: string, seconds: number, list = 'containerStatuses'): Parts => ({
  status: {
    phase: list === 'containerStatuses' ? 'Running' : 'Pending',
    conditions: [notReady(seconds)],
    [list]: [
      { name: 'sidecar', restartCount: 0, state: { running: {} } },
      {
        name: 'web',
        restartCount: 4,
        state: { waiting: { reason, message: 'back-off 40s' } },
        lastState: { terminated: { exitCode: 1 } },
      },
    ],
  },
});

describe('Pod', () => {
  decides('v1', 'Pod', [
    ['ready', { status: { phase: 'Running', conditions: [condition('Ready', 'True')] } }, 'Healthy', 'ready'],
    ['succeeded', { status: { phase: 'Succeeded' } }, 'Healthy', 'completed successfully'],
    [
      'failed',
      { status: { phase: 'Failed', reason: 'Evicted', message: 'low on memory' } },
      'Degraded',
      'Evicted',
    ],
    [
      'failed without a reason',
      {
        status: {
          phase: 'Failed',
          containerStatuses: [{ name: 'web', state: { terminated: { exitCode: 137, reason: 'OOMKilled' } } }],
        },
      },
      'Degraded',
      'container web ended with exit code 137: OOMKilled',
    ],
    [
      'failed with a negative exit code, as on Windows',
      {
        status: {
          phase: 'Failed',
          containerStatuses: [{ name: 'w', state: { terminated: { exitCode: -5 } } }],
        },
      },
      'Degraded',
      'exit code -5',
    ],
    ['failed without any details', { status: { phase: 'Failed' } }, 'Degraded', 'a container failed'],
    ['no status yet', {}, 'Progressing', 'not assigned to a node yet'],
    [
      'not ready',
      { status: { phase: 'Running', conditions: [notReady(600)] } },
      'Progressing',
      'not ready yet: ContainersNotReady',
    ],
    [
      'unschedulable for a long time',
      {
        status: {
          phase: 'Pending',
          conditions: [
            condition('PodScheduled', 'False', {
              reason: 'Unschedulable',
              message: '0/3 nodes are available',
              lastTransitionTime: ago(86_400),
            }),
          ],
        },
      },
      'Progressing',
      'not scheduled: Unschedulable: 0/3 nodes are available',
    ],
    ['starting', waitingFor('ContainerCreating', 600), 'Progressing', 'container web: ContainerCreating'],
    [
      'its node does not respond',
      { status: { phase: 'Unknown', reason: 'NodeLost' } },
      'Unknown',
      'NodeLost',
    ],
    ['an unknown phase', { status: { phase: 'constructor' } }, 'Unknown', 'unknown phase constructor'],
  ]);

  describe.each(['CrashLoopBackOff', 'ImagePullBackOff', 'CreateContainerConfigError'])('%s', (reason) => {
    decides('v1', 'Pod', [
      ['waiting for 59 seconds', waitingFor(reason, 59), 'Progressing', reason],
      ['waiting for a minute', waitingFor(reason, 60), 'Degraded', reason],
      ['an init container is waiting', waitingFor(reason, 61, 'initContainerStatuses'), 'Degraded', reason],
    ]);
  });

  it('has a message with the container, its restarts, its exit code and the reason', () => {
    expect(assess(object('v1', 'Pod', waitingFor('CrashLoopBackOff', 61)), NOW).message).toBe(
      'container web: CrashLoopBackOff (4 restarts, last exit code 1): back-off 40s',
    );
  });

  it('reports when it will become Degraded', () => {
    const pod = object('v1', 'Pod', waitingFor('CrashLoopBackOff', 45));
    const { recheckAfterMs = 0 } = assess(pod, NOW);
    expect(recheckAfterMs).toBe(15_000);
    const then = assess(pod, new Date(NOW.getTime() + recheckAfterMs));
    expect(then).toMatchObject({ state: 'Degraded' });
    expect(then.recheckAfterMs).toBeUndefined();
    expect(assess(pod, new Date(NOW.getTime() + recheckAfterMs - 1)).state).toBe('Progressing');
  });

  it('is rechecked after at most a minute, even if the clock of the node is ahead', () => {
    const pod = object('v1', 'Pod', waitingFor('CrashLoopBackOff', -3600));
    expect(assess(pod, NOW)).toMatchObject({ state: 'Progressing', recheckAfterMs: 60_000 });
  });

  it('is assessed by its age if no condition has a transition time', () => {
    const status = {
      phase: 'Pending',
      containerStatuses: [{ state: { waiting: { reason: 'ErrImagePull' } } }],
    };
    const aged = (seconds: number) =>
      object('v1', 'Pod', { metadata: { creationTimestamp: ago(seconds) }, status });
    expect(assess(aged(10), NOW)).toMatchObject({ state: 'Progressing', recheckAfterMs: 50_000 });
    expect(assess(aged(70), NOW)).toMatchObject({ state: 'Degraded' });
    expect(assess(object('v1', 'Pod', { status }), NOW)).toMatchObject({ state: 'Degraded' });
  });
});

describe('A Pod whose sidecar was stopped', () => {
  const ended = (name: string, exitCode: number) => ({ name, state: { terminated: { exitCode } } });
  const of = (phase: string, main: object): Parts => ({
    spec: { restartPolicy: 'Never', initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] },
    status: {
      phase,
      conditions: [notReady(600)],
      initContainerStatuses: [ended('proxy', 143)],
      containerStatuses: [main],
    },
  });
  decides('v1', 'Pod', [
    ['after a failure', of('Failed', ended('migrate', 1)), 'Degraded', 'container migrate'],
    ['before the phase changes', of('Running', ended('migrate', 0)), 'Progressing', 'not ready'],
    [
      'while the main container runs',
      of('Running', { name: 'migrate', state: { running: {} } }),
      'Degraded',
      'container proxy',
    ],
  ]);
});
