// One watch of the controller falls silent, which it notices only after half a minute. All other requests work.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { APPROVE_PRUNE } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { useAuditedCluster } from '../../../controlplane/fixture.ts';
import { CacheOperator, CACHES, cachesPath } from '../../../support/caches.ts';
import { readyMessage, releasesPath } from '../../../support/releases.ts';
import { StormyProxy } from '../../../support/stormyProxy.ts';
import { claimOf, configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, releasesOn } from '../fixture.ts';
import { Fleets } from '../fleet/fixture.ts';
import { hook } from '../hookObjects.ts';
import { SET, useSet } from '../sets/fixture.ts';

const cluster = useAuditedCluster();
let through: Awaited<ReturnType<typeof StormyProxy.start>>;
beforeAll(async () => (through = await StormyProxy.start(cluster.kubeconfigPath)));
const releases = releasesOn(cluster, ['--kubeconfig', () => through.kubeconfig]);
afterEach(() => {
  through.proxy.delayOf = () => 0;
  return releases.restartController();
});
afterAll(() => through.proxy.close());

const silence = (plural: string) => expect.poll(() => through.proxy.silence(plural)).toBeGreaterThan(0);
const own = (name: string) => configMapIn({ wave: 0 }, name);
const key = (name: string) => ({ configMap: { name: 'repository', key: name } });
const commit = (data: object) => releases.patchConfigMap('repository', { data });

test.each(['exists', 'is new'])('A claim that moves keeps its UID if its next Release %s', async (heir) => {
  await releases.createConfigMap('repository', {
    data: { old: sourceOf(own('old'), claimOf('data')), heir: sourceOf(own('heir')) },
  });
  await releases.create({ source: key('old'), syncPolicy: { prune: { orphaned: true } } });
  await releases.ready('Applied');
  if (heir === 'exists') {
    await releases.create({ source: key('heir') }, { name: 'heir' });
    await releases.ready('Applied', 'heir');
  }
  const { uid } = (await releases.find('persistentvolumeclaims/data'))?.metadata ?? {};

  await silence('releases');
  const moved = sourceOf(own('heir'), claimOf('data'));
  if (heir === 'is new') await releases.create({ source: { inline: moved } }, { name: 'heir' });
  await commit({ old: sourceOf(own('old')), heir: moved });

  await releases.until(({ status }) => status?.inventory?.entries === 2, 'heir');
  await releases.ready('Applied', 'heir');
  expect(await releases.find('persistentvolumeclaims/data')).toMatchObject({ metadata: { uid } });
});

test('A claim that moves keeps its UID if only its old Release has read the source', async () => {
  await releases.createConfigMap('repository', {
    data: { old: sourceOf(own('old'), claimOf('data')), heir: sourceOf(own('heir')) },
  });
  await releases.create({ source: key('old'), syncPolicy: { prune: { orphaned: true } } });
  await releases.create({ source: key('heir') }, { name: 'heir' });
  await releases.ready('Applied');
  await releases.ready('Applied', 'heir');
  const { uid } = (await releases.find('persistentvolumeclaims/data'))?.metadata ?? {};

  await silence('configmaps');
  await commit({ old: sourceOf(own('old')), heir: sourceOf(own('heir'), claimOf('data')) });
  await releases.sync();

  expect(await releases.find('persistentvolumeclaims/data')).toMatchObject({ metadata: { uid } });
});

test.each([
  ['pruned', 'name', { name: 'other' }],
  ['deleted', 'name', { name: 'other' }],
  ['pruned', 'name, among many,', { name: 'other' }],
  ['pruned', 'label', { selector: { matchLabels: { of: 'heir' } } }],
])(
  'A claim is not %s if the source that its next Release finds by %s has changed unseen',
  async (how, by, configMap) => {
    for (const name of by.includes('many') ? 'abcdefghi' : '') {
      await releases.create({ source: { configMap: { name } } }, { name });
      await releases.ready('SourceFailed', name);
    }
    await releases.createConfigMap('other', { data: { 'app.yaml': sourceOf(own('heir')) } });
    await releases.patchConfigMap('other', { metadata: { labels: { of: 'heir' } } });
    await releases.create({
      source: { inline: sourceOf(own('old'), claimOf('data')) },
      syncPolicy: { prune: { orphaned: true } },
    });
    await releases.create({ source: { configMap } }, { name: 'heir' });
    await releases.ready('Applied');
    await releases.ready('Applied', 'heir');
    const { uid } = (await releases.find('persistentvolumeclaims/data'))?.metadata ?? {};

    await silence('configmaps');
    await releases.patchConfigMap('other', { data: { 'app.yaml': sourceOf(own('heir'), claimOf('data')) } });
    await (how === 'pruned' ? releases.inline(sourceOf(own('old'))) : releases.delete());

    await releases.until(({ status }) => status?.inventory?.entries === 2, 'heir');
    await releases.ready('Applied', 'heir');
    expect(await releases.find('persistentvolumeclaims/data')).toMatchObject({ metadata: { uid } });
  },
);

