import type { Flags } from '../cli/flags.ts';

/** Beside the time for hooks, the version and its rollback: for the render, and for another command that holds the Release. */
const SPARE_MS = 60_000;

/** Translates `--wait`, `--atomic` and `--timeout` into the flags of Convoy (docs/guides/apply.md, "In a pipeline"). */
export function asInHelm(flags: Flags): Flags {
  const { timeoutMs, deadlineMs } = flags;
  const hookMs = deadlineMs === undefined ? timeoutMs : undefined;
  if (!flags.wait && !flags.atomic) return { ...flags, hookMs };
  const times = timeoutMs !== undefined &&
    deadlineMs === undefined && { deadlineMs: timeoutMs, timeoutMs: 3 * timeoutMs + SPARE_MS };
  return { ...flags, hookMs, wait: true, health: true, ...times };
}
