import { expect, test } from 'vitest';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { configMapIn, deploymentIn, type Fate, type Place, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';

const releases = useReleases();

const PRUNE = { prune: { orphaned: true } };
const GATED: Place = { wave: 2, strategy: 'waitForHealthy' };
const BOUNDED: Place = { wave: 2, strategy: 'waitForHealthyWithTimeout', timeout: '2s' };

/** A ConfigMap with a hash in its name, like those of kustomize, and a Deployment that uses it. */
function version(hash: string, fate: Fate = {}, after: Place = { wave: 2 }): string {
  const deployment = deploymentIn({ wave: 1 }, 'web', fate) as {
    spec: { template: { spec: { containers: object[] } } };
  };
  const { spec } = deployment.spec.template;
  const [main = {}] = spec.containers;
  spec.containers = [{ ...main, envFrom: [{ configMapRef: { name: `settings-${hash}` } }] }];
  return sourceOf(
    configMapIn({ wave: 0 }, `settings-${hash}`),
    deployment,
    configMapIn(after, `after-${hash}`),
  );
}

const listed = async (): Promise<string[]> => (await releases.listed()).sort();
const isThere = async (name: string): Promise<boolean> =>
  (await releases.find(`configmaps/${name}`)) !== undefined;

/** The Deployment at the time when a ConfigMap is deleted. */
async function deploymentAtDeletionOf(name: string): Promise<ApiObject | undefined> {
  await releases.cluster.api.waitForGone(`/api/v1/namespaces/${releases.namespace}/configmaps`, name);
  return await releases.find('deployments/web', '/apis/apps/v1');
}

/** The ConfigMap that the pod template of a Deployment uses. */
function readBy(deployment: ApiObject | undefined): string {
  return JSON.stringify(deployment?.['spec']).match(/settings-\w+/)?.[0] ?? '';
}

test('The previous ConfigMap is deleted after all of the new render is applied', async () => {
  await releases.create({ source: { inline: version('aaa') }, syncPolicy: PRUNE });
  await releases.ready('Applied');
  await releases.inline(version('bbb'));
  expect(readBy(await deploymentAtDeletionOf('settings-aaa'))).toBe('settings-bbb');
  await releases.ready('Applied');
  expect(await isThere('after-bbb')).toBe(true);
  expect(await listed()).toEqual(['after-bbb', 'settings-bbb', 'web']);
});

test('With a gated wave, the previous ConfigMap is deleted after the wave that uses the new one is healthy', async () => {
  await releases.create({
    source: { inline: version('aaa', {}, GATED) },
    healthAssessment: {},
    syncPolicy: PRUNE,
  });
  await releases.ready('Applied');
  await releases.inline(version('bbb', { fail: 'unready' }, GATED));
  const held = await releases.ready('WaitingForWaveHealth');
  expect(condition(held, 'Applied')).toMatchObject({ status: 'False' });
  for (const name of ['settings-aaa', 'settings-bbb', 'after-aaa']) expect(await isThere(name)).toBe(true);
  expect(await listed()).toContain('settings-aaa');
  await releases.healPod();
  const deployment = await deploymentAtDeletionOf('settings-aaa');
  expect(deployment?.['status']).toMatchObject({ updatedReplicas: 1, readyReplicas: 1, replicas: 1 });
  await releases.ready('Applied');
  expect(await listed()).toEqual(['after-bbb', 'settings-bbb', 'web']);
});

test('If the wave that uses the new ConfigMap never becomes healthy, the previous one is kept for the running pods', async () => {
  await releases.create({
    source: { inline: version('aaa', {}, GATED) },
    healthAssessment: {},
    syncPolicy: PRUNE,
  });
  await releases.ready('Applied');
  await releases.inline(version('bbb', { fail: 'unready' }, BOUNDED));
  await releases.ready('WaveFailed');
  for (const name of ['settings-aaa', 'after-aaa']) expect(await isThere(name)).toBe(true);
  expect(await listed()).toEqual(['after-aaa', 'after-bbb', 'settings-aaa', 'settings-bbb', 'web']);
  // The next version that works deletes both.
  await releases.inline(version('ccc', {}, GATED));
  await releases.ready('Applied');
  expect(await listed()).toEqual(['after-ccc', 'settings-ccc', 'web']);
});

test('After a rollback, the previous ConfigMap is still the same object', async () => {
  await releases.create({
    source: { inline: version('aaa', {}, GATED) },
    healthAssessment: { deadline: '1m' },
    failurePolicy: { rollback: 'OnWaveFailure' },
    syncPolicy: PRUNE,
  });
  await releases.until(({ status }) => status?.lastHealthy !== undefined);
  const old = await releases.find('configmaps/settings-aaa');
  await releases.inline(version('bbb', { fail: 'unready' }, BOUNDED));
  await releases.until(
    ({ status }) => status?.rollout?.state === 'RolledBack' && status.inventory?.entries === 3,
  );
  const now = await releases.find('configmaps/settings-aaa');
  expect(now?.metadata.uid).toBe(old?.metadata.uid);
  expect(readBy(await releases.find('deployments/web', '/apis/apps/v1'))).toBe('settings-aaa');
  expect(await listed()).toEqual(['after-aaa', 'settings-aaa', 'web']);
  expect(await isThere('settings-bbb')).toBe(false);
});

test('With a single wave, the previous ConfigMap is kept until no old pod needs it', async () => {
  const only = (hash: string, fate: Fate = {}): string =>
    version(hash, fate).split('---\n').slice(0, 2).join('---\n');
  await releases.create({ source: { inline: only('aaa') }, healthAssessment: {}, syncPolicy: PRUNE });
  await releases.ready('Applied');
  await releases.inline(only('bbb', { fail: 'unready' }));
  await releases.until((release) => condition(release, 'Healthy')?.reason === 'Progressing');
  expect(await isThere('settings-aaa')).toBe(true);
  await releases.healPod();
  const deployment = await deploymentAtDeletionOf('settings-aaa');
  expect(deployment?.['status']).toMatchObject({ updatedReplicas: 1, readyReplicas: 1, replicas: 1 });
});

test('A removed Secret waits only for the unhealthy workloads that may read it', async () => {
  const secret = (name: string) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name } });
  const reading = (name: string, secrets: string[], fate: Fate = {}) => {
    const deployment = deploymentIn({ wave: 0 }, name, fate) as { spec: { template: { spec: object } } };
    const envFrom = secrets.map((one) => ({ secretRef: { name: one } }));
    deployment.spec.template.spec = { containers: [{ name: 'main', image: 'main:1', envFrom }] };
    return deployment;
  };
  const all = ['cloud', 'old', 'shared', 'unnamed'].map(secret);
  const first = [reading('web', ['old', 'shared']), reading('backup', ['cloud', 'old', 'shared'])];
  await releases.create({ source: { inline: sourceOf(...all, ...first) }, syncPolicy: PRUNE });
  await releases.ready('Applied');
  // From here on, only the pod of the first version says that web reads `old`.
  await releases.inline(sourceOf(...all, reading('web', ['shared'], { fail: 'unready' }), ...first.slice(1)));
  await releases.applied();

  await releases.inline(sourceOf(reading('web', [], { fail: 'unready' }), reading('backup', [])));

  await releases.untilGone('secrets', 'cloud');
  // The inventory is written after the deletion.
  await expect.poll(listed).toEqual(['backup', 'old', 'shared', 'unnamed', 'web']);
});
