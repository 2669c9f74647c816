import { expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import {
  hook,
  hookNamed,
  hookStates,
  hookYaml,
  jobNamed,
  jobs,
  podsOf,
  untilHook,
  untilJobExists,
} from '../hookObjects.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const HOLD = 'example.com/hold';
const JOBS = () => `/apis/batch/v1/namespaces/${releases.namespace}/jobs`;

async function removeFinalizer(job: string): Promise<void> {
  await releases.cluster.api.must('PATCH', `${JOBS()}/${job}`, { metadata: { finalizers: null } });
}

test('A Job with a TTL of 0 counts by its result, and is deleted afterwards', async () => {
  await releases.create({
    source: { inline: configMapYaml('web') },
    lifecycleHooks: { preSync: [hook('migrate', {}, { spec: { ttlSecondsAfterFinished: 0 } })] },
  });
  const done = await releases.ready('Applied');
  expect(hookStates(done)).toEqual(['preSync migrate Succeeded']);
  await releases.untilGone('job', hookNamed(done, 'migrate').job ?? '');

  await releases.patch({ metadata: { annotations: { touched: 'yes' } } });
  await releases.patchConfigMap('web', { data: { key: 'edited' } });
  await releases.cluster.api.waitForNamed(
    `/api/v1/namespaces/${releases.namespace}/configmaps`,
    'web',
    (object) => JSON.stringify(object['data']) === '{"key":"value"}',
  );
  expect(hookStates(await releases.get())).toEqual(['preSync migrate Succeeded']);
  expect(await jobs(releases)).toEqual([]);
});

test('A Job that gets a TTL of 0 from another user counts by its result', async () => {
  await releases.create({
    source: { inline: configMapYaml('web') },
    lifecycleHooks: { preSync: [hook('migrate', { delay: '2s' })] },
  });
  const { job = '' } = hookNamed(await untilJobExists(releases, 'migrate'), 'migrate');
  await releases.cluster.api.must('PATCH', `${JOBS()}/${job}`, { spec: { ttlSecondsAfterFinished: 0 } });
  expect(hookStates(await releases.ready('Applied'))).toEqual(['preSync migrate Succeeded']);
  await releases.untilGone('job', job);
});

test('A hook whose Job is deleted by another user fails, and a finalizer on the Job is reported but blocks nothing', async () => {
  const held = hookYaml('migrate', 'preSync', { delay: '10m', finalizers: [HOLD] });
  await releases.create({ source: { inline: documents(configMapYaml('web'), held) } });
  const running = await untilJobExists(releases, 'migrate');
  const { job = '' } = hookNamed(running, 'migrate');
  const { metadata } = await jobNamed(releases, job);
  expect(metadata['finalizers']).toEqual([HOLD]);
  await releases.cluster.kubectl('delete', 'job', job, '-n', releases.namespace, '--wait=false');
  const failed = await releases.ready('HookFailed');
  expect(hookNamed(failed, 'migrate').message).toBe(
    `its Job was deleted before it finished, and its deletion is blocked by the finalizer ${HOLD}`,
  );
  expect(readyMessage(failed)).toContain(HOLD);

  await releases.inline(configMapYaml('web'));
  await releases.ready('Applied');
  expect(await releases.event('Warning', 'HookHeld', `held by the finalizer ${HOLD}`)).toBeDefined();
  expect((await jobs(releases)).map(({ metadata: { name } }) => name)).toEqual([job]);
  await removeFinalizer(job);
});

test('A finalizer on a Job that has finished does not delay the sync', async () => {
  const held = hookYaml('migrate', 'preSync', { finalizers: [HOLD] });
  await releases.create({ source: { inline: documents(configMapYaml('web'), held) } });
  const { job = '' } = hookNamed(await releases.ready('Applied'), 'migrate');
  await releases.inline(configMapYaml('web'));
  expect((await releases.ready('Applied')).status?.hooks).toBeUndefined();
  expect((await jobNamed(releases, job)).metadata['deletionTimestamp']).toBeDefined();
  await removeFinalizer(job);
});

test('A forced sync replaces a render whose hook is still running, after the pods of that hook are gone', async () => {
  await releases.create({
    source: { inline: configMapYaml('second') },
    lifecycleHooks: { preSync: [hook('migrate', { delay: '10m' })] },
  });
  const second = await untilJobExists(releases, 'migrate');
  const { job = '' } = hookNamed(second, 'migrate');
  await releases.cluster.api.waitFor(
    `/api/v1/namespaces/${releases.namespace}/pods`,
    ({ status }) => (status as { phase?: string }).phase === 'Running',
  );
  await releases.patch({
    spec: {
      source: { inline: configMapYaml('third') },
      lifecycleHooks: { preSync: [hook('migrate', { delay: '1s' })] },
    },
  });
  await releases.requestSync('now', { force: true });
  const third = await releases.until(({ status }) => {
    const next = status?.hooks?.[0];
    return next?.uid !== undefined && next.job !== job;
  });
  expect(third.status?.hookSync?.renderRef).not.toBe(second.status?.hookSync?.renderRef);
  expect(await podsOf(releases, job)).toEqual([]);
  await releases.ready('Applied');
  expect((await jobs(releases)).map(({ metadata: { name } }) => name)).not.toContain(job);
  expect(await releases.find('configmaps/second')).toBeUndefined();
  expect(await releases.event('Normal', 'HookEnded', 'preSync hook migrate was stopped')).toBeDefined();
});

test('A failed wave runs the syncFailed hooks once', async () => {
  const gate = { strategy: 'waitForHealthyWithTimeout' as const, timeout: '1s' };
  await releases.create({
    source: {
      inline: sourceOf(
        deploymentIn({ wave: 0 }, 'store', { fail: 'crash' }),
        configMapIn({ wave: 1, ...gate }, 'front'),
      ),
    },
    healthAssessment: {},
    lifecycleHooks: { postSync: [hook('tell')], syncFailed: [hook('alarm')] },
  });
  await untilHook(releases, 'alarm', 'Succeeded');
  const failed = await releases.ready('WaveFailed');
  expect(hookStates(failed)).toEqual(['postSync tell Pending', 'syncFailed alarm Succeeded']);
  await releases.patch({ metadata: { annotations: { touched: 'yes' } }, spec: { interval: '9m' } });
  await releases.ready('WaveFailed');
  expect(await jobs(releases)).toHaveLength(1);
});

test('A rollback runs no hooks', async () => {
  await releases.create({
    source: { inline: sourceOf(deploymentIn({ wave: 0 }, 'store', {})) },
    healthAssessment: { deadline: '5s' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    lifecycleHooks: { preSync: [hook('migrate')], syncFailed: [hook('alarm')] },
  });
  const first = await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'store', { fail: 'crash' })));
  const back = await releases.ready('RolledBack');
  expect(back.status?.hookSync?.renderRef).not.toBe(first.status?.hookSync?.renderRef);
  expect(hookStates(back)).toEqual(['preSync migrate Succeeded', 'syncFailed alarm Skipped']);
  expect((await jobs(releases)).map(({ metadata: { name } }) => name)).toEqual([
    hookNamed(back, 'migrate').job,
  ]);
});

