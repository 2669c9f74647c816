// What a Release without settings does.
import { expect, test } from 'vitest';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import { tarGzOf } from '../../support/archive.ts';
import { readyMessage } from '../../support/releases.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { sourceOf } from '../../support/wavedObjects.ts';
import { chartWith, ends, folderWith } from '../apply/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { BALANCER, BEHIND_GATE, ON_DELETE, settings, workload } from './defaultObjects.ts';
import { condition, useReleases } from './fixture.ts';
import { hook, hookStates } from './hookObjects.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const kubectl = (...args: string[]) => releases.cluster.kubectl('-n', releases.namespace, ...args);
const run = (...args: string[]) => convoy([...args, '-n', releases.namespace]);
const create = (...objects: object[]) =>
  releases.create({ source: { inline: sourceOf(...objects) } }, { soaks: true });
const change = (...objects: object[]) => releases.inline(sourceOf(...objects));
const podsOf = (app: string) =>
  kubectl('get', 'pods', '-l', `app=${app}`, '-o', 'jsonpath={.items[*].metadata.uid}');

test('A gate waits, a fix replaces the stuck pod of a StatefulSet, and a removed object is pruned', async () => {
  const db = (tag: number, fail?: 'crash') => workload('db', { kind: 'StatefulSet', tag, fail });
  await create(db(1), settings('old'), settings('front', '1', BEHIND_GATE));
  await releases.ready('Applied');
  await change(db(2, 'crash'), settings('front', '2', BEHIND_GATE));
  await releases.ready('WaitingForWaveHealth');
  await expect.poll(() => kubectl('get', 'pods')).toMatch(/CrashLoopBackOff|Error/);
  expect([await releases.dataOf('front'), await releases.dataOf('old')]).toEqual([
    { value: '1' },
    { value: '1' },
  ]);
  await change(db(3), settings('front', '2', BEHIND_GATE));
  await releases.ready('Applied');
  expect([await releases.dataOf('front'), await releases.dataOf('old')]).toEqual([{ value: '2' }, undefined]);
});

test('A changed key restarts a StatefulSet that mounts it as a folder', async () => {
  const db = workload('db', { kind: 'StatefulSet', mounts: 'settings' });
  await create(db, settings('settings'));
  await releases.ready('Applied');
  const before = await podsOf('db');
  await change(db, settings('settings', '2'));
  await releases.ready('Applied');
  expect(await podsOf('db')).not.toBe(before);
});

test('What kubectl adds to pods is removed, unless it is older than the takeover or belongs to an operator', async () => {
  const folder = await folderWith({ 'web.json': JSON.stringify(workload('web')) });
  await kubectl('apply', '-f', folder);
  await kubectl('set', 'env', 'deployment/web', 'BEFORE=1');
  await create(workload('web'));
  await releases.ready('Applied');
  await kubectl('set', 'env', 'deployment/web', 'OF_OPERATOR=1', '--field-manager=operator');
  await kubectl('set', 'env', 'deployment/web', 'DEBUG=1');
  const variables = () => kubectl('get', 'deployment/web', '-o', 'jsonpath={..env[*].name}');
  await expect.poll(variables).toBe('BEFORE OF_OPERATOR');
  const container = { name: 'main', env: [{ name: 'APPLIED', value: '1' }] };
  const partial = { ...workload('web'), spec: { template: { spec: { containers: [container] } } } };
  await kubectl('apply', '--server-side', '-f', await folderWith({ 'web.json': JSON.stringify(partial) }));
  await expect.poll(variables).toBe('BEFORE OF_OPERATOR');
  expect(await ends(0, run('release', 'diff', 'app'))).toMatch(/kubectl has added .*BEFORE/);
});

test('A misspelled annotation rejects the next version, and the running one stays', async () => {
  await create(settings('front'));
  await releases.ready('Applied');
  await change(settings('front', '2', { 'convoy.kumodo.io/sync-startegy': 'waitForHealthy' }));
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain(
    'did you mean convoy.kumodo.io/sync-strategy?',
  );
  expect(await releases.dataOf('front')).toEqual({ value: '1' });
});

const ROLLS_BACK = {
  healthAssessment: { deadline: '1h' },
  failurePolicy: { rollback: 'OnWaveFailure' },
} as const;

test('Old OnDelete pods hold neither a hook, nor the prune, nor a Release with another source, and cause no rollback', async () => {
  const spec = {
    lifecycleHooks: { postSync: [hook('check')] },
    ...ROLLS_BACK,
  };
  const vault = (tag: number) => workload('vault', { ...ON_DELETE, tag });
  await releases.create({ ...spec, source: { inline: sourceOf(vault(1), workload('old')) } });
  await releases.ready('Applied');
  await change(vault(2));
  await releases.until(
    ({ status }) => status?.awaitsUser === true && status.hookSync?.passed?.includes('postSync') === true,
  );
  const dependent = {
    source: { inline: sourceOf(settings('shop')) },
    syncPolicy: { dependsOn: [{ name: 'app' }] },
  };
  await releases.create(dependent, { name: 'shop' });
  await releases.ready('Applied', 'shop');
  await releases.untilGone('deployments', 'old');
  expect((await releases.get()).status?.rollout).toMatchObject({
    state: 'Progressing',
    pausedAt: expect.any(String) as string,
  });
  await kubectl('delete', 'pod', 'vault-0');
  expect((await releases.ready('Applied')).status).not.toHaveProperty('awaitsUser');
});

