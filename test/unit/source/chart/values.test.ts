import { execFile } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Content, Release } from '../../../../api/release.ts';
import { withAssignments } from '../../../../engine/chart/assignments.ts';
import { jsonAsYaml } from '../../../../engine/objects/canonical.ts';
import type { KubeClient } from '../../../../kube/client.ts';
import { fetchValues } from '../../../../source/read/read.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { built } from '../kustomize/support.ts';
import '../../../support/renderPrograms.ts';

type Helm = NonNullable<Content['helm']>;
/** A key of a Secret: its text, and the rest of its entry in `valuesFrom`. */
type Entry = [text: string, targetPath?: string, literal?: boolean];

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'templates/a.yaml': 'values: {{ printf "%#v" .Values | quote }}\n',
};

async function byConvoy(entries: Entry[], more: Helm = {}, files = CHART): Promise<unknown> {
  const valuesFrom = entries.map(([, targetPath, literal = false], index) => ({
    ...{ kind: 'Secret' as const, name: 'a', key: `${index}`, literal },
    ...(targetPath !== undefined && { targetPath }),
  }));
  const data = entries.map(([text], index) => [index, Buffer.from(text).toString('base64')] as const);
  const client = { get: () => Promise.resolve({ metadata: {}, data: Object.fromEntries(data) }) };
  const content = { type: 'helm' as const, helm: { ...more, valuesFrom } };
  const release = { metadata: { name: 'shop' }, spec: { source: {}, content } } as Release;
  const values = await fetchValues(client as unknown as KubeClient, release);
  return parse(await built(files, content, { values }));
}

async function byHelm(values: string, flags: string[], chart = CHART): Promise<unknown> {
  const cwd = await testFolder();
  for (const [path, text] of Object.entries({ ...chart, given: values })) {
    await mkdir(dirname(join(cwd, path)), { recursive: true });
    await writeFile(join(cwd, path), text);
  }
  return parse(
    (await promisify(execFile)('helm', ['template', '.', '-f', 'given', ...flags], { cwd })).stdout,
  );
}

test.each<[string, Entry[], Helm, string, string[]]>([
  [
    'items of one list',
    [
      ['ann', 'users[0].name'],
      ['7', 'users[1].id'],
    ],
    {},
    '',
    ['--set=users[0].name=ann,users[1].id=7'],
  ],
  ['a long number', [['123456789012', 'id']], {}, '', ['--set=id=123456789012']],
  ['a number in quotes', [['"12"', 'id']], {}, '', ['--set-string=id=12']],
  ['a list', [['{a,b}', 'hosts']], {}, '', ['--set=hosts={a,b}']],
  ['an empty text', [['', 'a\\.b']], {}, '', ['--set=a\\.b=']],
  ['a literal', [['{a,b}\\\n', 'text', true]], {}, '', ['--set-literal=text={a,b}\\\n']],
  [
    'a placeholder',
    [['db', 'db.host']],
    { values: { db: { host: 'x', port: 1 } } },
    'db: {port: 1}',
    ['--set=db.host=db'],
  ],
  [
    'an item of an inline list',
    [['b', 'to[0].url']],
    { values: { to: [{ name: 'a' }] } },
    'to: [{name: a}]',
    ['--set=to[0].url=b'],
  ],
  [
    'a value that a later file replaces',
    [['one', 'a.b'], ['one', 'a.c'], ['a: {b: two}']],
    {},
    'a: {b: two, c: one}',
    [],
  ],
  [
    'a placeholder that a later file has too',
    [['one', 'a.b'], ['a: {b: two}']],
    { values: { a: { b: 'x' } } },
    'a: {b: one}',
    [],
  ],
  [
    'a value that is set again',
    [
      ['one', 'a'],
      ['2', 'a'],
      ['one', 'b'],
    ],
    { set: ['b=3'] },
    '',
    ['--set=a=2,b=3'],
  ],
  [
    'characters that YAML reads in another way',
    [],
    { values: { a: 'a\u0085b\u2028  c\u007f' } },
    'a: "a\\Nb\\L  c\\x7f"',
    [],
  ],
])('The chart sees %s as with helm', async (_, entries, more, values, flags) => {
  expect(await byConvoy(entries, more)).toEqual(await byHelm(values, flags));
});

test.each([
  '--set=hosts={a,2,true},none={},last=x',
  String.raw`--set=text={a\,b,c\}},plain=\{a}`,
  '--set-string=ids={1,2},a.b=',
  '--set-json=a={"b":[1,{"c":"},"}]},list[1]=2.5,text="x,y"',
  '--set-json={"a":{"b.c":1,"empty":{}},"list":[3]}',
  '--set-json=a.x=,b=1',
])('After %s, the values are those that helm would record', async (flag) => {
  const given = { a: { x: 1 }, list: [0] };
  const chart = { ...CHART, 'templates/a.yaml': 'values: {{ toJson .Values }}\n' };
  expect({ values: withAssignments(given, [flag]) }).toEqual(
    await byHelm(JSON.stringify(given), [flag], chart),
  );
});

test('Characters that helm reads correctly are not escaped, so that an upgrade does not render again', async () => {
  const values = { a: 'a\u2028b\ufeffc' };
  expect(jsonAsYaml(values)).toBe(JSON.stringify(values));
  expect(await byConvoy([], { values })).toEqual(await byHelm('a: "a\\Lb\\ufeffc"', []));
});

test('A value at a path may be longer than an argument of a program', async () => {
  const files = { ...CHART, 'templates/a.yaml': 'length: {{ len .Values.a }}\n' };
  expect(await byConvoy([['x'.repeat(300_000), 'a']], {}, files)).toEqual({ length: 300_000 });
});

test.each(['hunter2hunter2', '90817263', '{hunter2hunter2,b}'])(
  'An error does not quote the value %s, changed or not',
  async (text) => {
    const files = { ...CHART, 'templates/a.yaml': '{{ fail (toString .Values.a | b32enc) }}' };
    await expect(byConvoy([[text, 'a']], {}, files)).rejects.toThrow('may quote a value from a Secret');
  },
);

test.each(['values-prod.yaml', 'shop/values-prod.yaml'])('A packaged chart has its %s', async (path) => {
  const files = Object.entries({ ...CHART, 'values-prod.yaml': 'stage: prod' });
  const packaged = Object.fromEntries(files.map(([name, text]) => [`shop/${name}`, text]));
  const helm = { valuesFiles: [{ path }] };
  expect(parse(await built(packaged, { type: 'helm', helm }))).toEqual(await byHelm('stage: prod', []));
});
