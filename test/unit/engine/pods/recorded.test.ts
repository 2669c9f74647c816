import { describe, expect, test } from 'vitest';
import type { HealthState } from '../../../../api/healthRules.ts';
import { assess } from '../../../../engine/health/assess.ts';
import { crashLoopOf } from '../../../../engine/pods/crashes.ts';
import { isExplainedBy, podGroups, podGroupText } from '../../../../engine/pods/podGroups.ts';
import type { Pod } from '../../../../engine/pods/podStatus.ts';
import { markOf } from '../../../kubelet/failures.ts';
import { recordingOf } from '../../../kubelet/recordings.ts';
import type { BehaviorName } from '../../../node/pods.ts';

/** For the statuses whose mark matches: the health if the pod stayed so, and the cause. The first one that matches counts. */
type Expected = [mark: RegExp, HealthState, cause: RegExp][];

const STARTS: Expected = [
  [
    /^Pending (ContainerCreating|PodInitializing|) /,
    'Progressing',
    /ContainerCreating|PodInitializing|restarting/,
  ],
  [/^Running {2}false/, 'Progressing', /not ready|restarting/],
  [/^Running {2}true/, 'Healthy', /: ready|restarting/],
];
const CRASHES: Expected = [
  [/ Error /, 'Degraded', /Error, exit code 1/],
  [/CrashLoopBackOff/, 'Degraded', /CrashLoopBackOff, exit code 1/],
];
const WORKS: Expected = [[/^Running {2}true/, 'Progressing', /: ready/]];
const IS_KILLED: Expected = [[/^Running Completed/, 'Progressing', /not ready|restarting/]];

const EXPECTED: Record<BehaviorName, Expected> = {
  crash: CRASHES,
  'crash-later': CRASHES,
  'init-crash': CRASHES,
  oom: [[/OOMKilled|CrashLoopBackOff/, 'Degraded', /OOMKilled, exit code 137/]],
  'image-pull': [[/ImagePull/, 'Degraded', /ImagePull.*not found/]],
  unready: [[/^Running/, 'Progressing', /not ready.*Readiness probe failed/]],
  unalive: [...IS_KILLED, [/CrashLoopBackOff/, 'Degraded', /CrashLoopBackOff.*Liveness probe failed/]],
  evicted: [...IS_KILLED, [/^Failed/, 'Degraded', /Evicted.*exceeds the limit/]],
  exit: [...WORKS, ...CRASHES],
  'one-shot': [
    ...WORKS,
    [/^Running Completed/, 'Progressing', /not ready/],
    [/^Succeeded/, 'Healthy', /completed/],
  ],
};

describe.for(Object.keys(EXPECTED) as BehaviorName[])(
  'What a real kubelet wrote about the pod %s',
  (name) => {
    const { restartPolicy, statuses, warnings } = recordingOf(name);
    const cases = statuses.map(({ at, status }) => {
      const pod: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { restartPolicy }, status };
      return { mark: markOf(status), now: Date.parse(at), pod };
    });

    test.for(cases)('$mark', ({ mark, now, pod }) => {
      const [, health, cause] = [...EXPECTED[name], ...STARTS].find(([of]) => of.test(mark)) ?? [];
      expect(assess(pod, new Date(now + 120_000)).state).toBe(health);
      const [said] = podGroups([pod], { now }).map((group) => {
        const { message } = warnings.findLast((warning) => isExplainedBy(group, warning)) ?? group;
        return `${podGroupText(group)}: ${message}`;
      });
      expect(said).toMatch(cause ?? /^$/);
    });

    test('it keeps crashing from its second restart on, and not before its first crash', () => {
      for (const { pod, now } of cases) {
        const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
        const [{ restartCount = 0, state = {} } = {}] = [...initContainerStatuses, ...containerStatuses];
        if (restartCount >= 2) expect(crashLoopOf(pod, now)).toBeDefined();
        if (restartCount === 0 && state.waiting?.reason !== 'CrashLoopBackOff')
          expect(crashLoopOf(pod, now)).toBeUndefined();
      }
    });
  },
);
