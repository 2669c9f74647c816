import { setImmediate as turn } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { Neighbours } from '../../../controller/observer/neighbours.ts';

const IDLE = { requeue: () => undefined, catchUp: () => Promise.resolve(), isFetching: () => false };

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
    onChange: () => undefined,
    catchUp: () => Promise.resolve(),
    list: () => [own, other],
  };
  const end = new AbortController();
  const settled = new Neighbours(releases as never, IDLE).settled(own, end.signal);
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
      onChange: () => undefined,
      catchUp: () => Promise.resolve(),
      list: () => [own, other],
    };
    const end = new AbortController();
    const settled = new Neighbours(releases as never, IDLE).settled(own as Release, end.signal);
    expect(await Promise.race([settled.then(() => true), turn(false)])).toBe(isSettled);
    end.abort();
  },
);

test.each(['queued', 'reading', 'fetching'])(
  'A deletion is put off for a Release that stays %s, but not forever',
  async (state) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const [own, other] = [releaseOf('own', {}), releaseOf('other', {})];
    const releases = {
      onChange: () => undefined,
      catchUp: () => Promise.resolve(),
      list: () => [own, other],
    };
    let reconcile = new AbortController();
    const neighbours = new Neighbours(releases as never, {
      ...IDLE,
      requeue: () => reconcile.abort(),
      isFetching: () => state === 'fetching',
    });
    if (state !== 'fetching') neighbours.unread.changed(storeKey(other));
    if (state === 'reading') neighbours.unread.reading(storeKey(other));
    const mayDelete = async () => {
      reconcile = new AbortController();
      const [{ status }] = await Promise.allSettled([
        neighbours.settled(own, reconcile.signal),
        vi.advanceTimersByTimeAsync(70_000),
      ]);
      return status === 'fulfilled';
    };

    expect([await mayDelete(), await mayDelete(), await mayDelete()]).toEqual([false, false, true]);
    neighbours.reconciled(own);
    expect(await mayDelete()).toBe(false);
  },
);
