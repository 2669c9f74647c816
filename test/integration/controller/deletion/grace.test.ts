// syncPolicy.prune.grace, for storage and for the Releases that have some.
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { timestamp } from '../../../../engine/status/conditions.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { condition, useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';
import {
  childOf,
  DATA,
  filler,
  LOGIN,
  NONE,
  objectsOf,
  prunes,
  statefulSetOf,
  workloadOf,
} from './database.ts';

const releases = useReleases();
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy(['release', ...words, '-n', releases.namespace]);
const { uids, waits, install, change, release, ownerOfClaim } = objectsOf(releases);

const DATABASE = [LOGIN, DATA, workloadOf()];
const GRACE = prunes({ grace: '1h' });
const setGrace = (grace: string, name?: string) =>
  releases.patch({ spec: { syncPolicy: prunes({ grace }) } }, name);

test('A claim and its password wait, return with a revert, and go when the grace is over', async () => {
  await install('app', DATABASE, GRACE);
  const before = await uids();
  await change('app', []);
  await expect.poll(waits).toEqual({ PersistentVolumeClaim: 'Grace', Secret: 'Claim' });
  expect(await releases.find('deployments/db', '/apis/apps/v1')).toBeUndefined();

  await change('app', DATABASE);
  expect([await uids(), await waits()]).toEqual([before, {}]);

  await setGrace('2s');
  await change('app', []);
  await expect.poll(uids).toEqual(NONE);
});

test('A restart does not extend the grace, and `release prune` ends it', LONG_ONLY, async () => {
  await install('app', DATABASE, GRACE);
  await releases.inline(sourceOf(filler('app')));
  const { status } = await releases.untilPruneWaits('prune.grace');
  await releases.restartController();
  expect((await releases.sync()).status?.unpruned).toEqual(status?.unpruned);

  expect(await command('prune', 'app')).toMatchObject({ code: 0 });
  expect(await uids()).toEqual(NONE);
});

test(
  'A late Release takes the claim and its password, although their old Release is suspended',
  LONG_ONLY,
  async () => {
    await install('app', DATABASE, GRACE);
    const before = await uids();
    await change('app', []);
    await releases.untilPruneWaits('prune.grace');
    await releases.suspend();

    await install('late', DATABASE);
    await releases.patch({ spec: { suspend: false } });

    await expect.poll(waits).toEqual({});
    expect([await uids(), await ownerOfClaim()]).toEqual([before, 'late']);
  },
);

test('The owner of a claim has a grace, but not in a deletion', LONG_ONLY, async () => {
  await install('app', [LOGIN, statefulSetOf('Delete')], GRACE);
  await releases.cluster.api.waitFor(
    `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`,
    (claim) => JSON.stringify(claim.metadata).includes('ownerReferences'),
  );
  await change('app', []);
  await expect.poll(waits).toEqual({ StatefulSet: 'Grace', Secret: 'Workload' });

  await releases.deleteAndWait();
  await expect.poll(() => uids('data-db-0')).toEqual(NONE);
});

