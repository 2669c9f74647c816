// Where the folder of `import --write` is in its repository, and whether an application reads it.
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import type { Content, Source } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { CliProblem } from '../../../client/base/problem.ts';
import { type Imported, pathOf } from '../../../engine/import/imported.ts';
import { KUSTOMIZATION_NAMES } from '../../../engine/render/kustomization.ts';
import { pathMatcher } from '../../../engine/sets/paths.ts';
import { isSelected } from '../../../engine/source/selection.ts';
import { isA } from '../../offline/diskTree.ts';
import type { Checkouts } from '../checkouts.ts';
import { originOf } from '../findings.ts';
import { foldersAbove } from '../input.ts';

export interface Folder {
  /** As the user has named it. */
  given: string;
  /** Absolute, and without links. */
  at: string;
  /** The checkout that it is in. */
  top: string | undefined;
}

/** A use of a Git repository by an imported Release or set. */
export interface Reader {
  one: Imported;
  /** Undefined if it is fetched in another way, such as an artifact that is made of the checkout. */
  git: Source['git'];
  /** Where its checkout is. */
  root: string;
  content?: Content;
  generator?: { include: string[]; exclude?: string[]; isOfFiles: boolean };
}

export function folderAt(given: string): Folder {
  const at = real(resolve(given));
  return { given, at, top: [...foldersAbove(join(at, 'file'))].find((one) => existsSync(join(one, '.git'))) };
}

/** @param path need not exist */
export function real(path: string): string {
  return existsSync(path) ? realpathSync.native(path) : join(real(dirname(path)), basename(path));
}

/** With slashes. @returns undefined if the path is not below the folder, and empty for the folder itself */
export function below(folder: string, path: string): string | undefined {
  const parts = relative(folder, path).split(sep);
  return parts[0] === '..' ? undefined : parts.join('/');
}

export function readersAmong(all: readonly Imported[], checkouts: Checkouts): Reader[] {
  return all.flatMap((one) =>
    usesOf(one).flatMap(({ source: { git, chart } = {}, ...use }) => {
      const [start = ''] = (use.content?.path ?? use.generator?.include[0] ?? '').split(/[^/]*(?:[*?[{]|<<)/);
      const root =
        chart === undefined ? checkouts.rootOf(one.from, pathOf(start) ?? '.', git?.url) : undefined;
      return root === undefined ? [] : { one, git, root: real(root), ...use };
    }),
  );
}

function usesOf({
  release,
  made,
}: Imported): (Pick<Reader, 'content' | 'generator'> & { source?: Source })[] {
  if (release !== undefined) return [{ source: release.spec.source, content: release.spec.content ?? {} }];
  if (made?.kind !== 'ReleaseSet') return [];
  const { generators, template } = (made as ReleaseSet).spec;
  const { source, content = {} } = template.spec as { source: Source; content?: Content };
  return [
    ...generators.flatMap(({ files, folders }) => {
      const paths = files ?? folders;
      return paths === undefined
        ? []
        : { source: paths.source, generator: { ...paths, isOfFiles: files !== undefined } };
    }),
    { source, content },
  ];
}

/** @param paths of the files, below the folder. @throws CliProblem */
export function refuseRead(folder: Folder, readers: readonly Reader[], paths: readonly string[]): void {
  const reader = readers.find((one) => reads(one, folder.at, paths));
  if (reader === undefined) return;
  throw new CliProblem(`an application reads the folder ${folder.given}, so nothing was written`, {
    why: [
      `${originOf(reader.one)} reads ${reader.generator?.include.join(', ') ?? reader.content?.path ?? 'the whole repository'}`,
      'its tool would apply the Releases before the handover, or the root Release would apply its files',
    ],
    hints: ['name a folder outside of that one, such as --write convoy/production'],
  });
}

function reads({ root, content, generator }: Reader, folder: string, paths: readonly string[]): boolean {
  if (generator !== undefined) {
    const [isIn, isOut] = [pathMatcher(generator.include), pathMatcher(generator.exclude ?? [])];
    const files = paths.flatMap((path) => below(root, join(folder, path)) ?? []);
    return (generator.isOfFiles ? files : files.flatMap(parentsOf)).some(
      (path) => isIn(path) && !isOut(path),
    );
  }
  if (content?.path?.includes('<<') === true) return false;
  const at = real(join(root, content?.path ?? '.'));
  if (below(folder, at) !== undefined) return true;
  const inner = below(at, folder);
  if (inner === undefined) return false;
  if (isA('file', join(at, 'Chart.yaml'))) return /^(?:templates|crds|charts)(?:\/|$)/.test(inner);
  // A kustomization names its files. Without one, all below the path are read.
  const isNaming = (path: string): boolean =>
    KUSTOMIZATION_NAMES.some((name) => isA('file', join(at, path, name)));
  if (content?.type !== 'yaml' && ['.', ...parentsOf(inner)].some(isNaming)) return false;
  return paths.some((path) => isSelected(content ?? {}, `${inner}/${path}`));
}

function parentsOf(path: string): string[] {
  const parent = posix.dirname(path);
  return parent === '.' ? [] : [parent, ...parentsOf(parent)];
}
