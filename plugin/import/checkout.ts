import { join } from 'node:path';
import type { Release } from '../../api/release.ts';
import type { Finding } from '../../engine/import/fields.ts';
import type { Foreign, Imported, Surroundings } from '../../engine/import/imported.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { textOf } from '../../engine/render/chart.ts';
import { addressOf, missingDependencies } from '../../engine/render/dependencies.ts';
import { KUSTOMIZATION_NAMES } from '../../engine/render/kustomization.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import { safePath } from '../../engine/source/files.ts';
import { Stage } from '../../source/kustomize/stage.ts';
import { entryUrlFor } from '../../source/kustomize/unfetched.ts';
import { NONE_IS_READ, type SourceTree } from '../../source/read/tree.ts';
import { diskTree, isA } from '../offline/diskTree.ts';
import { foldersAbove } from './input.ts';
import { plainFilesIn } from '../../source/read/plain.ts';

/** The checkout above the file of an object, or the current folder, if that has the path. The root alone would be any folder. */
export function checkoutWith({ file }: Foreign, path: string): string | undefined {
  if ((safePath(path) ?? '') === '') return undefined;
  return [...foldersAbove(file || 'stdin'), process.cwd()].find((root) => isA('folder', join(root, path)));
}

function treeWith(from: Foreign, path: string): SourceTree | undefined {
  const root = checkoutWith(from, path);
  return root === undefined ? undefined : diskTree(root);
}

export const typeAt: Surroundings['typeAt'] = (from, path) => {
  const root = checkoutWith(from, path);
  if (root === undefined) return undefined;
  const has = (name: string): boolean => isA('file', join(root, path, name));
  return has('Chart.yaml') ? 'helm' : KUSTOMIZATION_NAMES.some(has) ? 'kustomize' : 'yaml';
};

/** What only the content of a Release tells. */
interface Needs {
  remotes: (string | undefined)[];
  problems: string[];
}

/** Adds `content.remotes`, and what keeps the content from being rendered, if it is at hand. */
export async function withContent(one: Imported): Promise<Imported> {
  const { release } = one;
  const { content = {} } = release?.spec ?? {};
  const { path = '.' } = content;
  const tree = treeWith(one.from, path);
  if (release === undefined || tree === undefined) return one;
  const needs = await NEEDS[contentTypeOf(release.spec)](tree, path, release).catch((error: unknown) => ({
    remotes: [],
    problems: linesOf(error),
  }));
  const remotes = [...new Set(needs.remotes)].flatMap((url) => (url === undefined ? [] : { url }));
  const findings = needs.problems.map((why): Finding => ({ field: 'its content', fate: 'edit', why }));
  return {
    ...one,
    release:
      remotes.length === 0
        ? release
        : { ...release, spec: { ...release.spec, content: { ...content, remotes } } },
    findings: [...one.findings, ...findings],
  };
}

const NEEDS: Readonly<
  Record<'yaml' | 'helm' | 'kustomize', (tree: SourceTree, path: string, release: Release) => Promise<Needs>>
> = {
  yaml: async (tree, path, { spec: { content = {} } }) => {
    const hasJsonnet = tree.below(path, NONE_IS_READ).some((file) => file.endsWith('.jsonnet'));
    if (hasJsonnet)
      return { remotes: [], problems: ['Convoy does not run Jsonnet: render it in your pipeline'] };
    await plainFilesIn(tree, content);
    return { remotes: [], problems: [] };
  },
  helm: async (tree, path) => {
    const files = await tree.read(
      tree.below(path, NONE_IS_READ).filter((file) => /(?:Chart|requirements)\.(?:yaml|lock)$/.test(file)),
    );
    return {
      remotes: missingDependencies(files, path).map((wanted) => addressOf(wanted) && wanted.repository),
      problems: [],
    };
  },
  kustomize: async (tree, _, { spec: { content = {} } }) => {
    const stage = await Stage.of(tree, { content, bases: [], prepare: (file) => file });
    const sealed = (await stage.files()).filter(
      (file) => file.field !== 'configmapgenerator' && file.field !== '' && isEncrypted(file.content),
    );
    const locked = sealed.find(
      (file) => content.decryption === undefined || !textOf(file).includes('AGE ENCRYPTED'),
    );
    const remedy =
      content.decryption === undefined
        ? ': set content.decryption'
        : ', but not for an age key: add one with sops rotate --add-age';
    const problems = problemsOf(stage).filter((text) => !text.includes('spec.content.remotes'));
    return {
      remotes: stage.missing.map(entryUrlFor),
      problems: [...problems, ...(locked ? [`${locked.label} is encrypted with SOPS${remedy}`] : [])],
    };
  },
};

function problemsOf({ problems }: Stage): string[] {
  try {
    problems.throwIfAny();
    return [];
  } catch (error) {
    return linesOf(error);
  }
}

function linesOf(error: unknown): string[] {
  if (!(error instanceof RenderError)) throw error;
  return error.problems.map(({ where, what, remedy }) => `${where}: ${what}: ${remedy}`);
}
