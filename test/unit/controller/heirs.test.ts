import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { Heirs } from '../../../controller/observer/heirs.ts';

const releaseOf = (name: string, lastAttempted: object) =>
  ({
    metadata: { name, uid: name, generation: 1 },
    spec: { source: { git: { url: 'https://git.example/a' } } },
    status: { observedGeneration: 1, source: { revision: 'new' }, lastAttempted },
  }) as Release;

test.each([
  [{ revision: 'new' }, true],
  [{ revision: 'new', failure: { stage: 'Source' } }, true],
  [{ revision: 'old', failure: { stage: 'Source' } }, false],
])('A Release with the same source at %j has said what it wants: %s', async (attempted, isSettled) => {
  const [own, other] = [releaseOf('own', { revision: 'new' }), releaseOf('other', attempted)];
  const releases = {
    addHandler: () => undefined,
    catchUp: () => Promise.resolve(),
    list: () => [own, other],
  };
  const end = new AbortController();
  const settled = new Heirs(
    releases as never,
    () => undefined,
    () => undefined,
  ).settled(own, end.signal);
  expect(await Promise.race([settled.then(() => true), turn(false)])).toBe(isSettled);
  end.abort();
});

test.each([
  ['apps', false],
  ['other', true],
])(
  'A deletion in apps goes on without a new Release in %s that has another Cluster: %s',
  async (namespace, isSettled) => {
    const { spec, status } = releaseOf('own', { revision: 'new' });
    const own = {
      metadata: { namespace: 'apps', uid: 'own' },
      spec: { ...spec, clusterRef: { name: 'prod' } },
      status,
    };
    const other = {
      metadata: { namespace, uid: 'new', generation: 1 },
      spec: { ...spec, clusterRef: { name: 'prod-eu' } },
    };
    const releases = {
      addHandler: () => undefined,
      catchUp: () => Promise.resolve(),
      list: () => [own, other],
    };
    const end = new AbortController();
    const settled = new Heirs(
      releases as never,
      () => undefined,
      () => undefined,
    ).settled(own as Release, end.signal);
    expect(await Promise.race([settled.then(() => true), turn(false)])).toBe(isSettled);
    end.abort();
  },
);
