// Patterns for paths, as Go matches them for helm, Flux and Argo CD.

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

/** Follows all ways at once, so that many stars take no more time than few. */
export function matchesName(tests: NamePattern, signs: readonly string[]): boolean {
  // Most names differ at their first or last character.
  const [head = '*', tail = '*'] = [tests[0], tests.at(-1)];
  if ((head !== '*' && !head(signs[0] ?? '')) || (tail !== '*' && !tail(signs.at(-1) ?? ''))) return false;
  let ends = [0];
  for (const test of tests) {
    const [first] = ends;
    if (first === undefined) return false;
    ends =
      test === '*'
        ? Array.from({ length: signs.length - first + 1 }, (_, index) => first + index)
        : ends.filter((at) => at < signs.length && test(signs[at] ?? '')).map((at) => at + 1);
  }
  return ends.includes(signs.length);
}

/**
 * Returns a function for the numbers of leading parts of a path that a pattern matches. `**` stands for any folders.
 */
export function prefixesMatching(pattern: string): (parts: readonly string[]) => number[] {
  const steps = pattern.split('/').map((part) => (part === '**' ? part : namePatternOf(part)));
  return (parts) =>
    steps.reduce(
      (ends, step) => {
        const [first = Infinity] = ends;
        return step === '**'
          ? Array.from({ length: parts.length - first + 1 }, (_, index) => first + index)
          : ends.flatMap((at) =>
              at < parts.length && matchesName(step, Array.from(parts[at] ?? '')) ? at + 1 : [],
            );
      },
      [0],
    );
}
