import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ROOT } from './tree.ts';

/** A pattern such as `apps/*` begins no comment. */
const COMMENT = /(?<![\w*])\/\*[^]*?\*\/|(?:^|[ \t])\/\/ .*(?:\n[ \t]*\/\/ .*)*/gm;
const CITATION = /(?:docs\/)?((?:[\w-]+\/)?[\w-]+\.md)\b(?:, "([^"]+)")?/g;
/** Names of parts of the specification, which is not in this repository. */
const PRIVATE = /\bedge case \d+|\baxis [AB]\b/g;

/** The text of each comment on one line. */
function commentsIn(source: string): string[] {
  const comments = source.match(COMMENT) ?? [];
  return comments.map((comment) =>
    comment
      .replaceAll(/^\s*(?:\/\*\*?|\*\/|\*|\/\/) ?/gm, '')
      .replaceAll(/\s+/g, ' ')
      .trim(),
  );
}

function headingsOf(page: string): ReadonlySet<string> {
  const text = readFileSync(join(ROOT, 'docs', page), 'utf8');
  return new Set([...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => heading));
}

/** What is wrong with the citations of a comment; `headings` by page of `docs/`. */
function problemsIn(comment: string, headings: ReadonlyMap<string, ReadonlySet<string>>): string[] {
  const dead = [...comment.matchAll(CITATION)].flatMap(([text, page = '', heading]) => {
    if (!text.startsWith('docs/')) return [`${text}: write docs/PAGE.md, "Heading"`];
    const known = headings.get(page);
    if (known === undefined) return [`${text}: there is no such page`];
    return heading !== undefined && known.has(heading) ? [] : [`${text}: there is no such heading`];
  });
  return [...dead, ...(comment.match(PRIVATE) ?? [])];
}

const files = (pattern: string): string[] =>
  execFileSync('git', ['ls-files', '-co', '--exclude-standard', pattern], { cwd: ROOT, encoding: 'utf8' })
    .split('\n')
    .filter((file) => file !== '');
const headings = new Map(
  files('docs/*.md').map((file) => [file.slice('docs/'.length), headingsOf(file.slice('docs/'.length))]),
);

describe('Comments cite only headings that exist', () => {
  it.for([
    'api',
    'engine',
    'runtime',
    'kube',
    'source',
    'apply',
    'client',
    'controller',
    'webhook',
    'dashboard',
    'plugin',
    'tools',
    'test',
  ])('in %s/', (folder) => {
    const problems = files(`${folder}/*.ts`).flatMap((file) =>
      commentsIn(readFileSync(join(ROOT, file), 'utf8'))
        .flatMap((comment) => problemsIn(comment, headings))
        .map((problem) => `${file}: ${problem}`),
    );
    expect(problems).toEqual([]);
  });

  it('finds a page, a heading and a name that do not exist', () => {
    // Put together, because this file is checked, too.
    const md = '.md';
    const edgeCase = ['edge', 'case', '4'].join(' ');
    const comments = commentsIn(
      `/** Opens (docs/reference/waves${md},\n * "Gates"). */\nconst a = 1; // docs/reference/waves${md}, "Doors"\n// docs/doors${md}, "Gates" and rollout${md} (${edgeCase})\n`,
    );
    expect(comments.flatMap((comment) => problemsIn(comment, headings))).toEqual([
      `docs/reference/waves${md}, "Doors": there is no such heading`,
      `docs/doors${md}, "Gates": there is no such page`,
      `rollout${md}: write docs/PAGE${md}, "Heading"`,
      edgeCase,
    ]);
  });
});
