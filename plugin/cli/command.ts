import type { Flags } from './flags.ts';
import type { Io } from './io.ts';
import type { Paint } from '../../client/lines/text.ts';

/** One call of a command. */
export interface Invocation {
  io: Io;
  flags: Flags;
  /** The NAME argument, if the command takes one. */
  name: string | undefined;
  /** Arguments after the NAME. */
  words: readonly string[];
  paint: Paint;
  /** Columns of the terminal; Infinity if the output is not a terminal. */
  width: number;
}

/**
 * Runs a command.
 * @returns the exit code
 * @throws errors that `explain` turns into a message for the user
 */
export type Command = (invocation: Invocation) => Promise<number>;
