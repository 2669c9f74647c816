import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { mkdtemp, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Answer, ClusterInfo, Request } from './messages.ts';
import type { Note } from './screen.ts';

/** The cluster of the demo, which runs in a separate process (holder.ts). */
export class DemoCluster {
  /** Rejects if the cluster ends unexpectedly. Never resolves. */
  readonly failure: Promise<never>;
  /** Whether the cluster continues to run after the demo. */
  isKept = false;
  readonly #holder: ChildProcess;
  #note: Note = () => undefined;

  private constructor(holder: ChildProcess, log: string) {
    this.#holder = holder;
    const failure = Promise.withResolvers<never>();
    this.failure = failure.promise;
    this.failure.catch(() => undefined);
    holder.on('message', (answer: Answer) => {
      if (answer.type === 'say') this.#note(answer.line);
      if (answer.type === 'failed') failure.reject(new Error(answer.message));
    });
    holder.once('error', failure.reject);
    holder.once('exit', () => {
      void readFile(log, 'utf8').then(
        (text) => failure.reject(new Error(`the cluster's process ended:\n${text}`)),
        () => failure.reject(new Error("the cluster's process ended")),
      );
    });
  }

  /** @param flags those of holder.ts */
  static async open(flags: readonly string[]): Promise<DemoCluster> {
    const folder = await mkdtemp(join(tmpdir(), 'convoy-demo-'));
    const log = join(folder, 'holder.log');
    const output = openSync(log, 'w');
    const holder = spawn(process.execPath, [join(import.meta.dirname, 'holder.ts'), folder, ...flags], {
      // Use a separate process group, so that Ctrl-C in the terminal stops only the demo, which then stops
      // everything in order.
      detached: true,
      stdio: ['ignore', output, output, 'ipc'],
    });
    closeSync(output);
    return new DemoCluster(holder, log);
  }

  /** Id of the process that stops everything on SIGTERM. */
  get pid(): number {
    return this.#holder.pid ?? 0;
  }

  /**
   * @param note receives progress messages if programs have to be built
   * @param print receives lines that stay on the screen
   */
  async startKubernetes(note: Note, print: Note): Promise<ClusterInfo> {
    this.#note = note;
    const { promise, resolve } = Promise.withResolvers<ClusterInfo>();
    this.#holder.on('message', (answer: Answer) => {
      if (answer.type === 'print') print(answer.line);
      if (answer.type === 'kubernetes') resolve(answer);
    });
    this.#holder.send('startKubernetes' satisfies Request);
    return await Promise.race([promise, this.failure]);
  }

  /** Keeps everything running after the demo. */
  async keep(): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<undefined>();
    this.#holder.send('keep' satisfies Request, (error) =>
      error === null ? resolve(undefined) : reject(error),
    );
    await promise;
    this.isKept = true;
  }

  /** Stops everything and waits until it has ended. */
  async stop(): Promise<void> {
    if (this.#holder.exitCode !== null || this.#holder.signalCode !== null) return;
    const gone = once(this.#holder, 'exit');
    this.#holder.send('stop' satisfies Request);
    await gone;
  }
}
