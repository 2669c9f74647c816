import { FairTurns, type WorkOf } from '../queue/fairTurns.ts';
import { Sandbox, type SandboxLimits } from './sandbox.ts';

export interface SandboxesOptions extends SandboxLimits {
  /** The program of the processes; it calls serveJobs. */
  file: URL;
  /** Number of jobs that run at the same time. */
  places: number;
  /** How long a process waits for another job. */
  idleMs: number;
  /** How much longer the last process waits. */
  lingerMs?: number;
}

const NEVER = new AbortController().signal;

/**
 * Runs jobs on content that others wrote in processes of their own, since such content can take any amount of
 * memory when it is unpacked or parsed. Then only the process of that job ends. (If a worker thread runs out of
 * memory, V8 ends the whole process.) Groups take turns, and each has at most a quarter of the places.
 */
export class Sandboxes<Job, Result> {
  readonly #options: SandboxesOptions;
  readonly #turns: FairTurns;
  readonly #busy = new Set<Sandbox>();
  /** Processes without a job, and the timer that ends each. */
  readonly #idle = new Map<Sandbox, NodeJS.Timeout>();

  constructor(options: SandboxesOptions) {
    this.#options = options;
    this.#turns = new FairTurns(options.places);
  }

  /** @throws SandboxEnded; the reason of the signal; an Error with what the job threw */
  async run(job: Job, of: WorkOf): Promise<Result> {
    return await this.#turns.run(of, async () => {
      const sandbox = this.#open();
      try {
        return await sandbox.run<Result>(job, of.signal ?? NEVER);
      } finally {
        this.#keep(sandbox);
      }
    });
  }

  close(): void {
    for (const timer of this.#idle.values()) clearTimeout(timer);
    for (const sandbox of [...this.#busy, ...this.#idle.keys()]) sandbox.close();
  }

  /** Takes the process that has worked last, so that the others end if one is enough. */
  #open(): Sandbox {
    const idle = [...this.#idle.keys()].findLast(({ isOver }) => !isOver);
    if (idle !== undefined) {
      clearTimeout(this.#idle.get(idle));
      this.#idle.delete(idle);
    }
    const sandbox = idle ?? new Sandbox(this.#options.file, this.#options);
    this.#busy.add(sandbox);
    return sandbox;
  }

  #keep(sandbox: Sandbox): void {
    const { idleMs, lingerMs = 0 } = this.#options;
    this.#busy.delete(sandbox);
    if (sandbox.isOver) return;
    const end = (): void => {
      this.#idle.delete(sandbox);
      sandbox.close();
    };
    const endUnlessLast = (): void => {
      if (this.#idle.size + this.#busy.size > 1) end();
      else this.#idle.set(sandbox, setTimeout(end, lingerMs));
    };
    this.#idle.set(sandbox, setTimeout(endUnlessLast, idleMs));
  }
}
