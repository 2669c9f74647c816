import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { Script } from 'node:vm';

/** Folders of other builds, or other versions of Node, that are kept. */
const OTHERS_KEPT = 2;

/**
 * Keeps what V8 has compiled, as the compile cache of Node does for files: compiling is a quarter of a short command. Without a folder
 * that only this user can write, everything is compiled each time.
 */
export class CompileCache {
  readonly #folder: string | undefined;
  readonly #compiled = new Map<string, Script>();

  /** @param build differs for each text of the program */
  constructor(build: string, env: NodeJS.ProcessEnv) {
    const { HOME = '', XDG_CACHE_HOME: caches = join(HOME, '.cache'), NODE_DISABLE_COMPILE_CACHE: off } = env;
    const folder = join(caches, 'convoy', 'plugin', `${build}-${process.version}-${process.arch}`);
    const isUsable = off === undefined && isAbsolute(caches) && unlessFileError(() => isOwn(folder)) === true;
    this.#folder = isUsable ? folder : undefined;
  }

  compile(name: string, code: string): Script {
    const file = this.#folder && join(this.#folder, name);
    const cachedData = file === undefined ? undefined : unlessFileError(() => readFileSync(file));
    const script = new Script(code, { filename: name, cachedData });
    if (file !== undefined && (cachedData === undefined || script.cachedDataRejected === true))
      this.#compiled.set(file, script);
    return script;
  }

  /** The names of all that earlier runs have compiled. */
  names(): string[] {
    const folder = this.#folder;
    return folder === undefined ? [] : (unlessFileError(() => readdirSync(folder)) ?? []);
  }

  /** Call this at the end, when the functions that have run are compiled, too. */
  store(): void {
    for (const [file, script] of this.#compiled)
      unlessFileError(() => {
        // V8 does not notice a file that is incomplete.
        writeFileSync(`${file}.${process.pid}`, script.createCachedData());
        renameSync(`${file}.${process.pid}`, file);
      });
  }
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

/** A cache that is missing, full or read-only only costs time. */
function unlessFileError<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return undefined;
  }
}
