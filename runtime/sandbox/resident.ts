import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { endGroup, failureOf, MAX_STDERR, type Program, startLimited } from './program.ts';

interface Reply {
  code: number;
  stdout: string;
  stderr: string;
}

const NEWLINE = 10;

/**
 * A program that stays after a run, and gets the arguments of the next one as a line of JSON. Its limits count for all runs together, so
 * an end says nothing about the run that it interrupts. It ends with this process, when its input is closed.
 */
export class Resident {
  readonly #program: Program;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<unknown>;
  #isOver = false;

  /** @param signal ends it, also between runs */
  constructor(program: Program, signal: AbortSignal) {
    this.#program = program;
    this.#child = startLimited(program);
    const end = (): void => void this.end();
    signal.addEventListener('abort', end);
    this.#ended = Promise.allSettled([once(this.#child, 'exit')]).then(() => {
      this.#isOver = true;
      signal.removeEventListener('abort', end);
    });
    // It has not started, and may have no streams. The caller finds the reason when it starts the real program.
    this.#isOver = this.#child.pid === undefined;
    if (this.#isOver) return;
    this.#child.stdin.on('error', end);
    this.#child.stderr.resume();
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /**
   * Runs it once more; one run at a time.
   * @returns its output; undefined if it has ended without an answer
   * @throws ProgramFailed
   */
  async run(args: readonly string[], cwd: string): Promise<string | undefined> {
    const reply = this.#isOver ? undefined : await this.#ask(`${JSON.stringify({ cwd, args })}\n`);
    if (reply === undefined || reply.code === 0) return reply?.stdout;
    const stderr = reply.stderr.slice(0, MAX_STDERR);
    throw failureOf(this.#program, { code: reply.code, limit: undefined, stderr });
  }

  /** Resolves when its memory is free. */
  async end(): Promise<void> {
    if (!this.#isOver) endGroup(this.#child.pid);
    this.#isOver = true;
    await this.#ended;
  }

  async #ask(request: string): Promise<Reply | undefined> {
    const { stdin, stdout } = this.#child;
    const { timeoutMs, outputBytes } = this.#program.limits;
    const line = Promise.withResolvers<Buffer | undefined>();
    const parts: Buffer[] = [];
    let size = 0;
    const read = (part: Buffer): void => {
      size += part.length;
      if (size > outputBytes) return void this.end();
      parts.push(part);
      if (part.at(-1) === NEWLINE) line.resolve(Buffer.concat(parts));
    };
    const timer = setTimeout(() => void this.end(), timeoutMs);
    const ended = (): void => line.resolve(undefined);
    this.#child.once('exit', ended);
    stdout.on('data', read);
    stdin.write(request);
    const text = await line.promise;
    clearTimeout(timer);
    stdout.removeListener('data', read);
    this.#child.removeListener('exit', ended);
    return text && (JSON.parse(text.toString()) as Reply);
  }
}
