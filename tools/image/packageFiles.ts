import { readdir, readlink } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';

/** A package of Debian that is unpacked on this machine. */
export interface Unpacked {
  name: string;
  version: string;
  folder: string;
}

export interface PackageFile {
  owner: Unpacked;
  /** Its path on this machine. */
  source: string;
}

/** As many as Linux follows. */
const MAX_LINKS = 40;

/** The files of packages as they would be once installed: `/usr` is merged, and links lead into other packages, never to this machine. */
export class PackageFiles {
  readonly #files = new Map<string, PackageFile>();
  readonly #links = new Map<string, string>();

  static async of(packages: readonly Unpacked[]): Promise<PackageFiles> {
    const all = new PackageFiles();
    for (const owner of packages) await all.#add(owner, owner.folder);
    return all;
  }

  /** @throws Error if no package contains the path, or what it links to */
  find(path: string): PackageFile {
    const file = this.#files.get(this.#followed(path));
    if (file === undefined) throw new Error(`no package of Debian contains ${path}`);
    return file;
  }

  /** The sorted paths of all files and links in a folder, at any depth. @throws Error if there are none */
  below(folder: string): string[] {
    const paths = [...this.#files.keys(), ...this.#links.keys()].filter((path) =>
      path.startsWith(`${folder}/`),
    );
    if (paths.length === 0) throw new Error(`no package of Debian contains ${folder}`);
    return paths.toSorted();
  }

  async #add(owner: Unpacked, folder: string): Promise<void> {
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      const source = join(folder, entry.name);
      const path = inUsr(relative(owner.folder, source));
      if (entry.isDirectory()) await this.#add(owner, source);
      else if (entry.isSymbolicLink()) {
        const from = dirname(relative(owner.folder, source));
        this.#links.set(path, inUsr(resolve('/', from, await readlink(source)).slice(1)));
      } else this.#files.set(path, { owner, source });
    }
  }

  #followed(path: string, depth = 0): string {
    if (depth > MAX_LINKS) throw new Error(`the links at ${path} in the packages of Debian form a circle`);
    const parts = path.split('/');
    for (let length = 1; length <= parts.length; length++) {
      const target = this.#links.get(parts.slice(0, length).join('/'));
      if (target !== undefined) return this.#followed(join(target, ...parts.slice(length)), depth + 1);
    }
    return path;
  }
}

/** Packages of Debian 12 still have files in `/bin` and `/lib`, which are links to folders in `/usr`. */
function inUsr(path: string): string {
  return /^(?:s?bin|lib|lib64)\//.test(path) ? `usr/${path}` : path;
}
