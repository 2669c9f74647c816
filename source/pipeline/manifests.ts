import type { Content } from '../../api/release.ts';
import { unpackRender } from '../../api/storedRender.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { treeOf } from '../read/tree.ts';
import type { Decryption } from '../sops/decryption.ts';
import type { Recipe } from './build.ts';
import { plainFilesIn } from '../read/plain.ts';
import { substituter } from '../kustomize/variables.ts';
import { variablesInUse } from '../../engine/render/variables.ts';
import { Problems } from '../../engine/objects/errors.ts';

export interface ManifestsInput {
  source: Files & Pick<ChartParts, 'bases'>;
  /** Replaced in the files before kustomize reads them. */
  variables: ReadonlyMap<string, string> | undefined;
  decryption: Decryption;
}

/** Makes the manifests of a source with a program. @throws RenderError, SourceError */
export async function manifestsOf(
  recipe: Recipe,
  { source, variables: given, decryption }: ManifestsInput,
  signal: AbortSignal,
): Promise<TextFile[]> {
  if ('output' in recipe) {
    let texts = JSON.parse((await unpackRender(recipe.output)).text) as TextFile[];
    if (recipe.after !== undefined) {
      const { postRendered } = await import('../kustomize/postRender.ts');
      const { program, renderers } = recipe.after;
      texts = await postRendered(texts, renderers, { program, decryption, prepare: (file) => file, signal });
    }
    return texts.map((text) => ({ ...text, helmAction: recipe.helmAction }));
  }
  const { program, content, helm } = recipe.kustomize;
  const variables = variablesInUse(given, content.substitute);
  const warnings: string[] = [];
  const isBefore = variables !== undefined && content.compatibility?.includes('Flux') !== true;
  const prepare = isBefore ? substituter(variables, warnings) : (file: SourceFile) => file;
  const { kustomize } = await import('../kustomize/build.ts');
  const texts = await kustomize(
    { source, content, bases: source.bases ?? [] },
    { program, helm, decryption, prepare, signal },
  );
  return warnings.length === 0 ? texts : texts.map((text) => ({ ...text, warnings }));
}

/** The decrypted manifests of a plain source; if there are none, other files without their content. @throws RenderError, SourceError */
export async function plainFilesOf(
  source: Files,
  content: Content,
  decryption: Decryption,
): Promise<SourceFile[]> {
  const files: SourceFile[] = [];
  // Each file is tried, so that a sandbox asks for all data keys at once.
  const problems = new Problems();
  for (const file of await plainFilesIn(await treeOf(source), content))
    await decryption.of(file).then(
      (plain) => files.push(plain),
      (error: unknown) => problems.absorb(error),
    );
  problems.throwIfAny();
  return files;
}
