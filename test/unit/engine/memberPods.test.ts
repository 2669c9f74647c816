import { expect, test } from 'vitest';
import { doubtsAbout, names, type RenderedWorkload, workloadPodsOf } from '../../../engine/members/pods.ts';

function deployment(name: string, image: string, replicas = 2) {
  const spec = { replicas, template: { spec: { containers: [{ name: 'main', image }] } } };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, generation: 2 }, spec };
}

const BY_HAND = [
  {
    manager: 'kubectl',
    operation: 'Update',
    fieldsV1: { 'f:spec': { 'f:template': { 'f:spec': { 'f:containers': {} } } } },
  },
];

interface Live {
  image?: string;
  replicas?: number;
  status?: object;
  edits?: RenderedWorkload['edits'];
}

/** A workload of the render, and what the cluster has made of it. */
function workload(
  rendered: string,
  { image = rendered, replicas = 2, status, edits }: Live = {},
): RenderedWorkload {
  const name = rendered.replace(/:.*/, '');
  const live = deployment(name, image, replicas);
  const object = {
    ...live,
    metadata: { ...live.metadata, ...(edits !== undefined && { managedFields: BY_HAND }) },
    status: { observedGeneration: 2, replicas, updatedReplicas: replicas, ...status },
  };
  return { object: deployment(name, rendered), live: workloadPodsOf(object), edits };
}

test.for<[string, RenderedWorkload[], string | undefined]>([
  ['all pods are updated', [workload('shop:1.1')], undefined],
  ['a partition holds a pod back', [workload('shop:1.1', { status: { updatedReplicas: 1 } })], 'Old'],
  ['an old pod is left', [workload('shop:1.1', { status: { replicas: 3 } })], 'Old'],
  [
    'the status is of the template before',
    [workload('shop:1.1', { status: { observedGeneration: 1 } })],
    'Old',
  ],
  ['it is scaled to zero', [workload('shop:1.1', { replicas: 0 })], 'None'],
  ['only its database has pods', [workload('shop:1.1', { replicas: 0 }), workload('db:16')], 'None'],
  ['one of two has pods', [workload('shop:1.1', { replicas: 0 }), workload('worker:1.1')], undefined],
  [
    'an emergency edit has undone it',
    [workload('shop:1.1', { image: 'shop:1.0', edits: 'Kept' })],
    'Replaced',
  ],
  [
    'an ignored field has undone it',
    [workload('shop:1.1', { image: 'shop:1.0', edits: 'Ignored' })],
    'Replaced',
  ],
  ['an emergency edit has changed something else', [workload('shop:1.1', { edits: 'Kept' })], 'Edited'],
  ['admission has pinned the image', [workload('shop:1.1', { image: 'shop@sha256:00' })], undefined],
  ['it has no workloads', [], undefined],
])('What speaks against the version of a Release if %s', ([, workloads, pods]) => {
  expect(doubtsAbout(workloads, { version: '1.1', isNamed: true })?.pods).toBe(pods);
});

test.for([
  ['shop:1.1', '1.1', true],
  ['shop:v1.1-alpine', '1.1', true],
  ['shop:1.1', 'v1.1', true],
  ['shop:1.10', '1.1', false],
  ['shop:11.1', '1.1', false],
  ['shop:1.1.2', '1.1', false],
  ['shop:1x1', '1.1', false],
  ['shop:1.1-rc1', '1.1', false],
  ['shop:1.1.0-beta.2', '1.1.0', false],
  ['shop:1.1rc1', '1.1', false],
  ['shop:1.1-rc1', '1.1-rc1', true],
  ['shop:1.1-premium', '1.1', true],
] as const)('%s names %s: %s', ([text, version, isNamed]) => {
  expect(names(text, version)).toBe(isNamed);
});

test('A database that has the version in a label does not stand in for an application without pods', () => {
  const database = workload('db:16');
  const object = { ...database.object, spec: { template: { metadata: { labels: { version: '1.1' } } } } };
  const workloads = [{ ...database, object }, workload('shop:1.1', { replicas: 0 })];
  expect(doubtsAbout(workloads, { version: '1.1', isNamed: true })).toMatchObject({ pods: 'None' });
});

test('A workload without pods has no old ones, even before its controller has seen its update', () => {
  const asleep = { ...deployment('web', 'web:2', 0), status: { observedGeneration: 1 } };
  expect(workloadPodsOf(asleep)?.isUpdated).toBe(true);
  expect(workloadPodsOf({ ...asleep, kind: 'DaemonSet' })?.isUpdated).toBe(false);
});
