import { unpackRender } from '../../api/storedRender.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { substitute } from '../../engine/render/variables.ts';
import type { Fetched } from '../../engine/source/fetched.ts';
import { manifestsBelow, type SourceFile, type TextFile } from '../../engine/source/files.ts';
import { kustomize } from '../programs/kustomize.ts';
import { filesOf } from '../read/unpack.ts';
import type { Recipe } from './build.ts';

/**
 * Makes the manifests of a source with a program.
 * @param variables replaced in the files before kustomize reads them
 * @throws RenderError, SourceError
 */
export async function manifestsOf(
  recipe: Recipe,
  {
    source,
    variables,
  }: { source: Pick<Fetched, 'files' | 'archives'>; variables: ReadonlyMap<string, string> | undefined },
  signal: AbortSignal,
): Promise<TextFile[]> {
  if ('output' in recipe) {
    const texts = JSON.parse((await unpackRender(recipe.output)).text) as TextFile[];
    return texts.map((text) => ({ ...text, occasion: recipe.occasion }));
  }
  const prepare = (needed: readonly SourceFile[]): readonly SourceFile[] =>
    variables === undefined ? needed : substituted(needed, variables);
  return await kustomize(await filesOf(source), { ...recipe.kustomize, signal }, prepare);
}

function substituted(files: readonly SourceFile[], variables: ReadonlyMap<string, string>): SourceFile[] {
  const problems = new Problems();
  const room = { characters: RENDER_LIMITS.text };
  const manifests = new Set(manifestsBelow(files, '.'));
  const result = files.map((file) => {
    if (!manifests.has(file)) return file;
    const { path, content } = file;
    const text = typeof content === 'string' ? content : Buffer.from(content).toString();
    return { path, content: substitute({ path, text }, variables, room, problems).text };
  });
  problems.throwIfAny();
  return result;
}
