/** The texts of the first items, and a last one that counts the others. */
export function firstLines<T>(
  items: readonly T[],
  max: number,
  textOf: (item: T) => string = String,
): string[] {
  const lines = items.slice(0, max).map((item) => textOf(item));
  const more = items.length - max;
  return more > 0 ? [...lines, `and ${more} more`] : lines;
}

/**
 * Suggests a correction for a misspelled word. @returns the most similar candidate, or undefined if more than a third
 * of the letters differ
 */
export function closest(word: string, candidates: readonly string[]): string | undefined {
  const limit = Math.max(1, Math.floor(word.length / 3));
  const ranked = candidates
    .map((candidate) => ({ candidate, distance: distance(word.toLowerCase(), candidate.toLowerCase()) }))
    .sort((a, b) => a.distance - b.distance);
  const best = ranked[0];
  return best !== undefined && best.distance <= limit ? best.candidate : undefined;
}

const MAX_WORD = 64;

/** Levenshtein distance; Infinity for words that are longer than any field name, to limit the work. */
function distance(a: string, b: string): number {
  if (a.length > MAX_WORD || b.length > MAX_WORD) return Infinity;
  let previous = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row += 1) {
    const current = [row];
    for (let column = 1; column <= b.length; column += 1) {
      const replaced = (previous[column - 1] ?? 0) + (a[row - 1] === b[column - 1] ? 0 : 1);
      current.push(Math.min(replaced, (previous[column] ?? 0) + 1, (current[column - 1] ?? 0) + 1));
    }
    previous = current;
  }
  return previous[b.length] ?? Infinity;
}

/** `wave 2 is late` becomes `Wave 2 is late.` */
export function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1).replace(/\.$/, '')}.`;
}

/** Control characters and characters that change the direction of text: names and messages may come from an attacker. */
const CONTROL = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** Replaces characters that could move the cursor, change colors or reorder the text. */
export function withoutControls(line: string): string {
  return line.replace(CONTROL, '\ufffd');
}

/** `1 object`, `12 objects`. */
export function count(number: number, singular: string, plural = `${singular}s`): string {
  return `${number} ${number === 1 ? singular : plural}`;
}

/** One word of a command that a user may paste into a shell. Every name, path or version that could have other characters passes here. */
export function shellWord(word: string): string {
  return /^[\w.,/:@=+-]+$/.test(word) && !word.startsWith('=')
    ? word
    : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
