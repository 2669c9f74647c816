import { ExpansionError } from './errors.ts';

// What the expansion of one set may cost. It runs in the main process of the controller (docs/reference/limits.md, "Sets").

/** A few seconds of CPU time. A step is that of an expression. */
const MAX_STEPS = 10_000_000;
/** The Releases, which one revision has to store, with the elements that they are made from. */
export const MAX_BYTES = 32 * 1024 * 1024;
/** More levels would overflow the stack. */
const MAX_DEPTH = 200;
const ESCAPED = /[^\n -\ud7ff\ue000-\uffff]/g;

/** What work other than an expression costs, in steps. */
export const STEPS = {
  compiling: 400,
  compiledCharacter: 30,
  evaluating: 12,
  parsing: 200,
  parsedCharacter: 20,
  /** Each value of a Release is later checked, hashed and stored. */
  keptValue: 4,
  builtCharacter: 1 / 32,
} as const;

/** The same set would exceed it again, whichever element is in turn. */
export class BudgetError extends ExpansionError {}

/** Each method is called before the work that it pays for. @throws BudgetError */
export class Budget {
  #steps = MAX_STEPS;
  #bytes = MAX_BYTES;
  /** Texts that were built for the present element. They count until its result is kept or dropped. */
  #built = 0;

  get stepsLeft(): number {
    return this.#steps;
  }

  spend(steps: number): void {
    this.#steps -= steps;
    if (this.#steps < 0)
      throw new BudgetError(
        `its expansion takes more than ${MAX_STEPS / 1e6} million steps: split the set, or simplify its expressions`,
      );
  }

  /** Pays for going through a map. Each field of a large one takes longer. */
  visit(fields: number): void {
    this.spend(fields * (fields > 100 ? 12 : 1));
  }

  build(characters: number): void {
    this.#built += characters;
    this.#take(0);
    this.spend(characters * STEPS.builtCharacter);
  }

  /** Pays for a result by its size as JSON. Shared parts count each time, and are never copied. */
  keep(result: unknown): void {
    this.#built = 0;
    this.#measure(result, 0);
  }

  #measure(value: unknown, depth: number): void {
    this.spend(STEPS.keptValue);
    checkDepth(depth);
    if (typeof value === 'string') this.#text(value);
    else if (Array.isArray(value)) for (const entry of value) this.#measure(entry, depth + 1);
    else if (typeof value === 'object' && value !== null) {
      const fields = Object.entries(value);
      this.visit(fields.length);
      for (const [key, entry] of fields) {
        this.#text(key);
        this.#measure(entry, depth + 1);
      }
    } else this.#take(String(value).length + 1);
  }

  #text(text: string): void {
    this.#take(Buffer.byteLength(text) + 3);
    // Escapes make it up to six times as long.
    for (ESCAPED.lastIndex = 0; ESCAPED.test(text);) this.#take(5);
  }

  #take(bytes: number): void {
    this.#bytes -= bytes;
    if (this.#bytes < this.#built)
      throw new BudgetError(
        `its elements and Releases have more than ${MAX_BYTES >> 20} MiB: split the set, or move large texts into a source`,
      );
  }
}

export function checkDepth(depth: number): void {
  if (depth > MAX_DEPTH)
    throw new BudgetError(`it has values of more than ${MAX_DEPTH} levels: flatten them`);
}
