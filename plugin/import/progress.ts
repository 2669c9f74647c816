import type { Invocation } from '../cli/command.ts';

const PROGRESS_MS = 3000;

/** Prints a line every few seconds, so a quick import prints none. */
export function progressOn({ stderr }: Invocation['io']): (line: string) => void {
  let lastMs = performance.now();
  return (line) => {
    if (performance.now() - lastMs < PROGRESS_MS) return;
    lastMs = performance.now();
    stderr.write(`${line}\n`);
  };
}
