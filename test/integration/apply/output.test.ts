// What `apply` says before it writes, and when it ends (docs/guides/apply.md, "If it fails").
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createNamespace, useNamespace, useOwnCluster } from '../../controlplane/fixture.ts';
import { configMapYaml } from '../../support/releases.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { deploymentIn, sourceOf } from '../../support/wavedObjects.ts';
import { createNodeWithLogs, NODE, startLogServer } from '../plugin/crashingPod.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { chartWith, ends, folderWith, objectsIn } from './fixture.ts';
import { readPage } from '../../support/pages.ts';
import { expectRecorded } from '../docs/recorded.ts';
import { gzipSync } from 'node:zlib';

const cluster = useOwnCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
const kubectl = (line: string) => cluster.kubectl(...line.split(' '), '-n', namespace());
const lineOf = (folder: string, ...flags: string[]) => [
  'apply',
  'app',
  '-f',
  folder,
  '--local',
  '-n',
  namespace(),
  ...flags,
];
const apply = async (code: number, text: string, ...flags: string[]) =>
  (await ends(code, convoy(lineOf(await folderWith({ 'a.yaml': text }), ...flags)))).replaceAll(
    ` in ${namespace()}`,
    '',
  );
const listIn = (said: string) => said.match(/^ {2}\S.*/gm);
const maps = (values: Record<string, string>) =>
  Object.entries(values)
    .map(([name, value]) => configMapYaml(name, { value }))
    .join('\n---\n');

/** The requests of the command, by the audit log. */
async function requestsOf(command: () => Promise<unknown>) {
  const known = new Set((await cluster.audit.events()).map((event) => JSON.stringify(event)));
  await command();
  return (await cluster.audit.events()).filter(
    (event) => /^(?:kubectl-)?convoy\//.test(event.userAgent ?? '') && !known.has(JSON.stringify(event)),
  );
}

test('The list has what differs from the cluster, and only that is tested', async () => {
  await apply(0, maps({ same: '1', edited: '1', changed: '1', deleted: '1', old: '1' }));
  await kubectl('patch configmap edited -p {"data":{"value":"2"}}');
  await kubectl('delete configmap deleted');
  await kubectl('create configmap handmade');
  const requests = await requestsOf(async () => {
    const said = await apply(0, maps({ same: '1', edited: '1', changed: '2', deleted: '1', handmade: '1' }));
    expect(listIn(said)?.toSorted()).toEqual([
      '  1 object unchanged',
      '  change    ConfigMap changed',
      '  change    ConfigMap edited',
      '  create    ConfigMap deleted',
      '  prune     ConfigMap old',
      '  take over ConfigMap handmade',
    ]);
  });
  const ofPlugin = requests.filter(({ userAgent }) => userAgent?.startsWith('kubectl-convoy/'));
  expect(ofPlugin.filter(({ objectRef }) => objectRef?.name === 'same')).toEqual([]);
  expect(await kubectl('get events --field-selector reason=Adopted -o jsonpath={.items[*].message}')).toBe(
    `adopted 1 object that existed already: ConfigMap handmade in ${namespace()}`,
  );
});

test('Other Releases are listed for a prune, and not for an install', async () => {
  const listsAll = async (text: string) =>
    (await requestsOf(() => apply(0, text))).some(
      ({ verb, objectRef, requestURI }) =>
        ['list', 'watch'].includes(verb) &&
        objectRef?.resource.startsWith('release') === true &&
        objectRef.resource !== 'releasepolicies' &&
        !/Selector=|limit=20\b/.test(requestURI),
    );
  expect(await listsAll(maps({ a: '1' }))).toBe(false);
  expect(await listsAll(maps({ a: '2' }))).toBe(false);
  expect(await listsAll(maps({ b: '1' }))).toBe(true);
});

