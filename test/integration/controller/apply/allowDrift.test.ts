import { expect, test } from 'vitest';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();
const run = useConvoy(releases.cluster);
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);
const convoy = (...words: string[]) => run(['release', ...words, '-n', releases.namespace]);
const web = (path: string) => kubectl('get', 'deployment/web', '-o', `jsonpath={${path}}`);
const MAIN = '.spec.template.spec.containers[0]';

const source = (
  image: string,
  more = '',
) => `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {
  replicas: 1, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [
  {name: main, image: "${image}", args: [a, b], livenessProbe: {tcpSocket: {port: 80}}, ${more}}]}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: flags}, data: {a: a, b: b}}`;

async function allow(...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await convoy('allow-drift', 'app', ...words, '--reason', 'INC-7');
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

/** When other drift is corrected, the controller has also seen the edits before it. */
async function untilSeen(): Promise<void> {
  await releases.patchConfigMap('flags', { data: { b: 'edited' } });
  await expect.poll(() => releases.dataOf('flags')).toMatchObject({ b: 'b' });
}

test(
  'Edits of an object stay over a restart and a new version, and are corrected when they are ended',
  LONG_ONLY,
  async () => {
    await releases.create({ source: { inline: source('web:1') } });
    await releases.ready('Applied');
    expect(await allow('deploy/web', '--for', '2h')).toContain(
      'You can edit all fields of apps/Deployment web',
    );
    await kubectl('scale', 'deployment/web', '--replicas=0');
    const probe = '/spec/template/spec/containers/0/livenessProbe';
    await kubectl('patch', 'deployment/web', '--type=json', `-p=[{"op":"remove","path":"${probe}"}]`);
    await releases.restartController();
    await untilSeen();
    expect(await web(`.spec.replicas} {${MAIN}.livenessProbe`)).toBe('0 ');
    expect(await convoy('diff', 'app')).toMatchObject({ code: 0 });
    expect((await convoy('status', 'app')).stdout).toMatch(/Edited +all fields .* left\)\n +reason: INC-7/);
    expect(await releases.controller.metrics()).toMatch(
      new RegExp(
        `convoy_allowed_drift_end_timestamp_seconds\\{namespace="${releases.namespace}".*reason="INC-7"\\} \\d{10}`,
      ),
    );

    await releases.inline(source('web:2', 'workingDir: /new'));
    await releases.ready('Applied');
    expect(await web(`.spec.replicas} {${MAIN}.image} {${MAIN}.workingDir`)).toBe('0 web:2 /new');

    await allow('deployments.apps/web', '--for', '0');
    await expect.poll(() => web('.spec.replicas} {.metadata.annotations')).toMatch(/^1 (?!.*allowed-drift)/);
    await releases.event('Normal', 'AllowedDriftEnded', 'INC-7');
  },
);

test('Only the named fields stay, and their time ends by itself', async () => {
  await releases.create({ source: { inline: source('web:1') } });
  await releases.ready('Applied');
  await allow('deployment/web', 'spec.template.spec.containers[0].args[1]', '--for', '1h');
  await allow('cm/flags', '/data/a', '--for', '1h');
  const patch = {
    spec: { template: { spec: { containers: [{ name: 'main', image: 'web:9', args: ['a', 'c'] }] } } },
  };
  await kubectl('patch', 'deployment/web', '-p', JSON.stringify(patch));
  await releases.patchConfigMap('flags', { data: { a: null } });
  await untilSeen();
  await expect.poll(() => web(`${MAIN}.image} {${MAIN}.args`)).toBe('web:1 ["a","c"]');
  expect(await releases.dataOf('flags')).toEqual({ b: 'b' });

  const { metadata } = await releases.get();
  const name = 'convoy.kumodo.io/allowed-drift';
  const until = new Date(Date.now() + 3_000).toISOString();
  const since = new Date(Date.now() - 3_600_000).toISOString();
  const entries = (JSON.parse(metadata.annotations?.[name] ?? '') as object[]).map((one) => ({
    ...one,
    since,
    until,
  }));
  await releases.patch({ metadata: { annotations: { [name]: JSON.stringify(entries) } } });
  await expect.poll(() => releases.dataOf('flags')).toEqual({ a: 'a', b: 'b' });
  await expect.poll(() => web(`${MAIN}.args`)).toBe('["a","b"]');
});

test.for([
  ['with its path', ['spec.template.spec.containers[0].resources.limits.memory'], 'limits: {memory: 1Gi}'],
  ['in a map that the source had left empty', [], ''],
] as const)('An edit of the only key of a map stays %s', async ([, paths, limits]) => {
  await releases.create({ source: { inline: source('web:1', `resources: {${limits}}`) } });
  await releases.ready('Applied');
  await allow('deployment/web', ...paths, '--for', '1h');
  await kubectl('set', 'resources', 'deployment/web', '--limits=memory=2Gi');
  await untilSeen();
  await releases.inline(source('web:2', 'resources: {limits: {memory: 3Gi}}'));
  await releases.ready('Applied');
  await releases.sync('one');
  await releases.sync('two');
  expect(await web(`${MAIN}.image} {${MAIN}.resources.limits.memory`)).toBe('web:2 2Gi');
});

test('An edited object that has to be recreated gets all values of the source', LONG_ONLY, async () => {
  const recreated = (label: string) =>
    source('web:1')
      .replace('{name: web}', '{name: web, annotations: {convoy.kumodo.io/update-policy: Recreate}}')
      .replace('replicas: 1', 'replicas: 2')
      .replaceAll('{a: b}', `{a: ${label}}`);
  await releases.create({ source: { inline: recreated('b') } });
  await releases.ready('Applied');
  await allow('deployment/web', '--for', '1h');
  await kubectl('scale', 'deployment/web', '--replicas=0');
  await kubectl('set', 'image', 'deployment/web', 'main=web:9');
  await releases.inline(recreated('c'));
  await releases.ready('Applied');
  expect(await web(`.spec.replicas} {${MAIN}.image} {.spec.selector.matchLabels.a`)).toBe('2 web:1 c');
});

test('An edit can be ended after its object has left the source', LONG_ONLY, async () => {
  await releases.create({ source: { inline: source('web:1') } });
  await releases.ready('Applied');
  await allow('cm/flags', '--for', '1h');
  await releases.inline(source('web:1').replace('name: flags', 'name: others'));
  await releases.ready('Applied');
  await allow('cm/flags', '--for', '0');
  expect((await releases.get()).status?.allowedDrift ?? []).toEqual([]);
});

test('A wrong object, path or time is rejected with what to write, and a suspension keeps its reason', async () => {
  await releases.create({ source: { inline: source('web:1') } });
  await releases.ready('Applied');
  for (const [words, text] of [
    [['deployment/wb', '--for', '1h'], 'use deployment/web'],
    [['deployment/web', '/a//b', '--for', '1h'], 'use a JSON pointer'],
    [['deployment/web', 'replicas', '--for', '1h'], 'use /spec/replicas'],
    [['deployment/web', '--for', '8d'], 'ignoreFields'],
  ] as const)
    expect((await convoy('allow-drift', 'app', ...words, '--reason', 'a')).stderr).toContain(text);
  expect((await releases.get()).metadata.annotations ?? {}).toEqual({});
  await convoy('suspend', 'app', '--reason', 'INC-8');
  await releases.ready('Suspended');
  expect((await convoy('why', 'app')).stdout).toContain('reason: INC-8');
  await convoy('resume', 'app');
  expect((await releases.get()).spec).not.toHaveProperty('suspendReason');
});
