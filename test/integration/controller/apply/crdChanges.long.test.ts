import { afterEach, describe, expect, test } from 'vitest';
import { isTrue } from '../../../controlplane/conditions.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { documents, useReleases } from '../fixture.ts';
import { hook, jobs } from '../hookObjects.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const releases = useReleases();

const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const APISERVICES = '/apis/apiregistration.k8s.io/v1/apiservices';

const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
const version = (name: string, served: boolean, storage: boolean) => ({ name, served, storage, schema });

let made: string | undefined;
afterEach(async () => {
  if (made !== undefined) await releases.cluster.api.must('DELETE', `${CRDS}/${made}`);
  made = undefined;
});

/** Creates a CRD with version v1, as another user. */
async function createCrd(group: string): Promise<void> {
  made = `boats.${group}`;
  await releases.cluster.api.must('POST', CRDS, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: made },
    spec: {
      group,
      names: { kind: 'Boat', plural: 'boats' },
      scope: 'Namespaced',
      versions: [version('v1', true, true)],
    },
  });
  await served(`v1.${group}`);
}

async function served(apiService: string): Promise<void> {
  await releases.cluster.api.waitForNamed(APISERVICES, apiService, (service) => isTrue(service, 'Available'));
}

test('An object whose type moved to another version is still found and deleted', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const boats = `/apis/${group}/v2/namespaces/${releases.namespace}/boats`;
  await createCrd(group);
  await releases.create({ source: { inline: boatYaml(group, 'titanic') } });
  await releases.ready('Applied');
  await releases.cluster.api.must('PATCH', `${CRDS}/boats.${group}`, {
    spec: { versions: [version('v1', false, false), version('v2', true, true)] },
  });
  await served(`v2.${group}`);
  expect(await releases.findAt(`${boats}/titanic`)).toBeDefined();

  await releases.deleteAndWait();
  expect(await releases.findAt(`${boats}/titanic`)).toBeUndefined();
});

test.each(['helm', 'kubectl-client-side-apply'])(
  'An adoption removes the fields that %s has written in another version, and keeps those of others',
  async (manager) => {
    const { api } = releases.cluster;
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const boats = `/apis/${group}/v1/namespaces/${releases.namespace}/boats`;
    const boat = (name: string, spec: object) => ({
      apiVersion: `${group}/${name}`,
      kind: 'Boat',
      metadata: { name: 'titanic' },
      spec,
    });
    await createCrd(group);
    await expect.poll(() => releases.findAt(boats)).toBeDefined();
    await api.must(
      'POST',
      `${boats}?fieldManager=${manager}`,
      boat('v1', { funnels: 4, boats: 20, band: true }),
    );
    await api.must('PATCH', `${boats}/titanic?fieldManager=operator`, { spec: { port: 'Cobh' } });
    await api.must('PATCH', `${CRDS}/boats.${group}`, {
      spec: { versions: [version('v1', true, false), version('v2', true, true)] },
    });
    await served(`v2.${group}`);
    await releases.create({ source: { inline: sourceOf(boat('v2', { funnels: 4, boats: 20 })) } });
    await releases.ready('Applied');
    expect((await releases.findAt(`${boats}/titanic`))?.['spec']).toEqual({
      funnels: 4,
      boats: 20,
      port: 'Cobh',
    });

    await releases.inline(sourceOf(boat('v2', { funnels: 4 })));
    await releases.ready('Applied');
    expect((await releases.findAt(`${boats}/titanic`))?.['spec']).toEqual({ funnels: 4, port: 'Cobh' });
  },
);

test('An object whose type was deleted counts as deleted', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  await createCrd(group);
  await releases.create({
    source: { inline: boatYaml(group, 'titanic') },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  await releases.cluster.kubectl('delete', 'crd', `boats.${group}`);
  made = undefined;
  await releases.inline(configMapYaml('web'));
  const { status } = await releases.ready('Applied');
  expect(status?.inventory).toEqual({ entries: 1, shards: 1 });
});

test('An instance of a type that another user creates later is applied when the type exists', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  await releases.create({ source: { inline: boatYaml(group, 'titanic') } });
  await releases.ready('WaitingForStage');
  await createCrd(group);
  await releases.ready('Applied');
  expect(
    await releases.findAt(`/apis/${group}/v1/namespaces/${releases.namespace}/boats/titanic`),
  ).toBeDefined();
});

