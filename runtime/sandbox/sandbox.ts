import { type ChildProcess, fork } from 'node:child_process';
import { constants, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Answer } from './serveJobs.ts';

/** Limits of one process. */
export interface SandboxLimits {
  /** Size of the JavaScript heap. */
  heapMiB: number;
  /** Time limit of a job. */
  timeoutMs: number;
  /** Whether the job may write temporary files and start programs. */
  mayRunPrograms?: boolean;
  /** Set if the job may connect to servers, with the variables that it needs for that. */
  network?: { env: Readonly<Record<string, string>> };
}

/** The process was ended, because the job took too much time or memory. */
export class SandboxEnded extends Error {
  override name = 'SandboxEnded';
  /** `container`: it was within its own limits, but all processes together were not. */
  readonly limit: 'time' | 'memory' | 'container';

  constructor(limit: SandboxEnded['limit'], { heapMiB, timeoutMs }: SandboxLimits) {
    super(
      {
        time: `it took longer than ${timeoutMs / 1000}s`,
        memory: `it needs more memory than ${heapMiB} MiB`,
        container: 'it was ended, because the container had no memory left',
      }[limit],
    );
    this.limit = limit;
  }
}

const GRACE_MS = 1_000;
/** Young objects that V8 keeps before it collects garbage: few, so that the process stays small. */
const NURSERY_MIB = 8;

const PROGRAM_RIGHTS = ['--allow-child-process', `--allow-fs-write=${join(tmpdir(), '*')}`];

/** A process without rights to write files, and to use programs and the network. It runs one job at a time. */
export class Sandbox {
  readonly #limits: SandboxLimits;
  readonly #process: ChildProcess;
  #isOver = false;
  #endJob: ((reason: unknown) => void) | undefined;

  /** @param file calls serveJobs */
  constructor(file: URL, limits: SandboxLimits) {
    this.#limits = limits;
    this.#process = fork(file, {
      serialization: 'advanced',
      // The working directory of this process may have been deleted.
      cwd: '/',
      // V8 describes the end of its memory on stderr, which is our log.
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      // As in the main process: by default, the C library keeps freed memory for each thread.
      env: { ...limits.network?.env, TMPDIR: tmpdir(), MALLOC_ARENA_MAX: '2' },
      execArgv: [
        `--max-old-space-size=${limits.heapMiB}`,
        `--max-semi-space-size=${NURSERY_MIB}`,
        '--permission',
        '--allow-fs-read=*',
        ...(limits.mayRunPrograms === true ? PROGRAM_RIGHTS : []),
        ...(limits.network === undefined ? [] : ['--allow-net']),
        '--no-warnings',
      ],
    });
    // Others must not have to wait for this work.
    if (this.#process.pid !== undefined && process.env['CONVOY_SANDBOX_PRIORITY'] !== 'normal')
      setPriority(this.#process.pid, constants.priority.PRIORITY_LOW);
    this.#process.on('exit', () => (this.#isOver = true));
    this.#process.on('error', () => (this.#isOver = true));
  }

  /** Whether the process has ended, and another one is needed for the next job. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** @throws SandboxEnded; the reason of the signal; an Error with what the job threw */
  async run<Result>(job: unknown, signal: AbortSignal): Promise<Result> {
    signal.throwIfAborted();
    const answer = Promise.withResolvers<Answer<Result>>();
    const end = (reason: unknown): void => {
      answer.reject(reason);
      this.close();
    };
    this.#endJob = end;
    const abort = (): void => end(signal.reason);
    const ended = (): void => answer.reject(new SandboxEnded('memory', this.#limits));
    const timer = setTimeout(() => end(new SandboxEnded('time', this.#limits)), this.#limits.timeoutMs);
    signal.addEventListener('abort', abort);
    this.#process.once('message', answer.resolve as (message: unknown) => void);
    this.#process.once('exit', ended);
    this.#process.once('error', answer.reject);
    try {
      this.#process.send(job as object);
      const told = await answer.promise;
      if ('error' in told) throw new Error(told.error);
      return told.result;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', abort);
      this.#process.removeListener('message', answer.resolve).removeListener('exit', ended);
      this.#process.removeListener('error', answer.reject);
    }
  }

  /** Ends the process to free its memory. */
  evict(): void {
    this.#endJob?.(new SandboxEnded('container', this.#limits));
  }

  close(): void {
    this.#isOver = true;
    if (this.#limits.mayRunPrograms === true) {
      // The job can first end its program and remove its files.
      this.#process.kill('SIGTERM');
      setTimeout(() => this.#process.kill('SIGKILL'), GRACE_MS).unref();
    } else this.#process.kill('SIGKILL');
  }
}
