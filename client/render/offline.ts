// Renders content without a cluster, for `render -f`, `waves plan -f`, `lint` and `diff`.
import type { Release } from '../../api/release.ts';
import { inlineVariablesOf, renderWithoutCluster } from '../../engine/render/offline.ts';
import type { RenderedObjects } from '../../engine/render/render.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { type PipelineInput, runPipeline } from './pipeline.ts';

export interface OfflineOptions {
  /**
   * The variables of `variablesFrom` are in the cluster. By default they are empty. With this, each that is named in these files or in the
   * manifests becomes `unknown-NAME`, so that a comparison shows where it is used.
   */
  standInsFor?: readonly SourceFile[];
  /** Gets the secret values that are read. */
  hide?: (values: readonly string[]) => void;
}

export type OfflineRender = Awaited<ReturnType<typeof runPipeline>> & {
  /** The objects of the texts. A caller that has further texts gives them all to renderWithoutCluster instead. @throws RenderError */
  objects: (options: { targetNamespace: string; allowEmpty: boolean }) => RenderedObjects;
};

/** Makes the manifests of a Release as a sync would, but looks nothing up. @throws RenderError, SourceError */
export async function renderContentOffline(
  given: Release,
  input: Omit<PipelineInput, 'variables'>,
  { standInsFor, ...context }: OfflineOptions,
): Promise<OfflineRender> {
  const filled = (release: Release, texts: readonly string[]): Release =>
    standInsFor === undefined ? release : withStandIns(release, texts);
  const release = filled(given, standInsFor?.map((file) => manifestText(file.content)) ?? []);
  const variables = release.spec.content?.variables && inlineVariablesOf(release);
  const made = await runPipeline(release, { ...input, variables }, context);
  const { texts } = made;
  return {
    ...made,
    objects: (options) =>
      renderWithoutCluster(
        texts,
        filled(
          release,
          texts.map(({ text }) => text),
        ),
        { ...options, guessed: new Set() },
      ),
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
