// Finds the plain files, charts and kustomizations in what `lint -f` names, and the Releases that they belong to.
import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Release } from '../../api/release.ts';
import { validate } from '../../api/validation/validate.ts';
import type { LocalSource } from '../../client/render/renderRelease.ts';
import { RenderError, unlessInvalid } from '../../engine/objects/errors.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { isArchive, safePath, type TextFile } from '../../engine/source/files.ts';
import { releasesAndPoliciesIn } from './input.ts';
import { manifestsAt, placeOf, readLocal, readSingleFiles } from './manifests.ts';

/** A folder or archive that is read as by `render -f RELEASE -f FOLDER`. */
interface Wanted {
  folder: string;
  release: Release | undefined;
}

export interface LintSource extends Wanted {
  local: LocalSource | RenderError | SourceError;
  /** The absolute paths of the files that its chart or kustomization reads. */
  used: Set<string>;
}

/** @param namespace for a chart without a Release. @throws CliProblem; RenderError if a folder cannot be listed */
export async function readForLint(
  names: readonly string[],
  stdin: AsyncIterable<Uint8Array>,
  namespace: string,
): Promise<{ files: TextFile[]; sources: LintSource[] }> {
  const { texts: named, others } = await readSingleFiles(names, stdin);
  if (others.length === 0) return { files: named, sources: [] };
  const roots = others.map((name) => join(name, '.'));
  const { wanted, folders, texts } = await search(roots, named);
  const all: LintSource[] = [];
  // An invalid Release is reported with its file.
  for (const one of wanted) if (await isUsable(one.release)) all.push(await readOne(one, namespace));
  // A base or a subchart is checked with what uses it.
  const isPart = ({ folder, release, used }: LintSource): boolean =>
    release === undefined &&
    !roots.includes(folder) &&
    used.size > 0 &&
    all.some((other) => other.used.size > used.size && [...used].every((path) => other.used.has(path)));
  const isLoose = (file: TextFile): boolean => {
    const path = resolve(file.path);
    const users = all.filter(({ used }) => used.has(path));
    if (users.length === 0 && !folders.some((folder) => isBelow(path, folder))) return true;
    // A Release can be in the folder of its own content.
    return releasesOf(file).length > 0 && users.every(({ folder }) => isChart(folder));
  };
  const plain = all.flatMap(({ local }) => (local instanceof Error ? [] : local.texts));
  const files = [...named, ...texts.filter(isLoose), ...plain];
  return {
    files: [...new Map(files.map((file) => [resolve(file.path), file])).values()],
    sources: all.filter((source) => !isPart(source)),
  };
}

/** @returns `folders`: the charts and kustomizations; `texts`: the files of the roots that no Release stands for */
async function search(
  roots: readonly string[],
  named: readonly TextFile[],
): Promise<{ wanted: Wanted[]; folders: string[]; texts: TextFile[] }> {
  const given = onlyOne(named);
  const whole = given && (await isUsable(given)) ? roots.filter((root) => isSourceOf(given, root)) : [];
  const listed = await Promise.all(roots.filter((root) => !whole.includes(root)).map(list));
  const folders = [...new Set(listed.flatMap((one) => one.folders))];
  const texts = listed.flatMap((one) => one.texts);
  const releases = folders.length === 0 ? [] : [...named, ...texts].flatMap(releasesOf);
  const wanted: Wanted[] = [
    ...whole.map((folder) => ({ folder, release: given })),
    ...folders.flatMap((folder) =>
      releases.filter((release) => isPathOf(release, folder)).map((release) => ({ folder, release })),
    ),
  ];
  const isTaken = wanted.length > 0;
  for (const folder of folders.filter((one) => !wanted.some((other) => other.folder === one))) {
    if (roots.includes(folder)) {
      const outside = [...named, ...texts.filter(({ path }) => !isBelow(path, folder))];
      wanted.push({ folder, release: isTaken ? undefined : onlyOne(outside) });
    } else if (!texts.some((file) => dirname(file.path) === folder && isOnlyForOthers(file)))
      wanted.push({ folder, release: undefined });
  }
  return { wanted, folders, texts };
}

