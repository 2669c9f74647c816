import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as ts from 'typescript/ast';
import { API } from 'typescript/sync';
import { ROOT } from './pages.ts';

/** Stands for what a message contains only when the program runs. */
export const VALUE = 'VALUE';

export interface SourceText {
  /** `path:line` */
  place: string;
  text: string;
}

/** The texts in the source files below these folders: strings, templates, and the text of elements. */
export function textsBelow(...folders: readonly string[]): SourceText[] {
  const patterns = folders.flatMap((folder) => [`${folder}/*.ts`, `${folder}/*.tsx`]);
  const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard', ...patterns], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  using compiler = new API();
  return files
    .trim()
    .split('\n')
    .flatMap((path) => textsIn(compiler, path, readFileSync(join(ROOT, path), 'utf8')));
}

function textsIn(compiler: API, path: string, source: string): SourceText[] {
  using parsed = compiler.createSourceFile(join(ROOT, path), source);
  const file = parsed.sourceFile;
  const texts: SourceText[] = [];
  const visit = (node: ts.Node): void => {
    const text = textOf(node);
    if (text !== undefined) {
      const { line } = file.getLineAndCharacterOfPosition(node.getStart(file));
      texts.push({ place: `${path}:${line + 1}`, text });
    }
    node.forEachChild(visit);
  };
  visit(file);
  return texts;
}

function textOf(node: ts.Node): string | undefined {
  if (ts.isTemplateExpression(node))
    return node.head.text + node.templateSpans.map(({ literal }) => VALUE + literal.text).join('');
  if (ts.isStringLiteralLikeNode(node)) return node.text;
  return ts.isJsxText(node) ? node.text.replaceAll(/\s+/g, ' ').trim() : undefined;
}
