import { globMatches } from '../mutations/target.ts';

/** Whether a path matches one of the patterns. `*` stops at a slash, and a segment `**` stands for any number of segments. */
export function pathMatcher(patterns: readonly string[]): (path: string) => boolean {
  const all = patterns.map((pattern) =>
    pattern
      .split('/')
      .filter((part) => part !== '' && part !== '.')
      .flatMap((part) => (part !== '**' && part.startsWith('**') ? ['**', part.slice(1)] : part)),
  );
  return (path) => all.some((parts) => matches(parts, path.split('/')));
}

/** Keeps the positions in the path that the pattern can have reached, so that no pattern takes long. */
function matches(parts: readonly string[], segments: readonly string[]): boolean {
  let reached = [0];
  for (const part of parts) {
    const [first] = reached;
    if (first === undefined) return false;
    reached =
      part === '**'
        ? Array.from({ length: segments.length - first + 1 }, (_, index) => first + index)
        : reached
            .filter((at) => at < segments.length && globMatches(part, segments[at] ?? ''))
            .map((at) => at + 1);
  }
  return reached.includes(segments.length);
}
