import { AsyncLocalStorage } from 'node:async_hooks';
import { RenderError } from '../../engine/objects/errors.ts';
import { textOf } from '../../engine/chart/chart.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { ProgramFailed, ProgramLimits } from '../../runtime/sandbox/program.ts';
import { parseDuration } from '../../api/duration.ts';

/** What one run of helm or kustomize may use (docs/operation/controller.md, "Size"). */
export interface Budget {
  memoryMiB: number;
  cpuMs: number;
  /** Only as much as such a source usually needs, so that several fit beside each other. Whoever sets it tries again without. */
  isShared?: boolean;
  /** The memory limit of the container in which it runs. */
  containerMiB?: number;
}

export const DEFAULT_BUDGET: Budget = { memoryMiB: 512, cpuMs: 20_000 };

/** What the controller and the process that starts a program need beside it (docs/operation/controller.md, "Size"). */
const RESERVED_MIB = 384;
const LEAST_MIB = 96;

/** Reduces a budget to what a container has left for it, since Kubernetes kills all of its processes together. */
export function fitted(budget: Budget, containerMiB: number | undefined): Budget {
  if (containerMiB === undefined) return budget;
  const memoryMiB = Math.min(budget.memoryMiB, Math.max(LEAST_MIB, containerMiB - RESERVED_MIB));
  return { ...budget, memoryMiB, containerMiB };
}

const current = new AsyncLocalStorage<Budget>();

/** Runs work whose programs have this budget. */
export async function withBudget<Result>(budget: Budget, work: () => Promise<Result>): Promise<Result> {
  return await current.run(budget, work);
}

/** See `Budget.isShared`. Only the sandboxes of the controller set it, which run many programs in their life. */
export function isShared(): boolean {
  return current.getStore()?.isShared === true;
}

/** A busy machine must not change the answer, so the clock allows this many times the CPU time. */
export const CLOCK_FACTOR = 4;

/** Making a key takes a random time, up to several seconds. */
const SLOW_FUNCTIONS = /\b(?:gen(?:CA|PrivateKey|SelfSigned|Signed)|htpasswd|bcrypt|derivePassword)/;

/** The limits of a program that reads these files. */
export function limitsFor(files: readonly SourceFile[]): ProgramLimits {
  const { memoryMiB, cpuMs } = current.getStore() ?? DEFAULT_BUDGET;
  const all = {
    timeoutMs: CLOCK_FACTOR * cpuMs,
    cpuSeconds: Math.ceil(cpuMs / 1000),
    memoryMiB,
    fileMiB: 64,
    outputBytes: (memoryMiB * 2 ** 20) / 16,
  };
  if (!isShared()) return all;
  const mib = files.reduce((sum, { content }) => sum + content.length, 0) / 2 ** 20;
  const isSlow = mib < 2 && files.some((file) => SLOW_FUNCTIONS.test(textOf(file)));
  return {
    ...all,
    timeoutMs: cpuMs,
    cpuSeconds: isSlow ? all.cpuSeconds : Math.min(all.cpuSeconds, 2 + Math.floor(16 * mib)),
    memoryMiB: Math.min(memoryMiB, 192, 96 + Math.floor(256 * mib)),
  };
}

type Limit = NonNullable<ProgramFailed['limit']>;

/** What to do about a limit. */
export function raiseAdvice(limit: Limit, { containerMiB } = current.getStore() ?? DEFAULT_BUDGET): string {
  const [flag, variable] =
    limit === 'time' ? ['--render-time', 'CONVOY_RENDER_TIME'] : ['--render-memory', 'CONVOY_RENDER_MEMORY'];
  const advice = `raise the limit with the flag ${flag} of the controller (for kubectl convoy: ${variable})`;
  return limit === 'time' || containerMiB === undefined
    ? advice
    : `${advice}; the memory limit of its container, now ${containerMiB}Mi, has to be ${RESERVED_MIB}Mi higher`;
}

/** A program has exceeded its budget. */
export class OverBudget extends RenderError {
  readonly limit: Limit;

  constructor(where: string, what: string, limit: Limit) {
    super([{ where, what, remedy: `look for a loop without an end, or ${raiseAdvice(limit)}` }]);
    this.limit = limit;
  }
}

/**
 * Reads the flags or variables that set the budget.
 * @returns which of them is invalid, and what it takes
 */
export function budgetOf(given: {
  memory: string | undefined;
  time: string | undefined;
}): Budget | { invalid: 'memory' | 'time'; expected: string } {
  const [, size, unit] = /^(\d{1,6})(Mi|Gi)$/.exec(given.memory ?? `${DEFAULT_BUDGET.memoryMiB}Mi`) ?? [];
  const memoryMiB = Number(size) * (unit === 'Gi' ? 1024 : 1);
  if (!(memoryMiB >= LEAST_MIB && memoryMiB <= 8192))
    return { invalid: 'memory', expected: 'it takes a size from 96Mi to 8Gi' };
  const cpuMs = given.time === undefined ? DEFAULT_BUDGET.cpuMs : (parseDuration(given.time) ?? NaN);
  if (!(cpuMs >= 1_000 && cpuMs <= 600_000))
    return { invalid: 'time', expected: 'it takes a duration from 1s to 10m' };
  return { memoryMiB, cpuMs };
}
