import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { problem } from '../../engine/objects/errors.ts';
import { partsOfFlag } from '../../engine/chart/assignments.ts';
import { chartFolder, textOf } from '../../engine/chart/chart.ts';
import { partOfChart } from '../../engine/chart/templates.ts';
import { isArchive, type SourceFile } from '../../engine/source/files.ts';
import type { ChartInput } from '../programs/helm.ts';
import { filesOf } from '../read/unpack.ts';
import { isDeepStrictEqual } from 'node:util';
import {
  type Dependency,
  localFolder,
  missingDependencies,
  notAvailable,
  refuseOtherVersion,
  subchartFolder,
} from '../../engine/chart/dependencies.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import { sourceBudget } from '../read/archive.ts';
import { NONE_IS_READ, type SourceTree, treeOf } from '../read/tree.ts';
import type { Decryption } from '../sops/decryption.ts';
import { filesOfChart, refuseUnreadData, withoutIgnored, withoutIgnoring } from './whole.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { helmOverridesIn } from '../../engine/render/argoSettings.ts';
import { merged } from '../../engine/chart/helmRecord.ts';
import { ignoredInSource } from '../read/ignored.ts';
import { type ValuesFiles, valuesFilesIn } from './values.ts';
import { relativePath } from '../../engine/source/paths.ts';
import { manifestText, utf16Of } from '../../engine/source/encoding.ts';
import { passwordsIn } from './passwords.ts';
import { refuseEncryptedValues } from '../../engine/render/ciphertext.ts';

/** How a chart is rendered, as plain data that can be sent to another process. */
export interface ChartWork {
  /** Absolute path of helm. */
  program: string;
  /** `content.path` */
  path: string;
  valuesFiles: ValuesFiles;
  replaceDefaults?: boolean | undefined;
  overrideFiles?: Content['overrideFiles'];
  sourceIgnore?: Content['sourceIgnore'];
  /** `content.remotes`, for advice. */
  remotes?: readonly { url: string }[] | undefined;
  /** The source is a repository, and so no packaged chart. */
  isOfGit?: boolean;
  /** For the entries of `valuesFrom` with `targetPath`. As in Flux, they win over `helm.values`. */
  flags?: readonly string[];
  /** Set if the values files are from a Secret: whether the templates see what looks like a password, or other text. */
  passwords?: 'real' | 'masked' | undefined;
  input: ChartInput;
}

/** A chart with all that its templates see. */
export interface Chart {
  program: string;
  folder: string;
  /** Those of the charts that it depends on are unpacked. */
  files: readonly SourceFile[];
  /** The same with those that `.helmignore` leaves out. */
  withIgnored: readonly SourceFile[];
  /** Paths of the values files that were read from the same source. */
  valuesPaths: readonly string[];
  input: ChartInput;
}

/** Finds the chart, its dependencies and the values files in a source. @throws RenderError, SourceError */
export async function chartIn(
  source: Files & ChartParts,
  work: ChartWork,
  decryption: Decryption,
): Promise<Chart> {
  const { program, path, remotes = [] } = work;
  const { values: elsewhere, dependencies = [] } = source;
  const tree = await treeOf(source);
  const own = await ownFiles(tree, path, work);
  const { folder, missing } = own;
  let { files, withIgnored } = own;
  for (const wanted of missing) {
    const fetched = dependencies.find(({ name, repository, range }) =>
      isDeepStrictEqual({ name, repository, range }, wanted),
    );
    const found = fetched === undefined ? await localChart(tree, wanted, folder) : await filesOf(fetched);
    if (found.length === 0) throw notAvailable(wanted, folder, remotes);
    const [top = ''] = (found[0]?.path ?? '').split('/');
    if (fetched === undefined) refuseOtherVersion(found, files, folder);
    const used = fetched === undefined ? withoutIgnored(found, top, false) : found;
    files = withSubchart(files, posix.join(folder, 'charts'), used);
    withIgnored = withSubchart(withIgnored, posix.join(folder, 'charts'), found);
  }
  const { valuesFiles, input } = overridden(work, own);
  const values: string[] = [];
  const isPackaged = work.isOfGit !== true && posix.normalize(path) === '.' && folder !== '.';
  const read = await (elsewhere === undefined
    ? valuesFilesIn(tree, valuesFiles, isPackaged ? folder : '')
    : valuesFilesIn(await treeOf(elsewhere), valuesFiles));
  for (const file of read) {
    const text = valuesText(await decryption.of(file));
    const { passwords, masked } = passwordsIn(work.passwords === undefined ? '' : text);
    decryption.secrets.push(...passwords);
    values.push(work.passwords === 'masked' && passwords.length > 0 ? masked() : text);
  }
  const valueNames = [...read.map((file) => file.path), ...input.valueNames];
  for (const [index, text] of [...values, ...input.values].entries())
    refuseEncryptedValues(valueNames[index] ?? '', text);
  if (work.replaceDefaults === true && read.length > 0) {
    const defaults = {
      path: posix.join(folder, 'values.yaml'),
      content: jsonAsYaml(merged(values.splice(0))),
    };
    files = withIgnored = [...files.filter((file) => file.path !== defaults.path), defaults];
    valueNames.splice(0, read.length);
  }
  const isAll = files.length === withIgnored.length;
  files = await withSubcharts(files, folder);
  withIgnored = isAll ? files : await withSubcharts(withIgnored, folder);
  files = withoutIgnoring(files, folder);
  refuseUnreadData(files, folder, elsewhere === undefined ? decryption.files : []);
  return {
    program,
    folder,
    files,
    withIgnored,
    valuesPaths: elsewhere === undefined ? read.map((file) => file.path) : [],
    input: { ...input, values: [...values, ...input.values], valueNames },
  };
}

