// docs/guides/apply.md, "If --atomic does not succeed"
import { expect, onTestFinished, test } from 'vitest';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { defineKind } from '../../support/customKinds.ts';
import { deploymentIn, type Fate, sourceOf } from '../../support/wavedObjects.ts';
import { useReleases } from '../controller/fixture.ts';
import { type HookFate, hookStates, hookYaml } from '../controller/hookObjects.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { ends, folderWith, objectsIn } from './fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);
const lineOf = (...flags: string[]) => ['apply', 'app', ...flags, '-n', releases.namespace];
const apply = (code: number, ...flags: string[]) => ends(code, convoy(lineOf(...flags)));
const names = async () => Object.keys(await objectsIn(releases.cluster, releases.namespace));

/** The UID of the migration of a version, if it exists. */
async function jobOf(number: number) {
  const all = Object.entries(await objectsIn(releases.cluster, releases.namespace));
  return all.find(([name]) => name.startsWith('Job/') && name.includes(`migrate-${number}`))?.[1].metadata
    .uid;
}

const service = (port: number) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { ports: [{ port }] },
});

function files(
  number: number,
  { port = 80, fate = {}, hook = {} }: { port?: number; fate?: Fate; hook?: HookFate } = {},
) {
  const web = deploymentIn({ wave: 0 }, 'web', { hasProbe: true, ...fate }, number);
  return {
    'all.yaml': sourceOf(web, service(port)),
    'hook.yaml': hookYaml(`migrate-${number}`, 'preSync', hook),
  };
}
const version = async (...args: Parameters<typeof files>) => ['-f', await folderWith(files(...args))];

test('A rejected version is held back, also if it is the first, and the same command tries it again', async () => {
  const first = await version(1, { hook: { fail: 'exit' } });
  expect(await apply(1, ...first, '--atomic')).toContain('suspended until the next apply');
  await releases.ready('Suspended');
  const failed = await jobOf(1);
  await apply(1, ...first, '--atomic');
  expect([failed, undefined]).not.toContain(await jobOf(1));

  await apply(0, ...(await version(1)), '--atomic');
  const passed = await jobOf(1);
  expect(passed).toBeDefined();
  expect(await apply(1, ...(await version(2, { port: 800_000 })), '--atomic')).toContain(
    'pinned until the next apply',
  );
  await releases.ready('Pinned');
  expect([passed, undefined]).toContain(await jobOf(1));
  await apply(0, ...(await version(2)));
});

test('A healthy version stays if only a removed resource waits for a decision', async () => {
  const group = `${releases.namespace}.example.com`;
  await defineKind(releases.cluster, { group, kind: 'Widget' });
  const metadata = { name: 'a', finalizers: ['example.com/operator'] };
  const widget = sourceOf({ apiVersion: `${group}/v1`, kind: 'Widget', metadata });
  await apply(0, '-f', await folderWith({ ...files(1), 'widget.yaml': widget }));

  const said = await apply(1, ...(await version(2)), '--atomic');

  expect(said).toContain('Widget a');
  expect(said).not.toContain('goes back to version 1. It is pinned');
  expect((await releases.ready('PruneUndecided')).spec.pin).toBeUndefined();
  const path = `/apis/${group}/v1/namespaces/${releases.namespace}/widgets/a`;
  await releases.cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
});

test('A cancelled job goes back without the migration of the earlier version', async () => {
  await apply(0, ...(await version(1)));
  const running = convoy.start(lineOf(...(await version(2, { fate: { fail: 'crash' } })), '--atomic'));
  await running.says('wave 0');
  await releases.until(({ status }) => status?.history?.length === 2);
  running.interrupt();
  expect(await ends(130, running.ended)).toContain('It runs version');
  await releases.ready('Pinned');
  expect(await jobOf(1)).toBeUndefined();
});

test('The command that ends the pin with the pinned input waits for its hooks', async () => {
  const first = await version(1, { hook: { delay: '2s' } });
  await apply(0, ...first);
  await apply(1, ...(await version(2, { hook: { fail: 'exit' } })), '--atomic');
  await apply(0, ...first, '--atomic');
  expect(hookStates(await releases.get())).toEqual(['preSync migrate-1 Succeeded']);
});

test('After a rollback, no commit is applied until the next command', async () => {
  const repository = await Repository.create();
  await repository.commit(files(1));
  const { git } = await serveRepository(releases, repository);
  const source = ['--git', git.url, '--secret-ref', git.secretRef.name, '--atomic'];
  await apply(0, ...source);
  await repository.commit(files(2, { fate: { fail: 'crash' } }));
  await apply(1, ...source, '--deadline=2s');
  await releases.ready('Pinned');
  expect(await jobOf(1)).toBeUndefined();
});

test('--retry does not skip the dry run, neither of a new input nor of one that was rejected', async () => {
  await apply(0, ...(await version(1)), '--retry');
  await apply(1, ...(await version(2, { fate: { fail: 'crash' } })), '--retry', '--deadline=2s');
  const invalid = await version(3, { port: 800_000 });
  await apply(1, ...invalid, '--retry');
  await apply(1, ...invalid, '--retry');
  expect(await jobOf(3)).toBeUndefined();
});

test('A command whose Release cannot be created leaves no upload', async () => {
  const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  const { namespace, cluster } = releases;
  const webhook = {
    ...{ name: 'down.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'] },
    clientConfig: { service: { namespace, name: 'missing' } },
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    rules: [
      { apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE'], resources: ['releases', 'services'] },
    ],
  };
  await cluster.api.must('POST', path, { metadata: { name: namespace }, webhooks: [webhook] });
  onTestFinished(async () => {
    await cluster.api.must('DELETE', `${path}/${namespace}`);
  });
  const tried = () =>
    cluster.api.request('POST', `/api/v1/namespaces/${namespace}/services?dryRun=All`, service(80));
  await expect.poll(async () => (await tried()).status).toBe(500);
  const said = await apply(
    1,
    '-f',
    await folderWith({
      'a.yaml': hookYaml('a', 'preSync') + '\n---\n' + sourceOf(deploymentIn({ wave: 0 }, 'web')),
    }),
  );
  expect(said).toContain('webhook');
  expect(await names()).toEqual([]);
});
