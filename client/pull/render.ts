import { ALLOW_EMPTY } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Content, Release, Source } from '../../api/release.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { inlineVariablesOf, renderWithoutCluster } from '../../engine/render/offline.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { isEncrypted, withoutCiphertext } from '../../engine/source/encrypted.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { SourceTree } from '../../source/read/tree.ts';
import { filesRead, type Reads, typeAt } from '../../source/survey/reads.ts';
import { fetchContent } from '../render/fetchContent.ts';
import type { Side } from './checkout.ts';
import { SubmoduleError } from './commit.ts';
import type { Surroundings } from './surroundings.ts';
import { readWithSubmodules } from './submodules.ts';

/** The files that a Release reads from Git; undefined for a source of another kind. */
export interface GitFiles {
  own: SourceFile[] | undefined;
  values: SourceFile[] | undefined;
}

export interface Rendered {
  objects: KubeObject[];
  /** A second render, if a chart has random values. */
  again: KubeObject[] | undefined;
  /** What is not known without a cluster. */
  notes: string[];
}

const read = new WeakMap<Release, Partial<Record<Side, Promise<GitFiles | Error>>>>();

export function asResult(error: unknown): Error {
  if (error instanceof SourceError || error instanceof RenderError) return error;
  throw error;
}

/** Reads them once. @returns the files, or why they cannot be read */
export function gitFilesOf(release: Release, side: Side, around: Surroundings): Promise<GitFiles | Error> {
  const known = read.get(release) ?? {};
  read.set(release, known);
  return (known[side] ??= readGitFiles(release, side, around).catch(asResult));
}

async function readGitFiles({ spec }: Release, side: Side, { checkout }: Surroundings): Promise<GitFiles> {
  const { source, content = {} } = spec;
  const { valuesSource, valuesFiles = [] } = content.helm ?? {};
  const from = async (
    one: Source | undefined,
    use: (tree: SourceTree) => Promise<SourceFile[]>,
  ): Promise<SourceFile[] | undefined> => {
    const commit = await checkout.commitFor(one, side);
    return (
      commit &&
      (await readWithSubmodules({ commit, url: one?.git?.url ?? '' }, { ...content, checkout }, use))
    );
  };
  const [own, values] = await Promise.all([
    from(source, (tree) =>
      ownFiles(tree, { content, valuesFiles: valuesSource === undefined ? valuesFiles : [] }),
    ),
    from(valuesSource, (tree) => filesRead(tree, { valuesFiles })),
  ]);
  return { own, values };
}

async function ownFiles(tree: SourceTree, reads: Reads & { content: Content }): Promise<SourceFile[]> {
  try {
    return await filesRead(tree, reads);
  } catch (error) {
    const { content } = reads;
    const type = content.type === 'auto' ? typeAt(tree, content.path ?? '.') : content.type;
    if (!(error instanceof SourceError) || error instanceof SubmoduleError || type !== 'kustomize')
      throw error;
    // Only the slower steps of a render know what transformers and charts of a kustomization read.
    const { Stage } = await import('../../source/kustomize/stage.ts');
    const { ownPaths } = await Stage.of(tree, { content, bases: [], prepare: (file) => file });
    return await tree.readWithPointers([...ownPaths]);
  }
}

/** Renders without a cluster, and decrypts nothing. @throws SourceError, RenderError */
export async function renderAlone(
  given: Release,
  files: GitFiles,
  { logins }: Surroundings,
): Promise<Rendered> {
  const { runPipeline } = await import('../render/pipeline.ts');
  const { source, content: { decryption, ...content } = {} } = given.spec;
  const { valuesSource: _, ...helm } = content.helm ?? {};
  const [own, values] = [files.own, files.values].map((some) => some && readable(some));
  const fetching = await logins.in({
    source,
    content: values === undefined ? content : { ...content, helm },
  });
  const session = { client: logins.client, kubectlFlags: [] };
  const fetched = await fetchContent(session, { ...given, spec: { ...given.spec, ...fetching } }, own);
  const { spec } = fetched.release;
  const release = {
    ...given,
    spec: { ...spec, content: { ...spec.content, ...(content.helm && { helm: content.helm }) } },
  };
  const parts = { ...fetched.parts, ...(values && { values: { files: values, archives: [] } }) };
  const options = {
    targetNamespace: spec.targetNamespace ?? given.metadata.namespace ?? '',
    allowEmpty: given.metadata.annotations?.[ALLOW_EMPTY] === 'true',
    guessed: new Set<string>(),
  };
  const input = { ...fetched, parts, variables: inlineVariablesOf(release) };
  const { texts, notes, occasion } = await runPipeline(release, input, {});
  const second = 'output' in occasion ? await runPipeline(release, input, {}) : undefined;
  const unknown = Object.entries({ valuesFrom: helm.valuesFrom, variablesFrom: content.variablesFrom });
  return {
    objects: renderWithoutCluster(texts, release, options).objects,
    again: second && renderWithoutCluster(second.texts, release, options).objects,
    notes: [
      ...notes,
      ...unknown.flatMap(([field, value]) =>
        value === undefined ? [] : `${field} is in the cluster, and counts as empty`,
      ),
      ...(decryption === undefined
        ? []
        : ['values that SOPS has encrypted are compared by their ciphertext']),
    ],
  };
}

function readable(files: readonly SourceFile[]): SourceFile[] {
  return Array.from(new Map(files.map((file) => [file.path, file])).values(), (file) =>
    isEncrypted(file.content)
      ? { path: file.path, content: withoutCiphertext(manifestText(file.content)) }
      : file,
  );
}
