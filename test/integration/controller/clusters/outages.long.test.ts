// What Convoy knows of another cluster can be out of date, and two Clusters can lead to the same one.
import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { createNamespace, useControlPlane } from '../../../controlplane/fixture.ts';
import { readCredentials } from '../../../controlplane/kubeconfig.ts';
import { FaultyProxy } from '../../../support/faultyProxy.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';

const releases = useReleases(['--allow-loopback-clusters']);
const target = useControlPlane({ kwok: false });

async function addCluster(name: string, kubeconfig: string) {
  const { api } = releases.cluster;
  const data = { value: Buffer.from(kubeconfig).toString('base64') };
  await api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, { metadata: { name }, data });
  const spec = { kubeconfig: { secretRef: { name } } };
  const body = { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name }, spec };
  await api.must('POST', `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`, body);
}

async function proxied() {
  const { url } = await readCredentials(target().kubeconfigPath);
  const proxy = await FaultyProxy.start(Number(new URL(url).port));
  onTestFinished(() => proxy.close());
  await addCluster('prod', await readFile(await proxy.kubeconfig(target().kubeconfigPath), 'utf8'));
  const namespace = await createNamespace(target().api);
  return { proxy, namespace, at: `/api/v1/namespaces/${namespace}` };
}

const configMap = (namespace: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'web', namespace },
});
const balancer = (namespace: string) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'front', namespace },
  spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
});
const HAS_ADDRESS = { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } };
const ON_PROD = { clusterRef: { name: 'prod' }, healthAssessment: {} };

async function cutOff(proxy: FaultyProxy) {
  proxy.refusing = true;
  proxy.cut();
  await releases.ready('ClusterUnavailable');
}

/** A change of its Secret makes the controller ask the cluster at once, while the watches still wait. */
async function reconnect(proxy: FaultyProxy) {
  proxy.refusing = false;
  const secret = `/api/v1/namespaces/${releases.namespace}/secrets/prod`;
  await releases.cluster.api.must('PATCH', secret, { metadata: { annotations: { seen: 'yes' } } });
}

