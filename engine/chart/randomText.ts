/** A text as words that are the same in each render, and random parts between them. */
export interface RandomText {
  /** One more than there are random parts. */
  fixed: string[];
  random: string[];
}

/** A block of PEM, a word with the padding of base64, or one other character. */
const TOKEN =
  /-----BEGIN [A-Z ]{1,40}-----[A-Za-z0-9+/=\s]*-----END [A-Z ]{1,40}-----|[A-Za-z0-9]+(?:==?(?=$|[\s"',;]))?|[^]/g;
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

function compared(own: string[], other: string[]): { token: string; isFixed: boolean }[] | undefined {
  let start = 0;
  while (start < own.length && own[start] === other[start]) start++;
  let end = 0;
  while (start + end < Math.min(own.length, other.length) && own.at(-1 - end) === other.at(-1 - end)) end++;
  const [middle, beside] = [own, other].map((tokens) => tokens.slice(start, tokens.length - end)) as [
    string[],
    string[],
  ];
  const isAligned =
    middle.length === beside.length && middle.every((token, at) => token === beside[at] || WORD.test(token));
  if (isAligned) return own.map((token, at) => ({ token, isFixed: token === other[at] }));
  // The value has signs of its own, so it must not have a word in common, and may begin or end alike by chance.
  const words = new Set(beside.filter(isLong));
  if (middle.some((token) => words.has(token))) return undefined;
  const isAround = (at: number): boolean => at < start || at >= own.length - end;
  const isAll =
    start + end < 3 && !own.some((token, at) => isAround(at) && (isLong(token) || token === '\n'));
  return own.map((token, at) => ({ token, isFixed: !isAll && isAround(at) }));
}

function isLong(token: string): boolean {
  return token.length > 2;
}

/** What an earlier render has in the places of the random parts, which are found by the word before them and the sign after them. */
export function partsIn(earlier: string, { fixed, random }: RandomText): (string | undefined)[] {
  let [from, foundAt] = [0, -1];
  return random.map((own, index) => {
    const [before = '', after = ''] = [fixed[index], fixed[index + 1]];
    // A sign alone marks the place only directly after the part before it.
    if (foundAt < index - 1 && !WORD.test(before)) return undefined;
    const left = /[A-Za-z0-9]*[^A-Za-z0-9]*$/.exec(before.slice(-200))?.[0] ?? '';
    const whole = earlier.indexOf(before, from);
    const at = whole >= 0 ? whole + before.length : earlier.indexOf(left, from) + left.length;
    if (whole < 0 && !earlier.includes(left, from)) return undefined;
    const isLast = index === random.length - 1 && earlier.endsWith(after);
    // The value may have the sign that follows it, but mostly has the same length.
    const ends = [
      ...(after !== '' && earlier.startsWith(after.charAt(0), at + own.length) ? [at + own.length] : []),
      ...(isLast ? [earlier.length - after.length] : []),
      earlier.indexOf(after.charAt(0), at + 1),
    ];
    const end = ends.find((one) => one > at);
    if (end === undefined) return undefined;
    [from, foundAt] = [end, index];
    return earlier.slice(at, end);
  });
}
