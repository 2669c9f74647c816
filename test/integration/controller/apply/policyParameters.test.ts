import { expect, onTestFinished, test } from 'vitest';
import { readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const ADMISSION = '/apis/admissionregistration.k8s.io/v1';

const web = (replicas: number) => deploymentIn({ wave: 0 }, 'web', {}, replicas);
const limit = (replicas: number, annotations = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'limit', labels: { limit: 'replicas' }, annotations },
  data: { replicas: String(replicas) },
});

/** The policy of a platform, which each namespace configures with a ConfigMap. */
async function limitReplicas(paramRef: object = { name: 'limit' }) {
  const { api } = releases.cluster;
  const { namespace: name } = releases;
  const resourceRules = [
    { apiGroups: ['apps'], apiVersions: ['*'], operations: ['CREATE', 'UPDATE'], resources: ['deployments'] },
  ];
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': name } };
  const specs = {
    validatingadmissionpolicies: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: { namespaceSelector, resourceRules },
      validations: [{ expression: 'object.spec.replicas <= int(params.data.replicas)', message: 'too many' }],
    },
    validatingadmissionpolicybindings: {
      policyName: name,
      validationActions: ['Deny'],
      paramRef: { ...paramRef, parameterNotFoundAction: 'Deny' },
    },
  };
  for (const [plural, spec] of Object.entries(specs)) {
    await api.must('POST', `${ADMISSION}/${plural}`, { metadata: { name }, spec });
    onTestFinished(async () => {
      await api.must('DELETE', `${ADMISSION}/${plural}/${name}`);
    });
  }
  const probe = () => api.request('POST', `/apis/apps/v1/namespaces/${name}/deployments?dryRun=All`, web(1));
  await expect.poll(async () => JSON.stringify((await probe()).body)).toContain('no params found');
}

test.for([
  ['name', { name: 'limit' }],
  ['labels', { selector: { matchLabels: { limit: 'replicas' } } }],
] as const)(
  'A render brings and changes the parameter that a policy finds by its %s',
  async ([, paramRef]) => {
    await limitReplicas(paramRef);
    await releases.create({ source: { inline: sourceOf(web(1), limit(1)) } });
    await releases.ready('Applied');
    await releases.inline(sourceOf(web(2), limit(2)));
    await releases.ready('Applied');
  },
);

test('The dry run still rejects an object if its parameter stays, or comes in a later wave', async () => {
  await limitReplicas();
  await releases.create({ source: { inline: sourceOf(web(1), limit(1)) } });
  await releases.ready('Applied');
  for (const parameter of [limit(1), limit(2, { 'convoy.kumodo.io/sync-wave': '1' })]) {
    await releases.inline(sourceOf(web(2), parameter));
    expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('too many');
  }
});

test('An object that the new parameter forbids too fails for good', async () => {
  await limitReplicas();
  await releases.create({ source: { inline: sourceOf(web(3), limit(2)) } });
  expect(readyMessage(await releases.ready('ApplyFailed'))).toContain('too many');
});
