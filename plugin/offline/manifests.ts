import { existsSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { API_VERSION } from '../../api/group.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { referencesIn } from '../../engine/render/kustomization.ts';
import { isArchive, safePath, type SourceFile, type TextFile } from '../../engine/source/files.ts';
import { CliProblem } from '../cli/problem.ts';
import type { Content } from '../render/manifests.ts';
import type { LocalSource } from '../render/renderRelease.ts';
import { releaseAmong } from './input.ts';
import { readFiles } from './readFiles.ts';

type ContentType = NonNullable<NonNullable<Release['spec']['content']>['type']>;

/** Files that show what a folder contains. */
const MARKS: Readonly<Record<string, ContentType>> = {
  'Chart.yaml': 'helm',
  'kustomization.yaml': 'kustomize',
  'kustomization.yml': 'kustomize',
  Kustomization: 'kustomize',
};

export interface LocalOptions {
  /** The Release among the other files, or the one on the cluster, whose `content` is used. */
  releaseOf: (texts: readonly TextFile[]) => Release | undefined;
  /** For a chart without a Release. */
  namespace: string;
}

/**
 * Reads what `-f` names: manifests, folders with a chart or a kustomization, and archives of charts. A folder that has the
 * `content.path` of the Release is the root of its source.
 * @throws CliProblem; RenderError
 */
export async function readLocal(
  names: readonly string[],
  stdin: AsyncIterable<Uint8Array>,
  { releaseOf, namespace }: LocalOptions,
): Promise<LocalSource> {
  const isFile = await Promise.all(names.map(async (name) => !isArchive(name) && !(await isFolder(name))));
  const texts = await readFiles(
    names.filter((_, index) => isFile[index]),
    stdin,
  );
  const others = names.filter((_, index) => isFile[index] !== true);
  const path = others.length === 0 ? undefined : releaseOf(texts)?.spec.content?.path;
  const places = await Promise.all(others.map((name) => placeOf(name, path)));
  const plain = places.filter(({ type }) => type === 'yaml');
  texts.push(
    ...(await readFiles(
      plain.map((place) => join(place.root, place.path)),
      stdin,
    )),
  );
  const built = places.filter((place) => !plain.includes(place));
  const release = built.length === 0 ? undefined : releaseOf(texts);
  return { texts, contents: await Promise.all(built.map((place) => contentAt(place, release, namespace))) };
}

/** Like readLocal, and renders charts and kustomizations as a sync would do it, but without a cluster. */
export async function readManifests(
  names: readonly string[],
  stdin: AsyncIterable<Uint8Array>,
  namespace: string,
): Promise<{ texts: TextFile[]; notes: string[] }> {
  const releaseOf = (read: readonly TextFile[]): Release | undefined => releaseAmong(read)?.release;
  const local = await readLocal(names, stdin, { releaseOf, namespace });
  const result = { texts: [...local.texts], notes: [] as string[] };
  for (const { release, files } of local.contents) {
    const { runPipeline } = await import('../render/pipeline.ts');
    const { metadata, spec } = release;
    const { variables: given, helm } = spec.content ?? {};
    const variables = given && new Map(Object.entries(given));
    const { texts, notes } = await runPipeline(
      { metadata, spec: offline(spec) },
      { files, values: [], variables },
    );
    result.texts.push(...texts);
    result.notes.push(...notes);
    if (helm?.valuesFrom !== undefined)
      result.notes.push('the values of valuesFrom are not available offline');
    if (helm?.valuesSource !== undefined)
      result.notes.push('valuesSource is not fetched offline: only valuesFiles in the given folder are used');
  }
  return result;
}

function offline(spec: Release['spec']): Release['spec'] {
  const helm = spec.content?.helm;
  if (helm?.valuesSource === undefined) return spec;
  const valuesFiles = (helm.valuesFiles ?? []).map((file) => ({ ...file, optional: true }));
  return { ...spec, content: { ...spec.content, helm: { ...helm, valuesFiles } } };
}

/** Content at a path below a folder. */
interface Place {
  root: string;
  path: string;
  type: ContentType;
}

async function placeOf(root: string, contentPath: string = DEFAULTS.contentPath): Promise<Place> {
  const inner = safePath(contentPath) ?? '';
  const path = inner !== '' && existsSync(join(root, inner)) ? inner : DEFAULTS.contentPath;
  return { root, path, type: await typeOf(join(root, path)) };
}

async function typeOf(name: string): Promise<ContentType> {
  if (isArchive(name)) return 'helm';
  const mark = (await isFolder(name))
    ? (await readdir(name)).find((file) => MARKS[file] !== undefined)
    : undefined;
  return MARKS[mark ?? ''] ?? 'yaml';
}

async function contentAt(place: Place, release: Release | undefined, namespace: string): Promise<Content> {
  const { type } = place;
  const name = join(place.root, place.path);
  const { content = {}, ...spec } = release?.spec ?? { source: {} };
  const { files, path } = type === 'kustomize' ? await kustomizationAt(name) : await chartAt(place, content);
  const metadata = { name: releaseName(name), namespace, ...release?.metadata };
  const named = { apiVersion: API_VERSION, kind: 'Release' as const, ...release, metadata };
  return { files, release: { ...named, spec: { ...spec, content: { ...content, type, path } } } };
}

/** Reads a chart, with the values files and the `file://` dependencies, which can be outside of its folder. */
async function chartAt(
  { root, path }: Place,
  { helm }: NonNullable<Release['spec']['content']>,
): Promise<{ files: SourceFile[]; path: string }> {
  const own = await filesIn(join(root, path));
  const files = new Map(own.map(({ path: inner, content }) => [join(path, inner), content]));
  for (const file of (helm?.valuesFiles ?? []).flatMap((entry) => safePath(entry.path) ?? []))
    if (existsSync(join(root, file))) files.set(file, await readFile(join(root, file)));
  const { dependenciesOf, localFolder } = await import('../../engine/render/dependencies.ts');
  for (const dependency of dependenciesOf(own, '.')) {
    const folder = localFolder(dependency, path);
    if (folder === undefined || isAbsolute(folder) || !existsSync(join(root, folder, 'Chart.yaml'))) continue;
    // The folder that `-f` names is not always the root of the source, so what is above it is added as helm would add it.
    const isAbove = folder.startsWith('..');
    const isVendored = own.some((file) => file.path.startsWith(`charts/${dependency.name}`));
    if (isAbove && isVendored) continue;
    const to = isAbove ? join(path, 'charts', basename(resolve(root, folder))) : folder;
    for (const file of await filesIn(join(root, folder))) files.set(join(to, file.path), file.content);
  }
  return { files: Array.from(files, ([file, content]) => ({ path: file, content })), path };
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
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => !relative(name, path).startsWith('.git/'));
  if (paths.length > MAX_FILES)
    throw new CliProblem(`${name} contains too many files: the limit is ${MAX_FILES}`);
  return await Promise.all(
    paths.map(async (path) => ({ path: relative(name, path), content: await readFile(path) })),
  );
}

/** The same limit as for the source of a Release. */
const MAX_FILES = 10_000;
