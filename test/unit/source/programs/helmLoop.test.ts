import { existsSync, mkdtempSync, readlinkSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { DEFAULT_BUDGET, OverBudget, withBudget } from '../../../../source/programs/budget.ts';
import { type ChartInput, helmTemplate } from '../../../../source/programs/helm.ts';
import { endHelmLoop } from '../../../../source/programs/helmLoop.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';
import { WAIT_LIMIT_MS } from '../../../controlplane/limits.ts';
import { childrenOf } from '../../../controlplane/processes.ts';

let helm = '';
beforeAll(async () => {
  helm = join(await ensurePrograms('render', (line) => console.log(line)), 'helm');
});
afterEach(endHelmLoop);

const NEVER = new AbortController().signal;
const META = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
type Input = Partial<ChartInput> & { isUpgrade?: boolean };

function render(
  files: Record<string, string>,
  input: Input = {},
  { isShared = true, program = helm, signal = NEVER, cpuMs = DEFAULT_BUDGET.cpuMs } = {},
) {
  const chart = Object.entries({ 'Chart.yaml': META, ...files }).map(([path, content]) => ({
    path,
    content,
  }));
  const defaults = { releaseName: 'shop', namespace: 'apps', values: [], valueNames: [], includeCRDs: false };
  return withBudget({ ...DEFAULT_BUDGET, cpuMs, isShared }, () =>
    helmTemplate(
      chart,
      { program, path: '.', signal },
      { ...defaults, kubeVersion: undefined, apiVersions: [], ...input },
    ),
  );
}

const only = (text: string) => ({ 'templates/a.yaml': `a: ${text}\n` });
const ONE = { texts: [expect.objectContaining({ text: expect.stringContaining('a: 1') as string })] };
const loops = () =>
  childrenOf(process.pid).filter((pid) => readlinkSync(`/proc/${pid}/exe`).endsWith('-loop'));

const ALL_IT_SEES = only('{{ list .Release .Capabilities .Values .Chart | toJson }}');
const CRD = { 'crds/a.yaml': 'kind: CustomResourceDefinition\n' };
const RUNS: [Record<string, string>, Input?][] = [
  [
    { ...ALL_IT_SEES, ...CRD },
    {
      ...{ releaseName: 'first', namespace: 'one', values: ['password: x', 'b: 2'], isUpgrade: true },
      ...{ includeCRDs: true, kubeVersion: 'v1.30.1-eks', apiVersions: ['a.io/v1', 'a.io/v1/A'] },
    },
  ],
  [{ ...only('{{ $_ := set .Release "Name" "x" }}{{ $_ := sortAlpha .Capabilities.APIVersions }}1') }],
  [{ ...only('{{ include "h" . }}'), 'templates/_h.tpl': '{{ define "h" }}é😀{{ end }}' }],
  [only('{{ include "h" . }}')],
  [only('{{ fail "one\\ntwo\\x00" }}')],
  [only('[')],
  [only('{{ env "HOME" }}')],
  [only('{{ lookup "v1" "Secret" "" "" | toJson }}{{ getHostByName "localhost" }}')],
  [{ ...only('{{ fail "after a warning" }}'), 'values.yaml': 'a: {b: 1}' }, { values: ['a: 1'] }],
  [{ ...only('1'), 'values.schema.json': '{"required": ["a"]}' }],
  [{ ...only('1'), 'Chart.yaml': `${META}kubeVersion: <1.0.0\n` }],
  [{ ...only('1'), 'Chart.yaml': `${META}deprecated: true\n` }],
  [{ ...only('1'), 'templates/b.yaml': '[', '.helmignore': 'b.yaml\n' }],
  [only('1'), { releaseName: 'Not_Valid' }],
  [{ ...ALL_IT_SEES, ...CRD }],
];

test('One process gives the outputs and errors of helm, whatever it has rendered before', async () => {
  const expected = [];
  for (const [files, input] of RUNS) expected.push(await render(files, input, { isShared: false }));
  expect(loops()).toEqual([]);
  const [found, pids] = [[] as unknown[], new Set<number>()];
  for (const [files, input] of RUNS) {
    found.push(await render(files, input));
    for (const pid of loops()) pids.add(pid);
  }
  expect(found).toEqual(expected);
  expect(pids.size).toBe(1);
  expect(expected.filter((one) => 'texts' in one)).toHaveLength(7);
});

test.each([
  [
    'time',
    '{{ $all := until 9999 }}{{ range $all }}{{ range $all }}{{ range $all }}{{ end }}{{ end }}{{ end }}',
  ],
  ['memory', '{{ repeat 999999999 "x" | len }}'],
])('A chart that needs too much %s fails as with helm, and the next one is rendered', async (_, text) => {
  await expect(render(only(text), {}, { cpuMs: 1_000 })).rejects.toBeInstanceOf(OverBudget);
  expect(await render(only('1'))).toEqual(ONE);
  expect(loops()).toHaveLength(1);
});

test('A process that was killed fails no render', async () => {
  await render(only('1'));
  process.kill(loops()[0] ?? NaN, 'SIGKILL');
  expect(await render(only('1'))).toEqual(ONE);
});

test('It ends with its signal, also between two renders', async () => {
  const stop = new AbortController();
  await render(only('1'), {}, { signal: stop.signal });
  const [pid] = loops();
  expect(existsSync(`/proc/${pid}`)).toBe(true);
  stop.abort(new Error('stopped'));
  await expect.poll(() => existsSync(`/proc/${pid}`), { timeout: WAIT_LIMIT_MS }).toBe(false);
  await expect(render(only('1'), {}, { signal: stop.signal })).rejects.toThrow('stopped');
});

test('It frees its memory for a large chart', async () => {
  await render(only('1'));
  expect(await render({ ...only('1'), 'files/large': 'x'.repeat(100_000) })).toEqual(ONE);
  expect(loops()).toEqual([]);
  expect(await render(only('{{ repeat 600000 "1" }}'))).toEqual(ONE);
  expect(loops()).toEqual([]);
});

test.each([undefined, '/bin/false'])('helm itself renders if helm-loop is %s', async (other) => {
  const folder = mkdtempSync(join(tmpdir(), 'helm-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(helm, join(folder, 'helm'));
  if (other !== undefined) symlinkSync(other, join(folder, 'helm-loop'));
  expect(await render(only('1'), {}, { program: join(folder, 'helm') })).toEqual(ONE);
});
