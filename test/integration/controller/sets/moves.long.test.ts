// One commit moves a database to another folder, and the set updates the two Releases at different times.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { claimOf, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { SET, useSet } from './fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);

const DATABASE = sourceOf(claimOf('data'), deploymentIn({ wave: 0 }, 'db'));
const FLEET = { canary: { soak: '1s' }, waves: [{ soak: '1s' }], pace: { maxConcurrent: 1 } };
const own = (name: string, round = '1') => ({ [`apps/${name}/own.yaml`]: configMapYaml(name, { round }) });
const AS_CHART = {
  'apps/store/Chart.yaml': 'apiVersion: v2\nname: store\nversion: 1.0.0\n',
  'apps/store/templates/db.yaml': DATABASE,
};
const AS_FILES = { 'apps/store/db.yaml': DATABASE };
const TYPO = { 'apps/store/typo.yaml': 'a: [' };

const uids = async () =>
  [
    await releases.find('persistentvolumeclaims/data'),
    await releases.find('deployments/db', '/apis/apps/v1'),
  ].map((one) => (one?.metadata['deletionTimestamp'] === undefined ? one?.metadata.uid : undefined));

/** `shop` has the database, and a claim that the next commit drops. The folder `zoo` is of another account. */
async function installed(more: Record<string, string>, fleet?: object) {
  const repository = await Repository.create();
  await repository.commit({
    ...own('shop'),
    'apps/shop/db.yaml': DATABASE,
    'apps/shop/spare.yaml': sourceOf(claimOf('spare')),
    ...more,
  });
  const { git } = await serveRepository(releases, repository);
  const { apiVersion, kind, spec } = await set.create({
    interval: '1s',
    generators: [{ as: 'app', folders: { source: { git }, include: ['apps/*'] } }],
    template: {
      metadata: {
        name: '<< app.name >>',
        labels: { 'convoy.kumodo.io/account': "<< app.name == 'zoo' ? 'b' : 'a' >>" },
      },
      spec: {
        source: { git },
        content: { path: '<< app.path >>', type: 'auto' },
        healthAssessment: {},
        syncPolicy: { prune: { orphaned: true, grace: '0s' } },
      },
    },
    fleet: fleet && { ...fleet, ownAccounts: ['a'] },
    prune: { orphaned: true },
  });
  await set.until('ReleasesReady');
  const before = await uids();
  return {
    /** Another set for the same repository, for the folders in `others`. */
    addSet: () =>
      releases.cluster.api.must('POST', set.path('releasesets'), {
        ...{ apiVersion, kind, metadata: { name: 'others' } },
        spec: JSON.parse(JSON.stringify(spec).replace('apps/*', 'others/*')) as unknown,
      }),
    /** Replaces all files. */
    push: async (files: Record<string, string>) => {
      await rm(join(repository.folder, 'apps'), { recursive: true });
      return await repository.commit(files);
    },
    expectMoved: async () => {
      await releases.until(({ status }) => (status?.inventory?.entries ?? 0) > 1, 'store');
      await releases.untilGone('persistentvolumeclaims', 'spare');
      await set.until('ReleasesReady');
      expect(await uids()).toEqual(before);
    },
  };
}

const untilShopHas = (commit: string) =>
  releases.until(({ status }) => status?.lastSuccessful?.revision.includes(commit) === true, 'shop');

test.each([
  ['a new folder', {}, AS_FILES],
  ['a new chart', {}, AS_CHART],
  ['a folder whose turn is later', own('store'), { ...own('store'), ...AS_FILES }],
  [
    'a new folder, while another application waits for its rollout',
    own('zoo'),
    { ...own('zoo', '2'), ...AS_FILES },
  ],
])('With a Fleet, a database moves to %s', async (_, before, after) => {
  const { push, expectMoved } = await installed(before, FLEET);
  await push({ ...own('shop'), ...after });
  await expectMoved();
});

test('Data waits for a new folder that has a typo, also over a restart and another commit', async () => {
  const { push, expectMoved } = await installed({});
  await push({ ...own('shop'), ...AS_FILES, ...TYPO });
  await releases.untilPruneWaits('the Release store may want it', 'shop');
  await releases.restartController();
  await untilShopHas(await push({ ...own('shop', '2'), ...AS_FILES, ...TYPO }));
  await push({ ...own('shop', '2'), ...AS_FILES });
  await expectMoved();
});

test('With a Fleet, such a wait does not stop the rollout', async () => {
  const { push } = await installed({}, FLEET);
  const before = await uids();
  await push({ ...own('shop'), ...AS_FILES, ...TYPO });
  await releases.ready('RenderFailed', 'store');
  expect(await uids()).toEqual(before);
});

test.each([
  ['a Fleet', 'stays', FLEET],
  ['no Fleet', 'stays', undefined],
  ['no Fleet', 'goes', undefined],
])('With %s, a database moves to a suspended Release, and its old folder %s', async (_, folder, fleet) => {
  const { push, expectMoved } = await installed({ ...own('store'), ...own('web') }, fleet);
  await releases.suspend('store');
  const commit = await push({
    ...(folder === 'stays' && own('shop')),
    ...own('store'),
    ...own('web', '2'),
    ...AS_FILES,
  });
  await (folder === 'stays'
    ? untilShopHas(commit)
    : set.until('Progressing', 'begins to apply 1 Release (store)'));
  await releases.patch({ spec: { suspend: null } }, 'store');
  await expectMoved();
});

test('A folder is merged into one that has a typo at first', async () => {
  const { push, expectMoved } = await installed(own('store'));
  await push({ ...own('store'), ...AS_FILES, ...TYPO });
  await set.until('ReleasesFailed', 'begins to apply 1 Release (store)');
  await push({ ...own('store'), ...AS_FILES });
  await expectMoved();
});

test('A database moves out of a folder, which is then as in an earlier revision', async () => {
  const { push } = await installed({}, FLEET);
  for (const files of [{}, { 'apps/shop/db.yaml': DATABASE }]) {
    const commit = await push({ ...own('shop'), ...files });
    await set.until('ReleasesReady', commit.slice(0, 7));
  }
  const before = await uids();
  await push({ ...own('shop'), ...AS_FILES });
  await releases.ready('Applied', 'store');
  expect(await uids()).toEqual(before);
});

test('A database moves back with `fleet set-version`', async () => {
  const { push, expectMoved } = await installed(own('store'), FLEET);
  const [before, { version = '' }] = [await uids(), (await set.fleet()).spec];
  await push({ ...own('shop'), ...own('store'), ...AS_FILES });
  await expectMoved();
  await releases.suspend('shop');
  const words = ['fleet', 'set-version', SET, version, '--expedite', '--reason', 'test'];
  expect(await convoy([...words, '-n', releases.namespace])).toMatchObject({ code: 0 });
  await releases.untilPruneWaits('handed over to the Release shop', 'store');
  expect(await uids()).toEqual(before);
});

test('A database moves to another set, which has seen the commit and waits', async () => {
  const { push, addSet, expectMoved } = await installed({ 'others/store/own.yaml': configMapYaml('store') });
  await addSet();
  await releases.ready('Applied', 'store');
  for (const name of ['shop', 'store']) await releases.suspend(name);
  const commit = await push({ ...own('shop'), 'others/store/db.yaml': DATABASE });
  await releases.until(({ spec }) => spec.source.git?.commit === commit, 'store');
  await releases.patch({ spec: { suspend: null } }, 'shop');
  await untilShopHas(commit);
  await releases.patch({ spec: { suspend: null } }, 'store');
  await expectMoved();
});
