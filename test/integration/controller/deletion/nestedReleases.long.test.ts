// A Release whose source has Releases is rearranged. The UIDs of the application's objects tell whether anything was lost.
import { setTimeout as delay } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SET_LABEL } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { repeats, SEED } from '../../../support/size.ts';
import { sampleUnbiased } from '../../../support/unbiased.ts';
import { claimOf, configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';

const releases = useReleases();
useSet(releases);

const syncPolicy = { prune: { orphaned: true, grace: '0s' } };
const APP = [deploymentIn({ wave: 0 }, 'web'), claimOf('data')];
const ALWAYS = { 'convoy.kumodo.io/adoption-policy': 'Always' };
const specOf = (objects: object[]) => ({ source: { inline: sourceOf(...objects) }, syncPolicy });
const child = (name: string, spec: object = specOf(APP), annotations = {}) => ({
  ...{ apiVersion: API_VERSION, kind: 'Release', metadata: { name, annotations } },
  spec,
});
const setOf = (name: string, annotations: object = ALWAYS) => ({
  ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'apps' } },
  spec: {
    generators: [{ as: 'one', list: [{ name }] }],
    template: { metadata: { name: '<< one.name >>', annotations }, spec: specOf(APP) },
  },
});

async function application() {
  const found = [
    await releases.find('persistentvolumeclaims/data'),
    await releases.find('deployments/web', '/apis/apps/v1'),
  ].map((one) => (one?.metadata.deletionTimestamp === undefined ? one?.metadata : undefined));
  return {
    uids: found.map((one) => one?.uid),
    owners: found.map((one) => valueAt(one, '/labels/convoy.kumodo.io~1release')),
  };
}

/** @returns the UIDs */
async function untilOwnedBy(owner: string) {
  await expect.poll(application).toMatchObject({ owners: [owner, owner] });
  await releases.ready('Applied', owner);
  return (await application()).uids;
}

async function install(objects: object[], owner: string, more = {}) {
  await releases.create({ ...specOf(objects), ...more });
  await releases.ready('Applied');
  return await untilOwnedBy(owner);
}

const other = configMapIn({ wave: 0 }, 'other');
const LAYOUTS = {
  'the parent': { owner: 'app', objects: APP },
  'the parent of another': { owner: 'app', objects: [...APP, child('b', specOf([other]))] },
  'a child': { owner: 'a', objects: [child('a')] },
  'another child': { owner: 'b', objects: [child('b')] },
  'a grandchild': { owner: 'c', objects: [child('team', specOf([child('c')]))] },
  'the same child one level down': { owner: 'a', objects: [child('group', specOf([child('a')]))] },
  'a set with the same name': { owner: 'a', objects: [setOf('a')] },
  'a set with another name': { owner: 'd', objects: [setOf('d')] },
};
const TARGETS = Object.entries(LAYOUTS).slice(3);

test.each(
  (['the parent', 'the parent of another', 'a child'] as const).flatMap((from) =>
    TARGETS.map(([to, layout]) => ({ from, to, layout })),
  ),
)('An application moves from $from to $to', async ({ from, layout }) => {
  const before = await install(LAYOUTS[from].objects, LAYOUTS[from].owner);

  await releases.inline(sourceOf(...layout.objects));

  await releases.ready('Applied');
  expect(await untilOwnedBy(layout.owner)).toEqual(before);
});

test.each([
  ['prunes when healthy', { syncPolicy: { prune: { orphaned: true, after: 'Healthy' } } }, []],
  ['has a gate', {}, [configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'later')]],
])('It moves to a child although the parent %s', async (_, more, later) => {
  const before = await install(APP, 'app', { healthAssessment: {}, ...more });

  const gated = { 'convoy.kumodo.io/sync-strategy': 'waitForHealthy' };
  await releases.inline(sourceOf(child('b', specOf(APP), gated), ...later));

  await releases.ready('Applied');
  expect(await untilOwnedBy('b')).toEqual(before);
});

const unread = { source: { configMap: { name: 'source' } } };
const publish = (...objects: object[]) =>
  releases.createConfigMap('source', { data: { 'all.yaml': sourceOf(...objects) } });

