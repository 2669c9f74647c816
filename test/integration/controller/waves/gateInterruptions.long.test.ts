import { expect, test } from 'vitest';
import { configMapIn, deploymentIn, type Fate, type Place, sourceOf } from '../../../support/wavedObjects.ts';
import { NAME, useReleases } from '../fixture.ts';

const releases = useReleases();

const GATED = { wave: 1, strategy: 'waitForHealthy' } as const;
const DEPLOYMENTS = '/apis/apps/v1';

const source = (fate: Fate, gate: Place = GATED): string =>
  sourceOf(deploymentIn({ wave: 0 }, 'store', fate), configMapIn(gate, 'front'));

async function held(gate: Place = GATED) {
  await releases.create({ source: { inline: source({ fail: 'unready' }, gate) }, healthAssessment: {} });
  return await releases.ready('WaitingForWaveHealth');
}

test('A controller that is killed while a wave waits continues with the same wave', async () => {
  const before = await held();
  await releases.restartController();
  await releases.healPod();
  const done = await releases.ready('Applied');
  expect(done.status?.waves?.[0]?.startedAt).toBe(before.status?.waves?.[0]?.startedAt);
});

test('The timeout of a wave continues while no controller is running', async () => {
  const gate: Place = { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '3s' };
  const before = await held(gate);
  await releases.restartController();
  const failed = await releases.ready('WaveFailed');
  expect(failed.status?.waves?.[0]?.startedAt).toBe(before.status?.waves?.[0]?.startedAt);
});

test('A restart of the controller does not change the status of a healthy Release', async () => {
  await releases.create({ source: { inline: source({}) }, healthAssessment: {} });
  const before = await releases.ready('Applied');
  await releases.restartController();
  await releases.patch({ spec: { interval: '20m' } });
  const after = await releases.ready('Applied');
  expect(after.status?.waves).toEqual(before.status?.waves);
  expect(after.status?.health).toEqual({ healthy: 2, progressing: 0, degraded: 0, unknown: 0 });
});

test('With wait: false, a waiting wave is applied', async () => {
  await held();
  await releases.patch({ spec: { healthAssessment: { wait: false } } });
  await releases.applied();
  expect(await releases.find('configmaps/front')).toBeDefined();
});

test('A Release whose wave waits can be deleted', async () => {
  await held();
  await releases.delete();
  await releases.untilGone('release', NAME);
  expect(await releases.find('deployments/store', DEPLOYMENTS)).toBeUndefined();
});

test('A suspended Release does not apply the next wave until it is resumed', async () => {
  await held();
  await releases.suspend();
  await releases.healPod();
  await releases.cluster.api.waitForNamed(
    `${DEPLOYMENTS}/namespaces/${releases.namespace}/deployments`,
    'store',
    (object) => ((object['status'] as { readyReplicas?: number }).readyReplicas ?? 0) > 0,
  );
  expect(await releases.find('configmaps/front')).toBeUndefined();
  await releases.patch({ spec: { suspend: false } });
  await releases.ready('Applied');
});

test('An object that is deleted while its wave is waited for is created again', async () => {
  await held();
  const before = await releases.find('deployments/store', DEPLOYMENTS);
  await releases.cluster.kubectl('delete', 'deployment', 'store', '-n', releases.namespace);
  const back = await releases.cluster.api.waitForNamed(
    `${DEPLOYMENTS}/namespaces/${releases.namespace}/deployments`,
    'store',
    ({ metadata }) => metadata.uid !== before?.metadata.uid,
  );
  expect(back.metadata.uid).not.toBe(before?.metadata.uid);
});

test('While a wave waits, a new render is applied at once', async () => {
  await held();
  await releases.inline(source({}));
  await releases.ready('Applied');
});