test('Manifests take an object of Helm, or one outside of -n, only with --take-ownership', async () => {
  const other = await createNamespace(cluster.api, 'other');
  await cluster.kubectl('create', 'configmap', 'far', '-n', other);
  await kubectl('create configmap near');
  await kubectl('annotate configmap near meta.helm.sh/release-name=shop meta.helm.sh/release-namespace=prod');
  const text = sourceOf(
    ...[{ name: 'near' }, { name: 'far', namespace: other }].map((metadata) => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata,
    })),
  );
  const before = await objectsIn(cluster, namespace());
  for (const flags of [[], ['--dry-run']]) {
    const said = await apply(1, text, ...flags);
    expect(said).toContain('ConfigMap near belongs to the Helm release shop in prod');
    expect(said).toContain(`ConfigMap far in ${other} exists, and has no owner`);
  }
  expect(await objectsIn(cluster, namespace())).toEqual(before);
  expect(await apply(0, text, '--take-ownership')).toContain(
    'take over ConfigMap near (from the Helm release shop in prod)',
  );
});

test('A misspelled field takes a few lines', async () => {
  await apply(0, maps({ web: '1' }));
  const said = await apply(1, maps({ web: '2' }).replace(/^data:/m, 'datum:'));
  expect(said.trimEnd().split(/\n(?! {7})/)).toEqual([
    'Release app is updated.',
    'error: the new version of app has failed',
    expect.stringMatching(/^ {2}why: DryRunFailed: ConfigMap web: .*datum/),
    '  now: version 1 still runs',
    '  try: fix the cause, and repeat the command',
  ]);
});

test('The report has the log from before the rollback, without secret values', async () => {
  const { port } = await startLogServer(
    cluster,
    'login Xq7-handmade-91 or Zt4-of-chart-58\npanic: no database\n',
  );
  await createNodeWithLogs(cluster.api, port);
  await kubectl('create secret generic handmade --from-literal=password=Xq7-handmade-91');
  const web = deploymentIn({ wave: 0 }, 'web', { hasProbe: true, fail: 'crash' }) as {
    spec: { template: { spec: { containers: object[] } } };
  };
  const [container] = web.spec.template.spec.containers;
  const containers = [{ ...container, envFrom: [{ secretRef: { name: 'handmade' } }] }];
  Object.assign(web.spec.template.spec, { nodeName: NODE, containers });
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'db' },
    stringData: { a: 'Zt4-of-chart-58' },
  };
  const chart = await chartWith(`${sourceOf(secret)}{{ if .Values.bad }}\n---\n${sourceOf(web)}{{ end }}`);
  await ends(0, convoy(lineOf(chart)));
  await writeFile(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.1.0\n');

  // The deadline passes when the pod has crashed, however slow the machine is.
  const running = convoy.start(lineOf(chart, '--set=bad=true'));
  await running.says('CrashLoopBackOff');
  await kubectl(
    'patch release app --subresource=status --type=merge -p {"status":{"rollout":{"startedAt":"2020-01-01T00:00:00Z"}}}',
  );
  const said = await ends(1, running.ended);
  const report = said.slice(said.indexOf('error:'));
  expect(report).toMatch(
    /^error: version 2 \(shop-1.1.0\) of app .* has failed\n {2}why: [^]*CrashLoopBackOff/,
  );
  expect(report).toContain(
    [
      '       | login (a value from a Secret) or (a value from a Secret)',
      '       | panic: no database',
      '  now: it was rolled back, and version 1 (shop-1.0.0) runs again',
      '  try: fix the cause, and repeat the command. If the input stays the same, add --retry\n',
    ].join('\n'),
  );
  expect(said.match(/rolled back/g), said).toHaveLength(1);
  expect(said).not.toMatch(/sha256|kubectl -n|Xq7/);
});

