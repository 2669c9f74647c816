import { posix } from 'node:path';
import { problem } from '../../engine/objects/errors.ts';
import { kustomizationFiles } from '../../engine/render/kustomization.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { ProgramFailed } from '../../runtime/sandbox/program.ts';
import { reasonOf, Scratch } from './scratch.ts';
import { OverBudget } from './budget.ts';

export interface ProgramCall {
  /** Absolute path of the program. */
  program: string;
  /** Folder of the kustomization or chart, relative to the root of the source. */
  path: string;
  signal: AbortSignal;
}

/**
 * Builds the kustomization in a folder of the source.
 * @param prepare changes the files that it is built from
 * @throws RenderError
 */
export async function kustomize(
  files: readonly SourceFile[],
  { program, path, signal }: ProgramCall,
  prepare: (needed: readonly SourceFile[]) => readonly SourceFile[],
): Promise<TextFile[]> {
  return await Scratch.use(prepare(kustomizationFiles(files, path)), async (scratch) => {
    try {
      const text = await scratch.run(program, ['build', '--', posix.normalize(path)], signal);
      return [{ path: `kustomize build ${path}`, text, madeBy: 'kustomize' }];
    } catch (error) {
      if (!(error instanceof ProgramFailed)) throw error;
      if (error.limit !== undefined) throw new OverBudget(path, error.message, error.limit);
      throw problem(path, `kustomize failed: ${reasonOf(error, scratch)}`, 'correct the kustomization');
    }
  });
}
