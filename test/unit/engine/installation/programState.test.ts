import { expect, test } from 'vitest';
import { programState } from '../../../../engine/installation/programState.ts';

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
    spec: { replicas: 2, template: { spec: { containers: [] } } },
    status: { observedGeneration: 2, ...status },
  };
  expect(programState(program, [])).toEqual({ phase, text });
});
