import { NONE_IS_READ, type SourceTree } from '../read/tree.ts';
import { objectsNamedBy } from './named.ts';
import { digestOfFiles, filesRead, type Reads } from './reads.ts';

/** The files of a source that one Release does not read. */
export interface Rest {
  digest: string;
  /** `Kind name` of the manifests among them. */
  named: string[];
}

/** @throws SourceError, RenderError */
export async function restOf(tree: SourceTree, reads: readonly Reads[]): Promise<Rest> {
  const paths = new Set(tree.below('.', NONE_IS_READ));
  for (const one of reads) for (const { path } of await filesRead(tree, one)) paths.delete(path);
  const files = await tree.readWithPointers([...paths]);
  return { digest: digestOfFiles(files), named: objectsNamedBy(files) };
}
