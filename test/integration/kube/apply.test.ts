import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import { crdResources } from '../../../kube/discovery/crdResources.ts';
import type { ApiResource } from '../../../kube/resource.ts';
import {
  ApiError,
  despiteConflicts,
  isConflict,
  isInvalid,
  isNotFound,
  isRetryable,
  isTypedPatchError,
} from '../../../kube/transport/errors.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { boatCrd, isEstablished } from './boats.ts';
import { fieldPatch } from '../../../engine/members/field.ts';
import { configMap, errorOf, useClient } from './clientFixture.ts';

const GROUP = 'apply.test.convoy.kumodo.io';
const APPLY = { fieldManager: 'convoy' };

const cluster = useCluster();
const namespace = useNamespace(cluster);
const admin = useClient(cluster);

let boats: ApiResource;
let betaBoats: ApiResource;

beforeAll(async () => {
  const { client, resource } = admin();
  const crd = boatCrd(GROUP);
  await client.apply(await resource('apiextensions.k8s.io', 'CustomResourceDefinition'), crd, APPLY);
  await cluster.api.waitForNamed(
    '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
    crd.metadata.name,
    isEstablished,
  );
  const [stable, beta] = crdResources(crd);
  if (stable === undefined || beta === undefined) throw new Error('expected the CRD to have two versions');
  [boats, betaBoats] = [stable, beta];
});

afterAll(() =>
  cluster.api.must('DELETE', `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${GROUP}`),
);

const boat = (spec: Record<string, unknown>): KubeObject => ({
  apiVersion: `${GROUP}/v1`,
  kind: 'Boat',
  metadata: { name: 'titanic', namespace: namespace() },
  spec,
});

const deployment = (spec: Record<string, unknown>, labels = { app: 'web' }): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: namespace() },
  spec: {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'example.org/web' }] } },
    ...spec,
  },
});

describe('KubeClient.apply', () => {
  test('says whether the object is new, also in a dry run, which changes nothing', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const object = configMap(namespace(), 'a', { key: 'one' });
    expect(await client.apply(configMaps, object, { ...APPLY, dryRun: true })).toMatchObject({
      created: true,
    });
    expect(isNotFound(await errorOf(client.get(configMaps, { namespace: namespace(), name: 'a' })))).toBe(
      true,
    );
    expect(await client.apply(configMaps, object, APPLY)).toMatchObject({ created: true });
    const changed = configMap(namespace(), 'a', { key: 'two' });
    expect(await client.apply(configMaps, changed, { ...APPLY, dryRun: true })).toMatchObject({
      created: false,
      object: { data: { key: 'two' } },
    });
    expect(await client.get(configMaps, { namespace: namespace(), name: 'a' })).toMatchObject({
      data: { key: 'one' },
    });
  });

  test.each([{ strict: true }, { strict: false }])(
    'rejects an unknown field and names its path (strict: $strict)',
    async ({ strict }) => {
      const { client, resource } = admin();
      const deployments = await resource('apps', 'Deployment');
      const misspelt: [ApiResource, KubeObject, string][] = [
        [deployments, deployment({ replicsa: 1 }), '.spec.replicsa'],
        [boats, boat({ decs: 3 }), '.spec.decs'],
      ];
      for (const [type, object, path] of misspelt) {
        for (const dryRun of [true, false]) {
          const error = await errorOf(client.apply(type, object, { ...APPLY, strict, dryRun }));
          expect(isTypedPatchError(error)).toBe(true);
          expect(String(error)).toContain(`${path}: field not declared in schema`);
        }
      }
    },
  );

  test('reports a conflict over the fields of another manager, and takes ownership with force', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    await client.apply(configMaps, configMap(namespace(), 'a', { key: 'theirs' }), { fieldManager: 'other' });
    const ours = configMap(namespace(), 'a', { key: 'ours' });
    const error = await errorOf(client.apply(configMaps, ours, APPLY));
    expect(isConflict(error)).toBe(true);
    expect(error).toMatchObject({
      details: { causes: [{ reason: 'FieldManagerConflict', field: '.data.key' }] },
    });
    expect(await client.apply(configMaps, ours, { ...APPLY, force: true })).toMatchObject({
      object: { data: { key: 'ours' } },
    });
  });

  test('does not recreate a deleted object if the uid is given', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const object = configMap(namespace(), 'a', {});
    const { uid = '' } = (await client.apply(configMaps, object, APPLY)).object.metadata;
    await client.delete(configMaps, { namespace: namespace(), name: 'a' });
    const again = { ...object, metadata: { ...object.metadata, uid } };
    expect(isConflict(await errorOf(client.apply(configMaps, again, APPLY)))).toBe(true);
    expect(isNotFound(await errorOf(client.get(configMaps, { namespace: namespace(), name: 'a' })))).toBe(
      true,
    );
  });

  test('changes only the status with the subresource `status`', async () => {
    const { client } = admin();
    await client.apply(boats, boat({ tonnage: 1 }), APPLY);
    const withStatus = { ...boat({ tonnage: 2 }), status: { phase: 'Afloat' } };
    const { object } = await client.apply(boats, withStatus, {
      fieldManager: 'convoy-status',
      subresource: 'status',
    });
    expect(object).toMatchObject({ spec: { tonnage: 1 }, status: { phase: 'Afloat' } });
  });

  test('names the immutable field that was changed', async () => {
    const { client, resource } = admin();
    const deployments = await resource('apps', 'Deployment');
    await client.apply(deployments, deployment({}), APPLY);
    const error = await errorOf(client.apply(deployments, deployment({}, { app: 'other' }), APPLY));
    expect(isInvalid(error)).toBe(true);
    expect(error).toMatchObject({ details: { causes: [{ field: 'spec.selector' }] } });
    expect(error.message).toContain('field is immutable');
  });
});

