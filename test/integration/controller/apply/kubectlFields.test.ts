import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

let folder = '';
beforeAll(async () => (folder = await mkdtemp(join(tmpdir(), 'convoy-kubectl-'))));
afterAll(() => rm(folder, { recursive: true }));

async function kubectl(verb: string, text: string, ...flags: string[]): Promise<void> {
  const file = join(folder, 'objects.yaml');
  await writeFile(file, text);
  await releases.cluster.kubectl(verb, '-n', releases.namespace, '-f', file, ...flags);
}

interface Managed {
  annotations?: Record<string, string>;
  managedFields?: { manager?: string }[];
}

async function managedOf(path: string, api?: string): Promise<Managed> {
  return (await releases.find(path, api))?.metadata as Managed;
}

const BOTH = configMapYaml('web', { kept: '1', dropped: '1' });
const KEPT = configMapYaml('web', { kept: '1' });

describe('A field that is not in the render', () => {
  test.each([
    ['apply', 'kubectl-client-side-apply'],
    ['create', 'kubectl-create'],
  ])('is removed on adoption if kubectl %s set it', async (verb, manager) => {
    await kubectl(verb, BOTH);
    expect(JSON.stringify(await managedOf('configmaps/web'))).toContain(manager);
    await releases.create({ source: { inline: KEPT } });
    await releases.ready('Applied');
    expect(await releases.dataOf('web')).toEqual({ kept: '1' });
    const { annotations = {}, managedFields = [] } = await managedOf('configmaps/web');
    expect(annotations).not.toHaveProperty(['kubectl.kubernetes.io/last-applied-configuration']);
    expect(managedFields.map((entry) => entry.manager)).toEqual(['convoy']);
  });

  test('is removed on adoption if kubectl replace or kubectl edit set it', async () => {
    await kubectl('create', KEPT, '--field-manager=kubectl-edit');
    await kubectl('replace', BOTH);
    await releases.create({ source: { inline: KEPT } });
    await releases.ready('Applied');
    expect(await releases.dataOf('web')).toEqual({ kept: '1' });
  });

  test('is removed on adoption if kubectl apply set it, even if the object has no managed fields', async () => {
    await kubectl('apply', BOTH);
    const path = `/api/v1/namespaces/${releases.namespace}/configmaps/web`;
    await releases.cluster.api.must('PATCH', path, {
      data: { grown: '1' },
      metadata: { finalizers: ['example.org/hold'], managedFields: [{}] },
    });
    await releases.create({ source: { inline: KEPT } });
    await releases.ready('Applied');
    expect(await releases.dataOf('web')).toEqual({ kept: '1', grown: '1' });
    const live = await releases.find('configmaps/web');
    expect(live?.metadata['finalizers']).toEqual(['example.org/hold']);
    await releases.cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
  });

  test('is kept on adoption if another controller set it', async () => {
    await kubectl('create', BOTH, '--field-manager=some-controller');
    await releases.create({ source: { inline: KEPT } });
    await releases.ready('Applied');
    expect(await releases.dataOf('web')).toEqual({ kept: '1', dropped: '1' });
  });
});

test('A field that both kubectl apply and the render set is removed when it is removed from the render', async () => {
  await kubectl('apply', BOTH);
  await releases.create({ source: { inline: BOTH } });
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ kept: '1', dropped: '1' });
  await releases.inline(KEPT);
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ kept: '1' });
});

