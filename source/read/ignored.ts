import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { textOf } from '../../engine/chart/chart.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { withFoldersAbove } from '../../engine/source/paths.ts';
import { ignoredBySource, type IsIgnored, SOURCE_IGNORE } from '../../engine/source/sourceIgnore.ts';
import { NONE_IS_READ, type SourceTree } from './tree.ts';

/** Which files in a folder `content.sourceIgnore` leaves out, and the files that say so. @throws SourceError */
export async function ignoredInSource(
  tree: SourceTree,
  folder: string,
  settings: Content['sourceIgnore'],
): Promise<{ isIgnored: IsIgnored; files: SourceFile[] }> {
  if (settings === undefined) return { isIgnored: () => false, files: [] };
  const above = ['.', ...withFoldersAbove(folder)].map((one) => posix.join(one, SOURCE_IGNORE));
  const below = tree.below(folder, NONE_IS_READ).filter((path) => posix.basename(path) === SOURCE_IGNORE);
  const files = await tree.read([...new Set([...above, ...below])].sort((a, b) => a.length - b.length));
  const texts = files.map((file) => ({ path: file.path, text: textOf(file) }));
  return { isIgnored: ignoredBySource(texts, settings.patterns ?? []), files };
}
