import { globMatches } from '../mutations/target.ts';
import { endsOf } from '../source/pathPatterns.ts';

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

function partsOf(pattern: string): string[] {
  return pattern
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .flatMap((part) => (part !== '**' && part.startsWith('**') ? ['**', part.slice(1)] : part));
}

function matches(parts: readonly string[], segments: readonly string[]): boolean {
  const tests = parts.map((part) => (part === '**' ? '*' : (segment: string) => globMatches(part, segment)));
  return endsOf(tests, segments).includes(segments.length);
}
