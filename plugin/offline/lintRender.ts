import type { KubeObject } from '../../api/object.ts';
import { Secrecy } from '../../client/compare/secrecy.ts';
import { isAboutOwnKeys } from '../../client/render/ownKeys.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { RenderError, unlessInvalid } from '../../engine/objects/errors.ts';
import type { SourceObject } from '../../engine/objects/kubeObject.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { mayBeEmpty } from '../../engine/render/empty.ts';
import { renderWithoutCluster } from '../../engine/render/offline.ts';
import { toObjects } from '../../engine/render/toObjects.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import { withoutDecrypted } from './decrypted.ts';
import type { LintFinding, LintPart } from './findings.ts';
import type { LintSource } from './lintInput.ts';
import { manifestsOfLocal } from './manifests.ts';

/** Renders a chart or a kustomization. A failure becomes a finding, so that the other ones are still checked. */
export async function renderForLint(
  { folder, release, local }: LintSource,
  namespace: string,
): Promise<LintPart> {
  const where = release === undefined ? folder : `${folder} for Release ${release.metadata.name}`;
  const finding = (severity: LintFinding['severity'], message: string): LintFinding => ({
    severity,
    where,
    object: undefined,
    message,
  });
  try {
    if (local instanceof Error) throw local;
    // Plain files are checked one by one.
    if (local.contents.length === 0) return { files: 0, objects: [], findings: [] };
    const manifests = await manifestsOfLocal({ ...local, texts: [] }, release?.spec);
    const targetNamespace = release?.spec.targetNamespace ?? release?.metadata.namespace ?? namespace;
    // Default values may switch all objects off.
    const allowEmpty = release === undefined || mayBeEmpty(release);
    const options = { targetNamespace, allowEmpty, guessed: new Set<string>() };
    const { result, blind } = await withoutDecrypted(manifests, (texts) =>
      Promise.resolve().then(() => renderWithoutCluster(texts, release, options)),
    );
    const secrecy = new Secrecy({ secrets: manifests.secrets, blind });
    return {
      files: manifests.texts.length,
      objects: withOrigins(result.objects, manifests.texts, where),
      findings: [...result.warnings, ...manifests.notes].map((message) => finding('warning', message)),
      say: (text) => secrecy.say(text),
    };
  } catch (error) {
    if (!(error instanceof RenderError || error instanceof SourceError)) throw error;
    const { valuesFrom, valuesSource } = release?.spec.content?.helm ?? {};
    const lacksValues = error instanceof ChartRejected && (valuesFrom ?? valuesSource) !== undefined;
    const messages = error instanceof ChartRejected ? [error.message] : error.message.split('\n');
    const findings = messages.map((message) =>
      lacksValues || isAboutOwnKeys(message)
        ? finding('warning', `it cannot be checked offline without all its values: ${message}`)
        : finding('error', message),
    );
    return { files: 0, objects: [], findings };
  }
}

/** Names the template of each object, without a line: that would be one of the output. */
function withOrigins(
  objects: readonly KubeObject[],
  texts: readonly TextFile[],
  where: string,
): SourceObject[] {
  const idOf = ({ kind, metadata }: KubeObject): string => `${kind}/${metadata.name}`;
  const templates = new Map<string, string>();
  for (const { path, text } of texts.filter(({ madeBy }) => madeBy === 'helm'))
    for (const { object } of unlessInvalid(() =>
      toObjects(parseYaml(text, path, { ...RENDER_LIMITS, isLenient: true }), path),
    ) ?? [])
      templates.set(idOf(object), `${where}: ${path}`);
  return objects.map((object) => ({
    object,
    where: templates.get(idOf(object)) ?? where,
    madeBy: texts[0]?.madeBy,
  }));
}
