import { posix } from 'node:path';
import type { TextFile } from './files.ts';
import { prefixesMatching } from './pathPatterns.ts';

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

/**
 * Whether Flux leaves a file out (docs/reference/sources.md, "Ignored files"). Unlike in Git, a rule can bring back a file of an ignored folder.
 * @param files those named `.sourceignore`, each after the ones above it
 */
export function ignoredBySource(
  files: readonly TextFile[],
  patterns: readonly string[],
): (path: string) => boolean {
  const own = [
    ...files.flatMap(({ path, text }) => rulesIn(text.split('\n'), posix.dirname(path))),
    ...rulesIn(patterns, '.'),
  ];
  const rules = own.length === 0 ? rulesIn(STANDARD, '.') : own;
  return (path) => rules.findLast(({ matches }) => matches(path))?.isKept === false;
}

function rulesIn(
  lines: readonly string[],
  folder: string,
): { isKept: boolean; matches: (path: string) => boolean }[] {
  const start = folder === '.' ? '' : `${folder}/`;
  return lines
    .map((line) => line.trimEnd())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const bare = line.replace(/^!/, '').replace(/\/$/, '');
      const prefixesOf = prefixesMatching(bare.includes('/') ? bare.replace(/^\//, '') : `**/${bare}`);
      const matches = (path: string): boolean => {
        const parts = path.slice(start.length).split('/');
        return (
          path.startsWith(start) && prefixesOf(parts).some((end) => end < parts.length || !line.endsWith('/'))
        );
      };
      return { isKept: line.startsWith('!'), matches };
    });
}
