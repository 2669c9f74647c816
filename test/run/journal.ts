import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { FileOutcome } from './counts.ts';

interface Entry {
  outcome: FileOutcome;
  seed: string;
  /** How long the run had taken when the file ended, with its earlier parts. */
  elapsedSeconds: number;
}

/** Records each file as it ends, so that a run that was interrupted or has failed can continue. */
export class Journal {
  /** The files that earlier parts of the run have passed. */
  readonly passed: readonly FileOutcome[];
  /** The seed of the earlier parts. */
  readonly seed: string | undefined;
  readonly #file: string;
  readonly #earlierSeconds: number;

  constructor(file: string, { resume }: { resume: boolean }) {
    const entries = resume && existsSync(file) ? entriesIn(readFileSync(file, 'utf8')) : [];
    const latest = new Map(entries.map(({ outcome }) => [outcome.path, outcome]));
    this.passed = [...latest.values()].filter(({ failures }) => failures.length === 0);
    this.seed = entries[0]?.seed;
    this.#earlierSeconds = entries.at(-1)?.elapsedSeconds ?? 0;
    this.#file = file;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, entries.map(lineOf).join(''));
  }

  get elapsedSeconds(): number {
    return this.#earlierSeconds + process.uptime();
  }

  add(outcome: FileOutcome, seed: string): void {
    appendFileSync(this.#file, lineOf({ outcome, seed, elapsedSeconds: this.elapsedSeconds }));
  }
}

function lineOf(entry: Entry): string {
  return `${JSON.stringify(entry)}\n`;
}

/** A line without its end was cut off when the run was killed. */
function entriesIn(text: string): Entry[] {
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Entry);
}
