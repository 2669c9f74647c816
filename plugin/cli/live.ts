import type { Interrupt, Io } from './io.ts';

/** Why the signal of an interruptible run was aborted. */
class Interrupted extends Error {
  override name = 'Interrupted';
  readonly exitCode: number;

  constructor({ signal, exitCode }: Interrupt) {
    super(`ended by ${signal}`);
    this.exitCode = exitCode;
  }
}

/**
 * Runs a task until it ends or is interrupted. The first Ctrl-C aborts the signal, so that the task can restore the
 * terminal; a second one ends the process immediately.
 * @returns the exit code of the task or of the interrupt
 */
export async function interruptible(
  io: Pick<Io, 'onInterrupt'>,
  run: (signal: AbortSignal) => Promise<number>,
): Promise<number> {
  const controller = new AbortController();
  const release = io.onInterrupt((interrupt) => {
    release();
    controller.abort(new Interrupted(interrupt));
  });
  try {
    return await run(controller.signal);
  } catch (error) {
    if (error instanceof Interrupted) return error.exitCode;
    throw error;
  } finally {
    release();
  }
}

/** Disables line wrapping: the terminal cuts long lines, so that each line takes exactly one row and can be redrawn. */
const BEGIN = '\x1b[?25l\x1b[?7l';
const END = '\x1b[?7h\x1b[?25h';
/** Written before the text of a line: after a text that fills the whole row, it would erase the last character. */
const CLEAR_LINE = '\x1b[2K';
const BELOW = '\x1b[J';

/** Redraws lines in place on a terminal. If the output is not a terminal, nothing is drawn and callers print lines instead. */
export class Live {
  readonly isLive: boolean;
  readonly #io: Pick<Io, 'stdout'>;
  #drawn = 0;
  #hasBegun = false;

  constructor(io: Pick<Io, 'stdout' | 'env'>) {
    this.#io = io;
    this.isLive = io.stdout.isTTY && io.env['TERM'] !== 'dumb';
  }

  /** Replaces the last drawing. If there are more lines than rows, the last row says how many are missing. */
  draw(lines: readonly string[]): void {
    if (!this.isLive) return;
    const shown = fitting(lines, this.#io.stdout.rows ?? Infinity);
    const start = this.#hasBegun ? '' : BEGIN;
    this.#hasBegun = true;
    const frame = shown.map((line) => `${CLEAR_LINE}${line}\n`).join('');
    // One write, so that the terminal never shows half of a drawing.
    this.#io.stdout.write(`${start}${this.#home()}${frame}${BELOW}`);
    this.#drawn = shown.length;
  }

  /** Keeps the last drawing and restores the terminal. */
  end(): void {
    if (this.#hasBegun) this.#io.stdout.write(END);
    this.#hasBegun = false;
    this.#drawn = 0;
  }

  #home(): string {
    return this.#drawn === 0 ? '' : `\x1b[${this.#drawn}A\r`;
  }
}

/** Keeps the last row of the terminal free, because writing it would scroll. */
function fitting(lines: readonly string[], rows: number): readonly string[] {
  const freeWidth = Math.max(1, rows - 1);
  if (lines.length <= freeWidth) return lines;
  return [...lines.slice(0, freeWidth - 1), `… ${lines.length - freeWidth + 1} more lines`];
}
