import { posix } from 'node:path';
import type { TextFile } from './files.ts';
import { prefixesMatching } from '../objects/patterns.ts';

export const SOURCE_IGNORE = '.sourceignore';

/** What Flux leaves out of a source without any rule, as far as it can be a manifest or a file of a chart. */
const STANDARD = [
  ...[
    '.github/',
    '.circleci/',
    '.travis.yml',
    '.gitlab-ci.yml',
    '.drone.yml',
    '.goreleaser.yml',
    '.sops.yaml',
    '.flux.yaml',
  ],
  ...['appveyor.yml', 'cloudbuild.yaml', 'codeship-services.yml', 'codeship-steps.yml'],
  ...['jpg', 'jpeg', 'gif', 'png', 'wmv', 'flv', 'tar.gz', 'zip'].map((ending) => `*.${ending}`),
];

export type IsIgnored = (path: string, mayBeFolder?: boolean) => boolean;

/**
 * Whether Flux leaves a file out (docs/reference/sources.md, "Content types"). Unlike in Git, a rule can bring back a file of an ignored folder.
 * A folder with unknown files, such as a submodule, is left out only if no rule may do that.
 * @param files those named `.sourceignore`, each after the ones above it
 */
export function ignoredBySource(files: readonly TextFile[], patterns: readonly string[]): IsIgnored {
  const own = [
    ...files.flatMap(({ path, text }) => rulesIn(text.split('\n'), posix.dirname(path))),
    ...rulesIn(patterns, '.'),
  ];
  const rules = own.length === 0 ? rulesIn(STANDARD, '.') : own;
  return (path, mayBeFolder = false) =>
    rules.findLast(({ isKept, matches, mayMatchIn }) =>
      mayBeFolder ? matches(`${path}/`) || (isKept && mayMatchIn(path)) : matches(path),
    )?.isKept === false;
}

interface IgnoreRule {
  isKept: boolean;
  matches: (path: string) => boolean;
  mayMatchIn: (folder: string) => boolean;
}

function rulesIn(lines: readonly string[], folder: string): IgnoreRule[] {
  const start = folder === '.' ? '' : `${folder}/`;
  return lines
    .map((line) => line.trimEnd())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const bare = line.replace(/^!/, '').replace(/\/$/, '');
      const pattern = bare.includes('/') ? bare.replace(/^\//, '') : `**/${bare}`;
      const prefixesOf = prefixesMatching(pattern);
      const matches = (path: string): boolean => {
        const parts = path.slice(start.length).split('/');
        return (
          path.startsWith(start) && prefixesOf(parts).some((end) => end < parts.length || !line.endsWith('/'))
        );
      };
      const mayMatchIn = (path: string): boolean => {
        const parts = path.slice(start.length).split('/');
        const leading = pattern
          .split('/', parts.length)
          .join('/')
          .replace(/(?<=^|\/)\*\*\/.*/s, '**');
        return path.startsWith(start) && prefixesMatching(leading)(parts).includes(parts.length);
      };
      return { isKept: line.startsWith('!'), matches, mayMatchIn };
    });
}
