// The same flags for helm and for `apply`, one command after the other.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Release } from '../../../api/release.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { chartWith, ends, folderWith, objectsIn } from './fixture.ts';

const releases = useReleases(['--act-as-controller']);
const convoy = useConvoy(releases.cluster);
const run = (...args: string[]) => convoy([...args, '-n', releases.namespace]);
const helm = (...args: string[]) =>
  promisify(execFile)('helm', [
    ...args,
    '-n',
    releases.namespace,
    '--kubeconfig',
    releases.cluster.kubeconfigPath,
  ]);

const TEMPLATE = `apiVersion: v1
kind: ConfigMap
metadata: {name: "of-{{ .Release.Name }}"}
data: {values: {{ toJson .Values | quote }} }
`;
const FILES = {
  'one.yaml': 'users: [{name: ann}]\nimage: {tag: a, name: web}',
  'two.yaml': 'image: {tag: b}\nscript: none',
  'run.sh': '#!/bin/sh\r\necho "{a,b}" \\\n',
};

test.for<[string, string[]]>([
  [
    'Texts and JSON',
    [
      '--values @one.yaml --set-file users[0].key=@run.sh,both={@run.sh,@two.yaml} --set-json users[0].ids=[1,2]',
      String.raw`--set-literal a\.b,c={p,w}\ --set-literal empty= --set-json {"image":{"tag":"1"}} --set image.name=2`,
      '--set-file a=@run.sh --set-literal b=text --set a=1,b=2,c=3',
      '--set a=1',
    ],
  ],
  [
    'Reused maps',
    [
      '--set-json image={"password":"hunter2","policy":"Never"} --set db.password=hunter3,script=a',
      '--reuse-values --set-json db={"pool":1},script={"a":1}',
      '--reuse-values --values @one.yaml',
    ],
  ],
  [
    'Reused values',
    [
      '--values @one.yaml --set-string image.tag=1,kept=1 --set-file script=@run.sh --set-literal key=k',
      '--reuse-values --set image.tag=2',
      '--reuse-values --values @two.yaml',
      '--reuse-values --values @one.yaml --set key=3',
      '--reuse-values --reset-values --set a=1',
    ],
  ],
])('%s reach the chart as with helm, and their uploads go with the history', async ([, lines]) => {
  const [chart, folder] = [await chartWith(TEMPLATE), await folderWith(FILES)];
  for (const line of lines) {
    const flags = ['--install', '--wait', ...line.replaceAll('@', `${folder}/`).split(' ')];
    await helm('upgrade', 'helm', chart, ...flags);
    await ends(0, run('apply', 'app', '-f', chart, ...flags));
    expect(await releases.dataOf('of-app'), line).toEqual(await releases.dataOf('of-helm'));
  }
  await releases.cluster.kubectl(
    '-n',
    releases.namespace,
    'patch',
    'release/app',
    '--type=merge',
    '-p',
    '{"spec":{"historyLimit":1}}',
  );
  // A command removes what has left the history before it.
  for (const set of ['z=1', 'z=2']) await ends(0, run('apply', 'app', '-f', chart, '--set', set));
  const left = Object.keys(await objectsIn(releases.cluster, releases.namespace));
  expect(left.filter((name) => name.startsWith('Secret/app-') && /-(source|value)-/.test(name))).toHaveLength(
    1,
  );
});

test('A literal is not in the Release, unless that is printed', async () => {
  const flags = ['--set-literal', String.raw`password={hunter2,\x`];
  await ends(0, run('apply', 'app', '-f', await chartWith(TEMPLATE), ...flags));
  expect(JSON.stringify(await releases.get())).not.toContain('hunter2');
  const { stdout } = await run(
    'apply',
    'app',
    '--chart',
    'oci://registry.example/shop',
    '-o',
    'yaml',
    ...flags,
  );
  const applied = await releases.dataOf('of-app');
  const [printed = ''] = (parse(stdout) as Release).spec.content?.helm?.setString ?? [];
  await ends(0, run('apply', 'app', '--set-string', printed));
  expect(await releases.dataOf('of-app')).toEqual(applied);
});

