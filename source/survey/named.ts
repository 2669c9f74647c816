import { safePath, type SourceFile } from '../../engine/source/files.ts';
import { NONE_IS_READ, type SourceTree } from '../read/tree.ts';
import type { Reads } from './reads.ts';

const KIND = /\bkind["']?: *["']?(\w{1,63})/g;
const NAME = /\bmetadata["']?:[^]{0,2000}?(?<![\w/.-])name["']?: *["']?([\w.:-]{1,253})/;
const MANIFEST = /\.(?:ya?ml|json)$/;
const KINDS_OF_DOCUMENT = 8;

/** `Kind name` of the manifests below `content.path`. */
export async function objectsNamedIn(tree: SourceTree, { content }: Reads): Promise<string[]> {
  const path = safePath(content?.path ?? '.') || '.';
  const kind = tree.kindOf(path);
  const paths = kind === 'folder' ? tree.below(path, NONE_IS_READ) : kind === 'file' ? [path] : [];
  return objectsNamedBy(await tree.read(paths.filter((one) => MANIFEST.test(one))));
}

/** It searches the text of the manifests, since they may not be valid YAML. */
export function objectsNamedBy(files: readonly SourceFile[]): string[] {
  const documents = files
    .filter(({ path }) => MANIFEST.test(path))
    .flatMap((file) => Buffer.from(file.content).toString().split(/^---/m));
  const named = documents.flatMap((text) => {
    const [, name] = NAME.exec(text) ?? [];
    return name === undefined
      ? []
      : [...text.matchAll(KIND)].slice(0, KINDS_OF_DOCUMENT).map(([, one = '']) => `${one} ${name}`);
  });
  return [...new Set(named)];
}
