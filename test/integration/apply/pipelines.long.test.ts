// What scripts and people in a hurry do with `apply`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { PLUGIN_FILE } from '../../../tools/plugin/build.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { configMapYaml } from '../../support/releases.ts';
import { sourceOf } from '../../support/wavedObjects.ts';
import { useReleases } from '../controller/fixture.ts';
import { hookYaml } from '../controller/hookObjects.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { ends, folderWith } from './fixture.ts';

const releases = useReleases(['--act-as-controller', '--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);
const run = (...args: string[]) => convoy([...args, '-n', releases.namespace]);
const fileWith = async (text: string) => join(await folderWith({ 'a.yaml': text }), 'a.yaml');
const apply = async (text: string, ...flags: string[]) =>
  await run('apply', 'app', '-f', await fileWith(text), ...flags);
const release = (metadata: object, object = 'web') => ({
  ...{ apiVersion: API_VERSION, kind: 'Release', metadata },
  spec: { source: { inline: configMapYaml(object) } },
});

test('New values and a new Release get the commit that was just pushed', async () => {
  const repository = await Repository.create();
  const commit = (at: string) =>
    repository.commit({
      'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'templates/a.yaml': configMapYaml('of-{{ .Release.Name }}', { at, tag: 'v{{ .Values.tag }}' }),
    });
  await commit('one');
  const { git } = await serveRepository(releases, repository);
  const flags = ['--git', git.url, '--secret-ref', git.secretRef.name];
  await ends(0, run('apply', 'app', ...flags, '--set', 'tag=1'));
  await commit('two');
  await ends(0, run('apply', 'app', '--set', 'tag=2'));
  expect(await releases.dataOf('of-app')).toEqual({ at: 'two', tag: 'v2' });
  expect((await releases.get()).status?.history).toHaveLength(2);
  await commit('three');
  await ends(0, run('apply', 'other', ...flags, '--set', 'tag=3'));
  expect(await releases.dataOf('of-other')).toEqual({ at: 'three', tag: 'v3' });
});

test.each([
  ['source', { 'a.yaml': configMapYaml('Invalid') }],
  ['variables', { name: 'Invalid' }],
])('A change of the %s that the controller has yet to read decides the exit code', async (name, data) => {
  await releases.createConfigMap('source', { data: { 'a.yaml': configMapYaml('of-${name}') } });
  await releases.createConfigMap('variables', { data: { name: 'web' } });
  await releases.create({
    source: { configMap: { name: 'source' } },
    content: { variablesFrom: [{ kind: 'ConfigMap', name: 'variables' }] },
  });
  await releases.ready('Applied');
  const { pid } = releases.controller;
  process.kill(pid, 'SIGSTOP');
  try {
    await releases.patchConfigMap(name, { data });
    expect((await run('apply', 'app', '--timeout', '2s')).code).not.toBe(0);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  expect(await ends(1, run('apply', 'app'))).toContain('DryRunFailed');
});

test('Another Release replaces all objects only with --force', async () => {
  await ends(0, apply(configMapYaml('web')));
  const other = sourceOf(release({ name: 'staging' }, 'other'));
  expect(await ends(1, apply(other))).toContain('would lose all its objects');
  expect(await releases.listed()).toEqual(['web']);
  await ends(0, apply(other, '--force'));
  await ends(0, apply(other));
  expect((await releases.listed()).toSorted()).toEqual(['other', 'staging']);
});

test('Labels and annotations that leave the file are removed, and those of others stay', async () => {
  await ends(
    0,
    apply(sourceOf(release({ name: 'app', labels: { ring: 'canary' }, annotations: { a: 'b' } }))),
  );
  await releases.patch({ metadata: { labels: { by: 'hand' } } });
  await ends(0, run('apply', 'app'));
  expect((await releases.get()).metadata.labels).toEqual({ ring: 'canary', by: 'hand' });
  await ends(0, apply(sourceOf(release({ name: 'app' }))));
  const { labels, annotations = {} } = (await releases.get()).metadata;
  expect([labels, Object.keys(annotations)]).toEqual([{ by: 'hand' }, ['convoy.kumodo.io/command']]);
});

test('A pin by hand outlasts a rollback and the next input', async () => {
  for (const name of ['one', 'two', 'three']) await ends(0, apply(configMapYaml(name)));
  await ends(0, run('release', 'pin', 'app', '--to', '2', '--reason', 'incident'));
  expect(await ends(0, run('rollback', 'app', '--to', '1'))).not.toContain('ends that');
  expect(await ends(1, apply(configMapYaml('four')))).toContain('Pinned (incident)');
});

test('Releases in two namespaces need rights only there', async () => {
  const namespaces = [releases.namespace, `${releases.namespace}-b`];
  const kubectl = (line: string) => releases.cluster.kubectl(...line.split(' '));
  await kubectl(`create namespace ${releases.namespace}-b`);
  for (const name of namespaces)
    await kubectl(`-n ${name} create rolebinding team --clusterrole=cluster-admin --user=team`);
  const file = await fileWith(
    sourceOf(...namespaces.map((namespace) => release({ name: 'app', namespace }))),
  );
  expect((await ends(0, convoy(['apply', '-f', file, '--as=team']))).match(/is ready/g)).toHaveLength(2);
});

test('--watch ends when nobody reads its output any more', async () => {
  await ends(0, apply(configMapYaml('one')));
  const args = ['waves', 'status', '--watch', '-n', releases.namespace];
  const child = spawn(PLUGIN_FILE, args, { env: convoy.environment() });
  onTestFinished(() => void child.kill());
  child.stdout.destroy();
  expect(await once(child, 'exit')).toEqual([0, null]);
});

test('A suspension that the parent undoes has a warning, whose advice works', async () => {
  const { spec, ...child } = release({ name: 'child' });
  await ends(0, apply(sourceOf({ ...child, spec: { ...spec, suspend: false } })));
  expect(await ends(0, run('release', 'suspend', 'child'))).toContain(
    `Warning: the Release ${releases.namespace}/app`,
  );
  await releases.until((one) => one.spec.suspend === false, 'child');
  expect(await ends(0, run('release', 'suspend', 'app'))).not.toContain('Warning');
  await ends(0, run('release', 'suspend', 'child'));
  await releases.ready('Suspended', 'child');
});

test('A version that only changes a hook is a difference', async () => {
  const version = (name: string) => `${configMapYaml('web')}\n---\n${hookYaml(name, 'preSync')}`;
  await ends(0, apply(version('one')));
  expect(await ends(0, run('release', 'diff', 'app'))).toContain('no difference');
  expect(await ends(1, run('release', 'diff', 'app', '-f', await fileWith(version('two'))))).toContain(
    '1 hook would run (two)',
  );
});

test('rollback skips the versions whose postSync hook has failed', async () => {
  const version = (number: number, fate = {}) =>
    `${configMapYaml('web', { number: String(number) })}\n---\n${hookYaml('smoke', 'postSync', fate)}`;
  await ends(0, apply(version(1)));
  for (const number of [2, 3]) await ends(1, apply(version(number, { fail: 'exit' })));
  await ends(0, run('rollback', 'app'));
  expect(await releases.dataOf('web')).toEqual({ number: '1' });
});

test('apply keeps what Flux would keep, and names the flag for an empty source', async () => {
  const metadata = { name: 'web', annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } };
  const text = sourceOf({ apiVersion: 'v1', kind: 'ConfigMap', metadata });
  expect(await ends(0, apply(text))).not.toContain('Warning');
  expect(await ends(1, apply('# nothing'))).toContain('--allow-empty');
  await ends(0, apply('# nothing', '--allow-empty'));
  expect(await releases.find('configmaps/web')).toBeDefined();
});

test('A dry run knows that the namespace would be created', async () => {
  const flags = ['-f', await fileWith(configMapYaml('web')), '--create-namespace', '--dry-run'];
  expect(await ends(0, convoy(['apply', 'app', '-n', `${releases.namespace}-new`, ...flags]))).toContain(
    '2 would be created',
  );
});

test('A dry run fails if a kind is missing that nothing installs', async () => {
  const file = await fileWith('{apiVersion: missing.example/v1, kind: Monitor, metadata: {name: web}}');
  const flags = ['-n', releases.namespace, '-f', file, '--dry-run'];
  expect(await ends(1, convoy(['apply', 'app', ...flags]))).toContain('has no kind Monitor');
});

test('The commands that why gives for a failed Job run it again', async () => {
  const job = hookYaml('migrate', 'preSync', { fail: 'exit' }).replace(
    'convoy.kumodo.io/hook',
    'example.com/none',
  );
  await ends(1, apply(job, '--rollback=false'));
  const uid = async () => (await releases.find('jobs/migrate', '/apis/batch/v1'))?.metadata.uid;
  const failed = await uid();
  const advice = await ends(0, run('release', 'why', 'app'));
  const [remove = '', sync = ''] =
    advice.match(/(?<=kubectl )(?:-n \S+ delete|convoy release sync) .*/g) ?? [];
  await releases.cluster.kubectl(...remove.split(' '));
  await ends(0, convoy(sync.split(' ').slice(1)));
  await expect.poll(async () => ((await uid()) ?? failed) !== failed).toBe(true);
});

test('A rollback after a failed hook stays at the version that runs, and names the edits that it keeps', async () => {
  const web = (value: string) => configMapYaml('web', { value });
  await ends(0, apply(web('one')));
  await ends(0, apply(web('two')));
  await ends(1, apply(`${web('three')}\n---\n${hookYaml('migrate', 'preSync', { fail: 'exit' })}`));
  expect(await ends(0, run('rollback', 'app'))).toMatch(/runs version 2,.* Nothing was changed/);
  expect((await releases.get()).spec.pin).toBeUndefined();
  expect(await releases.dataOf('web')).toEqual({ value: 'two' });
  await ends(0, run('rollback', 'app', '--to=2'));
  await ends(0, run('release', 'allow-drift', 'app', 'configmap/web', '--for=1h', '--reason=x'));
  expect(await ends(0, run('rollback', 'app'))).toMatch(
    /back to version 1[^]*Emergency edits of all fields of ConfigMap web/,
  );
});