test('A version that became healthy during an outage is not rolled back after it', async () => {
  const { proxy, namespace, at } = await proxied();
  await releases.create({
    ...ON_PROD,
    source: { inline: sourceOf(configMap(namespace)) },
    healthAssessment: { deadline: '10m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('Applied');
  await releases.inline(sourceOf(balancer(namespace)));
  const begun = await releases.until(({ status }) => status?.history?.length === 2);
  await cutOff(proxy);
  await target().api.must('PATCH', `${at}/services/front/status`, HAS_ADDRESS);
  await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
  await expect.poll(Date.now).toBeGreaterThan(Date.parse(begun.status?.rollout?.startedAt ?? '') + 1000);

  await reconnect(proxy);

  const { status } = await releases.until(({ status: now }) => now?.rollout?.state !== 'Progressing');
  expect(status?.rollout?.state).toBe('Succeeded');
});

test('An object that was deleted during an outage is back before the Release is ready again', async () => {
  const { proxy, namespace, at } = await proxied();
  await releases.create({ ...ON_PROD, source: { inline: sourceOf(configMap(namespace)) } });
  await releases.ready('Applied');
  await cutOff(proxy);
  await target().api.must('DELETE', `${at}/configmaps/web`);

  await reconnect(proxy);

  await releases.ready('Applied');
  expect((await target().api.request('GET', `${at}/configmaps/web`)).status).toBe(200);
});

test('A Release does not go on while the cluster of its dependency does not answer', async () => {
  const { proxy, namespace } = await proxied();
  await releases.create({ ...ON_PROD, source: { inline: sourceOf(configMap(namespace)) } });
  await releases.ready('Applied');
  await cutOff(proxy);

  const source = { inline: sourceOf(configMap(releases.namespace)) };
  await releases.create({ source, syncPolicy: { dependsOn: [{ name: 'app' }] } }, { name: 'next' });

  await releases.ready('WaitingForDependency', 'next');
  await reconnect(proxy);
  await releases.ready('Applied', 'next');
  expect(await releases.find('configmaps/web')).toBeDefined();
});

test('Health is unknown during an outage, and a higher wave does not go by what it was before', async () => {
  const { proxy, namespace, at } = await proxied();
  await releases.create({ ...ON_PROD, source: { inline: sourceOf(balancer(namespace)) } });
  await releases.until(({ status }) => status?.history?.length === 1);
  await target().api.must('PATCH', `${at}/services/front/status`, HAS_ADDRESS);
  await releases.ready('Applied');
  await cutOff(proxy);
  expect(condition(await releases.get(), 'Healthy')?.status).toBe('Unknown');
  await target().api.must('PATCH', `${at}/services/front/status`, {
    status: { loadBalancer: { ingress: null } },
  });
  const syncPolicy = { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } } as const;
  const source = { inline: sourceOf(configMap(namespace)) };
  await releases.create({ ...ON_PROD, source, syncPolicy }, { name: 'next' });
  await releases.ready('ClusterUnavailable', 'next');

  await reconnect(proxy);

  await releases.ready('WaitingForClusterWave', 'next');
  expect((await target().api.request('GET', `${at}/configmaps/web`)).status).toBe(404);
  await target().api.must('PATCH', `${at}/services/front/status`, HAS_ADDRESS);
  await releases.ready('Applied', 'next');
});

test('An outage does not fail a higher wave whose time limit has passed long ago', LONG_ONLY, async () => {
  const { proxy, namespace } = await proxied();
  await releases.create({ ...ON_PROD, source: { inline: sourceOf(configMap(namespace)) } });
  await releases.ready('Applied');
  const waveStrategy = { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '1s' } as const;
  const source = { inline: sourceOf({ ...configMap(namespace), metadata: { name: 'next', namespace } }) };
  await releases.create({ ...ON_PROD, source, syncPolicy: { waveStrategy } }, { name: 'next' });
  const appliedOfNext = async () =>
    conditionOf((await releases.ready('Applied', 'next')).status?.conditions, 'Applied');
  const applied = await appliedOfNext();
  await cutOff(proxy);
  await releases.ready('ClusterUnavailable', 'next');
  await expect.poll(Date.now).toBeGreaterThan(Date.parse(applied?.lastTransitionTime ?? '') + 1000);

  await reconnect(proxy);

  expect(await appliedOfNext()).toEqual(applied);
});

test('A kubeconfig with the authority of another cluster is named as the cause', async () => {
  const { url } = await readCredentials(target().kubeconfigPath);
  const { kubeconfigPath } = releases.cluster;
  const other = await readFile(kubeconfigPath, 'utf8');
  await addCluster('prod', other.replace((await readCredentials(kubeconfigPath)).url, url));
  await releases.create({ ...ON_PROD, source: { inline: sourceOf(configMap('default')) } });
  // The controller may hear of the Release before its Cluster, and then first says that this is missing.
  const release = await releases.until((one) => readyMessage(one).includes('replace the kubeconfig'));
  expect(condition(release, 'Ready')?.reason).toBe('ClusterUnavailable');
});

test('An object is handed over to a Release that reaches it through another Cluster', async () => {
  const kubeconfig = await readFile(target().kubeconfigPath, 'utf8');
  await Promise.all([addCluster('prod', kubeconfig), addCluster('prod-eu', kubeconfig)]);
  const namespace = await createNamespace(target().api);
  const source = { inline: sourceOf(configMap(namespace)) };
  const path = `/api/v1/namespaces/${namespace}/configmaps/web`;
  await releases.create({ ...ON_PROD, source });
  await releases.ready('Applied');
  const before: ApiObject = await target().api.must('GET', path);
  await releases.create({ source, clusterRef: { name: 'prod-eu' } }, { name: 'renamed' });
  await releases.ready('OwnershipConflict', 'renamed');

  await releases.cluster.api.must(
    'DELETE',
    `/apis/${API_VERSION}/namespaces/${releases.namespace}/releases/app`,
  );

  await releases.ready('Applied', 'renamed');
  expect((await target().api.must('GET', path)).metadata.uid).toBe(before.metadata.uid);
});
