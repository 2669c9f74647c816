/** A syntax error at an offset in the text. */
export class SyntaxProblem extends Error {
  readonly offset: number;
  readonly remedy: string;
  /** See RenderProblem. */
  readonly isTooLarge: boolean;

  constructor(offset: number, what: string, remedy: string, isTooLarge = false) {
    super(what);
    this.isTooLarge = isTooLarge;
    this.name = 'SyntaxProblem';
    this.offset = offset;
    this.remedy = remedy;
  }
}

/** Assigning this key would change the prototype of the object instead of adding a field. */
export const FORBIDDEN_KEY = '__proto__';

/**
 * Checks a key before it is added to a map.
 * @param taken whether the map already has the key
 * @throws SyntaxProblem if the key is a duplicate or not allowed
 */
export function checkKey(taken: boolean, key: string, offset: number): void {
  if (key === FORBIDDEN_KEY)
    throw new SyntaxProblem(offset, `the key ${FORBIDDEN_KEY} is not allowed`, 'rename it');
  if (taken) {
    throw new SyntaxProblem(offset, `the key ${quote(key)} is used twice in one map`, 'remove one of them');
  }
}

const SHOWN = 60;

/** Shortens and escapes part of a source for use in a message. */
export function quote(text: string, max = SHOWN): string {
  return JSON.stringify(text.length > max ? `${text.slice(0, max)}…` : text);
}

/** Counts the line breaks between two offsets. */
export function countLines(text: string, from: number, to: number): number {
  let lines = 0;
  for (let at = text.indexOf('\n', from); at >= 0 && at < to; at = text.indexOf('\n', at + 1)) lines++;
  return lines;
}
