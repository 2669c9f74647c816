import { afterEach, beforeEach, expect, test } from 'vitest';
import { CacheOperator, CACHES, cachesPath } from '../../../support/caches.ts';
import { useReleases } from '../fixture.ts';
import { Fleets, stateOf } from './fixture.ts';

const IMAGES = { own: 'registry.example.com:5000/cache', a: 'mirror.example.com/team/cache' };

const releases = useReleases();
const fleet = new Fleets(releases);
let operator: CacheOperator;

async function images(): Promise<unknown[]> {
  const read = (name: string) =>
    releases.cluster.api.must('GET', `${cachesPath(releases.namespace)}/${name}`);
  return (await Promise.all(['own', 'a'].map(read))).map(({ spec }) => (spec as { image: string }).image);
}

beforeEach(async () => {
  const { api } = releases.cluster;
  operator = await CacheOperator.start(api, releases.namespace);
  for (const [name, image] of Object.entries(IMAGES)) {
    const metadata = { name, labels: { app: 'kura', 'convoy.kumodo.io/account': name } };
    const cache = { apiVersion: CACHES.apiVersion, kind: CACHES.kind, metadata };
    await api.must('POST', cachesPath(releases.namespace), { ...cache, spec: { image: `${image}:1.0.0` } });
    await api.waitForNamed(cachesPath(releases.namespace), name, ({ status }) => status !== undefined);
  }
  const signal = { name: 'evictions', member: 'status.stats.evictions', type: 'Counter', max: 10 } as const;
  const gate = { signals: [{ ...signal, onBreach: 'Pause' } as const] };
  await fleet.declare(CACHES, { gate, waves: [{ soak: '1s' }] });
});

afterEach(async () => {
  await operator.stop();
  await fleet.stop();
});

test('the Fleet changes only the tag, and an operator that has given up sees a resume as a new attempt', async () => {
  operator.starts = (image) => image.endsWith(':1.0.0');
  await fleet.edit({ version: '1.1.0' });
  expect((await fleet.rollout('1.1.0', 'Paused')).status?.pause).toMatchObject({ signal: 'FailedWhen' });
  expect(await images()).toEqual([`${IMAGES.own}:1.1.0`, `${IMAGES.a}:1.0.0`]);

  operator.starts = () => true;
  await fleet.act('Resume');
  await fleet.rollout('1.1.0', 'Completed');
  expect(await images()).toEqual([`${IMAGES.own}:1.1.0`, `${IMAGES.a}:1.1.0`]);
  expect(operator.tries.get('own')?.slice(1)).toEqual([
    `${IMAGES.own}:1.1.0 kura-2/1`,
    `${IMAGES.own}:1.1.0 kura-2/2`,
  ]);
});

test('a counter in the status stops a version under which it grows, and the Fleet goes back', async () => {
  operator.evicts = (image) => image.endsWith(':1.1.0');
  await fleet.edit({ version: '1.1.0', canary: { soak: '10m' } });
  expect((await fleet.rollout('1.1.0', 'Paused')).status?.pause).toMatchObject({ signal: 'evictions' });
  expect(await images()).toEqual([`${IMAGES.own}:1.1.0`, `${IMAGES.a}:1.0.0`]);

  await fleet.act('SetVersion', { version: '1.0.0', expedite: true });
  await fleet.until((now) => stateOf(now) === 'Completed');
  expect(await images()).toEqual([`${IMAGES.own}:1.0.0`, `${IMAGES.a}:1.0.0`]);
});
