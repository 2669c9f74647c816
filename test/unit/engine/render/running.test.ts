import { expect, test } from 'vitest';
import { findingsOf } from '../../../../engine/chart/findings.ts';
import { isRunning, MARKED_REVISION, revisionOf, queriesIn } from '../../../../engine/chart/running.ts';

const object = (data: object, metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'a', namespace: 'apps', ...metadata },
  data,
});
const output = (...objects: object[]) =>
  objects.map((one) => ({ path: 'shop/templates/a.yaml', text: JSON.stringify(one) }));

test.each([
  ['it has a label of the chart', { labels: { app: 'shop' } }, true],
  ['a user has prepared it', {}, false],
  ['it is kept', { labels: { app: 'shop' }, annotations: { 'helm.sh/resource-policy': 'keep' } }, false],
  ['it was a hook', { labels: { app: 'shop' }, annotations: { 'helm.sh/hook': 'pre-install' } }, false],
  ['it is being deleted', { labels: { app: 'shop' }, deletionTimestamp: 'now' }, false],
  ['it is cluster-wide', { labels: { app: 'shop' }, namespace: undefined }, false],
])(
  'Whether a ConfigMap shows the installation of a chart without workloads if %s',
  (_, metadata, expected) => {
    const sought = queriesIn(output(object({}, { labels: { app: 'shop' } })), 'apps');
    const { workload } = findingsOf(sought, [object({}, metadata)], { name: 'app', hasRecord: false });
    expect(workload !== undefined).toBe(expected);
  },
);

test.each([
  ['defaults are added', { a: 1 }, { a: 1, b: 2 }, true],
  ['empty fields are left out', { a: null, b: '', c: false, d: 0 }, {}, true],
  ['it is scaled', { replicas: 1 }, { replicas: 5 }, true],
  ['a value differs', { image: 'a:2' }, { image: 'a:1' }, false],
  ['a value is new', { a: 1 }, {}, false],
  ['a switch is turned off', { a: false }, { a: true }, false],
])('Whether an output runs already if %s', (_, own, live, expected) => {
  expect(isRunning(output(object(own)), [object(live)], 'apps')).toBe(expected);
});

test.each([
  ['its number', 'r1-x', `r${MARKED_REVISION}-x`, 'r17-x', 17],
  ['that it is new', 'new', 'existing', 'new', 1],
  ['that it was upgraded', 'new', 'existing', 'existing', 2],
  ['only a random value', 'abc', 'def', 'ghi', 1],
])('The revision of an object that shows %s', (_, first, later, live, expected) => {
  const outputs = { install: output(object({ a: first })), upgrade: output(object({ a: later })) };
  expect(revisionOf(outputs, [object({ a: live })], 'apps')).toBe(expected);
});

test('If what only an install has is gone, it does not come back', () => {
  const outputs = { install: output(object({}), object({}, { name: 'seed' })), upgrade: output(object({})) };
  expect(revisionOf(outputs, [object({})], 'apps')).toBe(2);
});
