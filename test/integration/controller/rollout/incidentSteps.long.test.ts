import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { documents, Releases, rolloutIs, useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';
import type { KubeObject } from '../../../../api/object.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);
const field = (object: string, path: string) => kubectl('get', object, '-o', `jsonpath={${path}}`);
const plugin = (...words: string[]) => convoy([...words, '-n', releases.namespace]);
const syncPolicy = { prune: { orphaned: true } };
const rollsBack = {
  healthAssessment: { deadline: '5m' },
  failurePolicy: { rollback: 'OnReleaseFailure' as const },
  syncPolicy,
};
const soon = (inline: string) =>
  releases.patch({ spec: { source: { inline }, healthAssessment: { deadline: '3s' } } });
const map = (name: string, value: string, metadata = {}, rest = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data: { value },
  ...rest,
});
const web = (fail?: 'crash') => deploymentIn({ wave: 0 }, 'web', fail && { fail });

test('Child Releases are deleted from the highest cluster wave down', async () => {
  const child = (name: string, wave: number, metadata = {}) => ({
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name },
    spec: { syncPolicy: { waveStrategy: { wave } }, source: { inline: sourceOf(map(name, '', metadata)) } },
  });
  const held = { finalizers: ['example.com/held'] };
  await releases.create({ source: { inline: sourceOf(child('operator', 0), child('resource', 1, held)) } });
  await releases.ready('Applied', 'resource');
  await kubectl('delete', 'release', (await releases.get()).metadata.name, '--wait=false');
  await releases.ready('Deleting', 'resource');
  expect((await releases.get('operator')).metadata.deletionTimestamp).toBeUndefined();
  await releases.patchConfigMap('resource', { metadata: { finalizers: null } });
  await expect.poll(() => kubectl('get', 'releases', '-o', 'name')).toBe('');
});

test('An object of the Release that is being deleted gets a new version but no correction, and comes back', async () => {
  await releases.create({ source: { inline: sourceOf(map('a', '1')) }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.patchConfigMap('a', { metadata: { finalizers: ['example.com/held'] } });
  await kubectl('delete', 'configmap/a', '--wait=false');
  await releases.ready('Progressing');
  await releases.inline(sourceOf(map('a', '2')));
  await releases.until(({ status }) => status?.history?.length === 2);
  expect(await releases.dataOf('a')).toEqual({ value: '2' });
  await releases.patchConfigMap('a', { data: { value: 'cleaned up' } });
  await plugin('release', 'sync', (await releases.get()).metadata.name);
  await releases.until(({ status }) => status?.sync?.recent?.[0]?.result !== undefined);
  expect(await releases.dataOf('a')).toEqual({ value: 'cleaned up' });
  await releases.patchConfigMap('a', { metadata: { finalizers: null } });
  await releases.ready('Applied');
  expect(await releases.dataOf('a')).toEqual({ value: '2' });
});

test('An object is handed over to a Release of another namespace', async () => {
  await releases.create({ source: { inline: configMapYaml('moved') } });
  await releases.ready('Applied');
  const uid = await field('configmap/moved', '.metadata.uid');
  const namespace = await createNamespace(releases.cluster.api, 'heir');
  const others = new Releases(releases.cluster, () => namespace);
  await others.create({ source: { inline: configMapYaml('moved') }, targetNamespace: releases.namespace });
  await others.ready('OwnershipConflict');
  await releases.deleteAndWait();
  await others.ready('Applied');
  expect(await field('configmap/moved', '.metadata.uid')).toBe(uid);
  await others.deleteAndWait();
});

test('A rollback around an immutable ConfigMap restores the Deployment, prunes, and names the ConfigMap', async () => {
  await releases.create({ source: { inline: sourceOf(map('a', '1'), web()) }, ...rollsBack });
  await releases.until(rolloutIs('Succeeded'));
  await soon(sourceOf(map('a', '2', {}, { immutable: true }), map('new', ''), web('crash')));
  expect(readyMessage(await releases.ready('ApplyFailed'))).toMatch(/ConfigMap a .*immutable/);
  await expect.poll(async () => (await releases.listed()).sort()).toEqual(['a', 'web']);
  expect(await field('deployment/web', '.spec.template.metadata.annotations')).not.toContain('crash');
});

test('A rollback recreates what the failed version has recreated', async () => {
  const fixed = { immutable: true };
  await releases.create({ source: { inline: sourceOf(map('a', '1', {}, fixed), web()) }, ...rollsBack });
  await releases.until(rolloutIs('Succeeded'));
  const annotations = { 'convoy.kumodo.io/update-policy': 'Recreate' };
  await soon(sourceOf(map('a', '2', { annotations }, fixed), web('crash')));
  await releases.ready('RolledBack');
  expect(await releases.dataOf('a')).toEqual({ value: '1' });
});

test('A rollback that does not become healthy says so, and looks beyond the source', async () => {
  const rules = [
    {
      target: { group: '', kind: 'ConfigMap' },
      healthy: '!has(data.migrated)',
      degraded: 'has(data.migrated)',
    },
  ];
  await releases.create({
    source: { inline: sourceOf(map('a', '1')) },
    ...rollsBack,
    healthAssessment: { deadline: '5m', rules },
  });
  await releases.until(rolloutIs('Succeeded'));
  await releases.patchConfigMap('a', { data: { migrated: 'yes' } });
  await soon(sourceOf(map('a', '2')));
  const release = await releases.until(rolloutIs('RolledBack'));
  const why = async () => (await plugin('release', 'why', release.metadata.name)).stdout;
  // The health of each object is written after the status.
  await expect.poll(why).toContain('describe configmap a');
  expect(await why()).toContain('the cause is outside the source');
});

test('In manual mode, an apply that has failed for good is rolled back at the deadline', async () => {
  await releases.create({ source: { inline: sourceOf(map('a', '1')) }, ...rollsBack });
  const { name } = (await releases.until(rolloutIs('Succeeded'))).metadata;
  const inline = sourceOf(map('a', '2'), map('b', '', {}, { data: { 'not a key': '' } }));
  await releases.patch({
    spec: { source: { inline }, syncPolicy: { mode: 'Manual' }, healthAssessment: { deadline: '3s' } },
  });
  await releases.ready('WaitingForSync');
  await plugin('release', 'sync', name, '--force');
  await releases.ready('RolledBack');
  expect(await releases.dataOf('a')).toEqual({ value: '1' });
});

test('A preSync hook gets its ServiceAccount from the same source', async () => {
  const { job, ...migrate } = hook('migrate');
  const template = job['template'] as { spec: object };
  const own = { ...job, template: { spec: { ...template.spec, serviceAccountName: 'migrator' } } };
  await releases.create({
    source: { inline: '{apiVersion: v1, kind: ServiceAccount, metadata: {name: migrator}}' },
    lifecycleHooks: { preSync: [{ ...migrate, job: own }] },
  });
  expect((await releases.ready('Applied')).status?.hooks).toMatchObject([{ state: 'Succeeded' }]);
});

const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}\n`;
const EARLY = `annotations: {convoy.kumodo.io/sync-wave: '-1'}`;
test.for([
  {
    rule: 'LimitRange',
    of: (isOpen: boolean) =>
      `{apiVersion: v1, kind: LimitRange, metadata: {name: a, ${EARLY}}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: ${isOpen ? 9 : 1}Gi}}]}}\n`,
    object: claim,
  },
  {
    rule: 'ResourceQuota',
    of: (isOpen: boolean) =>
      `{apiVersion: v1, kind: ResourceQuota, metadata: {name: a, ${EARLY}}, spec: {hard: {requests.storage: ${isOpen ? 9 : 1}Gi}}}\n`,
    object: claim,
  },
  {
    rule: 'Pod Security label',
    of: (isOpen: boolean) =>
      `{apiVersion: v1, kind: Namespace, metadata: {name: ${releases.namespace}, labels: {pod-security.kubernetes.io/enforce: ${isOpen ? 'privileged' : 'restricted'}}}}\n`,
    object: '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a}]}}\n',
  },
])('A version can loosen a $rule and use that', async ({ rule, of, object }) => {
  await releases.create({ source: { inline: of(false) } });
  await releases.ready('Applied');
  // Kubernetes enforces a quota once its controller has written the status.
  if (rule === 'ResourceQuota')
    await expect.poll(() => releases.find('resourcequotas/a')).toHaveProperty('status.used');
  await releases.inline(documents(of(false), object));
  await releases.until(({ status }) => status?.lastAttempted?.failure?.stage === 'DryRun');
  await releases.inline(documents(of(true), object));
  await releases.applied();
  expect(await releases.listed()).toHaveLength(2);
});

test.for([
  ['argocd-controller', 'PATCH'],
  ['argocd-application-controller', 'POST'],
  ['kapp', 'POST'],
  ['kustomize-controller', 'PATCH'],
  ['helm-controller', 'POST'],
] as const)('An adoption removes a key that %s has written with %s', async ([manager, method]) => {
  const inline = JSON.stringify({ ...map('a', '1'), data: { value: '1', debug: 'yes' } });
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps`;
  if (method === 'POST')
    await releases.cluster.api.must('POST', `${path}?fieldManager=${manager}`, JSON.parse(inline) as object);
  else await applyAs(manager, inline);
  await releases.create({ source: { inline: sourceOf(map('a', '1')) } });
  await releases.ready('Applied');
  expect(await releases.dataOf('a')).toEqual({ value: '1' });
});

