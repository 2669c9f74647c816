import { execFile } from 'node:child_process';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { SourceError } from '../../engine/source/fetched.ts';
import { CliProblem } from './problem.ts';

const run = promisify(execFile);
const ENV = { GIT_TERMINAL_PROMPT: '0', GIT_ALLOW_PROTOCOL: 'https:ssh', GIT_OPTIONAL_LOCKS: '0' };
const MAX_OUTPUT = 256 * 1024 * 1024;
const TIMEOUT_MS = 90_000;

/** A repository on this machine, read by the user's git with the user's configuration. */
export class Git {
  readonly #folder: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #blobs = new Map<string, Buffer>();
  #next: { wanted: Set<string>; done: Promise<void> } | undefined;

  constructor(folder: string, env: NodeJS.ProcessEnv) {
    this.#folder = folder;
    this.#env = { ...env, ...ENV };
  }

  /** @throws SourceError with what git has said */
  async run(args: readonly string[], input = ''): Promise<string> {
    return (await this.#bytes(args, input)).toString();
  }

  /** @returns undefined if git ends with code 1, by which it says that there is none */
  async find(args: readonly string[]): Promise<string | undefined> {
    return await this.run(args).catch((error: unknown) => {
      if (error instanceof SourceError && (error.cause as { code?: unknown }).code === 1) return undefined;
      throw error;
    });
  }

  /** The content of files, by their ids. Each is read once, and those that are asked for at the same time by one process. */
  async blobs(ids: readonly string[]): Promise<Buffer[]> {
    const lacking = ids.filter((id) => !this.#blobs.has(id));
    if (lacking.length > 0) {
      const wanted = this.#next?.wanted ?? new Set<string>();
      this.#next ??= { wanted, done: nextTurn().then(() => this.#read(wanted)) };
      for (const id of lacking) wanted.add(id);
      await this.#next.done;
    }
    return ids.map((id) => this.#blobs.get(id) ?? Buffer.alloc(0));
  }

  async #read(ids: ReadonlySet<string>): Promise<void> {
    this.#next = undefined;
    const all = await this.#bytes(['cat-file', '--batch', '--buffer'], `${[...ids].join('\n')}\n`);
    let at = 0;
    for (const id of ids) {
      const start = all.indexOf('\n', at) + 1;
      const size = Number(all.toString('latin1', at, start - 1).split(' ')[2]);
      if (Number.isNaN(size)) throw new SourceError(`the checkout lacks the object ${id}: fetch it again`);
      this.#blobs.set(id, all.subarray(start, start + size));
      at = start + size + 1;
    }
  }

  async #bytes(args: readonly string[], input: string): Promise<Buffer> {
    const options = { cwd: this.#folder, env: this.#env, maxBuffer: MAX_OUTPUT, timeout: TIMEOUT_MS };
    const running = run('git', args, { ...options, encoding: 'buffer' });
    // If git ends without reading, its exit code says why.
    running.child.stdin?.on('error', () => undefined).end(input);
    try {
      return (await running).stdout;
    } catch (cause) {
      const { stderr, message, code } = cause as Error & { stderr?: Buffer; code?: unknown };
      if (code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER')
        throw new CliProblem(`the files to compare have more than ${MAX_OUTPUT >> 20} MiB`, {
          hints: [
            'move large files out of the repository, or into Git LFS. To find them: git ls-tree -r -l HEAD | sort -n -k 4 | tail',
          ],
        });
      throw new SourceError(`git ${args[0] ?? ''} failed: ${stderr?.toString().trim() || message}`, {
        cause,
      });
    }
  }
}
