import { expect, test } from 'vitest';
import { stuckPods } from '../../../../engine/pods/stuckPods.ts';

const set = {
  ...{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db', uid: 'u', generation: 3 } },
  status: { observedGeneration: 3, currentRevision: 'good', updateRevision: 'fix' },
};
const pods = ['good', 'bad', 'fix'].map((revision, index) => ({
  ...{ apiVersion: 'v1', kind: 'Pod' },
  metadata: {
    name: `db-${index}`,
    labels: { 'controller-revision-hash': revision },
    ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'u' }],
  },
}));

test.each([
  [false, ['db-0', 'db-1']],
  [true, ['db-1']],
])('If the established revision is spared (%s), the unready pods %j are stuck', (sparesCurrent, names) => {
  expect(stuckPods(set, pods, { sparesCurrent }).map(({ metadata }) => metadata.name)).toEqual(names);
});
