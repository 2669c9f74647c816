import { readFileSync } from 'node:fs';

/** Resources that a test file used. */
export interface Use {
  path: string;
  seconds: number;
  /** CPU time of the test process, its child processes and the cluster. */
  cpuSeconds: number;
  /** Number of requests to the cluster. */
  requests: number;
  /** Number of Convoy processes that were started. */
  programs: number;
}

declare module 'vitest' {
  interface TaskMeta {
    use?: Use;
  }
}

const SHOWN = Number(process.env['CONVOY_TEST_SHOWN'] ?? 15);
const TICKS_PER_SECOND = 100;

/** Returns the CPU seconds of a process, including its child processes that have ended. */
export function cpuSecondsOf(pid: number): number {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return 0; // The process has ended.
  }
  // The fields utime, stime, cutime and cstime, counted from the end of the process name, which may contain
  // spaces.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND;
}

/** Returns a table of the files that used the most CPU time. */
export function useTable(metas: readonly { use?: Use }[]): string[] {
  const uses = metas.flatMap(({ use }) => use ?? []).sort((a, b) => b.cpuSeconds - a.cpuSeconds);
  if (uses.length === 0) return [];
  const total = (key: 'seconds' | 'cpuSeconds' | 'requests' | 'programs') =>
    uses.reduce((sum, use) => sum + use[key], 0);
  const all: Use = {
    path: `all ${uses.length} on clusters`,
    seconds: total('seconds'),
    cpuSeconds: total('cpuSeconds'),
    requests: total('requests'),
    programs: total('programs'),
  };
  return [
    'seconds     CPU s  requests  programs',
    ...[...uses.slice(0, SHOWN), all].map(({ seconds, cpuSeconds, requests, programs, path }) =>
      [seconds.toFixed(1), cpuSeconds.toFixed(1), String(requests), String(programs)]
        .map((text, index) => text.padStart(index === 0 ? 7 : 10))
        .concat(`  ${path}`)
        .join(''),
    ),
  ];
}
