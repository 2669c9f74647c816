import type { Content } from '../../api/release.ts';
import { problem, unlessInvalid } from '../../engine/objects/errors.ts';
import { safePath, type SourceFile, YAML_FILE } from '../../engine/source/files.ts';
import type { Gap } from '../../engine/source/gaps.ts';
import { relativePath } from '../../engine/source/paths.ts';
import { isSelected, maySelect } from '../../engine/source/selection.ts';
import { ignoredInSource } from './ignored.ts';
import { NONE_IS_READ, type SourceTree } from './tree.ts';
import { isMap } from '../../engine/objects/value.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import { manifestText } from '../../engine/source/encoding.ts';

/** A message about a path without manifests names so many other files. */
const NAMED = 100;

/** The manifests at `content.path`; if there are none, other files without their content. @throws RenderError, SourceError */
export async function plainFilesIn(tree: SourceTree, content: Content): Promise<SourceFile[]> {
  const { path: given = '.' } = content;
  const safe = safePath(given);
  const folder = safe === '' ? '.' : safe;
  const inFolder = (path: string): string => relativePath(folder ?? '', path);
  const { isIgnored } = await ignoredInSource(tree, folder ?? '.', content.sourceIgnore);
  const isRead = (gap: Gap): boolean =>
    !isIgnored(gap.path, gap.mayBeFolder) && maySelect(content, { ...gap, path: inFolder(gap.path) });
  const found =
    folder === undefined ? [] : tree.kindOf(folder) === 'file' ? [folder] : tree.below(folder, isRead);
  const manifests = found.filter((path) => YAML_FILE.test(path) && !isIgnored(path));
  const wanted = manifests.filter((path) => isSelected(content, inFolder(path)));
  if (wanted.length === 0 && manifests.length > 0)
    throw problem(
      `content.path ${JSON.stringify(given)}`,
      'none of its .yaml, .yml and .json files is selected',
      'correct spec.content.include or exclude, whose patterns are relative to the path',
    );
  // A path that is not valid is reported by the render.
  if (wanted.length === 0)
    return tree
      .below('.', NONE_IS_READ)
      .slice(0, NAMED)
      .map((path) => ({ path, content: '' }));
  return (await tree.read(wanted)).filter((file) => !isOfAnotherTool(inFolder(file.path), file));
}

/** Such as `.sops.yaml`, or a workflow in `.github/`, whose scripts may contain manifests. */
function isOfAnotherTool(path: string, file: SourceFile): boolean {
  if (!/(?:^|\/)\./.test(path)) return false;
  const text = manifestText(file.content);
  if (!/apiVersion|kind["']?\s*:/.test(text)) return true;
  const documents = unlessInvalid(() => parseYaml(text, path));
  // The render reports the error.
  if (documents === undefined) return false;
  return documents.every(
    ({ value }) => isMap(value) && value['apiVersion'] === undefined && value['kind'] === undefined,
  );
}
