import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeAll } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import type { KubeObject } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { processIo } from '../../../plugin/cli/io.ts';
import { run } from '../../../plugin/run.ts';
import { ensurePrograms } from '../../../tools/programs/go.ts';
import { testFolder } from '../../sources/standIn.ts';

beforeAll(async () => {
  const programs = await ensurePrograms('render', (line) => console.log(line));
  process.env['PATH'] = `${programs}:${process.env['PATH'] ?? ''}`;
});

export async function convoy(...args: string[]) {
  const said = { stdout: '', stderr: '' };
  const sink = (name: keyof typeof said) => ({
    isTTY: false,
    columns: undefined,
    rows: undefined,
    write: (text: string) => void (said[name] += text),
  });
  const code = await run(args, {
    ...processIo(),
    stdin: Readable.from([]),
    stdout: sink('stdout'),
    stderr: sink('stderr'),
  });
  const objects = parseAllDocuments(said.stdout).flatMap((one) => (one.toJS() as KubeObject | null) ?? []);
  return { ...said, code, objects };
}

export const flux = (group: string, kind: string, name: string, spec: string) =>
  `---\napiVersion: ${group}.toolkit.fluxcd.io/v1\nkind: ${kind}\nmetadata: {name: ${name}, namespace: flux-system}\nspec: {${spec}}\n`;
export const REPO = 'sourceRef: {kind: GitRepository, name: flux-system}';
export const ks = (name: string, more = '') =>
  flux('kustomize', 'Kustomization', name, `path: ./${name}, ${REPO}, ${more}`);
export const hr = (name: string, more = '', chart = '') =>
  flux('helm', 'HelmRelease', name, `chart: {spec: {chart: chart, ${REPO}, ${chart}}}, ${more}`);
export const git = (name: string, path: string) =>
  flux('source', 'GitRepository', name, `url: "https://git.example/${path}"`);
export const map = (name: string, data = '') =>
  `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: flux-system}\ndata: {${data}}\n`;
export const app = (source: string) =>
  `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web, namespace: argocd}\nspec: {source: {repoURL: "https://git.example/team/repo", ${source}}}`;
export const pod = (image: string) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: "${image}"}, {name: proxy, image: proxy}]}}`;
export const CHART = {
  'chart/Chart.yaml': '{apiVersion: v2, name: chart, version: 1.0.0}',
  'chart/values.yaml': '{a: default, b: default}',
  'chart/templates/all.yaml': map('web', 'values: {{ toJson .Values | quote }}'),
};

/** Imports the folder `cluster` of a checkout with these files. */
export async function imported(files: Record<string, string>, ...flags: string[]) {
  const root = await testFolder();
  const put = async (more: Record<string, string>) => {
    for (const [path, text] of Object.entries(more)) {
      await mkdir(dirname(join(root, path)), { recursive: true });
      await writeFile(join(root, path), text);
    }
  };
  await put({ 'cluster/source.yaml': git('flux-system', 'team/repo'), '.git/config': '', ...files });
  const result = await convoy(
    'import',
    '-f',
    join(root, 'cluster'),
    ...flags.map((flag) => flag.replace('ROOT', root)),
  );
  const releases = new Map((result.objects as Release[]).map((one) => [one.metadata.name, one]));
  const render = async (name: string) => {
    await put({ 'release.yaml': stringify(releases.get(name)) });
    return await convoy('render', '-f', join(root, 'release.yaml'), '-f', root);
  };
  const valuesOf = async (name: string): Promise<unknown> =>
    JSON.parse(((await render(name)).objects[0]?.['data'] as { values: string }).values);
  const awaitedBy = (name: string) => releases.get(name)?.spec.syncPolicy?.dependsOn?.map((one) => one.name);
  return {
    ...result,
    root,
    releases,
    put,
    render,
    valuesOf,
    awaitedBy,
    summary: result.stderr.trim().split('\n').at(-1),
  };
}
