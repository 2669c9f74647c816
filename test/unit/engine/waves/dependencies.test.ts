import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { judgeDependencies } from '../../../../engine/waves/dependencies.ts';
import { comparable, sourceInputs } from '../../../../engine/waves/inputs.ts';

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
  const unmet = judgeDependencies(
    production,
    known,
    { inputs: comparable({ source }, inputsAt('new')), since: 0 },
    0,
  );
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

const shop = { url: 'https://git.example/team/shop.git', branch: 'main' };
const chart = { url: 'oci://charts.example/team', name: 'shop', semver: '1.x' };
const login = { secretRef: { name: 'own' } };

test.each([
  [{ git: shop }, { git: { ...shop, ...login } }, true],
  [{ git: shop }, { git: { ...shop, url: 'git@git.example:team/shop' } }, true],
  [{ git: shop }, { git: { url: 'https://GIT.example/team/shop/' } }, true],
  [{ chart }, { chart: { ...chart, url: `${chart.url}/`, ...login } }, true],
  [{ git: shop }, { git: { url: 'ssh://git@git.example:2222/team/shop.git', branch: 'HEAD' } }, true],
  [{ http: { url: shop.url } }, { http: { url: shop.url, ...login } }, false],
  [{ git: shop }, { git: { ...shop, branch: 'next' } }, false],
  [{ git: shop }, { git: { url: shop.url, tag: 'main' } }, false],
  [{ git: shop }, { git: { ...shop, url: 'https://git.example:8443/team/shop.git' } }, false],
  [{ chart }, { chart: { ...chart, semver: '2.x' } }, false],
])('A new revision of %j waits for a dependency that reads %j: %s', (own, other, waits) => {
  const at = (from: object, commit: string) =>
    sourceInputs({ source: from }, { own: { revision: `main@sha1:${commit}` } });
  const conditions = ['Applied', 'Healthy'].map((type) => ({ type, status: 'True', observedGeneration: 1 }));
  const staging = release('staging', {
    spec: { source: other },
    status: { conditions, inputs: at(other, 'a') },
  });
  const production = release('production', {
    spec: { source: own, syncPolicy: { dependsOn: [{ name: 'staging' }] } },
  });
  const judge = (commit: string) =>
    judgeDependencies(
      production,
      new Map([['shop/staging', staging]]),
      { inputs: comparable(production.spec, at(own, commit)), since: 0 },
      0,
    )?.is;
  expect([judge('a'), judge('b')]).toEqual([undefined, waits ? 'waiting' : undefined]);
});

const OF_VAULT = { git: { url: 'https://git.example/vault.git' } };
const OPEN_TEST = { hookSync: { renderRef: 'new', passed: ['apply'] }, hooks: [{ phase: 'postSync' }] };

test.each([
  ['another source', OF_VAULT, { awaitsUser: true }, true],
  ['the same source', source, { awaitsUser: true }, false],
  ['another source, and a pod that is not ready', OF_VAULT, {}, false],
  ['another source, and a hook that has not passed', OF_VAULT, { awaitsUser: true, ...OPEN_TEST }, false],
])('A dependency with old OnDelete pods passes or not, if it has %s', (_, its, more, passes) => {
  const conditions = [
    { type: 'Applied', status: 'True', reason: 'Applied' },
    { type: 'Healthy', status: 'False', reason: 'Progressing' },
    { type: 'Ready', status: 'False', reason: 'Progressing' },
  ].map((one) => ({ ...one, observedGeneration: 1 }));
  const applied = { renderRef: 'new', revision: 'new' };
  const inputs = sourceInputs({ source: its }, { own: { revision: 'new' } });
  const vault = release('vault', {
    spec: { source: its },
    status: { conditions, inputs, lastAttempted: applied, lastSuccessful: applied, ...more },
  });
  const shop = release('shop', { spec: { source, syncPolicy: { dependsOn: [{ name: 'vault' }] } } });
  const render = { inputs: comparable({ source }, inputsAt('new')), since: 0 };
  expect(judgeDependencies(shop, new Map([['shop/vault', vault]]), render, 0) === undefined).toBe(passes);
});

test.each([
  ['a Release with another source', 'WaitingForWindow', { git: { url: 'other' } }, false, false],
  ['the same commit', 'WaitingForWindow', source, false, true],
  ['a revert in the same source', 'WaitingForWindow', source, true, false],
  ['a revert', 'WaitingForSignals', source, true, false],
  ['a revert', 'DryRunFailed', source, true, true],
])('Whether %s waits for a healthy dependency with %s', (_, reason, own, isReturn, waits) => {
  const conditions = [
    { type: 'Ready', status: 'False', reason },
    { type: 'Applied', status: 'False', reason },
    { type: 'Healthy', status: 'True', observedGeneration: 0 },
  ].map((condition) => ({ observedGeneration: 1, ...condition }));
  const versions = { lastAttempted: { renderRef: 'new' }, lastSuccessful: { renderRef: 'old' } };
  const ingress = release('ingress', {
    spec: { source },
    status: { conditions, inputs: inputsAt('new'), ...versions },
  });
  const app = release('app', { spec: { source: own, syncPolicy: { dependsOn: [{ name: 'ingress' }] } } });
  const inputs = comparable({ source: own }, sourceInputs({ source: own }, { own: { revision: 'new' } }));
  const unmet = judgeDependencies(
    app,
    new Map([['shop/ingress', ingress]]),
    { inputs, since: 0, isReturn },
    0,
  );
  expect(unmet !== undefined).toBe(waits);
});