test('While OnDelete pods wait, a new object is assessed, and a rollback goes to the version before', async () => {
  const vault = (tag: number) => workload('vault', { ...ON_DELETE, tag });
  const waits = async (...objects: object[]) => {
    const { metadata } = await change(...objects);
    await releases.until(
      ({ status }) =>
        status?.awaitsUser === true &&
        status.observedGeneration === metadata.generation &&
        status.attempt === undefined,
    );
  };
  await releases.create({
    source: { inline: sourceOf(vault(1)) },
    ...ROLLS_BACK,
  });
  await releases.ready('Applied');
  await waits(vault(2));
  await waits(vault(2), workload('web', { tag: 3 }));
  await releases.inlineWithin('1s', sourceOf(vault(2), workload('web', { tag: 4, fail: 'unready' })));
  await releases.until(({ status }) => status?.rollout?.state === 'RolledBack');
  const images = () => kubectl('get', 'statefulsets,deployments', '-o', 'jsonpath={..containers[0].image}');
  await expect.poll(images).toBe('registry.example/vault:2 registry.example/web:3');
});

const SEED_JOB = {
  ...{
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'seed', annotations: { 'helm.sh/hook': 'post-install' } },
  },
  spec: {
    backoffLimit: 0,
    template: {
      spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'registry.example/seed:1' }] },
    },
  },
};

async function installWith(job: object) {
  const archive = tarGzOf([
    { path: 'Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
    { path: 'templates/all.yaml', content: sourceOf(workload('web', { fail: 'unready' }), job) },
  ]);
  await releases.createConfigMap('chart', { binaryData: { 'chart.tar.gz': archive.toString('base64') } });
  await releases.create({ source: { configMap: { name: 'chart' } } });
}

test('A post-install hook runs although the pods are not ready, since they may need it', async () => {
  await installWith(SEED_JOB);
  await releases.until((release) => hookStates(release).includes('postSync seed Succeeded'));
  const { metadata } = (await releases.find('jobs/seed', '/apis/batch/v1')) as ApiObject;
  await releases.healPod();
  await releases.ready('Applied');
  expect((await releases.find('jobs/seed', '/apis/batch/v1'))?.metadata.uid).toBe(metadata.uid);
});

test('If that first try fails, the hook runs again when the pods are ready, and only that result counts', async () => {
  const template = {
    ...SEED_JOB.spec.template,
    metadata: { annotations: { 'convoy.kumodo.io/test-fail': 'exit' } },
  };
  await installWith({ ...SEED_JOB, spec: { ...SEED_JOB.spec, template } });
  const waiting = await releases.until(
    ({ status }) => status?.hooks?.[0]?.message?.includes('runs again') === true,
  );
  expect(condition(waiting, 'Ready')?.reason).not.toBe('HookFailed');
  const { metadata } = (await releases.find('jobs/seed', '/apis/batch/v1')) as ApiObject;
  await kubectl('annotate', 'pods', '-l', 'app=web', 'convoy.kumodo.io/test-fail-');
  await releases.until((release) => hookStates(release).includes('postSync seed Failed'));
  expect((await releases.find('jobs/seed', '/apis/batch/v1'))?.metadata.uid).not.toBe(metadata.uid);
});

test('A LoadBalancer that no controller takes is healthy, and apply names it', LONG_ONLY, async () => {
  const folder = await folderWith({ 'all.yaml': sourceOf(BALANCER) });
  expect(await ends(0, run('apply', 'app', '-f', folder))).toContain('it has no address');
  expect(readyMessage(await releases.ready('Applied'))).toContain('it has no address');
});

test(
  'If apply cannot render a chart, the controller refuses a takeover and the loss of all workloads',
  LONG_ONLY,
  async () => {
    const env = {
      PATH: (convoy.environment()['PATH'] ?? '')
        .split(':')
        .filter((one) => !one.includes('/render/'))
        .join(':'),
    };
    const apply = async (objects: object[], ...flags: string[]) =>
      await convoy(
        ['apply', 'app', '-f', await chartWith(sourceOf(...objects)), '-n', releases.namespace, ...flags],
        { env },
      );
    await releases.createConfigMap('theirs', { data: { value: 'theirs' } });
    const both = [workload('web'), settings('theirs')];
    expect(await ends(1, apply(both))).toMatch(/OwnershipConflict: .* exists already[^]*--take-ownership/);
    expect(await releases.dataOf('theirs')).toEqual({ value: 'theirs' });
    await ends(0, apply(both, '--take-ownership'));
    expect(await ends(1, apply([settings('theirs')]))).toContain('would lose all its workloads');
    await ends(0, apply([settings('theirs')], '--force'));
    await releases.untilGone('deployments', 'web');
  },
);