test('A running hook is stopped and reported when its render is rolled back', LONG_ONLY, async () => {
  const spec = {
    healthAssessment: { deadline: '5s' },
    failurePolicy: { rollback: 'OnReleaseFailure' as const },
  };
  await releases.create({ source: { inline: sourceOf(deploymentIn({ wave: 0 }, 'store', {})) }, ...spec });
  await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
  await releases.patch({
    spec: {
      source: { inline: sourceOf(deploymentIn({ wave: 0 }, 'store', { fail: 'crash' })) },
      lifecycleHooks: {
        postSync: [hook('smoke', { delay: '10m' })],
        postSyncAfter: 'Applied',
        syncFailed: [hook('alarm')],
      },
    },
  });
  const { job = '' } = hookNamed(await untilJobExists(releases, 'smoke'), 'smoke');
  const back = await releases.ready('RolledBack');
  expect(hookStates(back)).toEqual(['postSync smoke Skipped', 'syncFailed alarm Skipped']);
  expect(hookNamed(back, 'smoke').message).toBe('the render was rolled back');
  await releases.untilGone('job', job);
});

test('A deleted Release deletes its hooks, also in another namespace', async () => {
  const elsewhere = `${releases.namespace}-jobs`;
  await releases.cluster.api.must('POST', '/api/v1/namespaces', { metadata: { name: elsewhere } });
  await releases.create({
    source: { inline: configMapYaml('web') },
    targetNamespace: elsewhere,
    lifecycleHooks: { preSync: [hook('migrate', { delay: '10m' })] },
  });
  const running = await untilJobExists(releases, 'migrate');
  expect(condition(running, 'Applied')).toMatchObject({ reason: 'WaitingForHook' });
  await releases.deleteAndWait();
  const { job = '' } = hookNamed(running, 'migrate');
  await releases.cluster.kubectl('wait', '--for=delete', '-n', elsewhere, `job/${job}`);
  await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${elsewhere}`);
});

/** Its data is immutable: the API server answers 422. */
const fixed = (value: string): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'fixed', annotations: { 'convoy.kumodo.io/sync-wave': '3' } },
  immutable: true,
  data: { value },
});

/** Applies a render that is superseded while its hook waits for an image. */
async function hookRuns(inline: string): Promise<void> {
  await releases.patch({
    spec: { source: { inline }, lifecycleHooks: { preSync: [hook('migrate', { fail: 'image-pull' })] } },
  });
  await untilJobExists(releases, 'migrate');
}

test('A new render that arrives while a hook of the previous one is running still gets a dry run', async () => {
  await releases.create({ source: { inline: sourceOf(fixed('one')) } });
  await releases.ready('Applied');
  await hookRuns(sourceOf(fixed('one'), configMapIn({ wave: 0 }, 'second')));
  const inline = sourceOf(configMapIn({ wave: 0 }, 'third'), fixed('two'));
  await releases.patch({ spec: { source: { inline }, lifecycleHooks: null } });
  await releases.ready('DryRunFailed');
  expect(await releases.find('configmaps/third')).toBeUndefined();
});

test('A new render that arrives while a hook of the previous one is running still respects the adoption policy', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  await releases.createConfigMap('theirs', { data: { key: 'theirs' } });
  await hookRuns(sourceOf(configMapIn({ wave: 0 }, 'second')));
  const never = 'theirs, annotations: {convoy.kumodo.io/adoption-policy: Never}';
  const inline = configMapYaml(never, { key: 'mine' });
  await releases.patch({ spec: { source: { inline }, lifecycleHooks: null } });
  await releases.ready('OwnershipConflict');
  expect(await releases.dataOf('theirs')).toEqual({ key: 'theirs' });
});

test('A temporary error starts no syncFailed hook, and the sync is retried', async () => {
  const { api } = releases.cluster;
  const webhooks = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  const name = `down-${releases.namespace}`;
  await releases.create({
    source: { inline: configMapYaml('web') },
    lifecycleHooks: { preSync: [hook('migrate', { delay: '3s' })], syncFailed: [hook('restore')] },
  });
  await untilJobExists(releases, 'migrate');
  await api.must('POST', webhooks, {
    metadata: { name },
    webhooks: [
      {
        name: 'down.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        failurePolicy: 'Fail',
        timeoutSeconds: 1,
        clientConfig: { url: 'https://127.0.0.1:1/' },
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': releases.namespace } },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['*'] }],
      },
    ],
  });
  try {
    const refused = await releases.ready('Retrying');
    expect(readyMessage(refused)).toContain('failed calling webhook "down.example.com"');
    expect(readyMessage(refused)).toContain('Convoy retries automatically');
  } finally {
    await api.must('DELETE', `${webhooks}/${name}`);
  }
  const done = await releases.ready('Applied');
  expect(hookStates(done)).toEqual(['preSync migrate Succeeded', 'syncFailed restore Skipped']);
  expect((await jobs(releases)).map(({ metadata }) => metadata.name)).toEqual([
    hookNamed(done, 'migrate').job,
  ]);
});
