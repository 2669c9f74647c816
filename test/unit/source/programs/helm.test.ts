import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { type ChartInput, helmTemplate } from '../../../../source/programs/helm.ts';
import { filesOf } from '../../../../source/read/unpack.ts';
import type { SourceFile, TextFile } from '../../../../engine/source/files.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';
import { tarGzOf } from '../../../support/archive.ts';

let program = '';
beforeAll(async () => {
  program = join(await ensurePrograms('render', (line) => console.log(line)), 'helm');
});

const CHART = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
const INPUT: ChartInput = {
  ...{ releaseName: 'shop', namespace: 'apps', values: [], includeCRDs: true },
  ...{ kubeVersion: undefined, apiVersions: [] },
};

async function template(
  files: Readonly<Record<string, string | Uint8Array>>,
  input: Partial<ChartInput> = {},
): Promise<TextFile[]> {
  const source: SourceFile[] = Object.entries({ 'Chart.yaml': CHART, ...files }).map(([path, content]) => ({
    path,
    content,
  }));
  const call = { program, path: '.', signal: new AbortController().signal };
  return await helmTemplate(source, call, { ...INPUT, ...input });
}

test('The templates of a packed subchart are checked like all others', async () => {
  const subchart = (text: string): Buffer =>
    tarGzOf([
      { path: 'db/Chart.yaml', content: 'apiVersion: v2\nname: db\nversion: 1.0.0\n' },
      { path: 'db/templates/a.yaml', content: text },
    ]);
  const random = { 'charts/db-1.0.0.tgz': subchart('password: {{ randAlphaNum 12 }}\n') };
  await expect(template(random)).rejects.toThrow(
    'charts/db/templates/a.yaml: the chart renders a random value',
  );
  const stateful = { 'charts/db-1.0.0.tgz': subchart('time: {{ now }}\n') };
  await expect(template(stateful)).rejects.toThrow('the chart uses `lookup` or `now`');
  const [plain] = await template({ 'charts/db-1.0.0.tgz': subchart('a: b\n') });
  expect(plain?.text).toContain('a: b');
});

test('A schema cannot make helm read files of the machine', async () => {
  const schema = JSON.stringify({ $ref: 'file:///etc/hostname' });
  const [text] = await template({ 'values.schema.json': schema, 'templates/a.yaml': 'a: b\n' });
  expect(text?.text).toContain('a: b');
});

test('A chart sees the types of a cluster with thousands of them', async () => {
  const apiVersions = Array.from(
    { length: 5_000 },
    (_, index) => `group-${index}.example.com/v1/Kind${index}`,
  );
  const templates = {
    'templates/a.yaml': 'a: {{ .Capabilities.APIVersions.Has "group-4999.example.com/v1/Kind4999" }}\n',
  };
  const [text] = await template(templates, { apiVersions });
  expect(text?.text).toContain('a: true');
});

test('A single file of an artifact cannot leave the source', async () => {
  const archive = { folder: '', label: 'oci://a/b', content: Buffer.from('a: b'), name: '../../evil.yaml' };
  await expect(filesOf({ files: [], archives: [archive] })).rejects.toThrow(
    '"../../evil.yaml" is outside of the source',
  );
});

const MENTIONS = {
  'values.yaml': "message: 'sent at {{ now }}'\n",
  'files/alert.txt': '{{ lookup "a" }}',
  'files/latin1.txt': Buffer.from([0xe4]),
};

test('Values, files and strings reach the objects as they are', async () => {
  const fields = '{{ .Values.message }}, {{ .Files.Get "files/alert.txt" }}, {{ `{{ now }}` }}';
  const [text] = await template({
    ...MENTIONS,
    'templates/a.yaml': `a: ${fields}, {{ .Files.Get "files/latin1.txt" | b64enc }}\n`,
  });
  expect(text?.text).toContain('a: sent at {{ now }}, {{ lookup "a" }}, {{ now }}, 5A==\n');
});

test.each(['.Values.message', '"{{ now }}"'])(
  'A chart that runs `now` by `tpl %s` is refused',
  async (text) => {
    const files = { ...MENTIONS, 'templates/a.yaml': `a: {{ tpl ${text} . }}\n` };
    await expect(template(files)).rejects.toThrow('the chart uses `lookup` or `now`');
  },
);

test('Values that only look like a call do not fail the chart', async () => {
  const values = '# between {{\ndns: {lookup: {timeout: 5s}}\n';
  const [text] = await template({
    'values.yaml': values,
    'templates/a.yaml': 'a: {{ .Values.dns.lookup.timeout }}\n',
  });
  expect(text?.text).toContain('a: 5s');
});
