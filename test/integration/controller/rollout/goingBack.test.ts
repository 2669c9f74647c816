import { expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, documents, rolloutIs, useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

test('A pin keeps a CRD that has stored a new version, names it, and restores and prunes the rest', async () => {
  const group = `${releases.namespace}.example.com`;
  const crd = (...names: string[]) => {
    const schema = { openAPIV3Schema: { type: 'object' } };
    const versions = names.map((name) => ({ name, served: true, storage: name === names.at(-1), schema }));
    const spec = { group, scope: 'Namespaced', names: { kind: 'Thing', plural: 'things' }, versions };
    return sourceOf({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `things.${group}` },
      spec,
    });
  };
  await releases.create({
    source: { inline: documents(crd('v1'), configMapYaml('old')) },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  await releases.inline(documents(crd('v1', 'v2'), configMapYaml('new')));
  await releases.ready('Applied');
  const diff = await convoy(['release', 'diff', 'app', '--to', '1', '-n', releases.namespace]);
  expect([diff.code, diff.stdout]).toEqual([1, expect.stringContaining('it stays as it is')]);
  await releases.patch({ spec: { pin: { history: 1 } } });
  expect(readyMessage(await releases.ready('Pinned'))).toContain(`things.${group}: it stays as it is`);
  expect((await releases.listed()).sort()).toEqual(['old', `things.${group}`]);
  await releases.deleteAndWait();
});

test('With prune.after: Healthy, a renamed Deployment stays until the new one is healthy', async () => {
  const syncPolicy = { prune: { orphaned: true, after: 'Healthy' as const } };
  await releases.create({
    source: { inline: sourceOf(deploymentIn({ wave: 0 }, 'old')) },
    healthAssessment: {},
    syncPolicy,
  });
  await releases.ready('Applied');
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'new', { fail: 'unready' })));
  await releases.until(({ status }) => status?.history?.length === 2);
  expect((await releases.listed()).sort()).toEqual(['new', 'old']);
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'new')));
  await releases.ready('Applied');
  expect(await releases.listed()).toEqual(['new']);
});

test('A rollback keeps the ConfigMaps of the failed version until the pods are back', async () => {
  const web = (fate = {}) => sourceOf(deploymentIn({ wave: 0 }, 'web', fate));
  const { cluster, namespace } = releases;
  const pause = (paused: boolean) =>
    cluster.api.must('PATCH', `/apis/apps/v1/namespaces/${namespace}/deployments/web`, { spec: { paused } });
  await releases.create({
    source: { inline: web() },
    healthAssessment: { deadline: '5m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.until(rolloutIs('Succeeded'));
  const broken = sourceOf(deploymentIn({ wave: 0 }, 'broken', { fail: 'unready' }));
  await releases.inline(documents(web({ delay: '0s' }), broken, configMapYaml('new')));
  await releases.until(({ status }) => status?.history?.length === 2);
  await pause(true);
  await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
  await releases.until(rolloutIs('RolledBack'));
  await expect.poll(async () => (await releases.listed()).sort()).toEqual(['new', 'web']);
  await pause(false);
  await expect.poll(() => releases.listed()).toEqual(['web']);
});

test('With postSync: FailRollout, a version whose smoke test fails is rolled back and never counts as healthy', async () => {
  await releases.create({
    source: { inline: configMapYaml('old') },
    healthAssessment: { deadline: '5m' },
    failurePolicy: { rollback: 'OnReleaseFailure', postSync: 'FailRollout' },
    lifecycleHooks: { postSync: [hook('smoke')] },
  });
  const good = (await releases.until(rolloutIs('Succeeded'))).status?.lastHealthy;
  const { job, ...smoke } = hook('smoke');
  const template = {
    ...(job['template'] as object),
    metadata: { annotations: { 'convoy.kumodo.io/test-fail': 'exit' } },
  };
  const lifecycleHooks = { postSync: [{ ...smoke, job: { ...job, backoffLimit: 0, template } }] };
  await releases.patch({ spec: { source: { inline: configMapYaml('new') }, lifecycleHooks } });
  const { status } = await releases.ready('RolledBack');
  expect(status?.rollout?.message).toMatch(/^a postSync hook failed; rolled back/);
  expect([good?.renderRef, status?.lastHealthy]).toEqual([status?.lastSuccessful?.renderRef, good]);
});

test('RollbackReady names an object that could not go back', async () => {
  const map = (value: string, isImmutable = false) =>
    sourceOf({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'a' },
      data: { value },
      immutable: isImmutable,
    });
  const failurePolicy = { rollback: 'OnReleaseFailure' as const };
  await releases.create({
    source: { inline: map('1') },
    healthAssessment: { deadline: '5m' },
    failurePolicy,
  });
  await releases.ready('Applied');
  await releases.inline(map('2'));
  expect(condition(await releases.ready('Applied'), 'RollbackReady')?.status).toBe('True');
  await releases.inline(map('3', true));
  expect(condition(await releases.ready('Applied'), 'RollbackReady')?.message).toMatch(
    /data is not judged\nConfigMap a .*immutable/,
  );
});

test('RollbackReady names an object that another Release has taken over', async () => {
  await releases.create({
    source: { inline: documents(configMapYaml('a'), configMapYaml('moved')) },
    healthAssessment: { deadline: '5m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  await releases.suspend();
  const annotations = { 'convoy.kumodo.io/adoption-policy': 'Always' };
  const taken = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'moved', annotations } };
  await releases.create({ source: { inline: sourceOf(taken) } }, { name: 'other' });
  await releases.ready('Applied', 'other');
  await releases.patch({ spec: { suspend: false, source: { inline: configMapYaml('a') } } });
  const ready = condition(await releases.ready('Applied'), 'RollbackReady');
  expect(ready?.status).toBe('False');
  expect(ready?.message).toMatch(/\nConfigMap moved .* belongs to the Release other/);
});