/** The YAML files of a root, without templates, and the charts and kustomizations that it is or contains. */
async function list(root: string): Promise<{ texts: TextFile[]; folders: string[] }> {
  if (isArchive(root)) return { texts: [], folders: [root] };
  const isBuilt = async (folder: string): Promise<boolean> =>
    (await placeOf(folder, undefined)).type !== 'yaml';
  const listing = manifestsAt({ root, path: '.', type: 'yaml' }, {});
  const isOne = await isBuilt(root);
  // Its render decides which files must be readable.
  const texts = await (isOne ? listing.catch(() => []) : listing);
  const found = isOne ? [root] : [];
  for (const folder of new Set(isOne ? [] : texts.map(({ path }) => dirname(path))))
    if (await isBuilt(folder)) found.push(folder);
  const charts = found.filter(isChart);
  return {
    texts: texts.filter(({ path }) => !charts.some((chart) => isTemplate(path, chart))),
    folders: found.filter((folder) => !charts.some((chart) => isBelow(folder, chart))),
  };
}

async function readOne({ folder, release }: Wanted, namespace: string): Promise<LintSource> {
  // Values files are relative to the root of the source, which can be above the folder.
  const isInner = release !== undefined && isPathOf(release, folder);
  const root = isInner ? join(folder, relative(pathOf(release), '.')) : folder;
  const releaseOf = (): Promise<Release | undefined> => Promise.resolve(release);
  try {
    const local = await readLocal([root], NO_INPUT, { releaseOf, namespace });
    const place = join(root, (await placeOf(root, release?.spec)).path);
    const used = local.contents.flatMap(({ files, release: made }) =>
      files.map(({ path }) => resolve(place, relative(pathOf(made), path))),
    );
    return { folder: place, release, local, used: new Set(used) };
  } catch (error) {
    if (!(error instanceof RenderError || error instanceof SourceError)) throw error;
    return { folder, release, local: error, used: new Set() };
  }
}

const NO_INPUT: AsyncIterable<Uint8Array> = ReadableStream.from([]);

/** They are not validated yet. */
function releasesOf(file: TextFile): Release[] {
  const releases = unlessInvalid(() => releasesAndPoliciesIn(file).releases) ?? [];
  return releases.filter((release) => textAt(release, '/spec/source/inline') === undefined);
}

function onlyOne(files: readonly TextFile[]): Release | undefined {
  const [only, ...more] = files.flatMap(releasesOf);
  return more.length === 0 ? only : undefined;
}

async function isUsable(release: Release | undefined): Promise<boolean> {
  return release === undefined || (await validate(release)).length === 0;
}

/** @returns `''` for the root of the source */
function pathOf(release: Release): string {
  return safePath(textAt(release, '/spec/content/path') ?? '') ?? '';
}

function isPathOf(release: Release, folder: string): boolean {
  return pathOf(release) !== '' && resolve(folder).endsWith(`/${pathOf(release)}`);
}

function isSourceOf(release: Release, root: string): boolean {
  return isArchive(root) || existsSync(join(root, pathOf(release))) || isPathOf(release, root);
}

function isBelow(path: string, folder: string): boolean {
  return resolve(path).startsWith(`${resolve(folder)}/`);
}

function isChart(folder: string): boolean {
  return existsSync(join(folder, 'Chart.yaml'));
}

function isTemplate(path: string, chart: string): boolean {
  return ['templates', 'charts'].some((name) => isBelow(path, join(chart, name)));
}

/** A component or a library chart cannot be rendered alone. */
function isOnlyForOthers({ path, text }: TextFile): boolean {
  return (
    /^(?:Chart|kustomization)\./.test(basename(path)) &&
    /^(?:kind|type): ["']?(?:Component|library)\b/m.test(text)
  );
}
