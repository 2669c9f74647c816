import { posix } from 'node:path';
import { RenderError } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import type { Element } from '../../engine/sets/expand.ts';
import { leadsInto, pathMatcher, soughtIn } from '../../engine/sets/paths.ts';
import type { KnownType } from '../../engine/source/contentType.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { type Files, SourceError } from '../../engine/source/fetched.ts';
import { MAX_PATTERNS, withoutBraces } from '../../engine/objects/patterns.ts';
import { withFoldersAbove } from '../../engine/source/paths.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import { type SourceTree, treeOf } from '../read/tree.ts';
import { digestOfReads, type Reads, typeAt } from './reads.ts';

interface Patterns {
  include: readonly string[];
  exclude?: readonly string[];
}

/** A question about the files of a source, as plain data that can be sent to another process. */
export type Question =
  | { type: string }
  | { folders: Patterns }
  | { files: Patterns }
  | { reads: readonly Reads[] };

export interface Elements {
  elements: readonly Element[];
  /** Submodules and broken links that may hold more of them. */
  unread?: readonly string[];
}

/** For `reads`, an empty digest means that it is not known which files are read. */
export type AnswerTo<Q> = Q extends { type: string }
  ? KnownType
  : Q extends { reads: unknown }
    ? string[]
    : Elements;

/** Characters of the files of one generator. */
const MAX_DATA = 8 * 1024 * 1024;

/** @throws SourceError, RenderError */
export async function survey<Q extends Question>(source: Files, question: Q): Promise<AnswerTo<Q>> {
  return await answerTo(await treeOf(source), question);
}

export async function answerTo<Q extends Question>(tree: SourceTree, question: Q): Promise<AnswerTo<Q>> {
  return (await anyAnswerTo(tree, question)) as AnswerTo<Q>;
}

async function anyAnswerTo(tree: SourceTree, question: Question): Promise<AnswerTo<Question>> {
  if ('type' in question) return typeAt(tree, question.type);
  if ('reads' in question) {
    const digests: string[] = [];
    for (const reads of question.reads) digests.push(await digestOfReads(tree, reads).catch(unknownReads));
    return digests;
  }
  const given = 'folders' in question ? question.folders : question.files;
  const [include, exclude] = [given.include.flatMap(choicesOf), given.exclude?.flatMap(choicesOf) ?? []];
  const [isIncluded, isExcluded] = [pathMatcher(include), pathMatcher(exclude)];
  const isWanted = (path: string): boolean => isIncluded(path) && !isExcluded(path);
  const unread: string[] = [];
  // A submodule or a broken link among the elements is an error, not an element less.
  const files = tree.below('.', ({ path, isSubmodule, mayBeFolder }) => {
    if (isExcluded(path)) return false;
    const isNamed = [path, ...(mayBeFolder ? soughtIn(path, include) : [])].some(isWanted);
    if (mayBeFolder && leadsInto(path, include) && !isExcluded(`${path}/**`)) unread.push(path);
    if (!isNamed || isSubmodule !== true) return isNamed;
    throw new SourceError(
      `${path}: a generator cannot read it, since it is a Git submodule – add ${path} to exclude, and give its repository a generator of its own`,
    );
  });
  if ('files' in question) return { elements: await withData(tree, files.filter(isWanted)), unread };
  const folders = new Set(files.flatMap((path) => withFoldersAbove(posix.dirname(path))));
  const wanted = [...folders].filter((path) => !/(?:^|\/)\./.test(path) && isWanted(path));
  return { elements: wanted.sort().map(elementAt), unread };
}

function choicesOf(pattern: string): string[] {
  const all = pattern.includes(',') ? withoutBraces(pattern) : [pattern];
  if (all.length > MAX_PATTERNS)
    throw new SourceError(`${pattern} stands for more than ${MAX_PATTERNS} patterns: split it`);
  return all;
}

/** The Release itself reports what is wrong with its files. */
function unknownReads(error: unknown): string {
  if (error instanceof SourceError || error instanceof RenderError) return '';
  throw error;
}

function elementAt(path: string): Element {
  return { path, name: posix.basename(path), segments: path.split('/') };
}

async function withData(tree: SourceTree, paths: readonly string[]): Promise<Element[]> {
  const files = await tree.read(paths);
  if (files.reduce((sum, { content }) => sum + content.length, 0) > MAX_DATA)
    throw new SourceError(`the files have more than ${MAX_DATA >> 20} MiB: include fewer`);
  return files.flatMap(({ path, content }) => {
    const documents = parseYaml(manifestText(content), path).map(({ value }) => value);
    return (documents.length === 0 ? [{}] : documents).flat().map((data: unknown) => {
      if (!isMap(data))
        throw new SourceError(`${path} is neither a map nor a list of maps: correct it, or exclude it`);
      return { ...elementAt(path), data };
    });
  });
}
