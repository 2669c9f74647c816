// Patterns for names and paths, as Go matches them for helm, Flux and Argo CD.

/** For each character of a name: `*`, or its test. */
export type NamePattern = ('*' | ((sign: string) => boolean))[];

export function namePatternOf(text: string): NamePattern {
  return (text.match(/\[\^?(?:\\.|[^\]\\])+\]|\\.|./gsu) ?? []).map(testOf);
}

function testOf(token: string): NamePattern[number] {
  if (token === '*') return token;
  if (token === '?') return () => true;
  const literal = token.replace(/^\\(?=.)/s, '');
  if (!/^\[.+\]$/s.test(token)) return (sign) => sign === literal;
  const isNegated = token.startsWith('[^');
  const ranges = [...token.slice(isNegated ? 2 : 1, -1).matchAll(/\\?(.)(?:-\\?(.))?/gsu)];
  return (sign) => ranges.some(([, from = '', to = from]) => from <= sign && sign <= to) !== isNegated;
}

export function matchesName(tests: NamePattern, signs: readonly string[]): boolean {
  // Most names differ at their first or last character.
  const [head = '*', tail = '*'] = [tests[0], tests.at(-1)];
  if ((head !== '*' && !head(signs[0] ?? '')) || (tail !== '*' && !tail(signs.at(-1) ?? ''))) return false;
  return endsOf(tests, signs).includes(signs.length);
}

/** Whether a glob matches the whole text: `*` stands for any number of characters, `?` for exactly one, and all else for itself. */
export function globMatches(pattern: string, text: string): boolean {
  return matchesName(Array.from(pattern, testOf), Array.from(text));
}

/** Like globMatches, and `[0-9]` also stands for one of these characters, `[!0-9]` for any other. */
export function matchesWithClasses(pattern: string, text: string): boolean {
  return (
    globMatches(pattern, text) ||
    (pattern.includes('[') && matchesName(namePatternOf(pattern.replaceAll('[!', '[^')), Array.from(text)))
  );
}

/** The numbers of leading items that match. Follows all ways at once, so that many stars take no more time than few. */
export function endsOf(tests: NamePattern, items: readonly string[]): number[] {
  let ends = [0];
  for (const test of tests) {
    const [first] = ends;
    if (first === undefined) break;
    ends =
      test === '*'
        ? Array.from({ length: items.length - first + 1 }, (_, index) => first + index)
        : ends.filter((at) => at < items.length && test(items[at] ?? '')).map((at) => at + 1);
  }
  return ends;
}

/**
 * Returns a function for the numbers of leading parts of a path that a pattern matches. `**` stands for any folders.
 */
export function prefixesMatching(pattern: string): (parts: readonly string[]) => number[] {
  const steps = pattern.split('/').map((part) => {
    const tests = namePatternOf(part);
    return part === '**' ? '*' : (name: string) => matchesName(tests, Array.from(name));
  });
  return (parts) => endsOf(steps, parts);
}

const BRACES = /\{([^{}]*)\}/;
export const MAX_PATTERNS = 31;

/** A pattern for each choice in braces, which may be in each other. It stops when there are too many. */
export function withoutBraces(pattern: string): string[] {
  const choicesOf = (one: string): string[] =>
    BRACES.exec(one)?.[1]
      ?.split(',')
      .map((choice) => one.replace(BRACES, () => choice)) ?? [one];
  let all = [pattern];
  while (all.length <= MAX_PATTERNS && all.some((one) => BRACES.test(one)))
    all = [...new Set(all.flatMap(choicesOf))];
  return all;
}
