import { expect, test } from 'vitest';
import { ANNOTATION_DOCS, CLUSTER_NOTES, HOOK_RUN } from '../../../../api/annotations.ts';
import { FORMAT_OF_CRD } from '../../../../api/format.ts';
import { isUnknownName } from '../../../../engine/objects/annotationNames.ts';
import { rejectsRender } from '../../../../engine/plan/annotations.ts';
import { planOf } from '../../../../engine/plan/plan.ts';

test.each([
  ['convoy.kumodo.io/sync-startegy', 'waitForHealthy', true],
  ['convoy.kumodo.io/Sync-Wave', '1', true],
  ['convoy.komodo.io/sync-wave', '1', true],
  ['convoy.kumodo.com/prune', 'disabled', true],
  ['convoy.kumodo.io/update-policy', 'once', true],
  ['convoy.kumodo.io/restart', 'no', true],
  ['convoy.kumodo.io/health', 'ignored', true],
  ['convoy.kumodo.io/sync-wave', 'one', false],
  ['convoy.kumodo.io/sync-strategy', 'healthy', false],
  ['convoy.kumodo.io/sync-timeout', 'soon', false],
  ['convoy.kumodo.io/test-fail', 'crash', false],
  ['argocd.argoproj.io/sync-wave', '1', false],
  ['getconvoy.io/health', 'x', false],
  ['billing.kumodo.io/team', 'x', false],
  ['sync-wave', '1', false],
])('With the annotation %s: %s, the render is rejected: %s', (name, value, isRejected) => {
  const metadata = { name: 'web', namespace: 'apps', annotations: { [name]: value } };
  const { invalid } = planOf([{ apiVersion: 'v1', kind: 'ConfigMap', metadata }]);
  expect(invalid.some(rejectsRender)).toBe(isRejected);
});

test('A source may have each annotation that the manual shows, or that Convoy writes', () => {
  const written = [HOOK_RUN, FORMAT_OF_CRD, ...Object.values(CLUSTER_NOTES)];
  expect([...ANNOTATION_DOCS.map(({ name }) => name), ...written].filter(isUnknownName)).toEqual([]);
});
