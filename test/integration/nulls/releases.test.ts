import { expect, test } from 'vitest';
import { documents, useReleases } from '../controller/fixture.ts';
import { sourceOf } from '../../support/wavedObjects.ts';

const releases = useReleases();

const deployment = (version: string) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  annotations:
  labels:
spec:
  replicas:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: null}
    spec:
      containers: [{name: main, image: "web:${version}", ports: null}]
`;

const HOOK = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, labels: null, finalizers: null, annotations: {convoy.kumodo.io/hook: preSync}}
spec:
  ttlSecondsAfterFinished:
  template:
    spec: {restartPolicy: Never, initContainers: null, containers: [{name: main, image: job, env: null}]}
`;

test('Objects and hooks with empty fields are applied, and a field that is null is left to others', async () => {
  await releases.create({ source: { inline: documents(deployment('1'), HOOK) }, healthAssessment: {} });
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Succeeded' }]);
  await releases.cluster.kubectl('scale', 'deployment/web', '--replicas=2', '-n', releases.namespace);
  await releases.inline(deployment('2'));
  await releases.ready('Applied');
  expect(await releases.find('deployments/web', '/apis/apps/v1')).toMatchObject({
    spec: { replicas: 2, template: { spec: { containers: [{ image: 'web:2' }] } } },
  });
});

test('A custom resource keeps the nulls that its CRD allows, and loses the others, as with `kubectl apply`', async () => {
  const group = `${releases.namespace}.example.com`;
  const text = { type: 'string' };
  const properties = {
    ...{ plain: text, allowed: { ...text, nullable: true }, defaulted: { ...text, default: 'a' } },
    values: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    map: { type: 'object', additionalProperties: text },
    list: { type: 'array', items: { type: 'object', properties: { part: { type: 'object' } } } },
  };
  const schema = {
    openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } },
  };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  const definition = {
    ...{
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `things.${group}` },
    },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind: 'Thing', plural: 'things' },
      versions,
      conversion: null,
    },
    status: { conditions: null, storedVersions: null },
  };
  const spec = {
    plain: null,
    allowed: null,
    defaulted: null,
    values: { a: null },
    map: { 'b.c/d': null },
    list: [{ part: null }],
  };
  const thing = (name: string) => ({
    apiVersion: `${group}/v1`,
    kind: 'Thing',
    metadata: { name, annotations: null },
    spec,
  });
  await releases.create({ source: { inline: sourceOf(definition, thing('applied')) } });
  await releases.ready('Applied');
  const created = await releases.cluster.api.must(
    'POST',
    `/apis/${group}/v1/namespaces/${releases.namespace}/things`,
    thing('created'),
  );
  await releases.cluster.api.must(
    'DELETE',
    `/apis/${group}/v1/namespaces/${releases.namespace}/things/created`,
  );
  const applied = await releases.find('things/applied', `/apis/${group}/v1`);
  expect(applied?.['spec']).toEqual(created['spec']);
  expect(applied?.['spec']).toEqual({
    allowed: null,
    defaulted: 'a',
    values: { a: null },
    map: {},
    list: [{}],
  });
  await releases.deleteAndWait();
});
