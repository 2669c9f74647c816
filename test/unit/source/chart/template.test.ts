import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { answerOf } from '../../../../engine/chart/lookups.ts';
import { chartIn } from '../../../../source/chart/files.ts';
import { inputDigest } from '../../../../source/chart/input.ts';
import { isRepeatable, ownTypes, template } from '../../../../source/chart/template.ts';
import type { ChartInput } from '../../../../source/programs/helm.ts';
import { filesOf } from '../../../../source/read/unpack.ts';
import { Decryption } from '../../../../source/sops/decryption.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';
import { CHART } from '../../../sources/chart.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { withBudget } from '../../../../source/programs/budget.ts';
import { formerDigests } from '../../../../engine/migrate/charts.ts';

let program = '';
beforeAll(async () => {
  program = join(await ensurePrograms('render', (line) => console.log(line)), 'helm');
});

const { signal } = new AbortController();
type Files = Readonly<Record<string, string | Uint8Array>>;

function chartOf(files: Files, given: Partial<ChartInput> = {}, valuesFiles: { path: string }[] = []) {
  const all = { 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n', ...files };
  const source = Object.entries(all).map(([path, content]) => ({ path, content }));
  const input = {
    ...{ releaseName: 'shop', namespace: 'apps', values: [], valueNames: [], includeCRDs: true },
    ...{ kubeVersion: undefined, apiVersions: [], ...given },
  };
  return chartIn(
    { files: source, archives: [] },
    { program, path: '.', valuesFiles, input },
    new Decryption(undefined),
  );
}

/** Renders a chart on a cluster that has these objects, by `kind/namespace/name`. */
async function render(
  files: Files,
  {
    objects = {},
    revision = 1,
    input = {},
  }: { objects?: Record<string, object>; revision?: number; input?: Partial<ChartInput> } = {},
) {
  const chart = await chartOf(files, input);
  const state = { revision, answers: new Map<string, string>() };
  const asked: string[] = [];
  for (;;) {
    const outcome = await template(chart, state, signal);
    if ('texts' in outcome) {
      const text = outcome.texts.map((one) => one.text).join('');
      return { text, asked, isRepeatable: () => isRepeatable(chart, state, { ...outcome, signal }) };
    }
    const { key, kind, namespace, name } = outcome.question;
    asked.push(`${kind}/${namespace}/${name}`);
    state.answers.set(key, answerOf(objects[`${kind}/${namespace}/${name}`] ?? {}));
  }
}

const only = (text: string) => ({ 'templates/a.yaml': `a: ${text}\n` });
const SECRET = { 'Secret/apps/db': { data: { password: 'b2xk' } } };
const LOOKUP = '{{ (lookup "v1" "Secret" .Release.Namespace (printf "%s" "db")).data.password }}';

test.each([
  ['a template', only(LOOKUP), {}],
  [
    'a helper',
    { ...only('{{ include "h" . }}'), 'templates/_h.tpl': `{{ define "h" }}${LOOKUP}{{ end }}` },
    {},
  ],
  ['a pipeline', only('{{ "db" | lookup "v1" "Secret" "apps" | dig "data" "password" "" }}'), {}],
  ['a value that `tpl` runs', only('{{ tpl .Values.a . }}'), { values: [JSON.stringify({ a: LOOKUP })] }],
  ['a value of --set', only('{{ tpl .Values.a . | trim }}'), { assignments: [`--set=a= ${LOOKUP}`] }],
  ['a file that `tpl` runs', { ...only('{{ tpl (.Files.Get "f") . }}'), f: LOOKUP }, {}],
  [
    'a packed subchart',
    {
      'charts/db-1.0.0.tgz': tarGzOf([
        { path: 'db/Chart.yaml', content: 'apiVersion: v2\nname: db\nversion: 1.0.0\n' },
        { path: 'db/templates/a.yaml', content: `a: ${LOOKUP}\n` },
      ]),
    },
    {},
  ],
])('A lookup in %s is answered', async (_, files, input) => {
  const { text, asked } = await render(files, { objects: SECRET, input });
  expect(text).toContain('a: b2xk');
  expect(asked).toEqual(['Secret/apps/db']);
});

test('An answer reaches the template exactly, with integers as integers, however large it is', async () => {
  const object = {
    texts: ['', '{{ a }}', '"\\\'', 'a\nb\t\u0000\u007f', 'ä😀\u2028', '2026-01-01T00:00:00Z', 'true'],
    'a.b/c': { '': [[], {}, [{ x: [{ y: 1 }, { y: 2 }] }, { x: [] }]] },
    numbers: [0, -1, 1_000_620_000, 0.5],
    yes: true,
  };
  const fields =
    '{{ omit $o "large" | toJson | b64enc }} {{ index $o.numbers 2 }} {{ eq (first $o.numbers) 0 }}';
  const { text } = await render(only(`{{ $o := lookup "v1" "A" "" "a" }}${fields} {{ len $o.large }}`), {
    objects: { 'A//a': { ...object, none: null, large: '"'.repeat(3_000_000) } },
  });
  const [, json = '', rest] = /a: (\S+) (.*)/.exec(text) ?? [];
  expect(JSON.parse(Buffer.from(json, 'base64').toString())).toEqual(object);
  expect(rest).toBe('1000620000 true 3000000');
});

test.each([
  ['{{ .Release.Name }}', true],
  ['{{ default (randAlphaNum 9) "given" }}', true],
  ['x{{ if false }}{{ now }}{{ lookup "v1" "A" "" "" }}{{ end }}', true],
  ['{{ values (dict "a" 1 "b" 2) | sortAlpha }}', true],
  ['{{ len (dict "values" .Values) }}', true],
  ['{{ values (dict "a" 1 "b" 2) }}', false],
  ['{{ tpl "{{ .Release | keys }}" . }}', false],
  ['{{ randAlphaNum 12 }}', false],
  ['{{ now | date "2006" }}', false],
  ['{{ tpl "{{ randInt 0 1 }}" . }}', false],
  ['{{ len (lookup "v1" "A" "" "a") }}', false],
])('Whether %s can be rendered again is %s', async (text, expected) => {
  expect(await (await render(only(text))).isRepeatable()).toBe(expected);
});

test('All templates know whether this is an install or an upgrade, and the revision', async () => {
  const state = 'a: {{ .Release.IsInstall }} {{ .Release.IsUpgrade }} {{ .Release.Revision }}\n';
  const files = {
    'templates/z/z.yaml': state,
    'charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
    'charts/db/templates/z/z/z.yaml': state,
  };
  const lines = async (revision: number) => (await render(files, { revision })).text.match(/a: .*/g);
  expect(await lines(1)).toEqual(['a: true false 1', 'a: true false 1']);
  expect(await lines(7)).toEqual(['a: false true 7', 'a: false true 7']);
});

test('NOTES.txt can reject the values, but looks up nothing', async () => {
  const withNotes = (notes: string) => render({ ...only('b'), 'templates/NOTES.txt': notes });
  await expect(withNotes('{{ fail "set owner" }}')).rejects.toThrow('set owner');
  expect(await withNotes('{{ len (lookup "v1" "Pod" "" "").items }}')).toMatchObject({ asked: [] });
});

test('Values, files and strings reach the objects as they are', async () => {
  const fields = '{{ .Values.message }}, {{ .Files.Get "files/alert.txt" }}, {{ `{{ now }}` }}';
  const { text } = await render({
    'values.yaml': "message: 'sent at {{ now }}'\n",
    'files/alert.txt': '{{ lookup "a" }}',
    'files/latin1.txt': Buffer.from([0xe4]),
    ...only(`${fields}, {{ tpl "x" . }}, {{ .Files.Get "files/latin1.txt" | b64enc }}`),
  });
  expect(text).toContain('a: sent at {{ now }}, {{ lookup "a" }}, {{ now }}, x, 5A==\n');
});

test('A chart sees the types of its own CRDs, unless they are left out', async () => {
  const files = {
    'crds/crd.yaml': CHART['shop/crds/crd.yaml'] ?? '',
    ...only('{{ .Capabilities.APIVersions.Has "shop.example/v1" }}'),
  };
  expect(await ownTypes(await chartOf(files), signal)).toEqual(['shop.example/v1', 'shop.example/v1/Order']);
  expect(await ownTypes(await chartOf(files, { includeCRDs: false }), signal)).toEqual([]);
});

test('Values files of the source are weaker than other values, and must be in it', async () => {
  const files = { 'prod.yaml': 'a: 1\n' };
  const chart = await chartOf(files, { values: ['a: 2\n'] }, [{ path: './prod.yaml' }]);
  expect(chart.input.values).toEqual(['a: 1\n', 'a: 2\n']);
  await expect(chartOf(files, {}, [{ path: 'test.yaml' }])).rejects.toThrow('it is not in the source');
  await expect(chartOf(files, {}, [{ path: '../prod.yaml' }])).rejects.toThrow('outside of the source');
});

test('The digest of an input stays what statuses have recorded, and ignores the cluster', async () => {
  const digest = async (input: Partial<ChartInput>) =>
    inputDigest(await chartOf(only('b'), input), undefined);
  expect(formerDigests(await chartOf(only('b')), undefined)).toEqual([
    'sha256:9758706c27dbe5de0393a3f1055ed3782a08385d09905f823c6f41829e222e38',
  ]);
  expect(await digest({})).toBe('sha256:03bcda40c372ef21b99ffe0130f99df2c1859b622acbade97e2c7df464443e08');
  expect(await digest({ kubeVersion: 'v1.30.0', apiVersions: ['a/v1'] })).toBe(await digest({}));
  for (const other of [
    { values: ['a: b'] },
    { releaseName: 'a' },
    { namespace: 'a' },
    { includeCRDs: false },
  ])
    expect(await digest(other)).not.toBe(await digest({}));
});

test('A schema cannot make helm read files of the machine', async () => {
  const schema = JSON.stringify({ $ref: 'file:///etc/hostname' });
  expect((await render({ 'values.schema.json': schema, ...only('b') })).text).toContain('a: b');
});

test('A chart sees the types of a cluster with thousands of them', async () => {
  const apiVersions = Array.from(
    { length: 5_000 },
    (_, index) => `group-${index}.example.com/v1/Kind${index}`,
  );
  const files = only('{{ .Capabilities.APIVersions.Has "group-4999.example.com/v1/Kind4999" }}');
  expect((await render(files, { input: { apiVersions } })).text).toContain('a: true');
});

test('A single file of an artifact cannot leave the source', async () => {
  const archive = { folder: '', label: 'oci://a/b', content: Buffer.from('a: b'), name: '../../evil.yaml' };
  await expect(filesOf({ files: [], archives: [archive] })).rejects.toThrow(
    '"../../evil.yaml" is outside of the source',
  );
});

test('Two versions of one dependency are both rendered', async () => {
  const packed = (version: string) =>
    tarGzOf([
      { path: 'db/Chart.yaml', content: `apiVersion: v2\nname: db\nversion: ${version}\n` },
      { path: 'db/templates/a.yaml', content: 'a: {{ .Chart.Name }} {{ .Chart.Version }}\n' },
    ]);
  const dependencies = '[{name: db, version: 1.0.0, alias: old}, {name: db, version: 2.0.0, alias: new}]';
  const { text } = await render({
    'Chart.yaml': `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: ${dependencies}\n`,
    'charts/db-1.0.0.tgz': packed('1.0.0'),
    'charts/db-2.0.0.tgz': packed('2.0.0'),
  });
  expect(text.match(/a: .*/g)).toEqual(['a: new 2.0.0', 'a: old 1.0.0']);
});

test('A chart that exceeds a limit is told the limit and its flag', async () => {
  const large = only('{{ len (until 90000000) }}');
  await expect(withBudget({ memoryMiB: 96, cpuMs: 20_000 }, () => render(large))).rejects.toThrow(
    /more memory than 96 MiB: .*--render-memory/,
  );
});

test('A values file with a byte order mark has the input of earlier versions, which keeps its random values', async () => {
  const { input } = await chartOf({ 'more.yaml': Buffer.from('\uFEFFa: b\n') }, {}, [{ path: 'more.yaml' }]);
  expect(input.values).toEqual(['\uFEFFa: b\n']);
});

test.each([
  'env/',
  '*.txt',
  '/a.txt',
  'env/*',
  '?.t[s-y]t',
  '[^a].txt',
  'e*v/*.txt',
  'deep/\n# b.txt',
  'a\\.txt',
])('With %j in .helmignore, the input has the files that helm reads', async (rules) => {
  const paths = ['a.txt', 'b.txt', 'env/a.txt', 'env/deep/b.txt', 'other/env'];
  const files = {
    ...Object.fromEntries(paths.map((path) => [path, ''])),
    ...only('{{ range $path, $_ := .Files }}<{{ $path }}>{{ end }}'),
    '.helmignore': rules,
  };
  const chart = await chartOf(files);
  const ofHelm = JSON.stringify(
    await template({ ...chart, files: chart.withIgnored }, { revision: 1, answers: undefined }, signal),
  );
  expect(paths.filter((path) => chart.files.some((file) => file.path === path))).toEqual(
    paths.filter((path) => ofHelm.includes(`<${path}>`)),
  );
});

test('A name that is too long for helm leads to the field that replaces it', async () => {
  await expect(render(only('b'), { input: { releaseName: 'a'.repeat(60) } })).rejects.toThrow(
    'set spec.content.helm.releaseName',
  );
});

test.each([
  [false, true],
  [true, false],
])(
  'If a chart is from Git is %s, whether its .helmignore spares an unpacked dependency is %s',
  async (isOfGit, isSpared) => {
    const files = Object.entries({
      ...CHART,
      'shop/.helmignore': '*.sql',
      'shop/charts/cache/a.sql': '',
    }).map(([path, content]) => ({ path, content }));
    const work = { program, path: '.', valuesFiles: [], isOfGit, input: (await chartOf({})).input };
    const paths = (await chartIn({ files, archives: [] }, work, new Decryption(undefined))).files.map(
      ({ path }) => path,
    );
    expect([paths.includes('shop/charts/cache/a.sql'), paths.includes('shop/.helmignore')]).toEqual([
      isSpared,
      !isSpared,
    ]);
  },
);

test.each([
  [5, 'false true'],
  [4, 'false true'],
  [undefined, 'true true'],
])('In format %s, a chart and its dependency see a removed and a served type: %s', async (format, seen) => {
  const asks =
    'seen: {{ .Capabilities.APIVersions.Has "policy/v1beta1" }} {{ has "policy/v1" .Capabilities.APIVersions }} {{ .Capabilities.KubeVersion.Minor }}';
  const chart = await chartOf(
    {
      'Chart.yaml':
        'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: db, version: 1.0.0, alias: one}, {name: db, version: 1.0.0, alias: two}]',
      'templates/a.yaml': asks,
      'charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0',
      'charts/db/templates/deep/a.yaml': asks,
    },
    { apiVersions: ['v1', 'policy/v1'], kubeVersion: 'v1.33.0' },
  );
  const outcome = await template(chart, { revision: 2, answers: new Map(), format }, signal);
  expect(JSON.stringify(outcome).match(/seen: [\w ]+/g)).toEqual(
    Array.from({ length: 3 }, () => `seen: ${seen} 33`),
  );
});

const REMOVED = '{{ .Capabilities.APIVersions.Has "policy/v1beta1" }}';

test.each([
  ['{{ .Capabilities.KubeVersion }} {{ .Capabilities.KubeVersion.GitVersion }}', 'v1.33.0 v1.33.0'],
  ['{{ kindOf .Capabilities }} {{ keys (toJson .Capabilities.KubeVersion | fromJson) | len }}', 'ptr 3'],
  ['{{ ((.Capabilities).APIVersions).Has "policy/v1beta1" }}', 'false'],
  ['{{ "policy/v1" | $.Capabilities.APIVersions.Has }}', 'true'],
  ['{{ with .Capabilities }}{{ len .APIVersions }}{{ end }}', '2'],
  [
    '{{ $c := (deepCopy .).Capabilities }}{{ range $i, $v := $c.APIVersions }}{{ $i }}{{ $v }}{{ end }}',
    '0v11policy/v1',
  ],
  ['x{{ .Values.own.APIVersions }}{{ .Values.APIVersions }}', 'x[a b c]'],
  ['{{ tpl .Values.asks . }}', 'false 2 2'],
  ['{{ tpl (.Files.Get "f") . }}', 'false'],
  [`{{ tpl \`${REMOVED}\` . }}`, 'false'],
  ['x{{ .Files.Get "f" }}', `x${REMOVED}`],
])('As in helm install, %s gives %s', async (text, expected) => {
  const asks = `${REMOVED} {{len (.Capabilities).APIVersions}} {{ max (len $.Capabilities.APIVersions) (len .Capabilities.APIVersions) }}`;
  const values = [
    JSON.stringify({ own: { APIVersions: ['a', 'b', 'c'] }, ...(text.includes('asks') && { asks }) }),
  ];
  const files = {
    ...only(text),
    'templates/b.yaml': `b: ${REMOVED}`,
    ...(text.includes('Files') && { f: REMOVED }),
  };
  const chart = await chartOf(files, { values, apiVersions: ['v1', 'policy/v1'], kubeVersion: 'v1.33.0' });
  const outcome = await template(chart, { revision: 1, answers: new Map(), format: 5 }, signal);
  expect('texts' in outcome && outcome.texts[0]?.text).toContain(`a: ${expected}\n`);
});

type Written = Partial<ChartInput> & { defaults?: string; prod?: string };

test.each<[string, boolean, Written, Written]>([
  ['a comment and the order', true, { values: ['a: 1\nb: x'] }, { values: ['# why\r\nb: "x"\r\na: 1\r\n'] }],
  ['a byte order mark', true, { values: ['a: 1'] }, { values: ['\uFEFFa: 1'] }],
  [
    'a move to another file',
    true,
    { values: ['a: {b: 1, c: 2}'] },
    { values: ['a: {b: 1}', '', 'a: {c: 2}'] },
  ],
  ['a value that is overridden', true, { values: ['a: 1', 'a: 3'] }, { values: ['a: 2', 'a: 3'] }],
  ['an empty map', true, {}, { values: ['{}'] }],
  ['a comment in the defaults', true, { defaults: 'a: 1' }, { defaults: 'a: 1 # why' }],
  ['a comment in a values file of the chart', true, { prod: 'a: 1' }, { prod: 'a: 1 # why' }],
  [
    'the order of --set',
    true,
    { assignments: ['--set=a=1,b=x'] },
    { assignments: ['--set=b=x', '--set=a=1'] },
  ],
  ['a move of a text to --set', true, { values: ['a: x'] }, { assignments: ['--set=a=x'] }],
  ['a move of a number to --set', false, { values: ['a: 10000000'] }, { assignments: ['--set=a=10000000'] }],
  ['a null', false, {}, { values: ['a: null'] }],
  ['quotes around a word of YAML 1.1', false, { values: ['a: yes'] }, { values: ['a: "yes"'] }],
  ['the order of a list', false, { values: ['a: [1, 2]'] }, { values: ['a: [2, 1]'] }],
  ['a default', false, { defaults: 'a: 1' }, { defaults: 'a: 2' }],
  ['a value in a file of the chart', false, { prod: 'a: 1' }, { prod: 'a: 2' }],
  ['a text in place of values', false, {}, { values: ['oops'] }],
  ['invalid YAML', false, {}, { values: ['a: ['] }],
])('After %s, whether the input is the same is %s', async (_, isSame, ...both) => {
  const digests = both.map(async ({ defaults = '', prod = '', ...input }) =>
    inputDigest(
      await chartOf({ 'values.yaml': defaults, 'prod.yaml': prod }, input, [{ path: 'prod.yaml' }]),
      undefined,
    ),
  );
  expect(new Set(await Promise.all(digests)).size === 1).toBe(isSame);
});
