import { posix } from 'node:path';
import { jsonAsYaml } from '../objects/canonical.ts';
import { RenderError } from '../objects/errors.ts';
import { manifestText } from '../source/encoding.ts';
import type { SourceFile } from '../source/files.ts';
import { relativePath } from '../source/paths.ts';
import { isKustomizationFile, parseKustomization, referencesOf, withReferences } from './kustomization.ts';

/**
 * For kustomize, `..` in a linked folder starts at the target of the link. Convoy treats that folder as a copy, so its kustomization
 * gets references that lead from there to the same files. Any other file stays as it is.
 */
export function withRealReferences(file: SourceFile, realPath: (path: string) => string): SourceFile {
  if (!isKustomizationFile(file.path)) return file;
  const folder = posix.dirname(file.path);
  const real = realPath(folder);
  if (real === folder) return file;
  const corrected = ({ text }: { text: string }): string => {
    const target = posix.join(real, text);
    const isSame =
      !posix.normalize(text).startsWith('..') || realPath(posix.join(folder, text)) === realPath(target);
    return isSame ? text : relativePath(folder, target);
  };
  try {
    const kustomization = parseKustomization(manifestText(file.content), file.path);
    if (referencesOf(kustomization).every((one) => corrected(one) === one.text)) return file;
    return { ...file, content: jsonAsYaml(withReferences(kustomization, corrected)) };
  } catch (error) {
    // The render reports it.
    if (error instanceof RenderError) return file;
    throw error;
  }
}
