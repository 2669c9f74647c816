// One version changes a rule, and brings an object that only the new rule allows.
import { afterEach, expect, test } from 'vitest';
import { readyMessage } from '../../../support/releases.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
afterEach(() => releases.deleteAndWait());

async function install(...objects: object[]) {
  await releases.create({ source: { inline: sourceOf(...objects) } });
  await releases.ready('Applied');
}

test('A claim grows together with the permission of its StorageClass', async () => {
  const name = releases.namespace;
  const common = { storageClassName: name, accessModes: ['ReadWriteOnce'] };
  const objects = (storage: string) => [
    {
      ...{ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name } },
      ...{ provisioner: 'example.com/disks', allowVolumeExpansion: storage !== '1Gi' },
    },
    {
      ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name } },
      spec: {
        ...common,
        capacity: { storage: '1Gi' },
        csi: { driver: 'disks.example.com', volumeHandle: name },
      },
    },
    {
      ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' } },
      spec: { ...common, resources: { requests: { storage } } },
    },
  ];
  const claim = () => releases.find('persistentvolumeclaims/data');
  await install(...objects('1Gi').slice(0, 2));
  await releases.inline(sourceOf(...objects('1Gi')));
  await expect.poll(claim).toMatchObject({ status: { phase: 'Bound' } });

  await releases.inline(sourceOf(...objects('2Gi')));

  await releases.ready('Applied');
  expect(await claim()).toMatchObject({ spec: { resources: { requests: { storage: '2Gi' } } } });

  await releases.inline(sourceOf(...objects('500Mi')));
  expect(readyMessage(await releases.ready('DryRunFailed'))).toMatch(/has 2Gi, .* 500Mi.*ignoreFields/);
});

test('A label exempts a Namespace from a policy, but the version of a chart does not', async () => {
  const name = `${releases.namespace}-app`;
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const rules = (labels: object) => [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } },
    {
      ...{ apiVersion, kind: 'ValidatingAdmissionPolicy', metadata: { name } },
      spec: {
        matchConstraints: {
          resourceRules: [
            { apiGroups: [''], apiVersions: ['v1'], resources: ['secrets'], operations: ['CREATE'] },
          ],
          namespaceSelector: { matchLabels: { guarded: name } },
        },
        validations: [{ expression: 'false' }],
      },
    },
    {
      ...{ apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata: { name } },
      spec: { policyName: name, validationActions: ['Deny'] },
    },
  ];
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key', namespace: name } };
  const path = `/api/v1/namespaces/${name}/secrets`;
  await install(...rules({ guarded: name }));
  await expect
    .poll(async () => (await releases.cluster.api.request('POST', `${path}?dryRun=All`, secret)).status)
    .toBe(422);

  await releases.inline(sourceOf(...rules({ guarded: name, 'helm.sh/chart': 'app-2' }), secret));
  await releases.ready('DryRunFailed');
  await releases.inline(sourceOf(...rules({}), secret));

  await releases.ready('Applied');
  expect(await releases.findAt(`${path}/key`)).toBeDefined();
});

test('A rename under a full quota names the old object', async () => {
  const service = (name: string) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { ports: [{ port: 80 }] },
  });
  await install(service('old'));
  await releases.cluster.kubectl('create', 'quota', 'one', '--hard=services=1', '-n', releases.namespace);
  await expect
    .poll(() => releases.find('resourcequotas/one'))
    .toMatchObject({ status: { used: { services: '1' } } });
  await releases.inline(sourceOf(service('new')));
  expect(readyMessage(await releases.ready('Retrying'))).toMatch(/Service old .* counts against the quota/);
});