test.each(['pruned', 'deleted'])(
  'A claim is not %s while its next Release is slow to read a source of its own',
  async (how) => {
    await releases.createConfigMap('repository', { data: { old: sourceOf(own('old'), claimOf('data')) } });
    await releases.createConfigMap('other', { data: { 'app.yaml': sourceOf(own('heir')) } });
    await releases.create({ source: key('old'), syncPolicy: { prune: { orphaned: true } } });
    await releases.create({ source: { configMap: { name: 'other' } } }, { name: 'heir' });
    await releases.ready('Applied');
    await releases.ready('Applied', 'heir');
    const { uid } = (await releases.find('persistentvolumeclaims/data'))?.metadata ?? {};

    const reading = Promise.withResolvers<undefined>();
    through.proxy.delayOf = ({ url = '' }) => {
      if (!url.includes('/configmaps/other')) return 0;
      reading.resolve(undefined);
      return 3_000;
    };
    await releases.patchConfigMap('other', { data: { 'app.yaml': sourceOf(own('heir'), claimOf('data')) } });
    await reading.promise;
    await (how === 'pruned' ? commit({ old: sourceOf(own('old')) }) : releases.delete());

    await releases.until(({ status }) => status?.inventory?.entries === 2, 'heir');
    await releases.ready('Applied', 'heir');
    expect(await releases.find('persistentvolumeclaims/data')).toMatchObject({ metadata: { uid } });
  },
);

test('A deletion that was blocked spares a claim once its policy is Orphan', async () => {
  const annotations = { 'convoy.kumodo.io/delete-order': '-1' };
  const first = {
    ...own('first'),
    metadata: { name: 'first', annotations, finalizers: ['example.com/hold'] },
  };
  await releases.create({ source: { inline: sourceOf(first, claimOf('data')) } });
  await releases.ready('Applied');
  await releases.delete();
  await releases.ready('Deleting');

  await silence('releases');
  await releases.patch({ spec: { syncPolicy: { deletionPolicy: 'Orphan' } } });
  await releases.patchConfigMap('first', { metadata: { finalizers: null } });

  await cluster.api.waitForGone(releasesPath(releases.namespace), 'app');
  expect(await releases.find('persistentvolumeclaims/data')).toBeDefined();
});

test('A Release waits for one of a lower wave that was added before another became healthy', async () => {
  const unready = (name: string) => ({
    source: { inline: sourceOf(deploymentIn({ wave: 0 }, name, { fail: 'unready' })) },
    healthAssessment: {},
  });
  await releases.create(unready('base'), { name: 'base' });
  await releases.create({
    source: { inline: sourceOf(own('one')) },
    healthAssessment: {},
    syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } },
  });
  await releases.ready('WaitingForClusterWave');

  await silence('releases');
  await releases.create(unready('later'), { name: 'later' });
  await releases.healPod();

  await releases.until((release) => readyMessage(release).includes('later'));
  expect(await releases.find('configmaps/one')).toBeUndefined();
});

test('A Release waits for one of a lower wave that has just failed', async () => {
  await releases.createConfigMap('repository', { data: { base: sourceOf(own('base')) } });
  await releases.createConfigMap('other', { data: { 'app.yaml': sourceOf(own('one')) } });
  await releases.create({ source: key('base'), healthAssessment: {} }, { name: 'base' });
  await releases.create({
    source: { configMap: { name: 'other' } },
    healthAssessment: {},
    syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } },
  });
  await releases.ready('Applied');

  await silence('releases');
  await commit({ base: sourceOf(deploymentIn({ wave: 0 }, 'base', { fail: 'unready' })) });
  await releases.until((release) => condition(release, 'Healthy')?.status === 'False', 'base');
  await releases.patchConfigMap('other', { data: { 'app.yaml': sourceOf(own('two')) } });

  await releases.ready('WaitingForClusterWave');
  expect(await releases.find('configmaps/two')).toBeUndefined();
});

test('A suspended Release applies no new version', async () => {
  await releases.createConfigMap('repository', { data: { app: sourceOf(own('one')) } });
  await releases.create({ source: key('app') });
  await releases.ready('Applied');

  await silence('releases');
  await releases.patch({ spec: { suspend: true } });
  await commit({ app: sourceOf(own('two')) });

  await releases.ready('Suspended');
  expect(await releases.find('configmaps/two')).toBeUndefined();
});

test('A version that is healthy is not rolled back', async () => {
  await releases.create({
    source: { inline: sourceOf(own('one')) },
    healthAssessment: { deadline: '10m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('Applied');
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'web', { fail: 'unready' })));
  await releases.until(({ status }) => status?.history?.length === 2);

  await silence('deployments');
  await releases.healPod();
  await cluster.kubectl('wait', '--for=condition=Available', '-n', releases.namespace, 'deployment/web');
  await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });

  const decided = await releases.until(({ status }) => status?.rollout?.state !== 'Progressing');
  expect(decided.status?.rollout?.state).toBe('Succeeded');
});

