import { setImmediate as turn } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { Neighbours } from '../../../controller/observer/neighbours.ts';

const IDLE = { wake: () => undefined, supersede: () => undefined, catchUp: () => Promise.resolve() };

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
  const settled = new Neighbours(releases as never, IDLE).objection(own, end.signal);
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
    const settled = new Neighbours(releases as never, IDLE).objection(own as Release, end.signal);
    expect(await Promise.race([settled.then(() => true), turn(false)])).toBe(isSettled);
    end.abort();
  },
);

test('A deletion waits for one turn of a changed Release however long, and not for its later changes', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [own, other] = [releaseOf('own', {}), releaseOf('other', {})];
  const releases = { onChange: () => undefined, catchUp: () => Promise.resolve(), list: () => [own, other] };
  const woken: string[] = [];
  const neighbours = new Neighbours(releases as never, { ...IDLE, wake: (key) => void woken.push(key) });
  const reconcile = async () => {
    const [objection] = await Promise.all([
      neighbours.objection(own, new AbortController().signal),
      vi.advanceTimersByTimeAsync(3_600_000),
    ]);
    neighbours.reconciled(own);
    return objection;
  };

  neighbours.unread.changed(storeKey(other));
  expect(await reconcile()).toContain('other has read its source');
  neighbours.unread.reading(storeKey(other));
  neighbours.unread.changed(storeKey(other));
  expect([await reconcile(), woken]).toEqual([expect.any(String), []]);
  neighbours.reconciled(other);
  expect([await reconcile(), woken]).toEqual([undefined, [storeKey(own)]]);
  // The next deletion asks anew.
  expect(await reconcile()).toBeDefined();
});

test('Suspending the Release that a deletion waits for ends the wait', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [own, other] = [releaseOf('own', {}), releaseOf('other', {})];
  const handlers: ((release: Release) => void)[] = [];
  const releases = {
    onChange: handlers.push.bind(handlers),
    catchUp: () => Promise.resolve(),
    list: () => [own, other],
  };
  const woken: string[] = [];
  const neighbours = new Neighbours(releases as never, { ...IDLE, wake: (key) => void woken.push(key) });
  const { signal } = new AbortController();
  neighbours.unread.changed(storeKey(other));
  const [objection] = await Promise.all([neighbours.objection(own, signal), vi.runAllTimersAsync()]);
  expect(objection).toContain('suspend it');

  other.spec.suspend = true;
  for (const handler of handlers) handler(other);

  expect([woken, await neighbours.objection(own, signal)]).toEqual([[storeKey(own)], undefined]);
});
