import { statSync } from 'node:fs';
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import type { KubeObject } from '../../api/object.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { unlessFileError } from '../../runtime/files/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Invocation } from '../cli/command.ts';

/** The path of what `-f -` reads. */
export const STDIN = 'stdin';

const YAML_FILE = /\.(?:ya?ml|json)$/i;
/** The same limit as for the source of a Release. */
const MAX_BYTES = 64 * 1024 * 1024;
const MAX_FILES = 10_000;
const MAX_DEPTH = 50;
/** Folders that are large and never contain manifests. */
const SKIPPED: ReadonlySet<string> = new Set(['.git', 'node_modules']);

/**
 * Reads the files that `-f` names: a file, a folder with all its subfolders, or `-` for stdin. As with kubectl, links in a folder
 * count if they lead to files.
 * @throws CliProblem with the path that cannot be read
 */
export async function readFiles(
  names: readonly string[],
  stdin: AsyncIterable<Uint8Array>,
): Promise<TextFile[]> {
  const budget = new ReadLimits();
  const files: TextFile[] = [];
  if (names.filter((name) => name === '-').length > 1) {
    throw new CliProblem('-f - can be used only once', {
      why: ['stdin can be read only once'],
      exitCode: 2,
    });
  }
  for (const name of names) {
    if (name === '-') files.push({ path: STDIN, text: await readAll(stdin, budget) });
    else files.push(...(await readPath(name, budget)));
  }
  return files;
}

async function readPath(name: string, budget: ReadLimits): Promise<TextFile[]> {
  try {
    if (!(await stat(name)).isDirectory()) return [await readOne(name, budget)];
    const paths = (await eachFileOnce(await listFolder(name, 0))).sort();
    if (paths.length === 0) throw noManifests(name);
    const files: TextFile[] = [];
    for (const path of paths) files.push(await readOne(path, budget));
    return files;
  } catch (error) {
    if (error instanceof CliProblem) throw error;
    throw new CliProblem(`cannot read ${name}`, {
      why: [error instanceof Error ? error.message : String(error)],
      hints: ['pass a file, a folder, or - for stdin'],
      cause: error,
    });
  }
}

interface Listed {
  path: string;
  isLink: boolean;
}

/** Lists the manifests in a folder and its subfolders. */
async function listFolder(folder: string, depth: number): Promise<Listed[]> {
  if (depth > MAX_DEPTH) throw new CliProblem(`${folder} is nested more than ${MAX_DEPTH} folders deep`);
  const found: Listed[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && !SKIPPED.has(entry.name)) found.push(...(await listFolder(path, depth + 1)));
    else if (YAML_FILE.test(entry.name) && (entry.isFile() || unlessFileError(() => statSync(path).isFile())))
      found.push({ path, isLink: entry.isSymbolicLink() });
  }
  return found;
}

async function eachFileOnce(listed: Listed[]): Promise<string[]> {
  if (!listed.some(({ isLink }) => isLink)) return listed.map(({ path }) => path);
  const paths = new Map<string, string>();
  for (const { path, isLink } of listed) {
    const real = await realpath(path);
    if (!isLink || !paths.has(real)) paths.set(real, path);
  }
  return [...paths.values()];
}

async function readOne(path: string, budget: ReadLimits): Promise<TextFile> {
  const bytes = await readFile(path);
  budget.spend(bytes.length, path);
  return { path, text: manifestText(bytes) };
}

async function readAll(stdin: AsyncIterable<Uint8Array>, budget: ReadLimits): Promise<string> {
  const parts: Uint8Array[] = [];
  for await (const part of stdin) {
    budget.grow(part.length, STDIN);
    parts.push(part);
  }
  return manifestText(Buffer.concat(parts));
}

/** Limits the number and total size of all files. */
export class ReadLimits {
  #bytes = 0;
  #files = 0;

  spend(bytes: number, path: string): void {
    this.#files++;
    if (this.#files > MAX_FILES) throw new CliProblem(`too many files: the limit is ${MAX_FILES}`);
    this.grow(bytes, path);
  }

  grow(bytes: number, path: string): void {
    this.#bytes += bytes;
    if (this.#bytes > MAX_BYTES) {
      throw new CliProblem(`the files are too large: the limit is ${MAX_BYTES / 1024 / 1024} MiB in total`, {
        why: [`the limit was exceeded at ${path}`],
      });
    }
  }
}

export function noManifests(folder: string): CliProblem {
  return new CliProblem(`no manifests in ${folder}`, {
    why: ['the folder contains no .yaml, .yml or .json files'],
    hints: ['pass the folder that contains the manifests, or a single file'],
  });
}

/** The objects in the files that `-f` names. @throws CliProblem, RenderError */
export async function readObjects({ flags, io }: Invocation): Promise<KubeObject[]> {
  return (await readFiles(flags.filenames, io.stdin)).flatMap(objectsOfFile).map(({ object }) => object);
}
