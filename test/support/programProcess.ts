import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { tied } from '../controlplane/processes.ts';
import { refuseCanary } from './canary.ts';
import { lagVariables } from './lag.ts';

/** Number of log lines in an error message. */
const SHOWN_LINES = 30;

/** The bundle from `make build`, which starts three times as fast as its sources. */
const IMAGE = join(import.meta.dirname, '..', '..', 'dist', 'image');
/** The bundle runs with the Node.js on the PATH. */
const environment = (): NodeJS.ProcessEnv => ({
  ...process.env,
  ...lagVariables(),
  PATH: `${dirname(process.execPath)}${delimiter}${process.env['PATH'] ?? ''}`,
});

interface LogLine {
  msg: string;
  url?: string;
  [field: string]: unknown;
}

/** A program in its own process, as in production. It logs `started` with its URL as soon as it listens. */
export class ProgramProcess {
  /** Number of processes that were started here. */
  static started = 0;
  /** Those that are still running. */
  static readonly running = new Set<ProgramProcess>();
  readonly log: LogLine[] = [];
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #started = Promise.withResolvers<string>();
  readonly #waiting = new Set<() => void>();

  /**
   * @param name folder of the program
   * @param command returns the command line that runs it
   */
  protected constructor(
    name: 'controller' | 'webhook' | 'dashboard',
    args: readonly string[],
    command = tied,
  ) {
    this.#name = name;
    this.#child = spawn(...command(join(IMAGE, name, 'main.js'), args), {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: environment(),
    });
    ProgramProcess.started += 1;
    ProgramProcess.running.add(this);
    this.#child.once('exit', () => ProgramProcess.running.delete(this));
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      if (stream !== null) createInterface({ input: stream }).on('line', (line) => this.#read(line));
    }
    // Not on 'exit', because the last output may not have been read yet.
    this.#child.once('close', (code, signal) => {
      this.#started.reject(new Error(`the ${name} ended with ${code ?? signal ?? '?'}:\n${this.tail()}`));
    });
  }

  /** Base URL of its paths. */
  get url(): Promise<string> {
    return this.#started.promise;
  }

  /** Base URL of the metrics, if the process serves them at an address of their own. */
  get metricsUrl(): string | undefined {
    return this.log.find(({ msg }) => msg === 'serving metrics')?.url;
  }

  get pid(): number {
    return this.#child.pid ?? -1;
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Waits until it has logged this number of lines with these words. */
  async logged(words: string, times = 1): Promise<void> {
    while (this.log.filter(({ msg }) => msg.includes(words)).length < times) {
      const next = Promise.withResolvers<undefined>();
      this.#waiting.add(() => next.resolve(undefined));
      await next.promise;
    }
  }

  /** Sends SIGTERM, and waits for the end. Returns the exit code. */
  async stop(): Promise<number | null> {
    return await this.#end('SIGTERM');
  }

  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  /** @throws Error if it logged a value from a Secret */
  refuseSecrets(): Promise<void> {
    refuseCanary(`the log of the ${this.#name}`, JSON.stringify(this.log));
    return Promise.resolve();
  }

  /** The end of its log. */
  tail(): string {
    return this.log
      .slice(-SHOWN_LINES)
      .map((line) => JSON.stringify(line))
      .join('\n');
  }

  /** Resolves when it listens. */
  protected async listening(): Promise<this> {
    AbortSignal.timeout(WAIT_LIMIT_MS).addEventListener('abort', () => {
      this.#started.reject(new Error(`the ${this.#name} did not start:\n${this.tail()}`));
    });
    await this.#started.promise;
    return this;
  }

  async #end(signal: NodeJS.Signals): Promise<number | null> {
    if (!this.isRunning) return this.#child.exitCode;
    const exited = once(this.#child, 'close');
    this.#child.kill(signal);
    await exited;
    await this.refuseSecrets();
    return this.#child.exitCode;
  }

  #read(line: string): void {
    const entry = parse(line);
    this.log.push(entry);
    if (entry.msg === 'started' && entry.url !== undefined) this.#started.resolve(entry.url);
    for (const wake of this.#waiting) wake();
    this.#waiting.clear();
  }
}

function parse(line: string): LogLine {
  try {
    return JSON.parse(line) as LogLine;
  } catch {
    return { msg: line };
  }
}
