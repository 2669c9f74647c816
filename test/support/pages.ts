import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import GithubSlugger from 'github-slugger';
import { marked, type Token, type Tokens } from 'marked';

export const ROOT = join(import.meta.dirname, '../..');

/** The pages at the root and those of `docs/`, by their paths in the repository. */
export const PAGES: readonly string[] = execFileSync(
  'git',
  [
    'ls-files',
    '-co',
    '--exclude-standard',
    'README.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'SECURITY.md',
    'docs/*.md',
  ],
  { cwd: ROOT, encoding: 'utf8' },
)
  .trim()
  .split('\n');

export const readPage = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** Every part of a text in Markdown, also those inside others, in their order. */
function partsOf(text: string): Token[] {
  const parts: Token[] = [];
  void marked.walkTokens(marked.lexer(text), (part) => {
    parts.push(part);
  });
  return parts;
}

/** The addresses of the links and pictures of a page. */
export const linksIn = (text: string): string[] =>
  partsOf(text).flatMap((part) => {
    if (part.type === 'link' || part.type === 'image') return [(part as { href: string }).href];
    return part.type === 'html' ? [...part.raw.matchAll(PICTURE)].map(([, path = '']) => path) : [];
  });

/** Markdown has no pictures that depend on the colors of the reader. */
const PICTURE = /\bsrc(?:set)?="([^"]*)"/g;

/** What can follow `#` in a link to a page. */
export function anchorsIn(text: string): ReadonlySet<string> {
  const slugger = new GithubSlugger();
  return new Set(
    partsOf(text).flatMap((part) =>
      part.type === 'heading' ? [slugger.slug(plain((part as { text: string }).text))] : [],
    ),
  );
}

/** The text of a heading without the addresses of its links. */
const plain = (heading: string): string => heading.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1');

/** The blocks and the words of a page that are set as code. */
export const codeIn = (text: string): string[] =>
  partsOf(text).flatMap((part) =>
    part.type === 'code' || part.type === 'codespan' ? [(part as { text: string }).text] : [],
  );

/** The blocks of code, with and without a fence. */
export const blocksIn = (text: string): Tokens.Code[] =>
  partsOf(text).filter((part): part is Tokens.Code => part.type === 'code');

/** The blocks with commands, without those that show output. */
export const commandsIn = (text: string): Tokens.Code[] =>
  blocksIn(text).filter(({ lang }) => lang !== 'text');

/** The examples in YAML. A block that begins with "```yaml rejected" shows what the API server rejects. */
export const yamlIn = (text: string): { text: string; isRejected: boolean }[] =>
  blocksIn(text).flatMap(({ lang = '', text: block }) => {
    const [language, mark] = lang.split(' ');
    return language === 'yaml' ? [{ text: block, isRejected: mark === 'rejected' }] : [];
  });