test.each(['the parent', 'the parent of another', 'a child'] as const)(
  'It stays in %s until the child can read its source',
  async (from) => {
    // By default, a workload would wait for health anyway.
    const atOnce = { syncPolicy: { prune: { ...syncPolicy.prune, after: 'Applied' } } };
    const before = await install(LAYOUTS[from].objects, LAYOUTS[from].owner, atOnce);

    await releases.inline(sourceOf(child('b', unread)));
    await releases.untilPruneWaits('Release b');
    await releases.until(({ status }) => status?.lastAttempted?.failure !== undefined, 'b');
    await releases.restartController();
    await publish(...APP);

    await releases.applied();
    expect(await untilOwnedBy('b')).toEqual(before);
  },
);

test('It stays until a new child in manual mode has brought its own', async () => {
  const before = await install(APP, 'app');

  await releases.inline(sourceOf(child('team', { ...specOf([child('c')]), syncPolicy: { mode: 'Manual' } })));
  await releases.ready('WaitingForSync', 'team');
  await releases.restartController();
  await releases.sync('now', 'team');

  expect(await untilOwnedBy('c')).toEqual(before);
});

test('A renamed child takes over the Releases of the old one', async () => {
  const before = await install([child('old', specOf([child('c')]))], 'c');

  await releases.inline(sourceOf(child('new', specOf([child('c')]))));

  for (const name of ['app', 'new']) await releases.ready('Applied', name);
  expect(await untilOwnedBy('c')).toEqual(before);
});

test('It moves to a set that may not adopt its Release, and makes a new one', async () => {
  const before = await install([child('a')], 'a');

  await releases.inline(sourceOf(setOf('a', {})));

  await releases.until(
    ({ metadata, status }) => SET_LABEL in (metadata.labels ?? {}) && status?.lastSuccessful !== undefined,
    'a',
  );
  expect(await untilOwnedBy('a')).toEqual(before);
});

test('A revert waits for a child that is still being deleted', async () => {
  const before = await install([child('a')], 'a');
  const { finalizers = [] } = (await releases.get('a')).metadata;
  await releases.patch({ metadata: { finalizers: [...finalizers, 'example.com/slow'] } }, 'a');
  await releases.inline(sourceOf(child('b')));
  await untilOwnedBy('b');
  await releases.until(({ metadata }) => metadata.finalizers?.length === 1, 'a');

  await releases.inline(sourceOf(child('a')));
  await releases.untilPruneWaits('Release b');
  await releases.patch({ metadata: { finalizers: null } }, 'a');

  expect(await untilOwnedBy('a')).toEqual(before);
});