async function applyAs(manager: string, manifest: string): Promise<void> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'convoy-manifest-'));
  await writeFile(join(folder.path, 'a.json'), manifest);
  await kubectl('apply', '--server-side', `--field-manager=${manager}`, '-f', folder.path);
}

test('`release diff` accepts a renamed Service that takes the node port of the old one', async () => {
  const exposed = (name: string, port = '') =>
    `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {type: NodePort, ports: [{port: 80, ${port}}]}}`;
  await releases.create({ source: { inline: exposed('old') }, syncPolicy });
  const { name } = (await releases.ready('Applied')).metadata;
  const inline = exposed('new', `nodePort: ${await field('service/old', '.spec.ports[0].nodePort')}`);
  await releases.patch({ spec: { source: { inline }, suspend: true } });
  const { code, stdout } = await plugin('release', 'diff', name);
  expect([code, stdout]).toEqual([1, expect.not.stringContaining('already allocated')]);
});

test('State that was restored without its Release does not block the deletion of a Namespace', async () => {
  const { api } = releases.cluster;
  await releases.create({ source: { inline: configMapYaml('a') } });
  await releases.ready('Applied');
  const namespace = await createNamespace(api, 'restored');
  for (const at of [
    '/api/v1/namespaces/NS/secrets',
    `/apis/${API_VERSION}/namespaces/NS/releaseinventories`,
  ]) {
    const list = await api.must('GET', at.replace('NS', releases.namespace));
    for (const { metadata, ...rest } of list['items'] as KubeObject[]) {
      const { name, labels, finalizers } = metadata;
      await api.must('POST', at.replace('NS', namespace), {
        ...rest,
        metadata: { name, labels, finalizers },
      });
    }
  }
  await api.must('DELETE', `/api/v1/namespaces/${namespace}`);
  await expect.poll(() => releases.findAt(`/api/v1/namespaces/${namespace}`)).toBeUndefined();
});