test('A hook that has succeeded and is removed has not failed', async () => {
  const migrate = hook('migrate', { fail: 'unready' }, { spec: { ttlSecondsAfterFinished: 0 } });
  await releases.create({ source: { inline: sourceOf(own('one')) }, lifecycleHooks: { preSync: [migrate] } });
  await releases.ready('WaitingForHook');

  await silence('jobs');
  await releases.healPod();

  const ended = await releases.until((release) =>
    ['Applied', 'HookFailed'].includes(condition(release, 'Ready')?.reason ?? ''),
  );
  expect(condition(ended, 'Ready')?.reason, readyMessage(ended)).toBe('Applied');
});

describe('A ReleaseSet', () => {
  const set = useSet(releases);
  const label = (name: string, addons: string) =>
    cluster.api.must('PATCH', `${set.path('clusters')}/${name}`, { metadata: { labels: { addons } } });

  test('does not delete the Release of a Cluster that has its label again', async () => {
    for (const name of ['a', 'b', 'c']) await set.addCluster(name, { addons: 'yes' });
    await set.create({
      generators: [{ as: 'cluster', clusters: { selector: { matchLabels: { addons: 'yes' } } } }],
      template: {
        metadata: { name: '<< cluster.name >>' },
        spec: { source: { inline: sourceOf(own('<< cluster.name >>')) } },
      },
      prune: { orphaned: true, max: 1 },
    });
    await releases.ready('Applied', 'a');
    const { uid } = (await releases.ready('Applied', 'b')).metadata;
    await label('a', 'no');
    await cluster.api.waitForGone(set.path('releases'), 'a');
    await label('b', 'no');
    const approvalOf = (object: object) => valueAt(object, '/status/pruneApproval');
    const held = await cluster.api.waitForNamed(
      set.path('releasesets'),
      SET,
      (one) => approvalOf(one) !== undefined,
    );

    await silence('clusters');
    await label('b', 'yes');
    await set.addCluster('last', { addons: 'yes' });
    const annotations = { [APPROVE_PRUNE]: approvalOf(held) };
    await cluster.api.must('PATCH', `${set.path('releasesets')}/${SET}`, { metadata: { annotations } });

    await releases.ready('Applied', 'last');
    expect((await releases.ready('Applied', 'b')).metadata.uid).toBe(uid);
  });
});

describe('A Fleet', () => {
  const fleet = new Fleets(releases);
  const cache = (name = '') => `${cachesPath(releases.namespace)}/${name}`;
  const fail = (name: string) =>
    cluster.api.must('PATCH', `${cache(name)}/status`, { status: { phase: 'Failed' } });
  let operator: CacheOperator;

  const rollout = (isReached: (at: (path: string) => unknown) => boolean) =>
    cluster.api.waitForNamed(
      `/apis/${API_VERSION}/namespaces/${releases.namespace}/fleetrollouts`,
      'kura-2',
      (object) => isReached((path) => valueAt(object, `/status/${path}`)),
    );
  const soaks = (wave: number) => rollout((at) => at('wave') === wave && at('waiting/for') === 'Soak');
  const end = async () => valueAt(await rollout((at) => at('state') !== 'Running'), '/status/state');

  beforeEach(async () => {
    operator = await CacheOperator.start(cluster.api, releases.namespace);
    for (const name of ['own', 'a']) {
      const metadata = { name, labels: { app: 'kura', 'convoy.kumodo.io/account': name } };
      const { apiVersion, kind } = CACHES;
      await cluster.api.must('POST', cache(), { apiVersion, kind, metadata, spec: { image: 'cache:1.0.0' } });
      await cluster.api.waitForNamed(
        cachesPath(releases.namespace),
        name,
        ({ status }) => status !== undefined,
      );
    }
    await fleet.declare(CACHES, { canary: { soak: '8s' }, waves: [{ soak: '8s' }], pace: {} });
    await fleet.edit({ version: '1.1.0' });
  });

  afterEach(async () => {
    await operator.stop();
    await fleet.stop();
  });

  test.each([
    ['its canary has failed', 'caches', () => fail('own'), 'Paused'],
    ['it is paused', 'fleetactions', () => fleet.act('Pause'), 'Paused'],
    ['its version is taken back', 'fleets', () => fleet.edit({ version: '1.0.0' }), 'Superseded'],
  ])('does not begin the next wave after %s', async (_, plural, act, state) => {
    await soaks(0);
    await silence(plural);
    await act();
    const ended = await end();
    expect(operator.tries.get('a')?.join()).not.toContain('1.1.0');
    expect(ended).toBe(state);
  });

  test('does not complete after a member of its last wave has failed', async () => {
    await soaks(1);
    await silence('caches');
    await fail('a');
    expect(await end()).toBe('Paused');
  });
});
