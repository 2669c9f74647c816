import type { Command } from '../cli/command.ts';
import type { FlagName } from '../cli/flags.ts';

/** One command of the plugin. Its code is loaded only when it runs, so that the others start faster. */
export interface Verb {
  /** Words after `kubectl convoy`: a noun and a verb, or a single word. */
  path: readonly [string, string] | readonly [string];
  /** The positional argument, in the notation of yargs. */
  positional?: '[NAME]' | '<NAME>';
  /** Further arguments after NAME, as the help shows them. */
  words?: string;
  summary: string;
  flags: readonly FlagName[];
  /** Descriptions of flags that mean something else for this command. */
  flagTexts?: Readonly<Record<string, string>>;
  /**
   * The command does not connect to a cluster. It accepts connection flags, because kubectl may pass them on, but the help
   * omits them.
   */
  isOffline?: true;
  /** A command line after `kubectl convoy`, and what it does. */
  examples: readonly (readonly [line: string, what: string])[];
  load: () => Promise<Command>;
}
/** For the flags of commands that record who has acted, and why. */
export const ACTION_TEXTS = {
  reason: 'Why; recorded with your name (required)',
  timeout: 'Time to wait for the controller (default 1m)',
  output: 'table, json, yaml',
};
