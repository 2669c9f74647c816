// A command line says everything, and the output says what happens (docs/guides/apply.md, "In a pipeline").
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { useNamespace, useOwnCluster } from '../../controlplane/fixture.ts';
import { chartArchive, hookJob } from '../../sources/chart.ts';
import { standIn, testAuthority } from '../../sources/standIn.ts';
import { configMapYaml, releasesPath } from '../../support/releases.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { chartWith, ends, folderWith, objectsIn, version } from './fixture.ts';
import { hookStates, hookYaml } from '../controller/hookObjects.ts';

const cluster = useOwnCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
const lineOf = (...args: string[]) => ['apply', 'app', ...args, '--local', '-n', namespace()];
const apply = (code: number, ...args: string[]) => ends(code, convoy(lineOf(...args)));
const release = async () =>
  (await cluster.api.must('GET', `${releasesPath(namespace())}/app`)) as unknown as Release;
const dataOf = async (name: string) => (await objectsIn(cluster, namespace()))[`ConfigMap/${name}`]?.['data'];

test('A cause is printed when it is found and in the report, in short lines, and a timeout holds for one command', async () => {
  await apply(0, '-f', await version(1));
  const said = await apply(1, '-f', await version(2, { fail: 'crash' }), '--atomic', '--timeout=8s');
  expect(said).toMatch(
    /create ConfigMap only-2 .*\n  change apps\/Deployment store .*\n  prune  ConfigMap only-1/,
  );
  expect(said.match(/CrashLoopBackOff/g), said).toHaveLength(2);
  expect(said.split('\n').filter(({ length }) => length > 120)).toEqual([]);
  await apply(0, '-f', await version(3));
  expect((await release()).spec.healthAssessment?.deadline).toBe('5m');
});

test('A slow version is tried again with more time', async () => {
  await apply(0, '-f', await version(1));
  const slow = await version(2, { delay: '10s' });
  await apply(1, '-f', slow, '--deadline=1s');
  await apply(0, '-f', slow, '--deadline=1m');
});

test('--allow-empty holds once, and what stays switched off is printed', async () => {
  const chart = await chartWith(`{{ if .Values.on }}\n${configMapYaml('a')}\n{{ end }}`);
  await apply(0, '-f', chart, '--allow-empty', '--health=false');
  expect(await apply(0, '-f', chart, '--set=on=true')).toContain('nothing waits for health');
  expect(await apply(1, '-f', chart, '--set=no=true')).toContain('add --allow-empty');
});

test('With --health=false, neither the command nor a hook nor the prune waits, also at the next command', async () => {
  await apply(0, '-f', await version(1, { fail: 'unready' }), '--health=false');
  const test = await folderWith({ 'test.yaml': hookYaml('check', 'postSync') });
  expect(await apply(0, '-f', await version(2, { fail: 'unready' }), '-f', test)).toContain('is applied: ');
  expect(hookStates(await release())).toEqual(['postSync check Succeeded']);
  expect(await dataOf('only-1')).toBeUndefined();
  await apply(1, '-f', await version(3, { fail: 'unready' }), '--deadline=1s');
});

test('Random values stay until --rerender, and the history says who applied what', async () => {
  const chart = await chartWith(
    `${configMapYaml('a', { v: '{{ randAlpha 9 }}' })}\n---\n${hookJob('init', 'pre-install')}`,
  );
  expect(await apply(0, '-f', chart, '--dry-run')).toContain('1 hook would run');
  await apply(0, '-f', chart, '--set=db.password=hunter2');
  const first = await dataOf('a');
  expect(await apply(0, '-f', chart, '--set=db.password=hunter2')).toMatch(/is unchanged[^]*--rerender/);
  await apply(0, '-f', chart, '--rerender');
  expect(await dataOf('a')).not.toEqual(first);
  expect(await ends(0, convoy(['release', 'history', 'app', '-n', namespace()]))).toMatch(
    /^1 .* shop-1.0.0 .* \S*admin/m,
  );
});

test('The aliases, logins and shims of helm work, and the login stays on the machine', async () => {
  const index = JSON.stringify({
    apiVersion: 'v1',
    entries: { shop: [{ name: 'shop', version: '1.0.0', urls: ['shop.tgz'] }] },
  });
  const authority = await testAuthority();
  const caFile = join(await folderWith({ ca: authority.pem }), 'ca');
  const server = await standIn(authority, ({ url, headers }, response) => {
    if (headers.authorization === `Basic ${btoa('me:hunter2')}`)
      response.end(url?.endsWith('.tgz') ? chartArchive(configMapYaml('a')) : index);
    else response.writeHead(401).end();
  });
  const home = await folderWith({
    'repositories.yaml': JSON.stringify({
      repositories: [{ name: 'acme', url: `https://${server}`, caFile, username: 'me', password: 'hunter2' }],
    }),
    helm: '#!/usr/bin/env bash\nPATH=$REAL_PATH exec helm "$@"\n',
  });
  await chmod(join(home, 'helm'), 0o755);
  const { PATH } = convoy.environment();
  const env = { HELM_CONFIG_HOME: home, REAL_PATH: PATH, PATH: `${home}:${PATH}` };
  expect(await ends(0, convoy(lineOf('--chart=acme/shop'), { env }))).toContain(
    'An installed controller would need it',
  );
  expect(JSON.stringify(await objectsIn(cluster, namespace()))).not.toMatch(/hunter2|aHVudGVyMg/);
});

test('An autoscaler without metrics is a warning', async () => {
  const spec = {
    maxReplicas: 3,
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'store' },
  };
  const folder = await folderWith({
    'a.json': JSON.stringify({
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'store' },
      spec,
    }),
  });
  expect(await apply(0, '-f', await version(1), '-f', folder)).toMatch(/Warning: .*gets no metrics/);
});