test('A Release whose type was deleted reports this, and recovers when the type is back', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  await createCrd(group);
  await releases.create({ source: { inline: boatYaml(group, 'titanic') } });
  await releases.ready('Applied');
  await releases.cluster.kubectl('delete', 'crd', `boats.${group}`);
  made = undefined;
  await releases.patch({ metadata: { annotations: { touched: 'yes' } } });
  // While the CRD is being deleted, the API server returns another error.
  await releases.until((release) =>
    readyMessage(release).includes(`the cluster does not serve the kind Boat in ${group}/v1`),
  );
  await createCrd(group);
  await releases.ready('Applied');
  expect(await releases.find('boats/titanic', `/apis/${group}/v1`)).toBeDefined();
});

describe('An instance of a type that is created at run time', () => {
  test('waits until the type exists, while the rest of its wave is applied', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const next = configMapYaml('next, annotations: {convoy.kumodo.io/sync-wave: "1"}');
    const source = documents(configMapYaml('operator'), boatYaml(group, 'titanic'), next);
    await releases.create({ source: { inline: source } });
    const message = readyMessage(await releases.ready('WaitingForStage'));
    expect(message).toContain(`${group}/Boat titanic in ${releases.namespace}: the cluster has no kind Boat`);
    expect(await releases.find('configmaps/operator')).toBeDefined();
    expect(await releases.find('configmaps/next')).toBeUndefined();
    await createCrd(group);
    const { status } = await releases.ready('Applied');
    expect(await releases.find('boats/titanic', `/apis/${group}/v1`)).toBeDefined();
    expect(await releases.find('configmaps/next')).toBeDefined();
    expect(status?.inventory?.entries).toBe(3);
  });

  test('fails after its timeout, and its Release can be deleted', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const boat = boatYaml(group, 'titanic, annotations: {convoy.kumodo.io/sync-timeout: 1s}');
    await releases.create({ source: { inline: documents(configMapYaml('operator'), boat) } });
    const message = readyMessage(await releases.ready('ApplyFailed'));
    expect(message).toContain(`the cluster does not serve the kind Boat in ${group}/v1`);
    await releases.deleteAndWait();
    expect(await releases.find('configmaps/operator')).toBeUndefined();
  });
});

test('A new field of a CRD can be used by an instance in the same render', async () => {
  const names = Array.from({ length: 6 }, (_, index) => `r${index}`);
  const groupOf = (name: string): string => `${name}.${releases.namespace}.convoy.kumodo.io`;
  for (const name of names) {
    const inline = documents(boatCrdYaml(groupOf(name)), boatYaml(groupOf(name), 'first'));
    await releases.create(
      { source: { inline }, lifecycleHooks: { syncFailed: [hook('restore')] } },
      { name },
    );
  }
  for (const name of names) await releases.ready('Applied', name);
  for (const name of names) {
    const crd = boatCrdYaml(groupOf(name)).replace(
      'masts: {type: integer}',
      'masts: {type: integer}, flag: {type: string}',
    );
    await releases.inline(documents(crd, boatYaml(groupOf(name), 'first', '{masts: 1, flag: red}')), name);
  }
  for (const name of names) await releases.ready('Applied', name);
  expect(await jobs(releases)).toEqual([]);
  await releases.deleteAndWait(...names);
});

test('The objects of a type that is deleted and created again are applied again', async () => {
  const group = `${releases.namespace}.example.com`;
  await createCrd(group);
  await releases.create({ source: { inline: boatYaml(group, 'first') } });
  await releases.ready('Applied');
  const { api } = releases.cluster;
  await api.must('DELETE', `${CRDS}/boats.${group}`);
  await api.waitForGone(CRDS, `boats.${group}`);
  await createCrd(group);
  const boats = `/apis/${group}/v1/namespaces/${releases.namespace}/boats`;
  while ((await api.request('GET', boats)).status === 404);
  await api.waitForNamed(boats, 'first', () => true);
  await releases.ready('Applied');
});

