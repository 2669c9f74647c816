/** 1: the command failed; 2: invalid arguments; 124: timed out, like timeout(1). */
type ExitCode = 1 | 2 | 124;

/** An error for the user: what failed, why, and what to do. */
export class CliProblem extends Error {
  override name = 'CliProblem';
  /** Causes, one per line. */
  readonly why: readonly string[];
  /** What the user can do, one hint per line. */
  readonly hints: readonly string[];
  readonly exitCode: ExitCode;

  constructor(
    what: string,
    options: {
      why?: readonly string[];
      hints?: readonly string[];
      exitCode?: ExitCode;
      cause?: unknown;
    } = {},
  ) {
    super(what, { cause: options.cause });
    this.why = options.why ?? [];
    this.hints = options.hints ?? [];
    this.exitCode = options.exitCode ?? 1;
  }
}

/** An error in the arguments of a command. */
export function usageProblem(what: string, hint: string): CliProblem {
  return new CliProblem(what, { hints: [hint], exitCode: 2 });
}

/** Takes one line for the user that is no part of the result. */
export type Warn = (line: string) => void;