const ROLLS_BACK = {
  healthAssessment: { deadline: '10m' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
} as const;
const WAYS_BACK = {
  RolledBack: () => ({ healthAssessment: { deadline: '1ms' } }),
  Pinned: () => ({ pin: { history: 1 } }),
  Applied: specOf,
};

test.each(
  (['the parent', 'the parent of another', 'a child'] as const).flatMap((from) =>
    TARGETS.slice(0, 3).flatMap(([to, layout]) =>
      Object.entries(WAYS_BACK).map(([reason, back]) => ({ from, to, layout, reason, back })),
    ),
  ),
)('After a move from $from to $to, the version before is $reason', async ({ from, layout, reason, back }) => {
  const { objects, owner } = LAYOUTS[from];
  const before = await install(objects, owner, ROLLS_BACK);
  await releases.inline(sourceOf(...layout.objects, deploymentIn({ wave: 0 }, 'bad', { fail: 'unready' })));
  await untilOwnedBy(layout.owner);

  await releases.patch({ spec: back(objects) });

  await releases.ready(reason);
  await expect.poll(application).toEqual({ uids: before, owners: [owner, owner] });
});

test.each([
  ['a', 'b'],
  ['b', 'a'],
])('One commit moves a Release from the team %s to %s', async (from, to) => {
  const teams = (owner: string) =>
    ['a', 'b'].map((name) =>
      child(name, specOf([configMapIn({ wave: 0 }, name), ...(name === owner ? [child('c')] : [])])),
    );
  const before = await install(teams(from), 'c');

  await releases.inline(sourceOf(...teams(to)));

  for (const name of ['app', 'a', 'b']) await releases.ready('Applied', name);
  expect(await untilOwnedBy('c')).toEqual(before);
});

test('A Release that is in its own source does not wait for its own health', async () => {
  const spec = { ...unread, healthAssessment: {} };
  await publish(child('app', spec), ...APP);

  await releases.create(spec);

  expect((await releases.ready('Applied')).status?.health).toMatchObject({ healthy: 3 });
});

test.each([
  ['RolledBack', 'a child'],
  ['RolledBack', 'a grandchild'],
  ['Pinned', 'a child'],
] as const)('A parent that is %s spares the claim that %s has adopted', async (reason, name) => {
  const { objects, owner } = LAYOUTS[name];
  const path = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
  const { metadata } = await releases.cluster.api.must('POST', path, claimOf('data'));
  await releases.create({ ...specOf([other]), ...ROLLS_BACK });
  await releases.ready('Applied');
  // The time of creation has whole seconds.
  await delay(1000);
  await releases.inline(sourceOf(...objects, deploymentIn({ wave: 0 }, 'bad', { fail: 'unready' })));
  await untilOwnedBy(owner);

  await releases.patch({ spec: WAYS_BACK[reason]() });

  await releases.ready(reason);
  expect((await application()).uids).toEqual([metadata.uid, undefined]);
});

test('A rollback takes it back from a child that only got another field', async () => {
  await publish(deploymentIn({ wave: 0 }, `\${web:=spare}`), claimOf(`\${claim:=spare}`));
  const spec = (more = {}) => ({ ...unread, syncPolicy, content: { variables: { a: 'b', ...more } } });
  const before = await install([...APP, child('b', spec())], 'app', ROLLS_BACK);
  const bad = deploymentIn({ wave: 0 }, 'bad', { fail: 'unready' });
  await releases.inline(sourceOf(child('b', spec({ web: 'web', claim: 'data' })), bad));
  await untilOwnedBy('b');

  await releases.patch({ spec: WAYS_BACK.RolledBack() });

  await releases.ready('RolledBack');
  await releases.ready('Applied', 'b');
  expect(await application()).toEqual({ uids: before, owners: ['app', 'app'] });
});

test('So does a rollback that does not prune', async () => {
  const before = await install(APP, 'app', { ...ROLLS_BACK, syncPolicy: {} });
  await releases.inline(
    sourceOf(
      child('b'),
      deploymentIn({ wave: 0 }, 'bad', { fail: 'unready' }),
      configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'later'),
    ),
  );
  await untilOwnedBy('b');

  await releases.patch({ spec: WAYS_BACK.RolledBack() });

  await releases.ready('RolledBack');
  expect(await application()).toEqual({ uids: before, owners: ['app', 'app'] });
});

const reasonNow = (release: Release) =>
  release.status?.observedGeneration === release.metadata.generation
    ? (condition(release, 'Ready')?.reason ?? '')
    : '';
const commit = fc.tuple(
  fc.constantFrom('the parent', 'a child', 'another child', 'a grandchild', 'the same child one level down'),
  fc.constantFrom('settle', 'kill', 20, 100, 250),
);
const DRAWN = await sampleUnbiased(fc.array(commit, { minLength: 5, maxLength: 5 }), {
  seed: SEED,
  numRuns: repeats({ short: 1, long: 6 }),
});

/** The next version interrupts the parent just as it has taken the objects. */
const RARE: typeof DRAWN = [
  [
    ['the parent', 100],
    ['a child', 100],
    ['a child', 'settle'],
    ['the parent', 100],
    ['another child', 'settle'],
  ],
  [
    ['another child', 20],
    ['a grandchild', 'settle'],
    ['the parent', 100],
    ['the parent', 250],
    ['a child', 20],
  ],
];

test.each([...RARE, ...DRAWN].map((commits) => [commits]))('The claim outlasts %j', async (commits) => {
  const [before] = await install([child('a')], 'a');

  for (const [name, then] of [...commits, ['a child', 'settle'] as const]) {
    await releases.inline(sourceOf(...LAYOUTS[name].objects));
    if (typeof then === 'number') {
      await delay(then);
      continue;
    }
    if (then === 'kill') await delay(100).then(() => releases.restartController());
    // A Release that is handed over just as its heir leaves the source stays behind, and is in the way of later ones.
    await releases.until((release) => /^(Applied|OwnershipConflict)$/.test(reasonNow(release)));
    expect((await application()).uids[0], name).toBe(before);
  }
});