test('A field that a user adds to an object of a Release is kept if the render does not contain it', async () => {
  await releases.create({ source: { inline: KEPT } });
  await releases.ready('Applied');
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps/web?fieldManager=kubectl-edit`;
  await releases.cluster.api.must('PATCH', path, { data: { mine: '1' } });
  await releases.inline(configMapYaml('web', { kept: '2' }));
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ kept: '2', mine: '1' });
});

test('A Deployment is adopted even while its controller writes to it', async () => {
  const deployment = deploymentIn({ wave: 0 }, 'web') as { spec: object };
  const before = { ...deployment, spec: { ...deployment.spec, minReadySeconds: 1, revisionHistoryLimit: 3 } };
  await kubectl('apply', JSON.stringify(before));
  await releases.create({ source: { inline: sourceOf(deployment) } });
  await releases.ready('Applied');
  const live = await releases.find('deployments/web', '/apis/apps/v1');
  expect(live?.['spec']).toMatchObject({ revisionHistoryLimit: 10 });
  expect(live?.['spec']).not.toHaveProperty('minReadySeconds');
});

test('A field that a user set first and the source set later is removed when it is removed from the source', async () => {
  const source = (data: Record<string, string>): string => configMapYaml('settings', data);
  await releases.create({ source: { inline: source({ log: 'info' }) } });
  await releases.ready('Applied');
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps/settings?fieldManager=kubectl-patch`;
  await releases.cluster.api.must('PATCH', path, { data: { debug: 'yes', own: 'kept' } });
  await releases.inline(source({ log: 'info', debug: 'yes' }));
  await releases.ready('Applied');
  await releases.inline(source({ log: 'info' }));
  await releases.ready('Applied');
  expect(await releases.dataOf('settings')).toEqual({ log: 'info', own: 'kept' });
});

test('Correcting `kubectl rollout undo` leaves nothing of the old version, and keeps a restart', async () => {
  const web = (container: object) => {
    const { spec, ...rest } = deploymentIn({ wave: 0 }, 'web') as { spec: { template: object } };
    const template = { ...spec.template, spec: { containers: [container] } };
    return sourceOf({ ...rest, spec: { ...spec, template } });
  };
  const inline = web({ name: 'old', image: 'app:1', command: ['/old'] });
  await releases.create({ source: { inline }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.inline(web({ name: 'new', image: 'app:2' }));
  await releases.ready('Applied');
  const rollout = (verb: string) =>
    releases.cluster.kubectl('-n', releases.namespace, 'rollout', verb, 'deployment/web');
  const template = async () =>
    JSON.stringify((await releases.find('deployments/web', '/apis/apps/v1'))?.['spec']);

  await rollout('undo');
  await releases.event('Normal', 'DriftCorrected', 'web');
  expect(await template()).toContain('app:2');
  expect(await template()).not.toContain('old');

  await rollout('restart');
  await releases.inline(web({ name: 'new', image: 'app:3' }));
  await releases.ready('Applied');
  expect(await template()).toContain('restartedAt');
});

test(
  'Correcting `kubectl rollout undo` leaves a sidecar and a variable of others whole',
  LONG_ONLY,
  async () => {
    const web = (fate?: { delay: string }) => sourceOf(deploymentIn({ wave: 0 }, 'web', fate));
    const run = (...args: string[]) => releases.cluster.kubectl('-n', releases.namespace, ...args);
    await releases.create({ source: { inline: web({ delay: '1ms' }) }, healthAssessment: {} });
    await releases.ready('Applied');
    const containers = [
      { name: 'side', image: 'side:1' },
      { name: 'main', env: [{ name: 'TOKEN', value: 'a' }] },
    ];
    const patch = JSON.stringify({ spec: { template: { spec: { containers } } } });
    await run('patch', 'deployment/web', '--field-manager=injector', '-p', patch);
    await run('rollout', 'status', 'deployment/web');
    await releases.inline(web({ delay: '2ms' }));
    await releases.ready('Applied');
    await run('set', 'image', 'deployment/web', 'side=side:2');
    await run('set', 'env', 'deployment/web', '-c', 'main', 'TOKEN=typo');
    await run('rollout', 'status', 'deployment/web');

    await run('rollout', 'undo', 'deployment/web', '--to-revision=2');

    await releases.event('Normal', 'DriftCorrected', 'web');
    const template = JSON.stringify((await releases.find('deployments/web', '/apis/apps/v1'))?.['spec']);
    for (const text of ['2ms', 'side:1', '{"name":"TOKEN","value":"a"}']) expect(template).toContain(text);
  },
);

test.each([
  { 'kustomize.toolkit.fluxcd.io/ssa': 'Merge' },
  { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' },
  { 'kapp.k14s.io/exists': '' },
])('A manifest with %j has only some fields, so the others stay', LONG_ONLY, async (annotations) => {
  await kubectl('create', BOTH);
  const partial = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'web', annotations },
    data: { kept: '2' },
  };
  await releases.create({ source: { inline: sourceOf(partial) } });
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ kept: '2', dropped: '1' });
});
