import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();
const ADMISSION = '/apis/admissionregistration.k8s.io/v1';

const web = (replicas: number) => deploymentIn({ wave: 0 }, 'web', {}, replicas);
const limit = (replicas: number, annotations = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'limit', labels: { limit: 'replicas' }, annotations },
  data: { replicas: String(replicas) },
});

const POLICY = 'limit-replicas';

// One policy for all tests. The API server stops watching ConfigMaps when no policy reads them, and does not begin again for the next one.
beforeAll(async () => {
  const resourceRules = [
    { apiGroups: ['apps'], apiVersions: ['*'], operations: ['CREATE', 'UPDATE'], resources: ['deployments'] },
  ];
  await releases.cluster.api.must('POST', `${ADMISSION}/validatingadmissionpolicies`, {
    metadata: { name: POLICY },
    spec: {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: { resourceRules },
      validations: [{ expression: 'object.spec.replicas <= int(params.data.replicas)', message: 'too many' }],
    },
  });
  // Only a policy with a binding counts as reading them. This one selects no namespace.
  await releases.cluster.api.must('POST', `${ADMISSION}/validatingadmissionpolicybindings`, {
    metadata: { name: POLICY },
    spec: {
      policyName: POLICY,
      validationActions: ['Deny'],
      matchResources: { namespaceSelector: { matchLabels: { [POLICY]: 'never' } } },
      paramRef: { name: 'limit', parameterNotFoundAction: 'Allow' },
    },
  });
});

afterAll(async () => {
  for (const plural of ['validatingadmissionpolicybindings', 'validatingadmissionpolicies'])
    await releases.cluster.api.must('DELETE', `${ADMISSION}/${plural}/${POLICY}`);
});

/** Binds the policy to the namespace of the test, which configures it with a ConfigMap. */
async function limitReplicas(paramRef: object = { name: 'limit' }) {
  const { api } = releases.cluster;
  const { namespace: name } = releases;
  const bindings = `${ADMISSION}/validatingadmissionpolicybindings`;
  await api.must('POST', bindings, {
    metadata: { name },
    spec: {
      policyName: POLICY,
      validationActions: ['Deny'],
      matchResources: { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } },
      paramRef: { ...paramRef, parameterNotFoundAction: 'Deny' },
    },
  });
  onTestFinished(async () => {
    await api.must('DELETE', `${bindings}/${name}`);
  });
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

test('An object that the new parameter forbids too fails for good', LONG_ONLY, async () => {
  await limitReplicas();
  await releases.create({ source: { inline: sourceOf(web(3), limit(2)) } });
  expect(readyMessage(await releases.ready('ApplyFailed'))).toContain('too many');
});
