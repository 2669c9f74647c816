import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { unpackRender } from '../../api/storedRender.ts';
import { problem, Problems } from '../../engine/objects/errors.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { textOf } from '../../engine/render/chart.ts';
import { substitute } from '../../engine/render/variables.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import { manifestsBelow, safePath, type SourceFile, type TextFile } from '../../engine/source/files.ts';
import { isSelected } from '../../engine/source/selection.ts';
import { treeOf } from '../read/tree.ts';
import type { Decryption } from '../sops/decryption.ts';
import type { Recipe } from './build.ts';

export interface ManifestsInput {
  source: Files & Pick<ChartParts, 'bases'>;
  /** Replaced in the files before kustomize reads them. */
  variables: ReadonlyMap<string, string> | undefined;
  decryption: Decryption;
}

/** Makes the manifests of a source with a program. @throws RenderError, SourceError */
export async function manifestsOf(
  recipe: Recipe,
  { source, variables, decryption }: ManifestsInput,
  signal: AbortSignal,
): Promise<TextFile[]> {
  if ('output' in recipe) {
    const texts = JSON.parse((await unpackRender(recipe.output)).text) as TextFile[];
    return texts.map((text) => ({ ...text, occasion: recipe.occasion }));
  }
  const { program, content } = recipe.kustomize;
  const room = { characters: RENDER_LIMITS.text };
  const isBefore = content.compatibility?.includes('Flux') !== true;
  const prepare = (file: SourceFile): SourceFile => {
    if (variables === undefined || !isBefore || !/\.(?:ya?ml|json)$/i.test(file.path)) return file;
    const problems = new Problems();
    const { text } = substitute({ path: file.path, text: textOf(file) }, { variables, room }, problems);
    problems.throwIfAny();
    return { path: file.path, content: text };
  };
  const { kustomize } = await import('../kustomize/build.ts');
  return await kustomize(
    { source, content, bases: source.bases ?? [] },
    { program, decryption, prepare, signal },
  );
}

/** A message about a path without manifests names so many other files. */
const NAMED = 100;

/** The decrypted manifests of a plain source; if there are none, other files without their content. @throws RenderError, SourceError */
export async function plainFilesOf(
  source: Files,
  content: Content,
  decryption: Decryption,
): Promise<SourceFile[]> {
  const tree = await treeOf(source);
  const { path: folder = '.' } = content;
  const all = tree.below('.').map((path) => ({ path, content: '' }));
  const manifests = new Set(manifestsBelow(all, folder).map(({ path }) => path));
  // A path that is not valid is reported by the render.
  const wanted = all
    .map(({ path }) => path)
    .filter(
      (path) =>
        safePath(path) !== path || (manifests.has(path) && isSelected(content, posix.relative(folder, path))),
    );
  if (wanted.length === 0 && manifests.size > 0)
    throw problem(
      `content.path ${JSON.stringify(folder)}`,
      'none of its .yaml, .yml and .json files is selected',
      'correct spec.content.include or exclude, whose patterns are relative to the path',
    );
  if (wanted.length === 0) return all.slice(0, NAMED);
  const files: SourceFile[] = [];
  for (const file of await tree.read(wanted)) files.push(await decryption.of(file));
  return files;
}
