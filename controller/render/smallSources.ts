import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { LRUCache } from 'lru-cache';
import { unpacked } from '../../source/read/unpack.ts';
import { type Fetched, SourceError } from '../../engine/source/fetched.ts';
import { isKustomizationFile } from '../../engine/render/kustomization.ts';
import { manifestsBelow, type SourceFile } from '../../engine/source/files.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { SOURCE_IGNORE } from '../../engine/source/sourceIgnore.ts';

/** Unpacking more would take the main process too long. */
const SMALL = { bytes: 256 * 1024, files: 1_000 };
const CACHE_BYTES = 8 * 1024 * 1024;

/** The archives of small sources, which many Releases may share, are only unpacked once, and without starting another process. */
export class SmallSources {
  readonly #files = new LRUCache<Fetched | string, readonly SourceFile[]>({
    maxSize: CACHE_BYTES,
    sizeCalculation: (files) => files.reduce((sum, { content }) => sum + content.length, 1),
  });
  readonly #large = new WeakSet<Fetched>();

  /** The source without archives if it is small. @param path if given, only the manifests below it are needed, and the files that ignore some */
  async unpack(source: Fetched, path: string | undefined): Promise<Pick<Fetched, 'files' | 'archives'>> {
    if (source.archives.length === 0 || this.#large.has(source)) return source;
    const id = contentOf(source) ?? source;
    const files = this.#files.get(id) ?? (await this.#read(source, id));
    if (files === undefined) return source;
    const manifests = path === undefined ? [] : manifestsBelow(files, path);
    if (manifests.length === 0) return { files: [...files], archives: [] };
    const rules = files.filter((file) => posix.basename(file.path) === SOURCE_IGNORE);
    return { files: [...manifests, ...rules], archives: [] };
  }

  async #read(source: Fetched, id: Fetched | string): Promise<readonly SourceFile[] | undefined> {
    try {
      const { files, gaps, roots, realPath } = await unpacked(source, { ...SMALL });
      // A list of files does not say where links lead, which the references of a kustomization depend on.
      const isLinked = files.some(({ path }) => isKustomizationFile(path) && realPath(path) !== path);
      if (gaps.length + roots.size === 0 && !isLinked) {
        this.#files.set(id, files);
        return files;
      }
    } catch (error) {
      // Whatever is wrong with it is reported when it is rendered.
      if (!(error instanceof SourceError || error instanceof RenderError)) throw error;
    }
    this.#large.add(source);
    return undefined;
  }
}

/** A digest of an archive in memory, since ConfigMaps are read again for each Release; undefined for other sources. */
function contentOf({ files, archives: [archive, ...more] }: Fetched): string | undefined {
  if (archive === undefined || files.length + more.length > 0) return undefined;
  const { folder, name, content } = archive;
  return typeof content === 'string' ? undefined : JSON.stringify([folder, name, hash('sha256', content)]);
}
