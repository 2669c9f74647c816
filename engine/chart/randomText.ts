/** A text as words that are the same in each render, and random parts between them. */
export interface RandomText {
  /** One more than there are random parts. */
  fixed: string[];
  random: string[];
}

export const PEM = /-----BEGIN [A-Z ]{1,40}-----[A-Za-z0-9+/=\s]*-----END [A-Z ]{1,40}-----/;
export const BCRYPT = /\$2[aby]\$\d\d\$[./A-Za-z0-9]{53}/;

const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;

/** A block of PEM, a hash, a UUID, a word with the padding of base64, or one other character. */
const TOKEN = new RegExp(
  `${PEM.source}|${BCRYPT.source}|${UUID.source}|[A-Za-z0-9]+(?:==?(?=$|[\\s"',;]))?|[^]`,
  'g',
);
const WORD = /[A-Za-z0-9]/;

/** Finds the random parts of a text by what a second render has made of it. @returns undefined if they cannot be told from the rest */
export function randomParts(first: string, second: string): RandomText | undefined {
  const [lines, others] = [first, second].map(linesOf) as [string[][], string[][]];
  const pairs =
    lines.length === others.length
      ? lines.map((line, at) => [line, others[at] ?? []])
      : [[lines.flat(), others.flat()]];
  const text: RandomText = { fixed: [''], random: [] };
  for (const [own = [], other = []] of pairs) {
    const parts = compared(own, other);
    if (parts === undefined) return undefined;
    for (const { token, isFixed } of parts) {
      const fixed = text.fixed.pop() ?? '';
      if (isFixed) text.fixed.push(fixed + token);
      else if (fixed === '' && text.random.length > 0) {
        text.random.push((text.random.pop() ?? '') + token);
        text.fixed.push('');
      } else {
        text.random.push(token);
        text.fixed.push(fixed, '');
      }
    }
  }
  return text;
}

function linesOf(text: string): string[][] {
  const lines: string[][] = [[]];
  for (const token of text.match(TOKEN) ?? []) {
    lines.at(-1)?.push(token);
    if (token === '\n') lines.push([]);
  }
  return lines;
}

interface Compared {
  token: string;
  isFixed: boolean;
}

function compared(own: string[], other: string[]): Compared[] | undefined {
  let start = 0;
  while (start < own.length && own[start] === other[start]) start++;
  let end = 0;
  while (start + end < Math.min(own.length, other.length) && own.at(-1 - end) === other.at(-1 - end)) end++;
  const [middle, beside] = [own, other].map((tokens) => tokens.slice(start, tokens.length - end)) as [
    string[],
    string[],
  ];
  // Two values in base64 often have the same signs, but at other offsets.
  const isShifted = (token: string, at: number): boolean =>
    token.length !== beside[at]?.length && /^[+/]$/.test(middle[at + 1] ?? '');
  const isAligned =
    middle.length === beside.length &&
    middle.every((token, at) => token === beside[at] || (WORD.test(token) && !isShifted(token, at)));
  if (isAligned) return own.map((token, at) => ({ token, isFixed: token === other[at] }));
  // The value has signs of its own, so a word in common lies between two values. It may begin or end alike by chance.
  const words = new Set(beside.filter(isLong));
  if (middle.some((token) => words.has(token)))
    return own.join('').length === other.join('').length ? comparedByOffset(own, other.join('')) : undefined;
  const isAround = (at: number): boolean => at < start || at >= own.length - end;
  const isAll =
    start + end < 3 && !own.some((token, at) => isAround(at) && (isLong(token) || token === '\n'));
  return own.map((token, at) => ({ token, isFixed: !isAll && isAround(at) }));
}

/**
 * For a line with several values that have signs of their own. Text is fixed if both renders have it at the same offset, unless it is so
 * short that this may be chance.
 */
function comparedByOffset(own: string[], other: string): Compared[] {
  const runs: Compared[] = [];
  let offset = 0;
  for (const token of own) {
    const isFixed = other.startsWith(token, offset);
    const last = runs.at(-1);
    if (last?.isFixed === isFixed) last.token += token;
    else runs.push({ token, isFixed });
    offset += token.length;
  }
  const isAround = (at: number): boolean => at === 0 || at === runs.length - 1;
  return runs.map(({ token, isFixed }, at) => ({
    token,
    isFixed: isFixed && (isLong(token) || isAround(at)),
  }));
}

function isLong(token: string): boolean {
  return token.length > 2;
}

export function joined(
  { fixed, random }: RandomText,
  parts: readonly (string | null | undefined)[] = [],
): string {
  return fixed.map((text, at) => text + (parts[at] ?? random[at] ?? '')).join('');
}
