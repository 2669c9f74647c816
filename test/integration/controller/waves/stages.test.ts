import { expect, test } from 'vitest';
import { availableSince } from '../../../support/gateOrder.ts';
import { readyMessage } from '../../../support/releases.ts';
import { deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';
import { condition, documents, useReleases } from '../fixture.ts';

const releases = useReleases();

const CONFIGURATIONS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';

function service(): object {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'guard' },
    spec: { selector: { app: 'guard' }, ports: [{ port: 443 }] },
  };
}

/** A webhook configuration that matches no object, and whose backend is the Deployment `guard`. */
function configuration(timeout = '30s'): object {
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: releases.namespace, annotations: { 'convoy.kumodo.io/sync-timeout': timeout } },
    webhooks: [
      {
        name: 'guard.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        failurePolicy: 'Ignore',
        objectSelector: { matchLabels: { guarded: releases.namespace } },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
        clientConfig: { service: { name: 'guard', namespace: releases.namespace } },
      },
    ],
  };
}

const guarded = (fate: Fate, timeout?: string): string =>
  sourceOf(service(), deploymentIn({ wave: 0 }, 'guard', fate), configuration(timeout));

test('A webhook configuration is applied after its Service has a ready endpoint', async () => {
  await releases.create({ source: { inline: guarded({ delay: '3s' }) } });
  await releases.ready('Applied');
  const made = (await releases.findAt(`${CONFIGURATIONS}/${releases.namespace}`))?.metadata.creationTimestamp;
  const since = availableSince(await releases.find('deployments/guard', '/apis/apps/v1'));
  // Both times are in whole seconds, and an endpoint is ready shortly before its Deployment is available.
  expect(Date.parse(String(made))).toBeGreaterThanOrEqual(since - 1_000);
});

test('A webhook configuration whose Service never gets ready is applied after its timeout, and an event reports this', async () => {
  await releases.create({ source: { inline: guarded({ fail: 'unready' }, '2s') } });
  const done = await releases.applied();
  const event = await releases.event('Warning', 'BackendNotReady', releases.namespace);
  expect(event['note']).toContain('Service guard in');
  const [wave] = done.status?.waves ?? [];
  expect(Date.parse(wave?.completedAt ?? '') - Date.parse(wave?.startedAt ?? '')).toBeGreaterThanOrEqual(
    2_000,
  );
});

test('Later reconciles do not wait for the Service of a webhook configuration', async () => {
  await releases.create({ source: { inline: guarded({}) } });
  await releases.ready('Applied');
  const path = `/apis/apps/v1/namespaces/${releases.namespace}/deployments/guard`;
  await releases.cluster.api.must('PATCH', `${path}/scale`, { spec: { replicas: 0 } });
  await releases.cluster.api.must('DELETE', `${CONFIGURATIONS}/${releases.namespace}`);
  await releases.cluster.api.waitForNamed(CONFIGURATIONS, releases.namespace, () => true);
});

test('In a gated wave, custom resources wait until all other objects of the wave are healthy', async () => {
  const group = `${releases.namespace}.example.com`;
  const source = documents(
    boatCrdYaml(group),
    boatYaml(group, 'ferry'),
    sourceOf(deploymentIn({ wave: 0 }, 'yard', { fail: 'unready' })),
  );
  await releases.create({
    source: { inline: source },
    healthAssessment: {},
    syncPolicy: { defaultStrategy: 'waitForHealthy' },
  });
  const held = await releases.ready('WaitingForStage');
  expect(readyMessage(held)).toMatch(
    /^wave 0: 1 object waits: .*apps\/Deployment yard in \S+ \(Progressing: /,
  );
  expect(held.status?.waves).toEqual([]);
  const [begun] = held.status?.attempt?.waves ?? [];
  expect(begun).toMatchObject({ number: 0, resources: 3, applied: 2, healthy: false });
  await releases.healPod();
  const done = await releases.ready('Applied');
  expect(condition(done, 'Healthy')).toMatchObject({ status: 'True' });
  expect(done.status?.waves?.[0]?.startedAt).toBe(begun?.startedAt);
});