test('A Namespace has a grace only if a claim is in it', LONG_ONLY, async () => {
  const names = ['full', 'empty'].map((name) => `${releases.namespace}-${name}`);
  await install(
    'app',
    names.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
    GRACE,
  );
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${names[0]}/persistentvolumeclaims`, DATA);
  await change('app', []);
  const { status } = await releases.untilPruneWaits('prune.grace');
  expect(status?.unpruned?.objects).toMatchObject([{ object: `Namespace ${names[0]}` }]);
});

/** A Release that reads one file of a ConfigMap, which stands in for a repository. */
const readerOf = (name: string, syncPolicy: object) => ({
  ...{ apiVersion: API_VERSION, kind: 'Release', metadata: { name } },
  spec: { source: { configMap: { name: 'files' } }, content: { path: `${name}.yaml` }, syncPolicy },
});

test('A removed child keeps running without its files, and goes when its storage is taken', async () => {
  const files = {
    'app.yaml': sourceOf(filler('app'), readerOf('db', GRACE)),
    'db.yaml': sourceOf(...DATABASE),
  };
  const without = { data: { 'app.yaml': sourceOf(filler('app')), 'db.yaml': null } };
  await releases.createConfigMap('files', { data: files });
  await releases.create(readerOf('app', prunes()).spec);
  await releases.ready('Applied', 'db');
  const [before, child] = [await uids(), await release('db')];
  const untilRemoved = (isRemoved: boolean) =>
    releases.until(({ status }) => (status?.removedBy !== undefined) === isRemoved, 'db');

  await releases.patchConfigMap('files', without);
  await expect.poll(waits).toEqual({ Release: 'Grace' });
  expect(condition(await untilRemoved(true), 'Ready')).toMatchObject({
    status: 'True',
    message: expect.stringContaining('the Release app has removed this Release') as string,
  });
  const events = JSON.stringify(await releases.find('events', '/apis/events.k8s.io/v1'));
  expect(events).not.toMatch(/SourceFailed|RenderFailed/);
  expect((await command('prune', 'db')).stderr).toContain('release prune app release/db');

  await releases.patchConfigMap('files', { data: files });
  await untilRemoved(false);
  expect((await release('db'))?.uid).toBe(child?.uid);

  await releases.patchConfigMap('files', without);
  await expect.poll(waits).toEqual({ Release: 'Grace' });
  await install('late', [LOGIN, DATA]);
  await expect.poll(() => release('db')).toBeUndefined();
  expect([await uids(), await ownerOfClaim()]).toEqual([before, 'late']);
});

test(
  'A parent waits for the storage of a grandchild, and keeps only what that needs',
  LONG_ONLY,
  async () => {
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'deployer' } };
    const team = childOf('team', [childOf('db', DATABASE)]);
    await install('app', [team, account, filler('other'), childOf('web', [filler('web')])], GRACE);
    await releases.ready('Applied', 'db');
    await releases.ready('Applied', 'web');

    await change('app', []);
    await expect.poll(waits).toEqual({ Release: 'Grace', ServiceAccount: 'Object' });
    await expect.poll(() => releases.dataOf('other')).toBeUndefined();
    expect(await release('web')).toBeUndefined();

    expect(await command('prune', 'app')).toMatchObject({ code: 0 });
    await expect.poll(() => releases.listed()).toEqual(['app']);
    expect(await uids()).toEqual(NONE);
  },
);

const element = (name: string, ...objects: object[]) => ({ name, text: sourceOf(filler(name), ...objects) });
const generators = (...list: object[]) => [{ as: 'app', list }];
const specOf = (...list: object[]) => ({
  generators: generators(...list),
  template: {
    metadata: { name: '<< app.name >>', labels: { 'convoy.kumodo.io/account': 'own' } },
    spec: { source: { inline: '<< app.text >>' }, syncPolicy: GRACE },
  },
  application: 'app.name',
  prune: { orphaned: true, max: 10 },
});
const FLEET = { fleet: { ownAccounts: ['own'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] } };

async function removeFromSet(more: object = {}) {
  await set.create({ ...specOf(element('web'), element('cache'), element('db', LOGIN, DATA)), ...more });
  await set.until('ReleasesReady', '3 Releases');
  const before = await uids();
  await set.edit({ generators: generators(element('web')) });
  await expect.poll(() => release('cache')).toBeUndefined();
  await set.until('ReleasesReady', 'db is no longer generated, and has storage');
  expect(await uids()).toEqual(before);
  return before;
}

test.for([{}, FLEET])(
  'A set with %j waits for the grace, until `release prune` ends it',
  LONG_ONLY,
  async (more) => {
    await removeFromSet(more);
    expect(await command('prune', 'db')).toMatchObject({ code: 0 });
    await expect.poll(uids).toEqual(NONE);
  },
);

test('A set deletes a Release in its grace when another one has taken the storage', async () => {
  const before = await removeFromSet();
  await install('late', [LOGIN, DATA]);
  await expect.poll(() => release('db')).toBeUndefined();
  expect([await uids(), await ownerOfClaim()]).toEqual([before, 'late']);
});

test('Another set takes a Release during its grace', LONG_ONLY, async () => {
  const [before, child] = [await removeFromSet(), await release('db')];
  await releases.cluster.api.must('POST', set.path('releasesets'), {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'late' } },
    spec: specOf(element('db', LOGIN, DATA)),
  });
  await expect
    .poll(() => release('db'))
    .toMatchObject({ uid: child?.uid, labels: { 'convoy.kumodo.io/release-set': 'late' } });
  expect(await uids()).toEqual(before);
});

test('A Release that has adopted its claim has a grace too', LONG_ONLY, async () => {
  const metadata = { name: 'data', annotations: { 'meta.helm.sh/release-name': 'db' } };
  const claims = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
  const created = await releases.cluster.api.must('POST', claims, { ...DATA, metadata });
  await install('app', [childOf('db', [filler('db')], GRACE)]);
  await releases.ready('Applied', 'db');
  await expect.poll(() => timestamp(new Date())).not.toBe(created.metadata.creationTimestamp);
  await change('app', [childOf('db', [DATA], GRACE)]);
  await releases.ready('Applied', 'db');

  await change('app', []);

  await expect.poll(waits).toEqual({ Release: 'Grace' });
});

test('A removed child prunes with the grace of its parent', LONG_ONLY, async () => {
  const files = {
    'app.yaml': sourceOf(filler('app'), readerOf('db', prunes())),
    'db.yaml': sourceOf(filler('db'), DATA),
  };
  await releases.createConfigMap('files', { data: files });
  await releases.create(readerOf('app', GRACE).spec);
  await releases.ready('Applied', 'db');

  await releases.patchConfigMap('files', {
    data: { 'app.yaml': sourceOf(filler('app')), 'db.yaml': sourceOf(filler('db')) },
  });

  await expect.poll(() => waits('db')).toEqual({ PersistentVolumeClaim: 'Grace' });
});

test(
  'A sibling with the ServiceAccount waits too, and deleting the parent leaves nothing',
  LONG_ONLY,
  async () => {
    const team = childOf('team', [
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'deployer' } },
    ]);
    await install('app', [LOGIN, team, childOf('db', [DATA, workloadOf()], GRACE)]);
    for (const name of ['team', 'db']) await releases.ready('Applied', name);

    await change('app', [LOGIN]);
    await releases.untilPruneWaits(
      `Release team in ${releases.namespace} waits: core.convoy.kumodo.io/Release db`,
    );

    await releases.deleteAndWait();
    expect(await uids()).toEqual(NONE);
  },
);
