import { beforeAll, expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import { useAuditedCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { configMapYaml, releasesPath } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, NAME, Releases } from '../fixture.ts';

const cluster = useAuditedCluster();
const USER = 'convoy-with-few-rights';
/** The number of concurrent reconciles. */
const WORKERS = 8;

const releases = new Releases(cluster, useNamespace(cluster));

async function grant(name: string, rules: object[]): Promise<void> {
  const rbac = '/apis/rbac.authorization.k8s.io/v1';
  await cluster.api.must('POST', `${rbac}/clusterroles`, { metadata: { name }, rules });
  await cluster.api.must('POST', `${rbac}/clusterrolebindings`, {
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
    subjects: [{ kind: 'User', name: USER, apiGroup: 'rbac.authorization.k8s.io' }],
  });
}

const start = async (): Promise<ControllerProcess> =>
  await ControllerProcess.start(await cluster.kubeconfigFor(USER), ['--act-as-controller']);

beforeAll(async () => {
  await grant(USER, [
    { apiGroups: ['core.convoy.kumodo.io'], resources: ['*'], verbs: ['*'] },
    { apiGroups: ['events.k8s.io'], resources: ['events'], verbs: ['create', 'patch'] },
    { apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'patch', 'create'] },
  ]);
});

test('Releases whose source cannot be watched report this, do not delay others, and recover when the permission is granted', async () => {
  const controller = await start();
  const names = Array.from({ length: WORKERS }, (_, index) => `bound-${index}`);
  await releases.createConfigMap('source', { data: { 'web.yaml': configMapYaml('web') } });
  for (const name of names) await releases.create({ source: { configMap: { name: 'source' } } }, { name });
  for (const name of names) {
    const release = await releases.ready('SourceFailed', name);
    expect(condition(release, 'Ready')?.message).toContain('cannot list resource "configmaps"');
  }

  await releases.create({ source: { inline: configMapYaml('inline') } }, { name: 'free' });
  await releases.ready('Applied', 'free');

  await grant(`${USER}-watch`, [{ apiGroups: [''], resources: ['configmaps'], verbs: ['list', 'watch'] }]);
  // All of them contain the same object, so only the first one gets it.
  await releases.cluster.api.waitFor(releasesPath(releases.namespace), (object) => {
    const ready = condition(object as unknown as Release, 'Ready');
    return names.includes(object.metadata.name) && ready?.reason === 'Applied';
  });
  expect(await controller.stop()).toBe(0);
});

test('Releases whose Cluster cannot be read report this, and do not delay others', async () => {
  const clusters = `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`;
  const spec = { kubeconfig: { secretRef: { name: 'prod' } } };
  await cluster.api.must('POST', clusters, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'prod' },
    spec,
  });
  const names = Array.from({ length: WORKERS }, (_, index) => `remote-${index}`);
  const remote = { source: { inline: configMapYaml('web') }, clusterRef: { name: 'prod' } };
  for (const name of names) await releases.create(remote, { name });

  const controller = await start();
  for (const name of names) {
    const release = await releases.ready('ClusterUnavailable', name);
    expect(condition(release, 'Ready')?.message).toContain('cannot get resource "secrets"');
  }
  await releases.create({ source: { inline: configMapYaml('inline') } }, { name: 'free' });
  await releases.ready('Applied', 'free');
  expect(await controller.stop()).toBe(0);
});

test('A deletion without the required permission reports this, and continues when it is granted', async () => {
  const controller = await start();
  const account = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n';
  const mayApply = [{ apiGroups: [''], resources: ['serviceaccounts'], verbs: ['patch', 'create'] }];
  await grant(`${USER}-apply`, mayApply);
  await releases.create({ source: { inline: account } });
  await releases.ready('Applied');

  await cluster.api.must('DELETE', `${releasesPath(releases.namespace)}/${NAME}`);
  const held = await releases.ready('Deleting');
  expect(condition(held, 'Ready')?.message).toContain('cannot get resource "serviceaccounts"');

  const mayDelete = [{ apiGroups: [''], resources: ['serviceaccounts'], verbs: ['get', 'watch', 'delete'] }];
  await grant(`${USER}-delete`, mayDelete);
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  expect(await controller.stop()).toBe(0);
});

test('Objects that cannot be watched are assessed again, also if no wave waits for them', async () => {
  const controller = await start();
  await grant(`${USER}-unwatched`, [
    { apiGroups: ['apps'], resources: ['deployments'], verbs: ['get', 'patch', 'create'] },
    // A render that cannot be stored is tried again, which would also assess the objects.
    { apiGroups: [''], resources: ['secrets'], verbs: ['*'] },
  ]);
  const inline = sourceOf(deploymentIn({ wave: 0 }, 'store', { delay: '3s' }));
  await releases.create({ source: { inline }, healthAssessment: {} });
  await releases.ready('Applied');
  expect(await controller.stop()).toBe(0);
});

test('Assessing an object that cannot be watched applies nothing', async () => {
  const controller = await start();
  await grant(`${USER}-services`, [
    { apiGroups: [''], resources: ['services'], verbs: ['get', 'patch', 'create'] },
    { apiGroups: [''], resources: ['secrets'], verbs: ['*'] },
  ]);
  const spec = { type: 'LoadBalancer', ports: [{ port: 80 }] };
  const inline = sourceOf({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'no-address' }, spec });
  await releases.create({ source: { inline }, healthAssessment: {} });
  await releases.ready('Progressing');
  const tail = await cluster.audit.tail();
  const verbs: string[] = [];
  const requests = async () => {
    for (const { stage, user, verb, objectRef } of await tail.read())
      if (stage === 'RequestReceived' && user.username === USER && objectRef?.name === 'no-address')
        verbs.push(verb);
    return verbs.slice(-2);
  };
  await expect.poll(requests).toEqual(['get', 'get']);
  expect(await controller.stop()).toBe(0);
});

test('A Job that cannot be watched and is removed does not run again', async () => {
  const controller = await start();
  await grant(`${USER}-jobs`, [
    { apiGroups: ['batch'], resources: ['jobs'], verbs: ['get', 'patch', 'create'] },
    { apiGroups: [''], resources: ['secrets'], verbs: ['*'] },
  ]);
  const { spec } = deploymentIn({ wave: 0 }, 'once', { fail: 'image-pull' }) as {
    spec: { template: { spec: object } };
  };
  const template = { ...spec.template, spec: { ...spec.template.spec, restartPolicy: 'Never' } };
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'once' }, spec: { template } };
  await releases.create({ source: { inline: sourceOf(job) }, healthAssessment: {} });
  await releases.ready('Progressing');
  const path = `/apis/batch/v1/namespaces/${releases.namespace}/jobs/once`;
  await expect.poll(() => releases.findAt(path)).toBeDefined();
  await cluster.api.must('DELETE', `${path}?propagationPolicy=Background`);
  await releases.ready('AssessmentUnknown');
  expect(await releases.findAt(path)).toBeUndefined();
  expect(await controller.stop()).toBe(0);
});

test('A wave whose objects cannot be watched is polled, and the next wave is applied when it is healthy', async () => {
  const controller = await start();
  await grant(`${USER}-deployments`, [
    { apiGroups: ['apps'], resources: ['deployments'], verbs: ['patch', 'create'] },
  ]);
  const source = sourceOf(
    deploymentIn({ wave: 0 }, 'store', { delay: '2s' }),
    configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'front'),
  );
  await releases.create({ source: { inline: source }, healthAssessment: {} });
  await releases.ready('WaitingForWaveHealth');
  await releases.ready('Applied');
  expect(await controller.stop()).toBe(0);
});
