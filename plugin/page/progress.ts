import type { NextChange } from '../../client/session/follow.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { printable, wrap } from '../../client/text/text.ts';
import type { Invocation } from '../cli/command.ts';
import { Live } from '../cli/live.ts';
import type { Page } from '../../client/lines/page.ts';

/** How often times are drawn again. */
const CLOCK_MS = 1000;
const BELOW_TIME = ' '.repeat('2026-03-01T12:00:00Z '.length);

/** Lines by their subject, such as `wave 1`. */
export type ProgressLines = ReadonlyMap<string, string>;

/** How a state that changes is read and shown. */
export interface Progress<State> {
  changed: NextChange;
  look: (now: Date) => State | Promise<State>;
  /** The page that is redrawn on a terminal. */
  frame: (state: State, page: Page) => string[];
  /** For other output, where only changed lines are printed. */
  lines: (state: State, now: Date) => ProgressLines;
  isOver: (state: State) => boolean;
  /** Whether it also changes with the time alone. */
  isTimed?: boolean;
  /** Whether a subject that has left the lines is reported as `gone`. The waves of a new render are only missing until they are listed. */
  tellsGone?: boolean;
  /** If it is given, such a line continues in indented lines of this width. */
  width?: number | undefined;
}

/** Shows a state until it is over. @throws the reason of the signal */
export async function showProgress<State>(
  { io, paint }: Pick<Invocation, 'io' | 'paint'>,
  { changed, look, frame, lines, isOver, isTimed = false, tellsGone = true, width }: Progress<State>,
): Promise<State> {
  const live = new Live(io);
  const changes = new ChangeLines({ tellsGone, width });
  try {
    for (;;) {
      const now = io.now();
      const state = await look(now);
      if (live.isLive) live.draw(frame(state, { now, width: io.stdout.columns ?? Infinity, paint }));
      else io.stdout.write(changes.changed(lines(state, now), now));
      if (isOver(state)) return state;
      await changed(live.isLive || isTimed ? CLOCK_MS : undefined);
    }
  } finally {
    live.end();
  }
}

/** Prints a line each time a state changes, for output that is not a terminal. */
export class ChangeLines {
  readonly #tellsGone: boolean;
  readonly #width: number | undefined;
  #before: ProgressLines = new Map();

  constructor({ tellsGone = true, width }: Pick<Progress<unknown>, 'tellsGone' | 'width'> = {}) {
    this.#width = width;
    this.#tellsGone = tellsGone;
  }

  /** @returns the lines that have changed since the last call, with a timestamp; subjects that no longer exist are `gone` */
  changed(now: ProgressLines, at: Date): string {
    const before = this.#before;
    this.#before = now;
    const lines = [...now].filter(([about, text]) => before.get(about) !== text);
    const gone = [...before.keys()]
      .filter((about) => this.#tellsGone && !now.has(about))
      .map((about) => [about, 'gone'] as const);
    return [...lines, ...gone]
      .map(([about, text]) => `${timestamp(at)} ${this.#folded(`${about}: ${text}`)}\n`)
      .join('');
  }

  #folded(text: string): string {
    const width = this.#width;
    if (width === undefined) return printable(text);
    return text
      .split('\n')
      .flatMap((line) => wrap(printable(line), width, BELOW_TIME))
      .join('\n')
      .trimStart();
  }
}
