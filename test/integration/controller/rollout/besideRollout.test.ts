// What a rollout must leave alone, and what must not count against it.
import { expect, test } from 'vitest';
import { conditionOf, timestamp } from '../../../../engine/status/conditions.ts';
import { releasesPath } from '../../../support/releases.ts';
import { claimOf, configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, rolloutIs, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const web = (fate?: Fate) => deploymentIn({ wave: 0 }, 'web', fate);
const rollingBack = (deadline: string) =>
  ({
    healthAssessment: { deadline },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    syncPolicy: { prune: { orphaned: true } },
  }) as const;

test('A rollback leaves a claim that the failed version has adopted, and one that it has created waits', async () => {
  const claims = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
  const byHand = await releases.cluster.api.must('POST', claims, claimOf('by-hand'));
  await releases.create({ source: { inline: sourceOf(web(), claimOf('dropped')) }, ...rollingBack('10m') });
  await releases.ready('Applied');
  const { uid } = (await releases.findAt(`${claims}/dropped`))?.metadata ?? {};
  // Times of creation have whole seconds, so only from the next one on is the claim older than a new version.
  await expect.poll(() => timestamp(new Date())).not.toBe(byHand.metadata.creationTimestamp);

  const inline = sourceOf(web({ fail: 'unready' }), claimOf('by-hand'), claimOf('new'));
  await releases.patch({ spec: { source: { inline }, healthAssessment: { deadline: '2s' } } });
  await releases.ready('RolledBack');

  await releases.event('Warning', 'LeftBehind', 'by-hand');
  await releases.untilPruneWaits('PersistentVolumeClaim new');
  expect((await releases.findAt(`${claims}/by-hand`))?.metadata.uid).toBe(byHand.metadata.uid);
  expect((await releases.findAt(`${claims}/dropped`))?.metadata.uid).toBe(uid);
});

test.each([
  ['in the second in which a version began may be its own, so a rollback deletes it', 0, false],
  ['a second before a version began is kept by its rollback', 1000, true],
])('An unrecorded object that was created %s', LONG_ONLY, async (_, laterMs: number, isKept) => {
  const later = { wave: 1, strategy: 'waitForHealthy' } as const;
  await releases.create({ source: { inline: sourceOf(web()) }, ...rollingBack('10m') });
  await releases.ready('Applied');
  const added = [configMapIn(later, 'unrecorded'), deploymentIn(later, 'second', { fail: 'unready' })];
  await releases.inline(sourceOf(web({ fail: 'unready' }), ...added));
  await releases.ready('WaitingForWaveHealth');
  await releases.controller.stop();
  await releases.createConfigMap('unrecorded', { data: {} });
  const created = (await releases.find('configmaps/unrecorded'))?.metadata.creationTimestamp;
  const attempt = { startedAt: timestamp(new Date(Date.parse(String(created)) + laterMs)) };
  const path = `${releasesPath(releases.namespace)}/app/status`;
  await releases.cluster.api.must('PATCH', path, { status: { attempt } });
  await releases.healPod();
  await releases.startController();
  await expect.poll(() => releases.find('deployments/second', '/apis/apps/v1')).toBeDefined();

  await releases.patch({ spec: { healthAssessment: { deadline: '2s' } } });

  await releases.ready('RolledBack');
  await expect.poll(() => releases.find('deployments/second', '/apis/apps/v1')).toBeUndefined();
  expect((await releases.find('configmaps/unrecorded')) !== undefined).toBe(isKept);
});

test.each([
  ['DryRunFailed', sourceOf({ ...configMapIn({ wave: 0 }, 'mistyped'), dta: {} })],
  ['RenderFailed', 'no: {yaml'],
])('Healthy follows the running version while a new one has %s', async (reason, text) => {
  await releases.createConfigMap('repository', { data: { 'app.yaml': sourceOf(web()) } });
  await releases.create({ source: { configMap: { name: 'repository' } }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.patchConfigMap('repository', { data: { 'app.yaml': text } });
  await releases.ready(reason);

  await releases.cluster.api.must('DELETE', `/apis/apps/v1/namespaces/${releases.namespace}/deployments/web`);

  const after = await releases.until((release) => condition(release, 'Healthy')?.status !== 'True');
  expect(after.status?.health?.healthy).toBe(0);
  expect(condition(after, 'Ready')?.reason).toBe(reason);
});

test('The health of the running version does not count for a spec that is rejected', async () => {
  await releases.create({ source: { inline: sourceOf(web()) }, healthAssessment: {} });
  const { metadata } = await releases.ready('Applied');
  await releases.inline(sourceOf(web(), { ...configMapIn({ wave: 0 }, 'mistyped'), dta: {} }));
  const { status } = await releases.ready('DryRunFailed');
  expect(conditionOf(status?.conditions, 'Healthy')).toMatchObject({
    status: 'True',
    observedGeneration: metadata.generation,
  });
});

test('A suspension between two waves does not use up the deadline', async () => {
  const second = deploymentIn({ wave: 1, strategy: 'waitForHealthy' }, 'second');
  await releases.create({
    source: { inline: sourceOf(web({ fail: 'unready' }), second) },
    ...rollingBack('10m'),
  });
  const before = await releases.ready('WaitingForWaveHealth');
  await releases.suspend();
  await releases.healPod();
  await expect
    .poll(async () => (await releases.find('deployments/web', '/apis/apps/v1'))?.['status'])
    .toMatchObject({ availableReplicas: 1 });

  await releases.patch({ spec: { suspend: false } });

  const { status } = await releases.until(rolloutIs('Succeeded'));
  expect(Date.parse(status?.rollout?.startedAt ?? '')).toBeGreaterThan(
    Date.parse(before.status?.rollout?.startedAt ?? ''),
  );
});

test('The wait for a cluster wave does not use up the deadline', LONG_ONLY, async () => {
  const database = (fate?: Fate) => ({ inline: sourceOf(deploymentIn({ wave: 0 }, 'database', fate)) });
  await releases.create(
    { source: database({ fail: 'unready' }), healthAssessment: {} },
    { name: 'database' },
  );
  await releases.ready('Progressing', 'database');
  await releases.create({
    source: { inline: sourceOf(web({ delay: '1s' })) },
    ...rollingBack('1m'),
    syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } },
  });
  await releases.ready('WaitingForClusterWave');
  await releases.controller.stop();
  const rollout = { startedAt: timestamp(new Date(Date.now() - 120_000)) };
  const path = `${releasesPath(releases.namespace)}/app/status`;
  await releases.cluster.api.must('PATCH', path, { status: { rollout } });
  await releases.startController();

  await releases.healPod();

  const { status } = await releases.until((release) => release.status?.rollout?.state !== 'Progressing');
  expect(status?.rollout?.state).toBe('Succeeded');
});

test(
  'A wave that begins after an outage of the controller gets a deadline of its own',
  LONG_ONLY,
  async () => {
    const second = (fate?: Fate) => deploymentIn({ wave: 1, strategy: 'waitForHealthy' }, 'second', fate);
    await releases.create({ source: { inline: sourceOf(web(), second()) }, ...rollingBack('10m') });
    await releases.ready('Applied');
    await releases.inline(sourceOf(web({ fail: 'unready' }), second({ delay: '1s' })));
    const { status } = await releases.ready('WaitingForWaveHealth');
    await releases.controller.stop();
    await releases.patch({ spec: { healthAssessment: { deadline: '1m' } } });
    const rollout = { startedAt: timestamp(new Date(Date.now() - 120_000)) };
    const path = `${releasesPath(releases.namespace)}/app/status`;
    await releases.cluster.api.must('PATCH', path, { status: { rollout } });
    await releases.healPod();
    await expect
      .poll(async () => (await releases.find('deployments/web', '/apis/apps/v1'))?.['status'])
      .toMatchObject({ replicas: 1, updatedReplicas: 1, availableReplicas: 1 });

    await releases.startController();

    const after = await releases.until((release) => release.status?.rollout?.state !== 'Progressing');
    expect(after.status?.rollout).toMatchObject({
      state: 'Succeeded',
      renderRef: status?.rollout?.renderRef,
    });
  },
);

test('A removed volume waits, during the rollout and after it', async () => {
  const name = `${releases.namespace}-data`;
  // Without a class of its own, the claim of another test could bind it, and a volume in use is kept.
  const spec = {
    storageClassName: name,
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    hostPath: { path: '/data' },
  };
  const volume = { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec };
  await releases.create({ source: { inline: sourceOf(web(), volume) }, ...rollingBack('10m') });
  await releases.ready('Applied');
  await releases.inline(sourceOf(web({ fail: 'unready' })));
  await releases.until((release) => release.status?.history?.length === 2);
  const found = () => releases.findAt(`/api/v1/persistentvolumes/${name}`);
  expect((await found())?.metadata).toSatisfy((metadata: object) => !('deletionTimestamp' in metadata));

  await releases.healPod();
  await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
  await releases.untilPruneWaits(`PersistentVolume ${name}`);
});

const database = (app: string, more: object = {}) => {
  const { spec } = deploymentIn({ wave: 0 }, app) as { spec: object };
  const metadata = { name: 'db', annotations: { 'convoy.kumodo.io/update-policy': 'Recreate' } };
  return sourceOf({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata,
    spec: { ...spec, serviceName: 'db', ...more },
  });
};

test('A StatefulSet that is recreated with another selector gets new pods', async () => {
  await releases.create({ source: { inline: database('old') }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.inline(database('new'));
  await releases.ready('Applied');
  expect((await releases.find('pods/db-0'))?.metadata.labels).toMatchObject({ app: 'new' });
});

test('It is not recreated if its claims would go with its pods', async () => {
  const deleting = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
  await releases.create({ source: { inline: database('old', deleting) }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.inline(database('new', deleting));
  expect(condition(await releases.ready('DryRunFailed'), 'Ready')?.message).toContain('whenDeleted: Retain');
});
