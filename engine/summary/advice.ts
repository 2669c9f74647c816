// Advice tells a user what to do. It consists of sentences and of commands, which pages keep on one line so that they can be copied.

export interface Command {
  command: string;
}

export type AdviceLine = string | Command;

export type Advice = readonly AdviceLine[];

export function isCommand(line: AdviceLine): line is Command {
  return typeof line !== 'string';
}

export function commandsIn(advice: Advice): string[] {
  return advice.filter(isCommand).map(({ command }) => command);
}

/** For an output that shows sentences and commands alike. */
export function plainLines(advice: Advice): string[] {
  return advice.map((line) => (isCommand(line) ? line.command : line));
}

/** The message of a set whose rollout is stopped ends with this line. Pages that show what the command would show leave it out. */
export function setWhyCommand({
  metadata,
}: {
  metadata: { name: string; namespace?: string | undefined };
}): string {
  return `kubectl convoy set why ${metadata.name} -n ${metadata.namespace ?? ''}`;
}
