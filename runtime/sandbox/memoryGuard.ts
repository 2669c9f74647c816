import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const MIB = 2 ** 20;
/** What a program can allocate between two looks, and the files that the running programs need in memory (MiB). */
const MARGIN_MIB = 128;
/** The kernel offers no event that Node can wait for. */
const LOOK_EVERY_MS = 20;
/** Time in which an ended process gives its memory back. */
const FREEING_MS = 100;

/** The memory of the container that this process runs in. */
export interface ContainerMemory {
  limitMiB: number;
  /** Of all its processes, without the files that the system caches for them. */
  usedMiB: () => number;
}

/** @returns undefined without a limit */
export function containerLimitMiB(): number | undefined {
  const bytes = process.constrainedMemory();
  return bytes > 0 && bytes < Number.MAX_SAFE_INTEGER ? Math.floor(bytes / MIB) : undefined;
}

/** @returns undefined without a limit, and without cgroup v2: only there, all processes are killed together */
export function containerMemory(): ContainerMemory | undefined {
  const limitMiB = containerLimitMiB();
  if (limitMiB === undefined) return undefined;
  const group = /^0::(.*)\n$/.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  if (group === undefined) return undefined;
  const usedMiB = (): number => {
    const lines = readFileSync(join('/sys/fs/cgroup', group, 'memory.stat'), 'utf8');
    return [...lines.matchAll(/^(?:anon|shmem) (\d+)$/gm)].reduce((sum, [, n]) => sum + Number(n), 0) / MIB;
  };
  return { limitMiB, usedMiB };
}

/** Ends work before the container reaches its memory limit. Each job has limits of its own, but they do not all fit at once. */
export class MemoryGuard {
  readonly #memory: ContainerMemory;
  readonly #free: () => void;
  #jobs = 0;
  #timer: NodeJS.Timeout | undefined;

  /** @param free ends processes */
  constructor(memory: ContainerMemory, free: () => void) {
    this.#memory = memory;
    this.#free = free;
  }

  /** Watches the memory while this work runs. */
  async during<Result>(work: Promise<Result>): Promise<Result> {
    if ((this.#jobs += 1) === 1) this.#lookIn(LOOK_EVERY_MS);
    try {
      return await work;
    } finally {
      if ((this.#jobs -= 1) === 0) clearTimeout(this.#timer);
    }
  }

  #lookIn(delayMs: number): void {
    this.#timer = setTimeout(() => {
      const { limitMiB, usedMiB } = this.#memory;
      const isFull = usedMiB() > limitMiB - Math.min(MARGIN_MIB, limitMiB / 8);
      if (isFull) this.#free();
      this.#lookIn(isFull ? FREEING_MS : LOOK_EVERY_MS);
    }, delayMs);
  }
}
