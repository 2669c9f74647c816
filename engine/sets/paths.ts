import { endsOf, matchesWithClasses } from '../objects/patterns.ts';

/** Whether a path matches one of the patterns. `*` stops at a slash, and a segment `**` stands for any number of segments. */
export function pathMatcher(patterns: readonly string[]): (path: string) => boolean {
  const all = patterns.map(partsOf);
  return (path) => all.some((parts) => matches(parts, path.split('/')));
}

/** What the patterns look for inside a folder that they name without a wildcard, as paths that still have their wildcards. */
export function soughtIn(folder: string, patterns: readonly string[]): string[] {
  const segments = folder.split('/');
  return patterns
    .map(partsOf)
    .filter((parts) => parts[segments.length - 1] === segments.at(-1))
    .map((parts) => [folder, ...parts.slice(segments.length)].join('/'));
}

/** Whether one of the patterns may match a path inside a folder. */
export function leadsInto(folder: string, patterns: readonly string[]): boolean {
  const segments = folder.split('/');
  return patterns
    .map(partsOf)
    .some((parts) =>
      parts.some((part, at) => matches(parts.slice(0, part === '**' ? at + 1 : at), segments)),
    );
}

function partsOf(pattern: string): string[] {
  return pattern
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .flatMap((part) => (part !== '**' && part.startsWith('**') ? ['**', part.slice(1)] : part));
}

function matches(parts: readonly string[], segments: readonly string[]): boolean {
  const tests = parts.map((part) =>
    part === '**' ? '*' : (segment: string) => matchesWithClasses(part, segment),
  );
  return endsOf(tests, segments).includes(segments.length);
}
