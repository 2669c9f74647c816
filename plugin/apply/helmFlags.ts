import type { Flags } from '../cli/flags.ts';

/** Beside the time for hooks, the version and its rollback: for the render, and for another command that holds the Release. */
const SPARE_MS = 60_000;

/** Translates `--wait`, `--atomic` and their `--timeout` into the flags of Convoy (docs/guides/apply.md, "In a pipeline"). */
export function asInHelm(flags: Flags): Flags {
  if (!flags.wait && !flags.atomic) return flags;
  const { timeoutMs, deadlineMs } = flags;
  const times = timeoutMs !== undefined &&
    deadlineMs === undefined && { deadlineMs: timeoutMs, timeoutMs: 3 * timeoutMs + SPARE_MS };
  return { ...flags, wait: true, health: true, ...times };
}
