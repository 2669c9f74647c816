import { expect, test } from 'vitest';
import type { ReleaseInventorySpec } from '../../../../api/inventory.ts';
import { useOwnCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { isByConvoy } from '../../../support/auditOrder.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { useController } from '../../../support/useController.ts';
import { isEstablished } from '../../kube/boats.ts';
import { documents, NAME, Releases } from '../fixture.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const cluster = useOwnCluster();
const releases = new Releases(cluster, useNamespace(cluster), useController(cluster));

const HOLD = 'test.convoy.kumodo.io/hold';
const MANY = 200;

async function restartApiServer(): Promise<void> {
  await cluster.plane.stopApiServer('SIGKILL');
  await cluster.plane.startApiServer();
}

/** Expects that nothing of the Release is left. Unlike a watch, kubectl can continue after a restart of the API server. */
async function expectGone(): Promise<void> {
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  expect(await releases.inventory()).toEqual([]);
}

test('A deletion that waits for a finalizer continues after an outage of the API server', async () => {
  await releases.create({ source: { inline: configMapYaml(`held, finalizers: [${HOLD}]`) } });
  await releases.ready('Applied');
  await releases.delete();
  await releases.ready('Deleting');
  await restartApiServer();
  await releases.patchConfigMap('held', { metadata: { finalizers: null } });
  await expectGone();
});

test('A deletion that is interrupted by an outage of the API server leaves nothing behind', async () => {
  const names = Array.from({ length: MANY }, (_, index) => `web-${index}`);
  await releases.create({ source: { inline: documents(...names.map((name) => configMapYaml(name))) } });
  await releases.ready('Applied');
  await releases.delete();
  await cluster.audit.waitFor(
    (event) =>
      isByConvoy(event) &&
      event.verb === 'delete' &&
      event.stage === 'ResponseComplete' &&
      event.objectRef?.namespace === releases.namespace,
  );
  await restartApiServer();
  await expectGone();
  const left = await releases.cluster.kubectl('get', 'configmaps', '-n', releases.namespace, '-o', 'name');
  expect(left).not.toContain('web-');
});

test('Objects of an unavailable API do not count as deleted, and force-finalize still removes the Release', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const crd = `boats.${group}`;
  await releases.create({ source: { inline: boatCrdYaml(group) } }, { name: 'types' });
  await releases.ready('Applied', 'types');
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  await releases.cluster.api.waitForNamed(crds, crd, isEstablished);
  await releases.create({ source: { inline: documents(boatYaml(group, 'titanic'), configMapYaml('web')) } });
  const { metadata } = await releases.ready('Applied');
  // From now on the API server forwards requests for this group to a server that does not exist.
  const services = '/apis/apiregistration.k8s.io/v1/apiservices';
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${releases.namespace}/services`, {
    metadata: { name: 'away' },
    spec: { ports: [{ port: 443 }] },
  });
  await releases.cluster.api.must('PATCH', `${services}/v1.${group}`, {
    metadata: { labels: { 'kube-aggregator.kubernetes.io/automanaged': null } },
    spec: {
      service: { name: 'away', namespace: releases.namespace, port: 443 },
      insecureSkipTLSVerify: true,
    },
  });
  await releases.cluster.api.waitForNamed(services, `v1.${group}`, ({ status }) =>
    JSON.stringify(status).includes('"status":"False"'),
  );

  await releases.delete();
  const held = await releases.ready('Deleting');
  expect(readyMessage(held)).not.toBe('');
  const shards = (await releases.inventory()).filter(({ metadata: { name } }) =>
    name.startsWith(metadata.uid ?? '-'),
  );
  const listed = shards.flatMap(({ spec }) => (spec as ReleaseInventorySpec).entries);
  expect(listed.map(({ kind }) => kind)).toContain('Boat');

  await releases.patch({ metadata: { annotations: { 'convoy.kumodo.io/force-finalize': 'true' } } });
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  await releases.event('Warning', 'LeftBehind', `${group}/Boat titanic in ${releases.namespace}`);
  await releases.cluster.api.must('DELETE', `${services}/v1.${group}`);
});

test('A wave that waits for health continues after an outage of the API server', async () => {
  const source = sourceOf(
    deploymentIn({ wave: 0 }, 'store', { fail: 'unready' }),
    configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'front'),
  );
  await releases.create({ source: { inline: source }, healthAssessment: {} });
  const held = await releases.ready('WaitingForWaveHealth');
  await restartApiServer();
  await releases.healPod();
  const done = await releases.until(
    ({ status }) =>
      status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true,
  );
  expect(done.status?.waves?.[0]?.startedAt).toBe(held.status?.waves?.[0]?.startedAt);
});
