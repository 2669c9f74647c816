import type { Content } from '../../api/release.ts';
import { YAML_FILE } from './files.ts';
import type { Gap } from './gaps.ts';
import { globMatches, matchesWithClasses } from '../objects/patterns.ts';

type Selection = Pick<Content, 'include' | 'exclude' | 'compatibility'>;

/** Whether `content.include` and `exclude` select a file. @param path relative to `content.path` */
export function isSelected({ include, exclude = [], compatibility = [] }: Selection, path: string): boolean {
  const matches = (pattern: string): boolean =>
    compatibility.includes('ArgoCD') ? matchesWithClasses(pattern, path) : globMatches(pattern, path);
  return (include?.some(matches) ?? true) && !exclude.some(matches);
}

/** Whether they may select a manifest that a gap stands for. Its path is relative to `content.path`. */
export function maySelect(content: Selection, { path, mayBeFolder }: Gap): boolean {
  if (!mayBeFolder) return YAML_FILE.test(path) && isSelected(content, path);
  const { include = ['*'], exclude = [] } = content;
  const folder = `${path}/`;
  const mayMatch = (pattern: string): boolean => {
    const [start = ''] = pattern.split(/[*?[]/);
    return start.startsWith(folder) || (start !== pattern && folder.startsWith(start));
  };
  const matchesAll = (pattern: string): boolean =>
    pattern === path || (pattern.endsWith('*') && globMatches(pattern, folder));
  return include.some(mayMatch) && !exclude.some(matchesAll);
}
