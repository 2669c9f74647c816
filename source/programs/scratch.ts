import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SourceFile } from '../../engine/source/files.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import {
  type Program,
  type ProgramFailed,
  type ProgramLimits,
  runProgram,
} from '../../runtime/sandbox/program.ts';
import { limitsFor } from './budget.ts';
import { defined } from '../../engine/objects/value.ts';
import { OWN_MACHINE } from '../../runtime/program/ownMachine.ts';

/** Nothing listens there, so that the program cannot reach any server. */
const CLOSED = 'http://127.0.0.1:9';
const NO_FOLDER = '/nonexistent';
/** Room for what earlier runs have left, until it is collected. */
const GARBAGE_MIB = 48;
const SMALL = 64 * 1024;

/**
 * helm starts by parsing the help texts of kubectl, which it never shows here. In English that takes a third of a small run; the French
 * catalog is almost empty. Only kubectl's code accepts this character set, so no message changes.
 */
const FEW_TRANSLATIONS = 'fr_FR.none';

/**
 * A temporary folder with files for a program, which in the controller sees nothing else of the machine. The files are written
 * synchronously, which is several times cheaper: this process waits for nothing else.
 */
export class Scratch {
  /** Whether starting the program takes longer than its work. */
  readonly isSmall: boolean;
  readonly #folder: string;
  readonly #limits: ProgramLimits;

  private constructor(folder: string, files: readonly SourceFile[]) {
    this.#folder = folder;
    this.#limits = limitsFor(files);
    this.isSmall = files.reduce((sum, { content }) => sum + content.length, 0) <= SMALL;
  }

  /** Runs the work with a folder that contains the files. */
  static async use<Result>(
    files: readonly SourceFile[],
    work: (scratch: Scratch) => Promise<Result>,
  ): Promise<Result> {
    const folder = await temporaryFolder();
    try {
      const scratch = new Scratch(folder, files);
      mkdirSync(scratch.source);
      mkdirSync(scratch.#home);
      for (const { path, content } of files) scratch.#write(path, content);
      return await work(scratch);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** The root of the files. */
  get source(): string {
    return join(this.#folder, 'source');
  }

  get #home(): string {
    return join(this.#folder, 'home');
  }

  /** Writes a file beside those of the source. @returns its path */
  add(name: string, content: string): string {
    const file = join(this.#folder, name);
    writeFileSync(file, content);
    return file;
  }

  /** How an argument of `run` names a path that is relative to the root of the files. */
  at(path: string): string {
    return OWN_MACHINE.shell?.cwd === undefined ? path : join(this.source, path);
  }

  /** @throws ProgramFailed */
  async run(file: string, args: readonly string[], signal: AbortSignal): Promise<string> {
    const program = {
      file,
      args,
      cwd: OWN_MACHINE.shell?.cwd ?? this.source,
      env: this.#environment(this.#home),
      limits: this.#limits,
    };
    return (await runProgram(program, signal)).toString();
  }

  /** The same conditions for a program that outlives this folder, and so has no home. */
  resident(file: string): Program {
    const limits = { ...this.#limits, memoryMiB: this.#limits.memoryMiB + GARBAGE_MIB };
    return { file, args: [], cwd: '/', env: this.#environment(NO_FOLDER), limits };
  }

  #environment(home: string): Record<string, string> {
    return {
      PATH: '',
      HOME: home,
      ...defined({
        ...OWN_MACHINE.shell?.env,
        HELM_DEBUG: undefined,
        NO_PROXY: undefined,
        no_proxy: undefined,
      }),
      TMPDIR: home,
      LANG: FEW_TRANSLATIONS,
      http_proxy: CLOSED,
      https_proxy: CLOSED,
      HTTP_PROXY: CLOSED,
      HTTPS_PROXY: CLOSED,
      // Each thread needs memory, so the result would depend on the size of the machine.
      GOMAXPROCS: '2',
      // A small run is mostly the start of the program, a third of which is spent on collecting garbage.
      ...(this.isSmall && { GOMAXPROCS: '1', GOGC: '400' }),
      // Collects garbage before the limit of the operating system is reached.
      GOMEMLIMIT: `${this.#limits.memoryMiB >> 1}MiB`,
    };
  }

  /** Removes the path of the folder from a message. */
  shorten(text: string): string {
    return text.replaceAll(`${this.source}/`, '').replaceAll(this.source, '.');
  }

  #write(path: string, content: string | Uint8Array): void {
    const file = join(this.source, path);
    if (!file.startsWith(`${this.source}/`)) throw new Error(`${path} is outside of the source`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

/** What a program wrote about its failure, on one line. */
export function reasonOf(error: ProgramFailed, scratch: Scratch): string {
  const said = error.limit === undefined && error.stderr !== '' ? error.stderr : error.message;
  return scratch
    .shorten(said)
    // kustomize begins with what is deprecated.
    .replaceAll(/^# Warning: .*\n/gm, '')
    .replace(/^Error: /i, '')
    .replace(/\s*Use --debug flag to render out invalid YAML$/, '')
    .replaceAll(/\s*\n\s*/g, ' ');
}