describe('A CRD that changes under its instance', () => {
  const group = () => `${releases.namespace}.convoy.kumodo.io`;
  const crew = {
    ...{ type: 'array', 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] },
    items: { type: 'object', required: ['name'], properties: { name: { type: 'string' } } },
  };
  const crd = (scope: string, type = 'string') => {
    const spec = { type: 'object', properties: { size: { type }, crew } };
    const openAPIV3Schema = { type: 'object', properties: { spec } };
    return {
      ...{ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' },
      metadata: { name: `boats.${group()}` },
      spec: {
        ...{ group: group(), scope, names: { kind: 'Boat', plural: 'boats' } },
        versions: [{ ...version('v1', true, true), schema: { openAPIV3Schema } }],
      },
    };
  };
  const boat = (size: unknown = '1') => ({
    ...{ apiVersion: `${group()}/v1`, kind: 'Boat' },
    ...{ metadata: { name: 'titanic' }, spec: { size, crew: [{ name: 'a' }] } },
  });

  test('may change the type of a field, and the fields of others stay', async () => {
    const path = `/apis/${group()}/v1/namespaces/${releases.namespace}/boats/titanic`;
    await releases.create({ source: { inline: sourceOf(crd('Namespaced'), boat()) } });
    await releases.ready('Applied');
    const others = { crew: [{ name: 'a' }, { name: 'by hand' }] };
    await releases.cluster.api.must('PATCH', path, { spec: others });
    for (const [type, size] of [
      ['integer', 1],
      ['string', 'large'],
    ] as const) {
      await releases.inline(sourceOf(crd('Namespaced', type), boat(size)));
      await releases.ready('Applied');
      expect((await releases.findAt(path))?.['spec']).toEqual({ size, ...others });
    }
  });

  test('serves a version again that a later render has switched off, so that its instance can go back', async () => {
    const [first] = crd('Namespaced').spec.versions;
    const versions = [
      { ...first, served: false, storage: false },
      { ...first, name: 'v2' },
    ];
    const later = { ...crd('Namespaced'), spec: { ...crd('Namespaced').spec, versions } };
    await releases.create({ source: { inline: sourceOf(crd('Namespaced'), boat()) } });
    await releases.ready('Applied');
    await releases.inline(sourceOf(later, { ...boat('2'), apiVersion: `${group()}/v2` }));
    await releases.ready('Applied');

    await releases.patch({ spec: { pin: { history: 1 } } });

    const { status } = await releases.ready('Pinned');
    expect(status?.notRestored?.join()).toContain('a version that was stored cannot be removed');
    const path = `/apis/${group()}/v2/namespaces/${releases.namespace}/boats/titanic`;
    expect((await releases.findAt(path))?.['spec']).toMatchObject({ size: '1' });
  });

  test('fails at once if its names are those of another one, and recovers when that is deleted', async () => {
    await createCrd(group());
    const { spec } = crd('Namespaced');
    const names = { kind: 'Boat', plural: 'ships' };
    const renamed = {
      ...crd('Namespaced'),
      metadata: { name: `ships.${group()}` },
      spec: { ...spec, names },
    };
    await releases.create({ source: { inline: sourceOf(renamed, boat()) } });
    expect(readyMessage(await releases.ready('Retrying'))).toMatch(
      /"Boat\w*" is already in use.* other names/,
    );
    await releases.cluster.api.must('DELETE', `${CRDS}/${made}`);
    made = undefined;
    await releases.ready('Applied');
  });

  test('is rejected with the cause if its scope differs', async () => {
    await releases.create({ source: { inline: sourceOf(crd('Namespaced'), boat()) } });
    await releases.ready('Applied');
    await releases.inline(sourceOf(crd('Cluster'), boat()));
    expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('spec.scope');
  });

  test('leaves no instance behind if another user has replaced it with another scope', async () => {
    const { api } = releases.cluster;
    await createCrd(group());
    await releases.create({ source: { inline: sourceOf(boat()) } });
    await releases.ready('Applied');
    await api.must('DELETE', `${CRDS}/${made}`);
    await expect.poll(() => releases.findAt(`${CRDS}/${made}`)).toBeUndefined();
    await api.must('POST', CRDS, crd('Cluster'));
    const path = `/apis/${group()}/v1/boats/titanic`;
    await expect.poll(() => releases.findAt(path)).toBeDefined();

    await releases.deleteAndWait();
    expect(await releases.findAt(path)).toBeUndefined();
  });
});

test('An object can be changed after its CRD has dropped the version of one of its managers', async () => {
  const { api } = releases.cluster;
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const boat = (size: number) =>
    sourceOf({ apiVersion: `${group}/v1`, kind: 'Boat', metadata: { name: 'titanic' }, spec: { size } });
  const serve = (...more: object[]) =>
    api.must('PATCH', `${CRDS}/boats.${group}`, { spec: { versions: [version('v1', true, true), ...more] } });
  const old = `/apis/${group}/v1beta1/namespaces/${releases.namespace}/boats/titanic`;
  await createCrd(group);
  await serve(version('v1beta1', true, false));
  await releases.create({ source: { inline: boat(1) } });
  await expect.poll(() => releases.findAt(old)).toBeDefined();
  await api.must('PATCH', old, { status: { phase: 'Ready' } });
  await serve();
  await expect.poll(() => releases.findAt(old)).toBeUndefined();

  await releases.inline(boat(2));
  await releases.ready('Applied');
  expect(await releases.findAt(old.replace('v1beta1', 'v1'))).toMatchObject({
    spec: { size: 2 },
    status: { phase: 'Ready' },
  });
});