test('The variables of helm must not name another target', async () => {
  const folder = await folderWith({ 'a.yaml': maps({ web: '1' }) });
  const kubeconfig = join(await folderWith({ config: await readFile(cluster.kubeconfigPath) }), 'config');
  const config = (line: string) => cluster.kubectl('config', '--kubeconfig', kubeconfig, ...line.split(' '));
  const [server, user] = (await config('view -o jsonpath={.clusters[0].name},{.users[0].name}')).split(',');
  await config(`set-context staging --cluster=${server} --user=${user} --namespace=${namespace()}`);
  const run = (line: string[], env: object) => convoy([...line, '--local'], { kubeconfig, env: { ...env } });
  for (const line of [
    ['apply', 'app', '-f', folder],
    ['rollback', 'app'],
    ['delete', 'app'],
  ]) {
    expect(await ends(1, run(line, { HELM_KUBECONTEXT: 'staging' }))).toContain('add --context staging');
    expect(await ends(1, run(line, { HELM_NAMESPACE: 'shop' }))).toContain('add --namespace shop');
  }
  const line = ['apply', 'app', '-f', folder, '--dry-run'];
  expect(await ends(1, run(line, { HELM_KUBEAPISERVER: 'https://staging.example' }))).toContain(
    'add --server',
  );
  await ends(
    0,
    run([...line, '--kube-context=staging'], { HELM_KUBECONTEXT: 'other', HELM_NAMESPACE: namespace() }),
  );
  await ends(0, run([...line, '-n', namespace()], { HELM_KUBECONTEXT: 'staging', HELM_NAMESPACE: 'shop' }));
});

test('Many new objects are looked for with one list', LONG_ONLY, async () => {
  await kubectl('create configmap web-7');
  const many = maps(Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`web-${index}`, '1'])));
  const requests = await requestsOf(async () => {
    const said = await ends(1, convoy(lineOf(await chartWith(many))));
    expect(said).toMatch(/take over 1 object[^]*ConfigMap web-7 /);
  });
  expect(requests.filter(({ objectRef }) => objectRef?.name?.startsWith('web-'))).toEqual([]);
});

test('The commands of the README roll a folder out, take a broken one back, and delete it', async () => {
  const [good = [], broken = [], remove = []] = Array.from(
    readPage('README.md').matchAll(/^ {4}kubectl convoy (\w+ web .*)/gm),
    ([, line = '']) => line.split(' '),
  );
  await ends(0, convoy(good));
  const said = await ends(1, convoy(broken));
  expect(said.trimEnd().split('\n').length, said).toBeLessThanOrEqual(25);
  // The commit is that of this checkout, and the progress before the report depends on timing.
  const report = said.slice(said.search(/^error: /m)).replaceAll(/ \(commit [^)]+\)/g, '');
  await expectRecorded('apply/broken', () => Promise.resolve(report));
  await ends(0, convoy(remove));
  expect(await objectsIn(cluster, 'default')).toEqual({});
});

test('An object that only a failed revision of helm lists is not taken', LONG_ONLY, async () => {
  const manifest = configMapYaml('db');
  const release = gzipSync(JSON.stringify({ name: 'app', version: 1, manifest })).toString('base64');
  await kubectl(`create secret generic sh.helm.release.v1.app.v1 --from-literal=release=${release}`);
  await kubectl('label secret sh.helm.release.v1.app.v1 owner=helm name=app version=1 status=failed');
  await kubectl('create configmap db');
  expect(await ends(1, convoy(lineOf(await chartWith(manifest))))).toContain('exists, and has no owner');
});

test(
  'The message of a container that has ended has no value of a Secret that it reads',
  LONG_ONLY,
  async () => {
    await kubectl('create secret generic handmade --from-literal=password=Xq7-handmade-91');
    const containers = [{ name: 'main', image: 'main:1', envFrom: [{ secretRef: { name: 'handmade' } }] }];
    const metadata = { name: 'once', annotations: { 'convoy.kumodo.io/test-fail': 'exit' } };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { restartPolicy: 'Never', containers } };
    const running = convoy.start(lineOf(await folderWith({ 'a.yaml': sourceOf(pod) })));
    await running.says('exit code 1');
    const path = '/status/containerStatuses/0/state/terminated/message';
    const patch = JSON.stringify([{ op: 'add', path, value: 'denied:Xq7-handmade-91' }]);
    await kubectl(`patch pod once --subresource=status --type=json -p ${patch}`);
    await kubectl(
      'patch release app --subresource=status --type=merge -p {"status":{"rollout":{"startedAt":"2020-01-01T00:00:00Z"}}}',
    );
    const said = await ends(1, running.ended);
    expect(said).toContain('denied:(a value from a Secret)');
    expect(said + (await kubectl('get release app -o yaml'))).not.toContain('Xq7');
  },
);
