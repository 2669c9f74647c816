import { withFoldersAbove } from '../source/paths.ts';

/** Whether helm leaves a path out, by the text of a `.helmignore`. The path is relative to the chart. */
export function ignoredBy(text: string): (path: string, isFolder: boolean) => boolean {
  const lines = text
    .replace(/^\ufeff/, '')
    .split('\n')
    .map((line) => line.trim());
  const rules = lines.filter((line) => line !== '' && !line.startsWith('#'));
  // For helm, a negated pattern leaves out all that it does not match. Such a chart is left to helm.
  const patterns = rules.some((line) => line.startsWith('!')) ? [] : rules.map(patternOf);
  return (path, isFolder) =>
    (isFolder && patterns.some((pattern) => pattern.isAllInside && matches(pattern, `${path}/`))) ||
    withFoldersAbove(path).some((one) =>
      patterns.some((pattern) => (isFolder || one !== path || !pattern.isFolder) && matches(pattern, one)),
    );
}

interface Pattern {
  /** For each part of the path: `*`, or the test of one character. */
  parts: ('*' | ((sign: string) => boolean))[][];
  isFolder: boolean;
  isAllInside: boolean;
  /** Without a slash, it matches a name at any depth. */
  isName: boolean;
}

function patternOf(line: string): Pattern {
  const bare = line.replace(/\/$/, '');
  const parts = bare
    .replace(/^\//, '')
    .split('/')
    .map((part) => (part.match(/\[\^?(?:\\.|[^\]\\])+\]|\\.|./gsu) ?? []).map(testOf));
  return {
    parts,
    isFolder: line.endsWith('/'),
    isAllInside: line.endsWith('/*'),
    isName: !bare.includes('/'),
  };
}

function testOf(token: string): Pattern['parts'][number][number] {
  if (token === '*') return token;
  if (token === '?') return () => true;
  if (!/^\[.+\]$/s.test(token)) return (sign) => sign === token.replace(/^\\(?=.)/s, '');
  const isNegated = token.startsWith('[^');
  const ranges = [...token.slice(isNegated ? 2 : 1, -1).matchAll(/\\?(.)(?:-\\?(.))?/gsu)];
  return (sign) => ranges.some(([, from = '', to = from]) => from <= sign && sign <= to) !== isNegated;
}

function matches({ parts, isName }: Pattern, path: string): boolean {
  const names = isName ? path.split('/').slice(-1) : path.split('/');
  return (
    parts.length === names.length &&
    parts.every((tests, at) => matchesName(tests, Array.from(names[at] ?? '')))
  );
}

/** Follows all ways at once, so that many stars take no more time than few. */
function matchesName(tests: Pattern['parts'][number], signs: readonly string[]): boolean {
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