/** The values after `content.overrideFiles`. */
function overridden(
  { overrideFiles = [], valuesFiles, flags = [], input }: ChartWork,
  { folder, withIgnored }: Pick<Chart, 'folder' | 'withIgnored'>,
): Pick<ChartWork, 'valuesFiles' | 'input'> {
  const files = overrideFiles.flatMap((name) =>
    withIgnored.filter(({ path }) => path === posix.join(folder, name)),
  );
  const texts = files.map((file) => ({ path: file.path, text: textOf(file) }));
  const { values, assignments: own = input.assignments ?? [], ...found } = helmOverridesIn(texts, folder);
  // helm reads its flags kind by kind, so an earlier one could win.
  const pathOf = (flag: string): string => partsOfFlag(flag)[0];
  const assignments = [...flags, ...own].filter(
    (flag, index, all) =>
      index >= flags.length ||
      !all
        .slice(index + 1)
        .map(pathOf)
        .includes(pathOf(flag)),
  );
  // `ignoreMissingValueFiles` of Argo CD is for all files.
  const optional = valuesFiles.length > 0 && valuesFiles.every((file) => file.optional === true);
  const valueNames = [
    ...input.valueNames.slice(0, input.values.length),
    ...values.map(() => 'spec.content.overrideFiles'),
  ];
  return {
    valuesFiles: found.valuesFiles?.map((file) => ({ ...file, optional })) ?? valuesFiles,
    input: {
      ...input,
      values: [...input.values, ...values],
      valueNames,
      assignments,
    },
  };
}

/** The byte order mark of UTF-8 stays, since the text is part of the input digest. */
function valuesText(file: SourceFile): string {
  const { content } = file;
  return typeof content !== 'string' && utf16Of(content) !== undefined ? manifestText(content) : textOf(file);
}

/** The charts that the one at a path of the source depends on and lacks. @throws RenderError, SourceError */
export async function missingIn(source: Files, path: string): Promise<Dependency[]> {
  return (await ownFiles(await treeOf(source), path, {})).missing;
}

async function ownFiles(
  tree: SourceTree,
  path: string,
  { isOfGit = false, sourceIgnore }: Pick<ChartWork, 'isOfGit' | 'sourceIgnore'>,
): Promise<Pick<Chart, 'folder' | 'files' | 'withIgnored'> & { missing: Dependency[] }> {
  // The error of a gap says more than that there is no chart.
  tree.kindOf(posix.join(path, 'Chart.yaml'));
  const folder = chartFolder(
    tree.below('.', NONE_IS_READ).filter((one) => one.endsWith('Chart.yaml')),
    path,
  );
  const { isIgnored } = await ignoredInSource(tree, folder, sourceIgnore);
  const all = await filesOfChart(tree, folder, isIgnored);
  // `helm package` puts a chart into one folder.
  const isPackaged = !isOfGit && folder !== '.' && !folder.includes('/');
  const used = withoutIgnored(all, folder, isPackaged);
  const files = await withSubcharts(used, folder);
  const withIgnored = used.length === all.length ? files : await withSubcharts(all, folder);
  return { folder, files, withIgnored, missing: missingDependencies(files, folder) };
}

/** The files of a `file://` dependency, in a folder with its name; none if the source does not have it. */
async function localChart(tree: SourceTree, wanted: Dependency, folder: string): Promise<SourceFile[]> {
  const local = localFolder(wanted, folder);
  if (local === undefined || tree.kindOf(posix.join(local, 'Chart.yaml')) !== 'file') return [];
  return (await filesOfChart(tree, local)).map(({ path, content }) => ({
    path: posix.join(subchartFolder(posix.basename(local)), relativePath(local, path)),
    content,
  }));
}

/** Adds a chart to a folder `charts`. Two versions of one chart have the same folder in their archives, and are kept apart. */
function withSubchart(
  files: readonly SourceFile[],
  charts: string,
  added: readonly SourceFile[],
): SourceFile[] {
  const [top = ''] = (added[0]?.path ?? '').split('/');
  const taken = new Set(files.map(({ path }) => path));
  let suffix = '';
  while (taken.has(posix.join(charts, top + suffix, 'Chart.yaml'))) suffix += '-';
  const moved = added.map(({ path, content }) => ({
    path: posix.join(charts, path.startsWith(`${top}/`) ? top + suffix + path.slice(top.length) : path),
    content,
  }));
  return [...files, ...moved];
}

/** Charts that are in other charts, and so on. */
const MAX_DEPTH = 5;

/** Unpacks the archives that `helm dependency build` writes, so that their calls of `lookup` are answered, too. */
async function withSubcharts(files: readonly SourceFile[], folder: string): Promise<readonly SourceFile[]> {
  const budget = sourceBudget();
  // helm skips a name that begins with `_` or a dot.
  const isPacked = ({ path }: SourceFile): boolean =>
    isArchive(path) && partOfChart(path, folder) === 'dependency' && !/^[_.]/.test(posix.basename(path));
  let all = files;
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const packed = all.filter(isPacked);
    if (packed.length === 0) return all;
    all = all.filter((file) => !isPacked(file));
    for (const { path, content } of packed) {
      const archive = {
        folder: '',
        label: path,
        content: typeof content === 'string' ? Buffer.from(content) : content,
      };
      all = withSubchart(all, posix.dirname(path), await filesOf({ files: [], archives: [archive] }, budget));
    }
  }
  // helm would unpack it, with a schema that nobody has looked at.
  const deep = all.find(isPacked);
  if (deep === undefined) return all;
  throw problem(
    deep.path,
    `more than ${MAX_DEPTH} archives of charts are in each other`,
    'unpack some of them',
  );
}
