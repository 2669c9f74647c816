import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { childrenOf, tied } from '../controlplane/processes.ts';
import { isAlive } from '../../tools/programs/process.ts';
import { processUse } from './processUse.ts';

const MIB = 1024 ** 2;
const POLL_MS = 50;

/** Files of a cgroup. Both versions list the number of killed processes as `oom_kill`. */
const CGROUPS = [
  {
    root: '/sys/fs/cgroup/memory',
    limit: 'memory.limit_in_bytes',
    peak: 'memory.max_usage_in_bytes',
    events: 'memory.oom_control',
  },
  { root: '/sys/fs/cgroup', limit: 'memory.max', peak: 'memory.peak', events: 'memory.events' },
];

/** The memory limit of a container, for a program and its child processes. */
export interface MemoryLimit {
  /** Returns the command line that runs a program within the limit. */
  readonly command: typeof tied;
  /** Called with the process of the program. */
  watch(pid: number): void;
  /** The maximum of all processes together. */
  peakMiB(): number;
  /** Whether a process needed more. Kubernetes then ends the container. */
  isExceeded(): boolean;
  /** Called when the program has ended. */
  remove(): Promise<void>;
}

/** Limits memory with a cgroup, or only measures it where none can be created. */
export function limitMemory(limitMiB: number): MemoryLimit {
  return createCgroup(limitMiB) ?? new MeasuredMemory(limitMiB);
}

function createCgroup(limitMiB: number): MemoryLimit | undefined {
  for (const files of CGROUPS) {
    const dir = join(files.root, `convoy-test-${process.pid}-${Date.now()}`);
    try {
      mkdirSync(dir);
    } catch {
      continue;
    }
    if (existsSync(join(dir, files.limit))) return new Cgroup(dir, files, limitMiB);
    rmdirSync(dir);
  }
  return undefined;
}

class Cgroup implements MemoryLimit {
  readonly #dir: string;
  readonly #files: (typeof CGROUPS)[number];

  constructor(dir: string, files: (typeof CGROUPS)[number], limitMiB: number) {
    this.#dir = dir;
    this.#files = files;
    writeFileSync(join(dir, files.limit), String(limitMiB * MIB));
  }

  // The process moves itself, so that all of its memory counts.
  readonly command = (program: string, args: readonly string[]): [string, string[]] =>
    tied('sh', ['-c', 'echo $$ > "$0" && exec "$@"', join(this.#dir, 'cgroup.procs'), program, ...args]);

  watch(): void {}

  peakMiB(): number {
    return Number(this.#read(this.#files.peak)) / MIB;
  }

  isExceeded(): boolean {
    return !/^oom_kill 0$/m.test(this.#read(this.#files.events));
  }

  async remove(): Promise<void> {
    // Poll, because there is no event for the end of another process's child.
    while (this.#read('cgroup.procs') !== '') await delay(POLL_MS);
    rmdirSync(this.#dir);
  }

  #read(file: string): string {
    return readFileSync(join(this.#dir, file), 'utf8');
  }
}

class MeasuredMemory implements MemoryLimit {
  readonly command = tied;
  readonly #limitMiB: number;
  #timer: NodeJS.Timeout | undefined;
  #peakMiB = 0;

  constructor(limitMiB: number) {
    this.#limitMiB = limitMiB;
  }

  watch(pid: number): void {
    const measure = async (): Promise<void> => {
      const pids = [pid, ...childrenOf(pid)].filter(isAlive);
      // A process can end while it is measured.
      const uses = await Promise.all(pids.map((one) => processUse(one).catch(() => ({ residentMiB: 0 }))));
      const sum = uses.reduce((total, { residentMiB }) => total + residentMiB, 0);
      this.#peakMiB = Math.max(this.#peakMiB, sum);
    };
    this.#timer = setInterval(() => void measure(), POLL_MS);
  }

  peakMiB(): number {
    return this.#peakMiB;
  }

  isExceeded(): boolean {
    return this.#peakMiB > this.#limitMiB;
  }

  remove(): Promise<void> {
    clearInterval(this.#timer);
    return Promise.resolve();
  }
}
