import { posix } from 'node:path';
import { unlessInvalid } from '../objects/errors.ts';
import { manifestText } from '../source/encoding.ts';
import type { SourceFile } from '../source/files.ts';
import { leadsUp, relativePath } from '../source/paths.ts';
import { isKustomizationFile, parseKustomization, referencesOf } from './kustomization.ts';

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
    const isSame = !leadsUp(posix.normalize(text)) || realPath(posix.join(folder, text)) === realPath(target);
    return isSame ? text : relativePath(folder, target);
  };
  const text = manifestText(file.content);
  // The render reports an error.
  const kustomization = unlessInvalid(() => parseKustomization(text, file.path)) ?? {};
  const moved = referencesOf(kustomization).filter((one) => corrected(one) !== one.text);
  if (moved.length === 0) return file;
  // The rest of the text stays, since variables are replaced in it.
  const choices = moved.map((one) => one.text.replaceAll(/[^\w/]/g, '\\$&')).join('|');
  const anyOf = new RegExp(String.raw`(?<=[\s"'[,=])(?:${choices})(?=[\s"'\],}]|$)`, 'g');
  return { ...file, content: text.replaceAll(anyOf, (found) => corrected({ text: found })) };
}
