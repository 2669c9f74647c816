/** An error in a render. */
export interface RenderProblem {
  /** Position such as `deploy/web.yaml:12`, or the name of an object. */
  where: string;
  what: string;
  /** What the user can do about it. */
  remedy: string;
  /** Whether a limit for the size is exceeded. */
  isTooLarge?: boolean;
}

const MAX_PROBLEMS = 20;

/**
 * Thrown if a source cannot be rendered, in which case nothing is applied. Contains all errors, up to a maximum of
 * 20.
 */
export class RenderError extends Error {
  readonly problems: readonly RenderProblem[];
  /** With those that were left out. */
  readonly total: number;

  constructor(problems: readonly RenderProblem[], total = problems.length) {
    const lines = problems.map(({ where, what, remedy }) => `${where}: ${what}: ${remedy}`);
    if (total > problems.length) lines.push(`and ${total - problems.length} more`);
    super(lines.join('\n'));
    this.name = 'RenderError';
    this.problems = problems;
    this.total = total;
  }

  /** Whether a larger limit for the size could make a difference. */
  get isTooLarge(): boolean {
    return this.problems.some((one) => one.isTooLarge);
  }
}

/** Collects errors, so that all of them are reported together. */
export class Problems {
  private readonly kept: RenderProblem[] = [];
  private total = 0;

  add(problem: RenderProblem): void {
    this.total++;
    if (this.kept.length < MAX_PROBLEMS) this.kept.push(problem);
  }

  /** Adds the errors of a RenderError; rethrows any other error. */
  absorb(error: unknown): void {
    if (!(error instanceof RenderError)) throw error;
    for (const problem of error.problems) this.add(problem);
    this.total += error.total - error.problems.length;
  }

  /** @throws RenderError if any error was added */
  throwIfAny(): void {
    if (this.total > 0) throw new RenderError(this.kept, this.total);
  }
}

/** Creates a RenderError with a single error. */
export function problem(where: string, what: string, remedy: string): RenderError {
  return new RenderError([{ where, what, remedy }]);
}

/** Like problem, if a limit for the size is exceeded. */
export function tooLarge(where: string, what: string, remedy: string): RenderError {
  return new RenderError([{ where, what, remedy, isTooLarge: true }]);
}

/** @returns undefined in place of a RenderError, for input whose errors are reported elsewhere */
export function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof RenderError) return undefined;
    throw error;
  }
}