describe('an invalid field', () => {
  test.each([
    ['unknown field', { replica: 3 }, '.spec.replica: field not declared in schema'],
    ['wrong type', { replicas: 'three' }, '.spec.replicas: expected numeric'],
  ])('is reported by name and not retried, although the server answers 500: %s', async (_, spec, message) => {
    const { client, resource } = admin();
    const error = await errorOf(client.apply(await resource('apps', 'Deployment'), deployment(spec), APPLY));
    expect(error).toMatchObject({ status: 500 });
    expect(error.message).toContain(message);
    expect(isTypedPatchError(error)).toBe(true);
    expect(isRetryable(error)).toBe(false);
  });

  test('in a custom resource is reported by name and not retried', async () => {
    const error = await errorOf(admin().client.apply(boats, boat({ tonage: 3 }), APPLY));
    expect(error.message).toContain('.spec.tonage');
    expect(isRetryable(error)).toBe(false);
  });

  test('is also rejected by create and patch', async () => {
    const { client, resource } = admin();
    const deployments = await resource('apps', 'Deployment');
    const created = await errorOf(client.create(deployments, deployment({ replica: 3 })));
    expect(created).toMatchObject({ status: 400 });
    expect(created.message).toContain('unknown field "spec.replica"');
    await client.create(deployments, deployment({}));
    const at = { namespace: namespace(), name: 'web' };
    const patched = await errorOf(
      client.patch(deployments, at, { type: 'merge', patch: { spec: { replica: 3 } } }),
    );
    expect(patched.message).toContain('unknown field "spec.replica"');
  });

  test('that occurs twice in JSON text is rejected', async () => {
    const { client, resource } = admin();
    const body = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"k":"1","k":"2"}}`;
    const object = configMap(namespace(), 'a', {});
    const error = await errorOf(client.apply(await resource('', 'ConfigMap'), object, { ...APPLY, body }));
    expect(error).toBeInstanceOf(ApiError);
    expect(error).toMatchObject({ status: 400 });
    expect(error.message).toContain('"k" already set');
  });
});

describe('KubeClient', () => {
  test('keeps unknown fields', async () => {
    const { client } = admin();
    const cargo = { crates: [{ 'odd key/1': null, deep: { er: [1.5, true, 'ü'] } }], status: 'sealed' };
    await client.create(boats, boat({ cargo }));
    const read = await client.get(boats, { namespace: namespace(), name: 'titanic' });
    expect(read['spec']).toEqual({ cargo });
    delete (read.metadata as { managedFields?: unknown }).managedFields;
    await client.apply(
      boats,
      { ...read, metadata: { ...read.metadata, labels: { seen: 'yes' } } },
      { ...APPLY, force: true },
    );
    const after = await client.get(boats, { namespace: namespace(), name: 'titanic' });
    expect(after['spec']).toEqual({ cargo });
    expect(after.metadata.labels).toEqual({ seen: 'yes' });
  });

  test('keeps integers above 2^53 in JSON text', async () => {
    const object = boat({});
    const body = JSON.stringify({ ...object, spec: { tonnage: 'HERE' } }).replace(
      '"HERE"',
      '9007199254740993',
    );
    await admin().client.apply(boats, object, { ...APPLY, body });
    const path = ['-n', namespace(), 'get', `boats.v1.${GROUP}`, 'titanic', '-o', 'json'];
    expect(await cluster.kubectl(...path)).toContain('"tonnage": 9007199254740993');
  });

  test('passes on the warnings of the API server', async () => {
    const { client, warnings } = admin();
    const old = { ...boat({ tonnage: 1 }), apiVersion: `${GROUP}/v1beta1` };
    await client.apply(betaBoats, old, APPLY);
    expect(warnings).toEqual([`${GROUP}/v1beta1 Boat is deprecated; use ${GROUP}/v1 Boat`]);
  });
});

test('A version in a list is written in place, and the error for a wrong path does not quote the object', async () => {
  const { client, resource } = admin();
  const deployments = await resource('apps', 'Deployment');
  const metadata = { name: 'web', namespace: namespace(), annotations: { password: 'hunter2' } };
  await client.apply(deployments, { ...deployment({ replicas: 0 }), metadata }, APPLY);
  const write = (field: string) =>
    despiteConflicts(async () => {
      const change = { versionPath: `/spec/template/spec/containers/0/${field}`, version: '2' };
      const patch = fieldPatch(await client.get(deployments, metadata), change, {
        annotations: { 'a/b': 'c' },
      });
      if ('refused' in patch) throw new Error(patch.refused);
      return await client.patch(deployments, metadata, patch, APPLY);
    });
  expect(await write('image')).toMatchObject({
    metadata: { annotations: { password: 'hunter2', 'a/b': 'c' } },
    spec: { template: { spec: { containers: [{ name: 'web', image: 'example.org/web:2' }] } } },
  });
  for (const field of ['tag', 'ports']) {
    const error = await errorOf(write(field));
    expect(error.message).toContain(field);
    expect(error.message + JSON.stringify(error)).not.toContain('hunter2');
  }
});
