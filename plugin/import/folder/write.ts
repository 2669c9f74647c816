// `import --write`: brings a folder in step with the imported applications (docs/guides/import.md, "Write a folder").
import { lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { GROUP } from '../../../api/group.ts';
import type { KubeObject } from '../../../api/object.ts';
import { count } from '../../../api/text.ts';
import { CliProblem } from '../../../client/base/problem.ts';
import { printable } from '../../../client/text/text.ts';
import { WINDOWS_LABEL } from '../../../engine/import/argoWindows.ts';
import type { Imported } from '../../../engine/import/imported.ts';
import { YAML_FILE } from '../../../engine/source/files.ts';
import type { Invocation } from '../../cli/command.ts';
import { Checkouts } from '../checkouts.ts';
import type { Written } from '../handover.ts';
import { foldersAbove } from '../input.ts';
import { textOf } from '../output.ts';
import { type FileState, isMarked, markedText, markOf, pathsOf, stateOf, type WantedFile } from './files.ts';
import { below, type Folder, folderAt, readersAmong, real, refuseRead } from './place.ts';
import { rootOf } from './root.ts';

const ROOT_FILE = 'root.yaml';
const ROOT_TITLE =
  'Applies the files of this folder. If you remove one, its Release or set stays until you confirm that with release prune.';

interface Compared {
  path: string;
  state: FileState;
  wanted: WantedFile | undefined;
}

/** With `--check`, it only reports. @throws CliProblem before anything is written */
export async function writeFolder(
  given: string,
  {
    all,
    checkouts = new Checkouts([]),
    exports,
  }: { all: readonly Imported[]; checkouts?: Checkouts; exports?: { isBehind: boolean } | undefined },
  { flags, io }: Invocation,
): Promise<Written & { isOutOfDate: boolean }> {
  const folder = folderAt(given);
  const made = all.filter((one) => objectOf(one) !== undefined);
  const readers = readersAmong(made, checkouts);
  const root = rootOf(folder, readers, flags.repo);
  const names = pathsOf(made.flatMap((one) => objectOf(one) ?? []));
  const paths = new Map([...made.map((one, index) => [one, names[index] ?? ''] as const), [root, ROOT_FILE]]);
  refuseRead(folder, readers, [...paths.values()]);

  const wanted = new Map<string, WantedFile>([
    [ROOT_FILE, { object: root.release, text: await textOf(root, ROOT_TITLE) }],
  ]);
  for (const [one, path] of paths)
    if (one !== root)
      wanted.set(path, { object: objectOf(one) as KubeObject, text: await textOf(withPlainOrigin(one)) });
  const files = compare(folder, wanted, all);
  const acts = flags.check
    ? []
    : files.filter(
        ({ state }) =>
          state === 'New' ||
          state === 'Outdated' ||
          state === 'Same' ||
          (state === 'Gone' && flags.prune === true),
      );
  for (const file of acts) carryOut(folder, file);

  const lines = files.flatMap(
    (file) => lineOf(file, acts.includes(file))?.replace('FILE', () => join(given, file.path)) ?? [],
  );
  const isOutOfDate =
    exports?.isBehind === true || files.some((file) => OUT_OF_DATE.has(file.state) && !acts.includes(file));
  const summary = `${given} is ${isOutOfDate ? 'out of date' : 'up to date'}: ${count(wanted.size, 'file')}`;
  io.stderr.write([...lines, summary].map((line) => `${printable(line)}\n`).join(''));
  return { folder: given, root, fileOf: (one) => join(given, paths.get(one) ?? ''), isOutOfDate };
}

const objectOf = ({ release, made }: Imported): KubeObject | undefined => release ?? made;

/** Relative to its checkout, so that the current folder makes no difference. */
function withPlainOrigin(one: Imported): Imported {
  const { file } = one.from;
  const top = file === '' ? undefined : [...foldersAbove(join(resolve(file), 'file'))].at(-1);
  const isCheckout =
    top !== undefined && lstatSync(join(top, '.git'), { throwIfNoEntry: false }) !== undefined;
  return {
    ...one,
    from: { ...one.from, file: (isCheckout ? below(real(top), real(resolve(file))) : undefined) ?? '' },
  };
}

function compare(
  folder: Folder,
  wanted: ReadonlyMap<string, WantedFile>,
  all: readonly Imported[],
): Compared[] {
  const found = filesIn(folder, wanted);
  // An application that cannot be imported this time is not gone.
  const failing = all
    .filter((one) => objectOf(one) === undefined)
    .map(({ from: { object } }) => `# From ${object.kind} ${object.metadata.name} `);
  const isLeft = (text: string): boolean => isMarked(text) && !failing.some((start) => text.includes(start));
  const left = [...found].flatMap(([path, text]) => (wanted.has(path) || !isLeft(text) ? [] : path));
  const isReplaced = (path: string, text: string): boolean =>
    (wanted.has(path) || left.includes(path)) &&
    ['Outdated', 'Gone'].includes(stateOf(wanted.get(path), text));
  const staying = [...found].flatMap(([path, text]) =>
    isReplaced(path, text) || path.endsWith('_policy.yaml') ? [] : text,
  );
  // Without its policy, a Release whose file stays as it is would deploy at any time.
  const isInUse = (path: string): boolean => {
    const [, policy] = /([^/]+)_policy\.yaml$/.exec(path) ?? [];
    const label = `${WINDOWS_LABEL}: ${policy ?? ''}`;
    const beside = `namespace: ${dirname(path)}`;
    return policy !== undefined && staying.some((text) => text.includes(label) && text.includes(beside));
  };
  return [...wanted.keys(), ...left.filter((path) => !isInUse(path))].sort().map((path) => ({
    path,
    wanted: wanted.get(path),
    state: stateOf(wanted.get(path), found.get(path)),
  }));
}

/** @throws CliProblem if a write could leave the folder, or if the folder is used for something else */
function filesIn({ at, given }: Folder, wanted: ReadonlyMap<string, WantedFile>): Map<string, string> {
  const refuse = (why: string, hint: string): never => {
    throw new CliProblem(`the folder ${given} cannot be used, so nothing was written`, {
      why: [why],
      hints: [hint],
    });
  };
  const statOf = (path: string): ReturnType<typeof lstatSync> =>
    lstatSync(join(at, path), { throwIfNoEntry: false });
  const targets = [...wanted.keys()];
  for (const path of new Set(['.', ...targets.map(dirname)]))
    if (statOf(path)?.isDirectory() === false)
      refuse(`${join(given, path)} is a link or a file`, 'remove it, or name another folder');
  for (const path of targets)
    if (statOf(path)?.isFile() === false)
      refuse(`${join(given, path)} is a link or a folder`, 'remove it, or name another folder');
  const manifestsIn = (path: string): string[] =>
    readdirSync(join(at, path), { withFileTypes: true }).flatMap((entry) => {
      const inner = path === '' ? entry.name : `${path}/${entry.name}`;
      return entry.isDirectory() ? manifestsIn(inner) : entry.isFile() && YAML_FILE.test(inner) ? inner : [];
    });
  const paths = statOf('.') === undefined ? [] : manifestsIn('');
  const found = new Map(paths.map((path) => [path, readFileSync(join(at, path), 'utf8')]));
  const [other] = [...found].find(([, text]) => !text.includes(GROUP)) ?? [];
  if (other !== undefined && !found.values().some(isMarked))
    refuse(
      `it has ${other}, which an application may read, and which the root Release would apply`,
      'name a new folder',
    );
  return found;
}

/** A file that is the same keeps its bytes, unless its mark is behind. */
function carryOut({ at }: Folder, { path, state, wanted }: Compared): void {
  const file = join(at, path);
  if (wanted === undefined) {
    rmSync(file);
    return;
  }
  const mark = markOf(wanted);
  if (state === 'Same' && readFileSync(file, 'utf8').includes(mark)) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, markedText(wanted));
}

const OUT_OF_DATE: ReadonlySet<FileState> = new Set(['New', 'Outdated', 'Behind', 'Gone', 'GoneAndEdited']);

function lineOf({ state, wanted }: Compared, isDone: boolean): string | undefined {
  const mark = wanted === undefined ? '' : markOf(wanted);
  const lines: Record<FileState, string | undefined> = {
    Same: undefined,
    New: isDone ? 'created FILE' : 'FILE is missing: run this without --check',
    Outdated: isDone ? 'updated FILE' : 'FILE is behind its input: run this without --check',
    Edited: 'kept FILE, which you have edited',
    Behind: `kept FILE, which you have edited, but its input has changed. Delete it, and run this again. Or make that change by hand, and replace its first line with: ${mark}`,
    Unmarked: `kept FILE, which lacks the first line that import writes. To hear when its input changes, add: ${mark}`,
    Gone: isDone ? 'removed FILE' : 'the application of FILE is gone: to remove the file, add --prune',
    GoneAndEdited:
      'the application of FILE is gone, but you have edited the file: delete it, or its first line to keep it',
  };
  return lines[state];
}
