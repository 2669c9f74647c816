// Policies add tolerations, mirrors and storage classes when an object is created. They leave updates alone, since these fields are immutable.
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { textAt } from '../../../../engine/objects/pointer.ts';
import { readyMessage } from '../../../support/releases.ts';
import { ServiceWebhook } from '../../../support/serviceWebhook.ts';
import { configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const CONFIGURATIONS = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations';

const storage = (storageClassName: string) => ({
  ...{ storageClassName, accessModes: ['ReadWriteOnce'] },
  resources: { requests: { storage: '1Gi' } },
});
const pod = (image: string, more = {}) => ({
  metadata: { labels: { app: 'a' } },
  spec: { containers: [{ name: 'main', image }], ...more },
});
const KINDS = {
  Job: (value: string) => ({
    apiVersion: 'batch/v1',
    spec: { template: pod(value, { restartPolicy: 'Never', nodeSelector: { a: 'b' } }) },
  }),
  PersistentVolumeClaim: (value: string) => ({ apiVersion: 'v1', spec: storage(value) }),
  StatefulSet: (value: string) => ({
    apiVersion: 'apps/v1',
    spec: {
      ...{ replicas: 0, selector: { matchLabels: { app: 'a' } }, template: pod('main') },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: storage(value) }],
    },
  }),
};

function mutate(object: KubeObject) {
  const rewrite = (path: string) => ({ op: 'add', path, value: `local-${textAt(object, path) ?? ''}` });
  if (object.kind === 'PersistentVolumeClaim') return [rewrite('/spec/storageClassName')];
  if (object.kind === 'StatefulSet') return [rewrite('/spec/volumeClaimTemplates/0/spec/storageClassName')];
  return [
    rewrite('/spec/template/spec/containers/0/image'),
    { op: 'add', path: '/spec/template/spec/nodeSelector/pool', value: 'batch' },
  ];
}

let webhook: ServiceWebhook;
beforeEach(async () => {
  const { cluster, namespace } = releases;
  webhook = await ServiceWebhook.start('policy', ({ object }) => mutate(object as KubeObject));
  const resources = Object.keys(KINDS).map((kind) => `${kind.toLowerCase()}s`);
  await cluster.api.must('POST', CONFIGURATIONS, {
    metadata: { name: namespace },
    webhooks: [
      {
        ...{ name: 'policy.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'] },
        clientConfig: { url: `https://${webhook.address}:${webhook.port}`, caBundle: webhook.caBundle },
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
        rules: [{ apiGroups: ['*'], apiVersions: ['*'], resources, operations: ['CREATE'] }],
      },
    ],
  });
  const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims?dryRun=All`;
  await expect
    .poll(() => cluster.api.must('POST', path, { metadata: { name: 'a' }, spec: storage('a') }))
    .toMatchObject({ spec: { storageClassName: 'local-a' } });
});
afterEach(async () => {
  await releases.cluster.api.must('DELETE', `${CONFIGURATIONS}/${releases.namespace}`);
  webhook.stop();
});

test.each(
  Object.entries(KINDS).flatMap(([kind, make]) =>
    ['Apply', 'Recreate'].map((policy) => ({ kind, make, policy })),
  ),
)('A $kind with the policy $policy stays until the source changes it', async ({ kind, make, policy }) => {
  const metadata = { name: 'a', annotations: { 'convoy.kumodo.io/update-policy': policy } };
  const source = (value: string, other: string) =>
    sourceOf({ kind, metadata, ...make(value) }, configMapIn({ wave: 0 }, other));
  const uid = () =>
    releases.cluster.kubectl('get', kind, 'a', '-n', releases.namespace, '-o=jsonpath={.metadata.uid}');
  await releases.create({ source: { inline: source('one', 'first') } });
  await releases.applied();
  const before = await uid();

  await releases.restartController();
  await releases.inline(source('one', 'second'));
  await releases.applied();
  await releases.sync();
  expect(await uid()).toBe(before);
  await releases.inline(source('two', 'second'));

  // A claim may have data, so it is never recreated.
  const stays = policy === 'Apply' || kind === 'PersistentVolumeClaim';
  const message = readyMessage(await (stays ? releases.ready('DryRunFailed') : releases.applied()));
  expect((await uid()) === before, message).toBe(stays);
});
