// Renders a Release as one commit has it, so that `diff` can compare two commits without a cluster and without keys.
import type { KubeObject } from '../../api/object.ts';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { fetchContent } from '../render/fetchContent.ts';
import { steadyObjects } from './random.ts';
import type { PullContext } from './context.ts';
import { encryptedAmong, hasNameless, withoutCiphertext } from './ciphertext.ts';
import { mayBeEmpty } from '../../engine/render/empty.ts';
import type { GitFiles } from './gitFiles.ts';
import type { OfflineRender } from '../render/offline.ts';
import type { PipelineInput } from '../render/pipeline.ts';

export interface Rendered {
  /** Without their random values. */
  objects: KubeObject[];
  /** What is not known without a cluster. */
  notes: string[];
  /** What `spec.content.leaveOut` has removed. */
  leftOut: KubeObject[];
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
  { logins, isUpgrade = false }: Pick<PullContext, 'logins'> & { isUpgrade?: boolean },
): Promise<Rendered> {
  const { renderContentOffline } = await import('../render/offline.ts');
  const { spec, input, own } = await fetchRest(given, files, logins);
  const release = { ...given, spec, status: isUpgrade ? INSTALLED : {} };
  const options = {
    targetNamespace: spec.targetNamespace ?? given.metadata.namespace ?? '',
    allowEmpty: mayBeEmpty(given) || hasNameless(encryptedAmong(files.own ?? [])),
  };
  const render = (): Promise<OfflineRender> => renderContentOffline(release, input, { standInsFor: own });
  const first = await render();
  // Only a chart has an `output`, and only a chart can have random values. A second render shows which they are.
  const second = first.render?.output === undefined ? undefined : await render();
  const { objects: whole, leftOut } = first.objects(options);
  const objects = second === undefined ? whole : steadyObjects(whole, second.objects(options).objects);
  const hasRandomValues = !sameJson(whole, objects);
  return { objects, leftOut, notes: [...first.notes, ...notesOnUnknown(given, first, hasRandomValues)] };
}

/** Fetches what is not in the commit, such as a chart from a registry, with the user's logins. */
async function fetchRest(
  given: Release,
  files: GitFiles,
  logins: PullContext['logins'],
): Promise<{ spec: Release['spec']; input: Omit<PipelineInput, 'variables'>; own: SourceFile[] }> {
  const { source, content: { decryption, ...content } = {} } = given.spec;
  const { valuesSource: _, ...helm } = content.helm ?? {};
  const [own, values] = [files.own, files.values].map(
    (some) => some && readable(some, decryption !== undefined),
  );
  // If the commit has the values, `valuesSource` is left out of the fetch. The render gets it back below.
  const fetching = await logins.in({
    source,
    content: values === undefined ? content : { ...content, helm },
  });
  const { session } = logins;
  const fetched = await fetchContent(session, { ...given, spec: { ...given.spec, ...fetching } }, own);
  const { spec } = fetched.release;
  return {
    spec: { ...spec, content: { ...spec.content, ...(content.helm && { helm: content.helm }) } },
    input: {
      ...fetched,
      parts: { ...fetched.parts, ...(values && { values: { files: values, archives: [] } }) },
    },
    own: own ?? [],
  };
}

/** Says what only the cluster knows, and what stands in for it. */
function notesOnUnknown(
  { spec: { content = {} } }: Release,
  made: OfflineRender,
  hasRandomValues: boolean,
): string[] {
  const missing = made.missingTypes.filter((type) => !isBuiltInGroup(type.split('/')[0] ?? ''));
  const notes: [applies: boolean, note: string][] = [
    [content.helm?.valuesFrom !== undefined, 'valuesFrom is in the cluster, and counts as empty'],
    [
      content.variablesFrom !== undefined,
      'variablesFrom is in the cluster: its variables stand as unknown-NAME',
    ],
    [content.decryption !== undefined, 'values that SOPS has encrypted are compared by their ciphertext'],
    [hasRandomValues, 'values that differ with each render of the chart are not compared'],
    [
      missing.length > 0,
      `the chart asks whether the cluster has ${firstLines(missing, 3).join(', ')}, which counts as no`,
    ],
  ];
  return notes.flatMap(([applies, note]) => (applies ? note : []));
}

/** Puts stand-ins in place of encrypted values. A Release that does not decrypt fails as it would on the cluster. */
function readable(files: readonly SourceFile[], decrypts: boolean): SourceFile[] {
  return Array.from(new Map(files.map((file) => [file.path, file])).values(), (file) =>
    decrypts && isEncrypted(file.content)
      ? { path: file.path, content: withoutCiphertext(manifestText(file.content)) }
      : file,
  );
}
