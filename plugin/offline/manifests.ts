import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { referencesIn } from '../../engine/render/kustomization.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { CliProblem } from '../cli/problem.ts';
import { readFiles } from './readFiles.ts';

type ContentType = NonNullable<NonNullable<Release['spec']['content']>['type']>;

/** Files that show what a folder contains. */
const MARKS: Readonly<Record<string, ContentType>> = {
  'Chart.yaml': 'helm',
  'kustomization.yaml': 'kustomize',
  'kustomization.yml': 'kustomize',
  Kustomization: 'kustomize',
};

/**
 * Reads the manifests that `-f` names. A folder with a chart or a kustomization, and the archive of a chart, are rendered as a sync
 * would do it.
 * @param releaseOf the Release among the other files, or the one on the cluster, whose `content` is used
 * @throws CliProblem; RenderError
 */
export async function readManifests(
  names: readonly string[],
  stdin: AsyncIterable<Uint8Array>,
  releaseOf: (texts: readonly TextFile[]) => Promise<Release | undefined>,
): Promise<TextFile[]> {
  const types = await Promise.all(names.map(typeOf));
  const texts = await readFiles(
    names.filter((_, index) => types[index] === 'yaml'),
    stdin,
  );
  if (types.every((type) => type === 'yaml')) return texts;
  const release = await releaseOf(texts);
  for (const [index, name] of names.entries()) {
    const type = types[index] ?? 'yaml';
    if (type !== 'yaml') texts.push(...(await render(name, type, release)));
  }
  return texts;
}

async function typeOf(name: string): Promise<ContentType> {
  if (name === '-') return 'yaml';
  if (/\.(tgz|tar\.gz)$/.test(name)) return 'helm';
  // readFiles reports a path that does not exist.
  const mark = (await isFolder(name))
    ? (await readdir(name)).find((file) => MARKS[file] !== undefined)
    : undefined;
  return MARKS[mark ?? ''] ?? 'yaml';
}

async function render(name: string, type: ContentType, release: Release | undefined): Promise<TextFile[]> {
  const { programWorkOf, runWork } = await import('../../source/programs/work.ts');
  const content = release?.spec.content ?? {};
  const { files, path } =
    type === 'kustomize'
      ? await kustomizationAt(name)
      : { files: await filesIn(name), path: DEFAULTS.contentPath };
  const named = {
    metadata: release?.metadata ?? { name: releaseName(name) },
    spec: { source: {}, ...release?.spec, content: { ...content, type, path } },
  };
  const work = await programWorkOf(named, [], { version: undefined, served: [] });
  if (work === undefined) return [];
  const variables = content.variables === undefined ? undefined : new Map(Object.entries(content.variables));
  return await runWork(files, work, variables, new AbortController().signal);
}

/** Reads a kustomization with its bases, which can be outside of its folder. @returns files relative to a folder above all of them */
async function kustomizationAt(name: string): Promise<{ files: SourceFile[]; path: string }> {
  const folders = new Set<string>();
  const waiting = [resolve(name)];
  for (let folder = waiting.pop(); folder !== undefined; folder = waiting.pop()) {
    if (folders.has(folder)) continue;
    folders.add(folder);
    const mark = (await readdir(folder)).find((file) => MARKS[file] === 'kustomize');
    if (mark === undefined) continue;
    const file = { path: join(folder, mark), content: await readFile(join(folder, mark)) };
    for (const reference of referencesIn(file, new Problems())) {
      const target = resolve(folder, reference);
      if (await isFolder(target)) waiting.push(target);
    }
  }
  let root = resolve(name);
  while (![...folders].every((folder) => folder === root || folder.startsWith(join(root, '/'))))
    root = dirname(root);
  const files = new Map<string, SourceFile>();
  for (const folder of folders) {
    for (const { path, content } of await filesIn(folder)) {
      const below = relative(root, join(folder, path));
      files.set(below, { path: below, content });
    }
  }
  return { files: [...files.values()], path: relative(root, resolve(name)) || DEFAULTS.contentPath };
}

async function isFolder(path: string): Promise<boolean> {
  return await stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );
}

/** A chart gets the name of its folder, without a version. */
function releaseName(name: string): string {
  const plain = basename(name)
    .replace(/(-\d[^/]*)?\.(tgz|tar\.gz)$/, '')
    .toLowerCase();
  return /^[a-z0-9][-a-z0-9]*$/.test(plain) ? plain.slice(0, 53) : 'release';
}

async function filesIn(name: string): Promise<SourceFile[]> {
  if (!(await stat(name)).isDirectory()) {
    const { filesOf } = await import('../../source/read/unpack.ts');
    return await filesOf({ files: [], archives: [{ folder: '', label: name, content: name }] });
  }
  const entries = await readdir(name, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  if (paths.length > MAX_FILES)
    throw new CliProblem(`${name} contains too many files: the limit is ${MAX_FILES}`);
  return await Promise.all(
    paths.map(async (path) => ({ path: relative(name, path), content: await readFile(path) })),
  );
}

/** The same limit as for the source of a Release. */
const MAX_FILES = 10_000;
