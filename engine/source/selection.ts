import type { Content } from '../../api/release.ts';
import { globMatches } from '../mutations/target.ts';

/** Whether `content.include` and `exclude` select a file. @param path relative to `content.path` */
export function isSelected(
  { include, exclude = [] }: Pick<Content, 'include' | 'exclude'>,
  path: string,
): boolean {
  const matches = (pattern: string): boolean => globMatches(pattern, path);
  return (include?.some(matches) ?? true) && !exclude.some(matches);
}