test('A file that is missing, no text or too large changes nothing', async () => {
  const folder = await folderWith({ binary: Uint8Array.of(0xff), large: 'x'.repeat(1024 * 1024 + 1) });
  const chart = await chartWith(TEMPLATE);
  for (const [file, why] of Object.entries({ gone: 'no such file', binary: 'base64', large: '1 MiB' }))
    expect(await ends(1, run('apply', 'app', '-f', chart, `--set-file=a=${join(folder, file)}`))).toContain(
      why,
    );
  expect(await objectsIn(releases.cluster, releases.namespace)).toEqual({});
  await ends(0, run('delete', 'app', '--ignore-not-found'));
});

test('A takeover keeps the values of Helm, and after the deletion its records are named', async () => {
  const [chart, folder] = [await chartWith(TEMPLATE), await folderWith(FILES)];
  await helm('install', 'app', chart, '--values', `${folder}/one.yaml,${folder}/two.yaml`);
  const before = await releases.dataOf('of-app');
  expect(await ends(0, run('apply', 'app', '-f', chart))).toContain(
    'it keeps the values of the Helm release',
  );
  expect(await releases.dataOf('of-app')).toEqual(before);
  const [, advice = ''] = /Remove them:\n +kubectl (.*)/.exec(await ends(0, run('delete', 'app'))) ?? [];
  await releases.cluster.kubectl(...advice.split(' '));
  await ends(0, run('apply', 'app', '-f', chart));
  expect(await releases.dataOf('of-app')).toEqual({ values: '{}' });
});

test('Values files win over the Secret that an import has made', async () => {
  const [chart, folder] = [await chartWith(TEMPLATE), await folderWith(FILES)];
  await releases.createSecret('imported', { 'values.yaml': 'image: {tag: old}\nkept: 1' });
  await ends(0, run('apply', 'app', '-f', chart));
  await releases.patch({
    spec: { content: { helm: { valuesFrom: [{ kind: 'Secret', name: 'imported' }] } } },
  });
  await ends(0, run('apply', 'app', '--values', `${folder}/one.yaml`));
  await ends(0, run('apply', 'app', '--values', `${folder}/two.yaml`));
  expect(await releases.dataOf('of-app')).toEqual({
    values: '{"image":{"tag":"b"},"kept":1,"script":"none"}',
  });
});

test('Passwords of values files and literals are hidden in what would change, and tags are not', async () => {
  const data =
    '{tag: "{{ .Values.tag }}", url: "db?p={{ .Values.db.password }}", key: "{{ .Values.key | b64enc }}"}';
  const chart = await chartWith(`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: ${data}\n`);
  const flags = async (number: number) => [
    ...['-f', chart, '--set-literal', `key=hunter-${number}`, '--values'],
    `${await folderWith({ a: `{tag: v${number}, db: {password: hunter${number}Xq}}` })}/a`,
  ];
  await ends(0, run('apply', 'app', ...(await flags(1))));
  const preview = await ends(0, run('apply', 'app', '--dry-run', ...(await flags(2))));
  await ends(0, run('apply', 'app', ...(await flags(2))));
  const back = await ends(0, run('rollback', 'app'));
  expect(preview).not.toContain(btoa('hunter-').slice(0, 8));
  expect(preview + back).not.toMatch(/hunter/);
  expect(preview).toMatch(/tag: v[12]/);
  expect(back).toContain('change ConfigMap web');
});

test('A chart takes the object of another Helm release only with --force', async () => {
  const chart = await chartWith(TEMPLATE.replace('{{ .Release.Name }}', 'all'));
  await helm('install', 'first', chart);
  expect(await ends(1, run('apply', 'second', '-f', chart, '--set', 'a=1'))).toContain(
    'belongs to the Helm release first',
  );
  expect(await releases.dataOf('of-all')).toEqual({ values: '{}' });
  await ends(0, run('apply', 'second', '-f', chart, '--take-ownership'));
  await ends(0, run('apply', 'second', '-f', chart, '--set', 'a=1'));
});
