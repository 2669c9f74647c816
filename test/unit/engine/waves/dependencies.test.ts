import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { judgeDependencies } from '../../../../engine/waves/dependencies.ts';

const release = (name: string, rest: object) =>
  ({ metadata: { name, namespace: 'shop', generation: 1 }, spec: { source: {} }, ...rest }) as Release;

test.each([
  ['RolledBack', 'shop/staging (it was rolled back)'],
  ['Succeeded', 'shop/staging (it does not run the same revision)'],
])('A Release says why its healthy dependency, whose rollout is %s, runs another commit', (state, why) => {
  const conditions = ['Applied', 'Healthy'].map((type) => ({ type, status: 'True', observedGeneration: 1 }));
  const staging = release('staging', {
    status: { conditions, inputs: { commit: 'old' }, rollout: { state } },
  });
  const production = release('production', {
    spec: { source: {}, syncPolicy: { dependsOn: [{ name: 'staging' }] } },
  });
  const known = new Map([['shop/staging', staging]]);
  expect(judgeDependencies(production, known, { inputs: { commit: 'new' }, since: 0 }, 0)?.message).toContain(
    why,
  );
});
