import { matchesName, type NamePattern, namePatternOf } from '../objects/patterns.ts';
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
  const isMatched = (path: string, counts: (pattern: Pattern) => boolean): boolean => {
    const names = path.split('/').map((name) => Array.from(name));
    return patterns.some((pattern) => counts(pattern) && matches(pattern, names));
  };
  return (path, isFolder) =>
    (isFolder && isMatched(`${path}/`, ({ isAllInside }) => isAllInside)) ||
    withFoldersAbove(path).some((one) =>
      isMatched(one, (pattern) => isFolder || one !== path || !pattern.isFolder),
    );
}

interface Pattern {
  parts: NamePattern[];
  isFolder: boolean;
  isAllInside: boolean;
  /** Without a slash, it matches a name at any depth. */
  isName: boolean;
}

function patternOf(line: string): Pattern {
  const bare = line.replace(/\/$/, '');
  const parts = bare.replace(/^\//, '').split('/').map(namePatternOf);
  return {
    parts,
    isFolder: line.endsWith('/'),
    isAllInside: line.endsWith('/*'),
    isName: !bare.includes('/'),
  };
}

function matches({ parts, isName }: Pattern, path: readonly string[][]): boolean {
  const names = isName ? path.slice(-1) : path;
  return parts.length === names.length && parts.every((tests, at) => matchesName(tests, names[at] ?? []));
}
