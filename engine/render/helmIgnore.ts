import { globMatches } from '../mutations/target.ts';
import { withFoldersAbove } from '../source/paths.ts';

/**
 * Whether helm is sure to leave a path out, by the text of a `.helmignore`. With a negated pattern, it is never sure.
 * The path is relative to the chart.
 */
export function ignoredBy(text: string): (path: string, isFolder: boolean) => boolean {
  const lines = text.split('\n').map((line) => line.trim());
  const patterns = lines.some((line) => line.startsWith('!'))
    ? []
    : lines.filter((line) => line !== '' && !line.startsWith('#'));
  return (path, isFolder) =>
    (isFolder && patterns.some((pattern) => pattern.endsWith('/*') && matches(pattern, `${path}/`))) ||
    withFoldersAbove(path).some((one) =>
      patterns.some(
        (pattern) => (isFolder || one !== path || !pattern.endsWith('/')) && matches(pattern, one),
      ),
    );
}

/** A pattern without a slash matches a name at any depth. */
function matches(pattern: string, path: string): boolean {
  const bare = pattern.replace(/\/$/, '');
  const wanted = bare.replace(/^\//, '').split('/');
  const parts = bare.includes('/') ? path.split('/') : path.split('/').slice(-1);
  return (
    wanted.length === parts.length && wanted.every((part, index) => globMatches(part, parts[index] ?? ''))
  );
}
