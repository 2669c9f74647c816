import { expect, test } from 'vitest';
import { isOfVersion, programState } from '../../../../engine/installation/programState.ts';

test.each([
  [{ replicas: 2, updatedReplicas: 2, availableReplicas: 0 }, 'starting', '0 of 2 pods are ready'],
  [{ replicas: 2, updatedReplicas: 2, availableReplicas: 2 }, 'ready', '2 of 2 pods are ready'],
  [{ replicas: 3, updatedReplicas: 1, availableReplicas: 3 }, 'starting', '1 of 2 pods are updated'],
  [
    { replicas: 3, updatedReplicas: 2, availableReplicas: 3 },
    'starting',
    'pods of the earlier version still run',
  ],
])('A program of two pods with the status %o is %s: %s', (status, phase, text) => {
  const program = {
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'convoy-controller', generation: 2 } },
    spec: { replicas: 2, selector: {}, template: { spec: { containers: [] } } },
    status: { observedGeneration: 2, ...status },
  };
  expect(programState(program, [])).toEqual({ phase, text });
});

test.each([
  [{ replicas: 0 }, {}, 'failed', 'kubectl -n own scale deployment web --replicas=2'],
  [
    { paused: true },
    { replicas: 1, availableReplicas: 1 },
    'failed',
    'kubectl -n own rollout resume deployment web',
  ],
  [{ paused: true }, { replicas: 1, updatedReplicas: 1 }, 'starting', undefined],
  [{ paused: true }, { replicas: 1, updatedReplicas: 1, availableReplicas: 1 }, 'ready', undefined],
])('A program with %o and the status %o is %s', (spec, status, phase, start) => {
  const program = {
    ...{
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'own', generation: 2 },
    },
    spec: { ...spec, selector: {}, template: { spec: { containers: [] } } },
    status: { observedGeneration: 2, ...status },
  };
  const state = programState(program, []);
  expect([state.phase, state.start]).toEqual([phase, start]);
});

test.each([
  [[], false],
  [['mistyped'], false],
  [['login'], true],
  [['login', 'of-the-account'], true],
])('If a program gets the pull secret "login", a pod with %j is of its version: %s', (names, isCurrent) => {
  const containers = [{ name: 'controller', image: 'convoy:1' }];
  const metadata = { name: 'convoy-controller' };
  const spec = { selector: {}, template: { spec: { containers, imagePullSecrets: [{ name: 'login' }] } } };
  const pod = { containers, imagePullSecrets: names.map((name) => ({ name })) };
  expect(
    isOfVersion(
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
      { apiVersion: 'v1', kind: 'Pod', metadata, spec: pod },
    ),
  ).toBe(isCurrent);
});
