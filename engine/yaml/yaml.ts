import { Problems, problem, type RenderProblem } from '../objects/errors.ts';
import { RENDER_LIMITS, type RenderLimits } from '../objects/limits.ts';
import { countLines, quote, SyntaxProblem } from '../objects/syntax.ts';
import { parseFastYaml } from './fastYaml.ts';
import { parseJsonStream } from './json.ts';
import { type DocumentLimits, parseLibraryYaml } from './libraryYaml.ts';

/** A document in a YAML file. */
export interface YamlDocument {
  value: unknown;
  /** Line number in the file, starting at 1. */
  line: number;
}

/** Characters that YAML does not allow, not even in quotes. */
const FORBIDDEN = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f\u0080-\u0084\u0086-\u009f\ufffe\uffff]/;
const SEPARATOR = '---';

/**
 * Parses the YAML or JSON documents in a file like `kubectl apply -f`. Empty documents are skipped.
 * @param file name of the file for messages
 * @throws RenderError with the first error of each document
 */
export function parseYaml(
  text: string,
  file: string,
  limits: DocumentLimits & Pick<RenderLimits, 'text'> = RENDER_LIMITS,
): YamlDocument[] {
  const documents: YamlDocument[] = [];
  const problems = new Problems();
  for (const part of parseParts(text, file, limits)) {
    if ('problem' in part) problems.add(part.problem);
    else documents.push(...part.documents);
  }
  problems.throwIfAny();
  return documents;
}

/** Parses a values file like helm. @throws RenderError */
export function parseValues(text: string): unknown[] {
  return parseYaml(text, 'values', { ...RENDER_LIMITS, isLenient: true }).map(({ value }) => value);
}

/** A part of a file between two `---`: its documents, of which there is usually one, or its first error. */
export type ParsedPart =
  | { documents: YamlDocument[] }
  | { problem: RenderProblem; text: string; line: number };

/**
 * Same as parseYaml, but an error only affects the document that contains it.
 * @throws RenderError if the file is too large
 */
export function* parseParts(
  text: string,
  file: string,
  limits: DocumentLimits & Pick<RenderLimits, 'text'> = RENDER_LIMITS,
): Generator<ParsedPart> {
  for (const part of splitDocuments(plainText(text), file, limits)) {
    try {
      checkPart(part);
      yield { documents: parseDocument(part, limits) };
    } catch (error) {
      if (!(error instanceof SyntaxProblem)) throw error;
      const { offset, message, remedy, isTooLarge } = error;
      const line = part.line + (offset < 0 ? -1 : countLines(part.text, 0, offset));
      yield {
        problem: { where: `${file}:${line}`, what: message, remedy, isTooLarge },
        text: part.text,
        line,
      };
    }
  }
}

/** Same as parseParts, for objects and patches that are written for kustomize. @throws RenderError */
export function parseKustomizeParts(text: string, file: string): ParsedPart[] {
  return [...parseParts(text, file, { ...RENDER_LIMITS, keepsKeys: true })];
}

/** Normalises line endings, and removes byte order marks, which concatenated files also have in the middle. */
function plainText(text: string): string {
  const unix = text.includes('\r') ? text.replaceAll(/\r\n?/g, '\n') : text;
  return unix.includes('\ufeff') ? unix.replaceAll(/^\ufeff/gm, '') : unix;
}

interface Part {
  text: string;
  /** Line number in the file where the text starts. */
  line: number;
  /** What follows the `---` before the text, on the same line. */
  behind: string;
}

function splitDocuments(text: string, file: string, limits: Pick<RenderLimits, 'text'>): Part[] {
  if (text.length > limits.text) {
    const what = `the file has ${text.length} characters, which exceeds the maximum of ${limits.text}`;
    throw problem(file, what, 'split it into several Releases');
  }
  const parts: Part[] = [];
  let line = 1;
  let start = 0;
  for (;;) {
    const atSeparator = text.startsWith(SEPARATOR, start);
    let behind = '';
    if (atSeparator) {
      const end = lineEnd(text, start);
      behind = text.slice(start + SEPARATOR.length, end).trim();
      start = Math.min(end + 1, text.length);
      line++;
    }
    const next = nextSeparator(text, start);
    parts.push({ text: ended(text.slice(start, next + 1)), line, behind });
    if (next >= text.length) return parts;
    line += countLines(text, start, next + 1);
    start = next + 1;
  }
}

function ended(text: string): string {
  return text.endsWith('\n') ? text : `${text}\n`;
}

function lineEnd(text: string, start: number): number {
  const end = text.indexOf('\n', start);
  return end < 0 ? text.length : end;
}

/** Returns the offset of the line break before the next separator, or the end of the text. */
function nextSeparator(text: string, start: number): number {
  if (text.startsWith(SEPARATOR, start)) return Math.max(start - 1, 0);
  const next = text.indexOf(`\n${SEPARATOR}`, start);
  return next < 0 ? text.length : next;
}

/** @throws SyntaxProblem, with the offset -1 for the line before the text */
function checkPart({ text, behind }: Part): void {
  if (behind !== '' && !behind.startsWith('#'))
    throw new SyntaxProblem(
      -1,
      `${quote(behind)} follows --- on the same line`,
      'start the document on the next line',
    );
  const forbidden = FORBIDDEN.exec(text);
  if (forbidden === null) return;
  const code = text.charCodeAt(forbidden.index);
  const name =
    code === 0 ? 'a NUL byte' : `the control character U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
  throw new SyntaxProblem(forbidden.index, `${name} is not allowed in YAML`, 'remove it, or use binaryData');
}

function parseDocument(part: Part, limits: DocumentLimits): YamlDocument[] {
  const { text } = part;
  return withLines(
    parseJsonDocument(text, limits.depth) ?? parseFastYaml(text, limits) ?? parseLibraryYaml(text, limits),
    part,
  );
}

function withLines(values: { value: unknown; offset: number }[], { text, line }: Part): YamlDocument[] {
  const documents: YamlDocument[] = [];
  let counted = 0;
  for (const { value, offset } of values) {
    line += countLines(text, counted, offset);
    counted = Math.max(counted, offset);
    if (value !== null) documents.push({ value, line });
  }
  return documents;
}

/** A document that starts with a brace is parsed as JSON, or as a YAML flow map if it is not valid JSON. */
function parseJsonDocument(text: string, maxDepth: number): { value: unknown; offset: number }[] | undefined {
  if (!/^\s*\{/.test(text)) return undefined;
  try {
    return parseJsonStream(text, maxDepth);
  } catch (error) {
    if (!(error instanceof SyntaxProblem)) throw error;
    return undefined;
  }
}
