// The Release that wants a claim next is behind the old one in the queue, or slow.
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { useCluster } from '../../../controlplane/fixture.ts';
import { StormyProxy } from '../../../support/stormyProxy.ts';
import { claimOf, configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { releasesOn } from '../fixture.ts';

const cluster = useCluster();
let through: Awaited<ReturnType<typeof StormyProxy.start>>;
beforeAll(async () => (through = await StormyProxy.start(cluster.kubeconfigPath)));
const releases = releasesOn(cluster, ['--concurrency', '1', '--kubeconfig', () => through.kubeconfig]);
afterEach(() => {
  through.proxy.delayOf = () => 0;
});
afterAll(() => through.proxy.close());

const textOf = (name: string, ...others: object[]) => sourceOf(configMapIn({ wave: 0 }, name), ...others);
const commit = (name: string, ...others: object[]) =>
  releases.patchConfigMap(`of-${name}`, { data: { 'app.yaml': textOf(name, ...others) } });
const claimUid = async () => (await releases.find('persistentvolumeclaims/data'))?.metadata.uid;

async function install(name: string, ...others: object[]) {
  await releases.createConfigMap(`of-${name}`, { data: { 'app.yaml': textOf(name, ...others) } });
  const source = { configMap: { name: `of-${name}` } };
  await releases.create({ source, syncPolicy: { prune: { orphaned: true, grace: '0s' } } }, { name });
  await releases.ready('Applied', name);
}

async function expectMove(move: () => Promise<unknown>) {
  await install('app', claimOf('data'));
  await install('heir');
  const uid = await claimUid();

  await move();

  await releases.until(({ status }) => status?.inventory?.entries === 2, 'heir');
  await releases.ready('Applied', 'heir');
  expect(await claimUid()).toBe(uid);
}

const inSource = () => commit('heir', claimOf('data'));
const inSpec = () =>
  releases.patch({ spec: { source: { configMap: null, inline: textOf('heir', claimOf('data')) } } }, 'heir');

test.each([
  ['between two sources', inSource, () => commit('app')],
  ['to a new spec', inSpec, () => commit('app')],
  ['from a deleted Release', inSource, () => releases.delete()],
])('A claim keeps its UID if it moves %s while the controller is down', (_, add, remove) =>
  expectMove(async () => {
    await releases.controller.kill();
    await add();
    await remove();
    await releases.startController();
  }),
);

test('Releases that all prune a claim after a restart do not wait for each other', async () => {
  const names = ['a', 'b', 'c'];
  for (const name of names) await install(name, claimOf(name));
  await releases.controller.kill();
  for (const name of names) await commit(name);
  await releases.startController();

  for (const name of names) await releases.until(({ status }) => status?.inventory?.entries === 1, name);
  expect(await releases.find('persistentvolumeclaims')).toMatchObject({ items: [] });
});

/** Resolves when the heir has begun to read the change, which takes it 16 seconds. */
async function changeSlowly(change: () => Promise<unknown>) {
  const reading = Promise.withResolvers<undefined>();
  through.proxy.delayOf = ({ url = '' }) => {
    if (!url.includes('/configmaps/of-heir')) return 0;
    through.proxy.delayOf = () => 0;
    reading.resolve(undefined);
    return 16_000;
  };
  await change();
  await reading.promise;
}

test('A claim keeps its UID if its next Release needs more than 10 seconds', () =>
  expectMove(async () => {
    await changeSlowly(inSource);
    await commit('app');
    await releases.untilPruneWaits('handed over to the Release heir');
  }));

test('A healthy version is not rolled back while its prune waits for a slow Release', async () => {
  await install('app', claimOf('data'));
  await install('heir');
  await releases.patch({
    spec: { healthAssessment: { deadline: '6s' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
  });
  await releases.ready('Applied');

  await changeSlowly(() => commit('heir', configMapIn({ wave: 0 }, 'more')));
  await commit('app');

  const { status } = await releases.until(
    ({ status: now }) => now?.inventory?.entries === 1 || now?.rollout?.state === 'RolledBack',
  );
  expect(status?.rollout?.state).toBe('Succeeded');
});
