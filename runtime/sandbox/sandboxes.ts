import { availableParallelism } from 'node:os';
import { FairSemaphore, type WorkOf } from '../queue/fairSemaphore.ts';
import type { MemoryGuard } from './memoryGuard.ts';
import { Sandbox, type SandboxLimits } from './sandbox.ts';
import { within, NEVER } from '../time/clock.ts';

export interface SandboxesOptions extends SandboxLimits {
  /** The program of the processes; it calls serveJobs. */
  file: URL;
  /** Number of jobs that run at the same time. */
  places: number;
  /** How long a process waits for another job. */
  idleMs: number;
  /** How much longer the last process waits. */
  lingerMs?: number;
  /** Default: those of the machine. */
  cores?: number;
  guard?: MemoryGuard | undefined;
}

/** About how long a new process takes to start (ms). */
const START_MS = 400;
/** And until it is as fast as one that has worked before, with the programs that it starts. */
const WARM_MS = 2_000;

/**
 * Runs jobs on content that others wrote in processes of their own, since such content can take any amount of
 * memory when it is unpacked or parsed. Then only the process of that job ends. (If a worker thread runs out of
 * memory, V8 ends the whole process.) Groups take turns, and each is sure of a quarter of the places.
 */
export class Sandboxes<Job, Result> {
  readonly #options: SandboxesOptions;
  readonly #semaphore: FairSemaphore;
  /** Processes with a job, and its group. */
  readonly #busy = new Map<Sandbox, string>();
  /** Processes without a job, and the timer that ends each. */
  readonly #idle = new Map<Sandbox, NodeJS.Timeout>();
  /** Jobs that have a place, and wait for a process. */
  readonly #waiting = new Set<{ group: string }>();
  #lastGroup: string | undefined;
  /** Resolves when a job ends. */
  #freed = Promise.withResolvers<undefined>();
  #freedMs = -Infinity;
  #startedMs = -Infinity;

  constructor(options: SandboxesOptions) {
    this.#options = options;
    this.#semaphore = new FairSemaphore(options.places, true);
  }

  /** @throws SandboxEnded; the reason of the signal; an Error with what the job threw */
  async run(job: Job, of: WorkOf): Promise<Result> {
    return await this.#semaphore.run(of, async () => {
      const sandbox = await this.#take(of.group);
      try {
        const work = sandbox.run<Result>(job, of.signal ?? NEVER);
        return await (this.#options.guard?.during(work) ?? work);
      } finally {
        this.#keep(sandbox);
      }
    });
  }

  /** Ends all processes to free their memory. Their jobs throw SandboxEnded. @returns whether there were any */
  evict(): boolean {
    const running = [...this.#busy.keys(), ...this.#idle.keys()].filter(({ isOver }) => !isOver);
    for (const sandbox of running) sandbox.evict();
    return running.length > 0;
  }

  close(): void {
    for (const timer of this.#idle.values()) clearTimeout(timer);
    for (const sandbox of [...this.#busy.keys(), ...this.#idle.keys()]) sandbox.close();
  }

  /**
   * Takes the process that has worked last, so that the others end if one is enough. Most jobs are shorter than the start of a process, so
   * another one starts only if a job has waited that long, and not before the last one has had time to help. Without a free core, it
   * would only take memory, so it then starts only if the running jobs do not end.
   */
  async #take(group: string): Promise<Sandbox> {
    const [askedMs, waiter] = [performance.now(), { group }];
    this.#waiting.add(waiter);
    for (;;) {
      if (this.#givesWay(group)) {
        await within(this.#freed.promise, WARM_MS);
        continue;
      }
      const idle = [...this.#idle.keys()].findLast(({ isOver }) => !isOver);
      const hasCore = this.#busy.size + 1 < (this.#options.cores ?? availableParallelism());
      const helpsMs = this.#startedMs + (this.#isServed(group) || !hasCore ? WARM_MS : START_MS);
      const sinceMs = hasCore ? askedMs : Math.max(askedMs, this.#freedMs);
      const waitMs = Math.max(sinceMs + START_MS, helpsMs) - performance.now();
      if (idle !== undefined || this.#busy.size === 0 || waitMs <= 0) {
        this.#waiting.delete(waiter);
        return this.#open(idle, group);
      }
      await within(this.#freed.promise, waitMs);
    }
  }

  /** A group does not get two processes in a row while another one waits and has none. */
  #givesWay(group: string): boolean {
    const isLeftOut = (other: { group: string }): boolean =>
      other.group !== group && !this.#isServed(other.group);
    return group === this.#lastGroup && this.#waiting.values().some(isLeftOut);
  }

  #isServed(group: string): boolean {
    return this.#busy.values().some((one) => one === group);
  }

  #open(idle: Sandbox | undefined, group: string): Sandbox {
    if (idle === undefined) this.#startedMs = performance.now();
    else {
      clearTimeout(this.#idle.get(idle));
      this.#idle.delete(idle);
    }
    const sandbox = idle ?? new Sandbox(this.#options.file, this.#options);
    this.#busy.set(sandbox, group);
    this.#lastGroup = group;
    return sandbox;
  }

  #keep(sandbox: Sandbox): void {
    const { idleMs, lingerMs = 0 } = this.#options;
    this.#busy.delete(sandbox);
    this.#freedMs = performance.now();
    this.#freed.resolve(undefined);
    this.#freed = Promise.withResolvers();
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
