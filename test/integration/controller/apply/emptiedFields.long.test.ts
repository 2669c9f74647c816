// Server-side apply turns a map or a list of a custom resource into null when it loses its last entry.
import { expect, test } from 'vitest';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

const TEXT = { type: 'string' };
const MAP = { type: 'object', additionalProperties: TEXT };
const struct = (properties: object) => ({ type: 'object', properties });
const SPEC = struct({
  size: TEXT,
  labels: MAP,
  resources: struct({ limits: MAP, requests: MAP }),
  hosts: { type: 'array', items: TEXT, 'x-kubernetes-list-type': 'set' },
  pools: {
    type: 'array',
    items: { ...struct({ name: TEXT, labels: MAP }), required: ['name'] },
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['name'],
  },
  values: ANY_SCHEMA,
});
const A = { a: '1' };

const group = () => `${releases.namespace}.example.com`;
const sourceWith = (spec: object) =>
  sourceOf(crdOf({ group: group(), kind: 'Widget', schema: struct({ spec: SPEC }) }), {
    apiVersion: `${group()}/v1`,
    kind: 'Widget',
    metadata: { name: 'a' },
    spec,
  });

async function change(spec: object) {
  await releases.inline(sourceWith(spec));
  await releases.ready('Applied');
  return (await releases.find('widgets/a', `/apis/${group()}/v1`))?.['spec'];
}

test.each<[object, object, object?]>([
  [{ labels: A }, { labels: {} }],
  [{ labels: A }, {}],
  [{ size: 's', labels: A }, { size: 'm', labels: null }, { size: 'm' }],
  [{ resources: { limits: A } }, { resources: {} }],
  [{ resources: { limits: A, requests: A } }, { resources: { limits: {}, requests: {} } }],
  [{ resources: { limits: A } }, { resources: { limits: null } }, { resources: {} }],
  [
    { size: 's', hosts: ['a'] },
    { size: 's', hosts: [] },
  ],
  [{ pools: [{ name: 'a' }] }, { pools: [] }],
  [{ pools: [{ name: 'a' }, { name: 'b', labels: A }] }, { pools: [{ name: 'b', labels: {} }] }],
  [{ values: A }, { values: {} }],
  [{ values: { resources: A } }, { values: { resources: {} } }],
])('%j becomes %j, and goes back', async (full, emptied, stored = emptied) => {
  await releases.create({ source: { inline: sourceWith(full) } });
  await releases.ready('Applied');
  expect(await change(emptied)).toEqual(stored);
  expect(await change(full)).toEqual(full);
});

test('A map that its operator has added is emptied, and the entries of others stay', async () => {
  await releases.create({ source: { inline: sourceWith({ size: 's' }) } });
  await releases.ready('Applied');
  const ofOperator = { resources: {}, labels: { b: '2' } };
  await releases.cluster.api.must('PATCH', `/apis/${group()}/v1/namespaces/${releases.namespace}/widgets/a`, {
    spec: ofOperator,
  });
  await change({ size: 's', resources: { limits: A }, labels: A });
  expect(await change({ size: 'm', labels: {} })).toEqual({ size: 'm', ...ofOperator });
});

test('No mix of two versions is stored, and the other changes stay those of Convoy', async () => {
  await releases.create({ source: { inline: sourceWith({ size: 's', labels: A }) } });
  await releases.ready('Applied');
  await change({ size: 'm', labels: {} });
  expect(await releases.find('widgets/a', `/apis/${group()}/v1`)).toHaveProperty('metadata.generation', 2);
  expect(await change({ labels: {} })).toEqual({ labels: {} });
});
