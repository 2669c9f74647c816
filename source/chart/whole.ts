import { posix } from 'node:path';
import { textOf } from '../../engine/render/chart.ts';
import { ignoredBy } from '../../engine/render/helmIgnore.ts';
import { partOfChart } from '../../engine/render/templates.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { type Gap, isPointer, refusePointers } from '../../engine/source/gaps.ts';
import { relativePath } from '../../engine/source/paths.ts';
import type { SourceTree } from '../read/tree.ts';

/** Data that helm itself reads. Other data only reaches the output through `.Files`. */
const READ_BY_HELM = /(?:^|\/)(?:(?:Chart|requirements|values)\.(?:yaml|lock|schema\.json)$|crds\/)/;

/** All files in the folder of a chart. @throws RenderError, SourceError if one that helm would use is not there */
export async function filesOfChart(tree: SourceTree, folder: string): Promise<SourceFile[]> {
  const [ignoreFile] = await tree.read([posix.join(folder, '.helmignore')]);
  const isIgnored = ignoredBy(textOf(ignoreFile));
  const unread: Gap[] = [];
  const isRead = (gap: Gap): boolean => {
    if (isIgnored(relativePath(folder, gap.path), gap.mayBeFolder)) return false;
    if (gap.mayBeFolder || isUsedByHelm(gap.path, folder)) return true;
    unread.push(gap);
    return false;
  };
  const files = await tree.readWithPointers(tree.below(folder, isRead));
  const pointers = files
    .filter(isPointer)
    .filter(({ path }) => !isIgnored(relativePath(folder, path), false));
  if (pointers.length + unread.length === 0) return files;
  const readsData = files.some((file) => textOf(file).includes('.Files'));
  refusePointers(pointers.filter(({ path }) => readsData || isUsedByHelm(path, folder)));
  if (readsData && unread[0] !== undefined) throw unread[0].error();
  return files;
}

function isUsedByHelm(path: string, folder: string): boolean {
  return partOfChart(path, folder) !== 'data' || READ_BY_HELM.test(relativePath(folder, path));
}
