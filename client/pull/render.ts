import type { KubeObject } from '../../api/object.ts';
import type { Content, Release, ReleaseStatus, Source } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { inlineVariablesOf, renderWithoutCluster } from '../../engine/render/offline.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import type { SourceTree } from '../../source/read/tree.ts';
import { filesRead, type Reads, typeAt } from '../../source/survey/reads.ts';
import { fetchContent } from '../render/fetchContent.ts';
import type { Side } from './checkout.ts';
import { SubmoduleError } from './commit.ts';
import { steadyObjects } from './random.ts';
import type { Surroundings } from './surroundings.ts';
import { readWithSubmodules } from './submodules.ts';
import { encryptedAmong, hasNameless, withoutCiphertext } from './ciphertext.ts';
import { mayBeEmpty } from '../../engine/render/empty.ts';

/** The files that a Release reads from Git; undefined for a source of another kind. */
export interface GitFiles {
  own: SourceFile[] | undefined;
  values: SourceFile[] | undefined;
}

export interface Rendered {
  /** Without their random values. */
  objects: KubeObject[];
  /** What is not known without a cluster. */
  notes: string[];
  leftOut: KubeObject[];
}

const read = new WeakMap<Release, Partial<Record<Side, Promise<GitFiles | Error>>>>();

export function asResult(error: unknown): Error {
  if (error instanceof SourceError || error instanceof RenderError) return error;
  throw error;
}

/** Reads them once. @returns the files, or why they cannot be read */
export function gitFilesOf(release: Release, side: Side, around: Surroundings): Promise<GitFiles | Error> {
  const known = read.getOrInsertComputed(release, () => ({}));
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

/** @throws SourceError, RenderError */
export async function ownFiles(tree: SourceTree, reads: Reads & { content: Content }): Promise<SourceFile[]> {
  try {
    return await filesRead(tree, reads);
  } catch (error) {
    const { content } = reads;
    const type = content.type === 'auto' ? typeAt(tree, content.path ?? '.') : content.type;
    if (!(error instanceof SourceError) || error instanceof SubmoduleError || type !== 'kustomize')
      throw error;
    // Only the slower steps of a render know what the plugins of a kustomization read.
    const { Stage } = await import('../../source/kustomize/stage.ts');
    const { ownPaths } = await Stage.of(tree, { content, bases: [], prepare: (file) => file });
    return await tree.readWithPointers([...ownPaths]);
  }
}

/** The status of a Release whose chart is installed. */
const INSTALLED: ReleaseStatus = {
  lastSuccessful: { renderRef: '', revision: '', at: '' },
  chart: { revision: 1, renders: [] },
};

/** Renders without a cluster, and decrypts nothing. @throws SourceError, RenderError */
export async function renderAlone(
  given: Release,
  files: GitFiles,
  { logins, isUpgrade = false }: Pick<Surroundings, 'logins'> & { isUpgrade?: boolean },
): Promise<Rendered> {
  const { runPipeline } = await import('../render/pipeline.ts');
  const { source, content: { decryption, ...content } = {} } = given.spec;
  const { valuesSource: _, ...helm } = content.helm ?? {};
  const [own, values] = [files.own, files.values].map(
    (some) => some && readable(some, decryption !== undefined),
  );
  const fetching = await logins.in({
    source,
    content: values === undefined ? content : { ...content, helm },
  });
  const session = { client: logins.client, kubectlFlags: [] };
  const fetched = await fetchContent(session, { ...given, spec: { ...given.spec, ...fetching } }, own);
  const { spec } = fetched.release;
  const release = withStandIns(
    {
      ...given,
      spec: { ...spec, content: { ...spec.content, ...(content.helm && { helm: content.helm }) } },
      status: isUpgrade ? INSTALLED : {},
    },
    (own ?? []).map((file) => manifestText(file.content)),
  );
  const parts = { ...fetched.parts, ...(values && { values: { files: values, archives: [] } }) };
  const options = {
    targetNamespace: spec.targetNamespace ?? given.metadata.namespace ?? '',
    allowEmpty: mayBeEmpty(given) || hasNameless(encryptedAmong(files.own ?? [])),
    guessed: new Set<string>(),
  };
  const objectsOf = ({ texts }: { texts: TextFile[] }): Omit<Rendered, 'notes'> =>
    renderWithoutCluster(
      texts,
      withStandIns(
        release,
        texts.map(({ text }) => text),
      ),
      options,
    );
  const input = { ...fetched, parts, variables: inlineVariablesOf(release) };
  const first = await runPipeline(release, input, {});
  const second = 'output' in first.occasion ? await runPipeline(release, input, {}) : undefined;
  const { objects: whole, leftOut } = objectsOf(first);
  const objects = second === undefined ? whole : steadyObjects(whole, objectsOf(second).objects);
  const missing = first.missingTypes.filter((type) => !isBuiltInGroup(type.split('/')[0] ?? ''));
  const notes = Object.entries({
    'valuesFrom is in the cluster, and counts as empty': helm.valuesFrom,
    'variablesFrom is in the cluster: its variables stand as unknown-NAME': content.variablesFrom,
    'values that SOPS has encrypted are compared by their ciphertext': decryption,
    'values that differ with each render of the chart are not compared': sameJson(whole, objects)
      ? undefined
      : true,
    [`the chart asks whether the cluster has ${firstLines(missing, 3).join(', ')}, which counts as no`]:
      missing[0],
  });
  return {
    objects,
    leftOut,
    notes: [...first.notes, ...notes.flatMap(([note, cause]) => (cause === undefined ? [] : note))],
  };
}

const WITHOUT_DEFAULT = /\$\{#?(\w+)(?![\w=-]|:[=-])/g;

/** Gives a value to the variables of these texts that only the cluster may have. */
function withStandIns(release: Release, texts: readonly string[]): Release {
  const { content = {} } = release.spec;
  if (content.variablesFrom === undefined) return release;
  const names = texts.flatMap((text) => Array.from(text.matchAll(WITHOUT_DEFAULT), ([, name = '']) => name));
  const standIns = names.map((name) => [name, `unknown-${name.toLowerCase().replaceAll('_', '-')}`] as const);
  const variables = { ...Object.fromEntries(standIns), ...content.variables };
  return { ...release, spec: { ...release.spec, content: { ...content, variables } } };
}

/** A Release that does not decrypt fails as it would on the cluster. */
function readable(files: readonly SourceFile[], decrypts: boolean): SourceFile[] {
  return Array.from(new Map(files.map((file) => [file.path, file])).values(), (file) =>
    decrypts && isEncrypted(file.content)
      ? { path: file.path, content: withoutCiphertext(manifestText(file.content)) }
      : file,
  );
}
