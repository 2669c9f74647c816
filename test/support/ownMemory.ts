import { readFileSync } from 'node:fs';
import { childrenOf } from '../controlplane/processes.ts';

const POLL_MS = 20;

/** Measures what a process and all that it starts keep in memory of their own, without the files that the system caches for them. */
export class OwnMemory {
  readonly #timer: NodeJS.Timeout;
  readonly #pid: number;
  #peakMiB = 0;

  constructor(pid: number) {
    this.#pid = pid;
    this.#timer = setInterval(() => {
      this.#peakMiB = Math.max(this.#peakMiB, treeMiB(pid));
    }, POLL_MS);
  }

  /** What all processes together needed more during some work than before it. */
  async during(work: () => Promise<void>): Promise<number> {
    const before = treeMiB(this.#pid);
    this.#peakMiB = before;
    await work();
    return this.#peakMiB - before;
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}

export function treeMiB(pid: number): number {
  return childrenOf(pid).reduce((sum, child) => sum + treeMiB(child), ownMiB(pid));
}

export function ownMiB(pid: number): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    return Number(/^RssAnon:\s+(\d+) kB$/m.exec(status)?.[1] ?? 0) / 1024;
  } catch {
    // It has ended in the meantime.
    return 0;
  }
}
