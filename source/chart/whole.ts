import { posix } from 'node:path';
import type { IsIgnored } from '../../engine/source/sourceIgnore.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { ignoredBy } from '../../engine/chart/helmIgnore.ts';
import { partOfChart } from '../../engine/chart/templates.ts';
import { isArchive, type SourceFile } from '../../engine/source/files.ts';
import { isPointer, refusePointers } from '../../engine/source/gaps.ts';
import { relativePath } from '../../engine/source/paths.ts';
import type { SourceTree } from '../read/tree.ts';
import { problem } from '../../engine/objects/errors.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import { refuseEncryptedValues } from '../../engine/render/ciphertext.ts';

/** Data that helm itself reads. Other data only reaches the output through `.Files`. */
const READ_BY_HELM = /(?:^|\/)(?:(?:Chart|requirements|values)\.(?:yaml|lock|schema\.json)$|crds\/)/;

/** All files in the folder of a chart. @throws RenderError, SourceError if one that helm would use is not there */
export async function filesOfChart(
  tree: SourceTree,
  folder: string,
  isLeftOut: IsIgnored = () => false,
): Promise<SourceFile[]> {
  const isIgnored = ignoredIn(await tree.read([posix.join(folder, '.helmignore')]), folder);
  const paths = tree.below(
    folder,
    ({ path, mayBeFolder }) => !isIgnored(path, mayBeFolder) && !isLeftOut(path, mayBeFolder),
  );
  const files = await tree.readWithPointers(paths.filter((path) => !isLeftOut(path)));
  refusePointers(
    files.filter(isPointer).filter(({ path }) => !isIgnored(path) && isUsedByHelm(path, folder)),
  );
  return files;
}

/**
 * The files of a chart without those that its `.helmignore` names. Archives of dependencies stay.
 * @param isPackaged `helm package` has unpacked those into `charts/`, so all of that folder stays
 */
export function withoutIgnored(
  files: readonly SourceFile[],
  folder: string,
  isPackaged: boolean,
): SourceFile[] {
  const isIgnored = ignoredIn(files, folder);
  return files.filter(({ path }) => {
    const inner = relativePath(folder, path);
    const isDependency =
      inner.startsWith('charts/') &&
      (isPackaged || (isArchive(path) && partOfChart(path, folder) === 'dependency'));
    return isDependency || !isIgnored(path);
  });
}

/** Leaves `.helmignore` out if helm would apply it to what was in an archive. */
export function withoutIgnoring(files: readonly SourceFile[], folder: string): readonly SourceFile[] {
  const isIgnored = ignoredIn(files, folder);
  const own = posix.join(folder, '.helmignore');
  return files.some(({ path }) => isIgnored(path)) ? files.filter(({ path }) => path !== own) : files;
}

/**
 * The files without those that only lie in the folder of a chart: ignored ones, and hidden ones such as `.env` that no other file names.
 * @param named paths that stay in any case
 */
export function withoutStrays(
  files: readonly SourceFile[],
  folder: string,
  named: readonly string[],
): SourceFile[] {
  const isIgnored = ignoredIn(files, folder);
  const isInChart = ({ path }: SourceFile): boolean =>
    partOfChart(path, folder) !== undefined && !named.includes(path);
  const hiddenName = ({ path }: SourceFile): string | undefined =>
    HIDDEN.exec(relativePath(folder, path))?.[1];
  const loaded = files.filter(
    (file) => !isInChart(file) || !isIgnored(file.path) || hiddenName(file) === '.helmignore',
  );
  const readers = loaded.filter((file) => hiddenName(file) === undefined);
  const quoted = readers.flatMap((file) => [...textOf(file).matchAll(QUOTED)]);
  const isNamed = (name: string): boolean =>
    name === '.helmignore' ||
    quoted.some(([, start = '', end = '']) => (/["'`/]/.test(end) ? name === start : name.startsWith(start)));
  const names = new Set([...new Set(loaded.flatMap((file) => hiddenName(file) ?? []))].filter(isNamed));
  return loaded.filter((file) => {
    const name = hiddenName(file);
    return name === undefined || !isInChart(file) || names.has(name);
  });
}

/** The name of a hidden file, or its start in a pattern or a format. */
const QUOTED = /["'`](\.[^\s"'`/*?[{%]+)(["'`/*?[{%])/g;
const HIDDEN = /^(?:charts\/[^/]+\/)*(\.[^./][^/]*)/;

/**
 * Refuses what only stands for the data of a chart.
 * @param files with those of its dependencies, whose templates can read its files
 * @param decrypted the paths of values files that are decrypted, and so override their own ciphertext
 * @throws RenderError
 */
export function refuseUnreadData(
  files: readonly SourceFile[],
  folder: string,
  decrypted: readonly string[],
): void {
  const isIgnored = ignoredIn(files, folder);
  const pointers = files.filter(isPointer).filter(({ path }) => !isIgnored(path));
  if (pointers.length > 0 && files.some((file) => textOf(file).includes('.Files'))) refusePointers(pointers);
  for (const file of files.filter(({ path }) => path.endsWith('values.yaml') && !decrypted.includes(path))) {
    if (!DEFAULTS.test(relativePath(folder, file.path))) continue;
    if (isEncrypted(file.content))
      throw problem(
        file.path,
        'it is encrypted with SOPS, and helm reads it as it is',
        'name it in spec.content.helm.valuesFiles, and set spec.content.decryption',
      );
    refuseEncryptedValues(file.path, textOf(file));
  }
}

const DEFAULTS = /^(?:charts\/[^/]+\/)*values\.yaml$/;

function ignoredIn(
  files: readonly SourceFile[],
  folder: string,
): (path: string, isFolder?: boolean) => boolean {
  const own = posix.join(folder, '.helmignore');
  const isIgnored = ignoredBy(textOf(files.find(({ path }) => path === own)));
  return (path, isFolder = false) => isIgnored(relativePath(folder, path), isFolder);
}

function isUsedByHelm(path: string, folder: string): boolean {
  return partOfChart(path, folder) !== 'data' || READ_BY_HELM.test(relativePath(folder, path));
}
