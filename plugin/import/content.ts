import { posix } from 'node:path';
import { keyOf, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Finding } from '../../engine/import/fields.ts';
import { driftExemptionIn } from '../../engine/import/fluxDrift.ts';
import { keptUnlikeFlux } from '../../engine/import/fluxKept.ts';
import type { Foreign } from '../../engine/import/imported.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { addressOf } from '../../engine/chart/dependencies.ts';
import { helmOverridesIn } from '../../engine/render/argoSettings.ts';
import { isOf } from '../../engine/render/otherTools.ts';
import { toolOf } from '../../engine/import/contained.ts';
import { overrideFilesOf } from '../../engine/import/argoSource.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { Stage } from '../../source/kustomize/stage.ts';
import { entryUrlFor } from '../../source/kustomize/unfetched.ts';
import { NONE_IS_READ, type SourceTree } from '../../source/read/tree.ts';
import { objectsIn } from './input.ts';
import { plainFilesIn } from '../../source/read/plain.ts';
import { missingIn } from '../../source/chart/files.ts';

/** What only the content of a Release tells. */
interface Needs {
  remotes: (string | undefined)[];
  problems: string[];
  /** Its manifests, as they are written. */
  files?: readonly SourceFile[];
  /** What Flux does differently with its objects. */
  findings?: Finding[];
}

/** What the files of a Release tell without a render. */
export interface Surveyed {
  /** The addresses of what it has to fetch. */
  remotes: string[];
  findings: Finding[];
  /** The objects of the other tool, as they are written. */
  contains: ObjectKey[];
}

/** @param release with the type that its folder has */
export async function surveyContent(release: Release, from: Foreign, tree: SourceTree): Promise<Surveyed> {
  const { content = {} } = release.spec;
  const { path = '.' } = content;
  const needs = await NEEDS[contentTypeOf(release.spec)](tree, path, release).catch(
    (error: unknown): Needs => ({ remotes: [], problems: linesOf(error) }),
  );
  const tool = toolOf(from.object);
  const isPlain = tool === 'ArgoCD' && contentTypeOf(release.spec) === 'yaml';
  const unread = isPlain ? (content.overrideFiles ?? overrideFilesOf(from)) : [];
  const overrides = unread.filter((name) => tree.kindOf(posix.join(path, name)) === 'file');
  const problems = [
    ...needs.problems,
    ...overrides.map((name) => `${name} is not read for plain files: write its settings into the Release`),
  ];
  const written = objectsIn((needs.files ?? []).map((file) => ({ path: file.path, text: textOf(file) })));
  return {
    remotes: needs.remotes.filter((url) => url !== undefined),
    findings: [...problems.map((why) => inContent('edit', why)), ...(needs.findings ?? [])],
    contains: written.filter((object) => isOf(tool, object)).map(keyOf),
  };
}

export function inContent(fate: Finding['fate'], why: string): Finding {
  return { field: 'its content', fate, why };
}

const SEVERAL_VALUES =
  'Convoy merges the values of the Application and of its .argocd-source files, of which Argo CD drops some: keep them in one place';

const NEEDS: Readonly<
  Record<'yaml' | 'helm' | 'kustomize', (tree: SourceTree, path: string, release: Release) => Promise<Needs>>
> = {
  yaml: async (tree, path, { spec: { content = {} } }) => {
    const hasJsonnet = tree.below(path, NONE_IS_READ).some((file) => file.endsWith('.jsonnet'));
    if (hasJsonnet)
      return { remotes: [], problems: ['Convoy does not run Jsonnet: render it in your pipeline'] };
    return { remotes: [], problems: [], files: await plainFilesIn(tree, content) };
  },
  helm: async (tree, path, { spec: { content: { overrideFiles = [], helm, leaveOut = [] } = {} } }) => {
    const overrides = await tree.read(overrideFiles.map((name) => posix.join(path, name)));
    const { values } = helmOverridesIn(
      overrides.map((file) => ({ path: file.path, text: textOf(file) })),
      path,
    );
    const files = await tree.read(
      tree
        .below(path, NONE_IS_READ)
        .filter((file) => /(?:Chart|requirements)\.(?:yaml|lock)$|charts\/[^/]+\.tgz$/.test(file)),
    );
    const paths = leaveOut.includes('Flux') ? tree.below(path, NONE_IS_READ) : [];
    const texts = await tree.readWithPointers(
      paths.filter((file) => /(?:templates\/.*|values)\.(?:ya?ml|tpl)$/.test(file)),
    );
    return {
      findings: driftExemptionIn('its content', texts.map(textOf)),
      remotes: (await missingIn({ files, archives: [] }, path)).map(
        (wanted) => addressOf(wanted) && wanted.repository,
      ),
      problems: values.length > (helm?.values === undefined ? 1 : 0) ? [SEVERAL_VALUES] : [],
    };
  },
  kustomize: async (tree, _, release) => {
    const { content = {} } = release.spec;
    const stage = await Stage.of(tree, { content, bases: [], prepare: (file) => file });
    const files = await stage.files();
    const sealed = files.filter(
      (file) => file.field !== 'configmapgenerator' && file.field !== '' && isEncrypted(file.content),
    );
    const locked = content.decryption === undefined ? sealed[0] : undefined;
    const problems = problemsOf(stage).filter((text) => !text.includes('spec.content.remotes'));
    const manifests = files.filter(({ field }) => !field.endsWith('generator'));
    return {
      findings: keptUnlikeFlux(release, [...stage.kustomizations, ...manifests].map(textOf)),
      files: files.filter(({ field }) => field === 'resources'),
      remotes: stage.missing.map(entryUrlFor),
      problems: [
        ...problems,
        ...(locked ? [`${locked.label} is encrypted with SOPS: set content.decryption`] : []),
      ],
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

export function linesOf(error: unknown): string[] {
  if (error instanceof SourceError) return [error.message];
  if (!(error instanceof RenderError)) throw error;
  if (error.problems.length === 0) return [error.message];
  return error.problems.map(({ where, what, remedy }) => `${where}: ${what}: ${remedy}`);
}
