import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { Script } from 'node:vm';
import { unlessFileError } from '../../runtime/files/errors.ts';

/** Folders of other builds, or other versions of Node, that are kept. */
const OTHERS_KEPT = 2;

/** A file starts with the lengths of the code and of what V8 has made of it, which follow. */
const HEAD = 8;

/**
 * Keeps code and what V8 has compiled, as the compile cache of Node does for files: compiling is a quarter of a short command. Without a folder
 * that only this user can write, everything is compiled each time.
 */
export class CompileCache {
  readonly #folder: string | undefined;
  readonly #compiled = new Map<string, { code: string; script: Script }>();

  /** @param build differs for each text of the program */
  constructor(build: string, env: NodeJS.ProcessEnv) {
    const { HOME = '', XDG_CACHE_HOME: caches = join(HOME, '.cache'), NODE_DISABLE_COMPILE_CACHE: off } = env;
    const folder = join(caches, 'convoy', 'plugin', `${build}-${process.version}-${process.arch}`);
    const isUsable = off === undefined && isAbsolute(caches) && unlessFileError(() => isOwn(folder)) === true;
    this.#folder = isUsable ? folder : undefined;
  }

  /** @param codeOf gives ASCII, and is not called for a known name */
  compile(name: string, codeOf: () => string): Script {
    const file = this.#folder && join(this.#folder, name);
    const known = file === undefined ? undefined : unlessFileError(() => partsOf(readFileSync(file)));
    const { code, cachedData } = known ?? { code: codeOf() };
    const script = new Script(code, { filename: name, cachedData });
    if (file !== undefined && (known === undefined || script.cachedDataRejected === true))
      this.#compiled.set(file, { code, script });
    return script;
  }

  /** The names of all that earlier runs have compiled. */
  names(): string[] {
    const folder = this.#folder;
    return folder === undefined ? [] : (unlessFileError(() => readdirSync(folder)) ?? []);
  }

  /** Call this at the end, when the functions that have run are compiled, too. */
  store(): void {
    for (const [file, { code, script }] of this.#compiled)
      unlessFileError(() => {
        const [head, data] = [Buffer.alloc(HEAD), script.createCachedData()];
        head.writeUInt32LE(code.length);
        head.writeUInt32LE(data.length, 4);
        writeFileSync(`${file}.${process.pid}`, Buffer.concat([head, Buffer.from(code, 'latin1'), data]));
        renameSync(`${file}.${process.pid}`, file);
      });
  }
}

/** Undefined if the file is incomplete, which V8 would not notice. */
function partsOf(file: Buffer): { code: string; cachedData?: Buffer } | undefined {
  if (file.length < HEAD) return undefined;
  const end = HEAD + file.readUInt32LE();
  if (file.length !== end + file.readUInt32LE(4)) return undefined;
  return { code: file.toString('latin1', HEAD, end), cachedData: file.subarray(end) };
}

/** Creates the folder if it is missing. Whoever can write there can run code as this user. */
function isOwn(folder: string): boolean {
  if (mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined) removeOld(dirname(folder));
  const { uid, mode } = statSync(folder);
  return uid === process.getuid?.() && (mode & 0o022) === 0;
}

function removeOld(parent: string): void {
  const folders = readdirSync(parent).map((name) => ({
    path: join(parent, name),
    at: statSync(join(parent, name)).mtimeMs,
  }));
  for (const { path } of folders.sort((a, b) => b.at - a.at).slice(OTHERS_KEPT + 1))
    rmSync(path, { recursive: true, force: true });
}
