import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { judgeDependencies } from '../../../../engine/waves/dependencies.ts';
import { sourceInputs } from '../../../../engine/waves/inputs.ts';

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

const source = { git: { url: 'https://git.example/shop.git' } };
const inputsAt = (revision: string) => sourceInputs({ source }, { own: { revision } });
const [pinned, manual] = [{ pin: { history: 1 } }, { syncPolicy: { mode: 'Manual' } }];

test.each([
  ['pinned, after it has fetched the commit', pinned, { runs: 'old', fetched: 'new' }, 'pinned to another'],
  ['pinned before the commit', pinned, { runs: 'old', fetched: 'old' }, 'pinned to another'],
  ['pinned to the commit', pinned, { runs: 'new', fetched: 'newer' }, undefined],
  [
    'pinned, with another source',
    { ...pinned, source: { git: { url: 'other' } } },
    { runs: 'old', fetched: 'old' },
    undefined,
  ],
  ['manual, and has not seen the commit', manual, { runs: 'old', fetched: 'old' }, 'the same revision'],
  ['manual, and was synced', manual, { runs: 'new', fetched: 'new' }, undefined],
])('A commit waits, or not, for a healthy dependency that is %s', (_, spec, { runs, fetched }, why) => {
  const conditions = ['Applied', 'Healthy'].map((type) => ({
    type,
    status: 'True',
    observedGeneration: 1,
  }));
  const applied = { renderRef: runs, revision: runs };
  const staging = release('staging', {
    spec: { source, ...spec },
    status: { conditions, inputs: inputsAt(fetched), lastAttempted: applied, lastSuccessful: applied },
  });
  const production = release('production', {
    spec: { source, syncPolicy: { dependsOn: [{ name: 'staging' }] } },
  });
  const known = new Map([['shop/staging', staging]]);
  const unmet = judgeDependencies(production, known, { inputs: inputsAt('new'), since: 0 }, 0);
  expect(unmet?.message).toEqual(why && expect.stringContaining(why));
});

test.each([
  [{}, 'shop/db (it was rolled back)'],
  [{ pin: { history: 1 } }, undefined],
])(
  'A dependency with a source of its own that was rolled back blocks, unless it is pinned: %j',
  (spec, why) => {
    const conditions = ['Applied', 'Healthy'].map((type) => ({
      type,
      status: 'True',
      observedGeneration: 1,
    }));
    const db = release('db', {
      spec: { source: {}, ...spec },
      status: { conditions, rollout: { state: 'RolledBack' } },
    });
    const app = release('app', { spec: { source: {}, syncPolicy: { dependsOn: [{ name: 'db' }] } } });
    const unmet = judgeDependencies(app, new Map([['shop/db', db]]), { inputs: {}, since: 0 }, 0);
    expect(unmet?.message).toBe(why && `a new render waits for ${why}`);
  },
);
