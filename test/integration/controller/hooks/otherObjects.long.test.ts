import { expect, test } from 'vitest';
import { documents, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const releases = useReleases();

const ARGO = { content: { compatibility: ['ArgoCD' as const] }, syncPolicy: { prune: { orphaned: true } } };
const hook = (phase: string) => ({ annotations: { 'argocd.argoproj.io/hook': phase } });
const object = (kind: string, metadata: object, rest: object = {}) =>
  `${JSON.stringify({ apiVersion: kind === 'Job' ? 'batch/v1' : 'v1', kind, metadata, ...rest })}\n`;
const job = (metadata: object, suspend = false) =>
  object('Job', metadata, {
    spec: {
      suspend,
      template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } },
    },
  });
const WEB = object('ConfigMap', { name: 'web' });
const create = (texts: string[], name = 'app') =>
  releases.create({ source: { inline: documents(...texts) }, ...ARGO }, { name });
const uidOf = async (path: string, api?: string) => (await releases.find(path, api))?.metadata.uid;

test.each(['PreSync', 'PostSync'])('Objects that become %s hooks are not pruned', async (phase) => {
  const claim = { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
  const objects = (more: object) => [
    WEB,
    object('PersistentVolumeClaim', { name: 'data', ...more }, claim),
    object('ServiceAccount', { name: 'migration', ...more }),
  ];
  await create(objects({}));
  await releases.applied();
  const uid = await uidOf('persistentvolumeclaims/data');
  await releases.inline(documents(...objects(hook(phase))));
  await releases.ready('Applied');
  const { metadata } = (await releases.find('persistentvolumeclaims/data')) ?? {};
  expect([metadata?.uid, metadata?.deletionTimestamp]).toEqual([uid, undefined]);
  expect(await uidOf('serviceaccounts/migration')).toBeDefined();
  expect(await releases.listed()).toHaveLength(1);
});

test('A hook does not delete an object that only has its name, and runs when that is gone', async () => {
  await releases.createSecret('db', { password: 'by hand' });
  const uid = await uidOf('secrets/db');
  await create([WEB, object('Secret', { generateName: 'db-', ...hook('PreSync') })]);
  const { status } = await releases.ready('HookFailed');
  expect(status?.hooks?.[0]?.message).toContain('a Secret with its name was made by hand');
  expect(await uidOf('secrets/db')).toBe(uid);
  await releases.cluster.kubectl('delete', 'secret', 'db', '-n', releases.namespace);
  await releases.sync();
  await releases.ready('Applied');
});

test('A hook waits for the running hook of another Release that has its name', async () => {
  const named = { generateName: 'migrate-', ...hook('PreSync') };
  await create([WEB, job(named, true)], 'first');
  await releases.until(({ status }) => status?.hooks?.[0]?.uid !== undefined, 'first');
  await create([object('ConfigMap', { name: 'other' }), job(named)]);
  await releases.until(({ status }) => status?.hooks?.[0]?.message?.includes('Release first') === true);
  const resume = ['job', 'migrate', '-p', '{"spec":{"suspend":false}}'];
  await releases.cluster.kubectl('patch', '-n', releases.namespace, ...resume);
  await releases.ready('Applied', 'first');
  await releases.ready('Applied');
});

test('An instance may have a type that a PreSync hook defines, and is tested once that exists', async () => {
  const crd = boatCrdYaml('hook.example').replace(
    'metadata: {',
    'metadata: {annotations: {argocd.argoproj.io/hook: PreSync}, ',
  );
  await create([crd, boatYaml('hook.example', 'ark')]);
  await releases.ready('Applied');
  expect(await uidOf('boats/ark', '/apis/hook.example/v1')).toBeDefined();
  await releases.inline(documents(crd, boatYaml('hook.example', 'ark', '{masts: many}')));
  const failed = await releases.until(
    ({ status }) =>
      status?.conditions?.some(({ reason }) => reason === 'DryRunFailed' || reason === 'ApplyFailed') ===
      true,
  );
  expect(failed.status?.conditions).toContainEqual(expect.objectContaining({ reason: 'DryRunFailed' }));
});

test('An event names a delete hook that is skipped with its Namespace', async () => {
  const namespace = `${releases.namespace}-own`;
  await create([
    object('Namespace', { name: namespace }),
    job({ name: 'wipe', namespace, ...hook('PostDelete') }),
  ]);
  await releases.ready('Applied');
  await releases.deleteAndWait();
  expect(await releases.event('Warning', 'HookSkipped', 'postDelete hook wipe')).toBeDefined();
});
