// What follows from the fact that nothing runs between two commands with --local.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { useOwnCluster, useNamespace } from '../../controlplane/fixture.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { sshKey } from '../../sources/signing.ts';
import { configMapYaml } from '../../support/releases.ts';
import { sourceOf } from '../../support/wavedObjects.ts';
import { Releases } from '../controller/fixture.ts';
import { hookYaml } from '../controller/hookObjects.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { chartWith, ends, folderWith, objectsIn, version } from './fixture.ts';

const cluster = useOwnCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
const local = (...args: string[]) => [...args, '--local', '-n', namespace()];
const uidOf = async (name: string) => (await objectsIn(cluster, namespace()))[name]?.metadata.uid;

/** Installs a chart, and interrupts its deletion during one of its hooks. @returns the command that has installed it */
async function interruptedIn(slow: 'pre' | 'post'): Promise<string[]> {
  const hooks = ['pre', 'post'].map((name) =>
    hookYaml(name, 'preSync', name === slow ? { delay: '4s' } : {}).replace(
      '"convoy.kumodo.io/hook":"preSync"',
      `"helm.sh/hook": "${name}-delete"`,
    ),
  );
  const chart = await chartWith([configMapYaml('web'), ...hooks].join('\n---\n'));
  const apply = local('apply', 'app', '-f', chart, '--delete-hooks');
  await ends(0, convoy(apply));
  const deleting = convoy.start(local('delete', 'app'));
  await deleting.says(`hook ${slow} runs`);
  deleting.interrupt();
  await deleting.ended;
  return apply;
}

test('A Release that is applied after an interrupted deletion runs all its delete hooks at the next one', async () => {
  const apply = await interruptedIn('pre');
  const first = await uidOf('Job/pre');
  await ends(0, convoy(apply));
  await ends(0, convoy(local('delete', 'app')));
  expect([first, undefined]).not.toContain(await uidOf('Job/pre'));
  expect(await uidOf('Job/post')).toBeDefined();
});

test('Once its objects are gone, the deletion has to be finished first', async () => {
  const apply = await interruptedIn('post');
  expect(await ends(1, convoy(apply))).toMatch(/is being deleted[^]*delete app .*--local/);
  expect(await ends(1, convoy(local('rollback', 'app')))).toContain('is being deleted');
  await ends(0, convoy(local('delete', 'app')));
  await ends(0, convoy(apply));
});

test('A dependency counts with its health of now, and the advice repairs it', async () => {
  await ends(0, convoy(local('apply', 'db', '-f', await version(1))));
  await cluster.kubectl('delete', 'deployment/store', '-n', namespace());
  const spec = { source: { inline: configMapYaml('web') }, syncPolicy: { dependsOn: [{ name: 'db' }] } };
  const app = sourceOf({ apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app' }, spec });
  const apply = local('apply', '-f', join(await folderWith({ 'a.yaml': app }), 'a.yaml'));
  expect(await ends(1, convoy(apply))).toMatch(/db, which is not healthy now[^]*apply db -n \S+ --local/);
  expect(await uidOf('Release/app')).toBeUndefined();
  await ends(0, convoy(local('apply', 'db')));
  await ends(0, convoy(apply));
});

test('A timeout that comes before the deadline is warned of', async () => {
  const apply = local('apply', 'app', '-f', await version(1));
  expect(await ends(0, convoy([...apply, '--timeout=5m']))).toContain('is not rolled back: set --deadline');
  expect(await ends(0, convoy([...apply, '--timeout=6m']))).not.toContain('Warning');
});

test('An object waits between two commands, until `release prune` deletes it', async () => {
  for (const name of ['old', 'new']) {
    const spec = {
      source: { inline: configMapYaml(name) },
      syncPolicy: { prune: { orphaned: true, confirm: ['ConfigMap'] } },
    };
    const app = sourceOf({ apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app' }, spec });
    await ends(0, convoy(local('apply', '-f', join(await folderWith({ 'a.yaml': app }), 'a.yaml'))));
  }
  expect(await uidOf('ConfigMap/old')).toBeDefined();
  await ends(0, convoy(local('release', 'prune', 'app')));
  expect(await uidOf('ConfigMap/old')).toBeUndefined();
});

test('The command itself verifies a signed source', async () => {
  const releases = new Releases(cluster, namespace);
  const [repository, key] = [await Repository.create(), await sshKey(await folderWith({}))];
  await repository.commit({ 'web.yaml': configMapYaml('web') });
  await releases.createSecret('signers', key.entries);
  const { git } = await serveRepository(releases, repository);
  const spec = { source: { git: { ...git, verify: { secretRef: { name: 'signers' } } } } };
  const folder = await folderWith({
    'app.yaml': sourceOf({ apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app' }, spec }),
  });
  const apply = local('apply', '-f', join(folder, 'app.yaml'));
  expect(await ends(1, convoy(apply))).toMatch(/no\s+signature/);
  expect(await uidOf('ConfigMap/web')).toBeUndefined();

  await repository.git(...key.options, 'commit', '--amend', '--no-edit', '-S');
  await ends(0, convoy(apply));
  expect((await releases.get()).status?.source?.signer).toContain('ci.sshpub');
});

test('Notes that look up see what the rollout has created', async () => {
  const chart = await chartWith(configMapYaml('web'), {
    'templates/NOTES.txt': 'found {{ (lookup "v1" "ConfigMap" .Release.Namespace "web").kind }}',
  });
  expect(await ends(0, convoy(local('apply', 'app', '-f', chart)))).toContain('found ConfigMap');
});
