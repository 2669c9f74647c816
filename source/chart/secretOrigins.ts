// Finds out which values of a chart's Secrets no source has (docs/reference/content-helm.md, "Generated values").
import type { KubeObject } from '../../api/object.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { generatedKeysIn, marked } from '../../engine/chart/generated.ts';
import type { Question } from '../../engine/chart/lookups.ts';
import { objectsIn, readable } from '../../engine/chart/output.ts';
import { steadySecretsAmong } from '../../engine/chart/steadySecrets.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { isSecretObject } from '../../engine/source/secretObject.ts';
import { type Again, withAnswers } from './again.ts';
import type { SecretOrigins } from './stepData.ts';
import { template, templateAgain } from './template.ts';
import { certificatesOf } from '../../engine/chart/certificates.ts';

/**
 * Renders an upgrade that finds other values in the Secrets of the output, and an install into an empty cluster. If the chart refuses one
 * of them, it can bring back none of its values.
 */
export async function secretOriginsOf({
  chart,
  state,
  stored,
  signal,
}: Again): Promise<SecretOrigins | { question: Question }> {
  const { namespace } = chart.input;
  const secrets = secretsIn(stored);
  if (secrets.length === 0) return { steadySecrets: [], lookedUp: [], random: [] };
  const answers = withAnswers(state.answers, secrets.map(marked), namespace);
  const revision = Math.max(2, state.revision);
  const upgrade = await template(chart, { ...state, answers, revision }, signal).catch(asEmpty);
  if ('question' in upgrade) return upgrade;
  const fresh = await templateAgain(chart, { ...state, revision: 1, answers: undefined }, signal).catch(
    asEmpty,
  );
  const withPem = objectsIn(stored.filter(({ text }) => /-----BEGIN |LS0tLS1CRUdJTi/.test(text)));
  const isCertificate = certificatesOf(withPem.map(readable));
  return {
    steadySecrets: steadySecretsAmong(secrets, 'texts' in fresh ? secretsIn(fresh.texts) : []),
    ...generatedKeysIn(secrets, secretsIn(upgrade.texts), { namespace, isCertificate }),
  };
}

function secretsIn(texts: readonly TextFile[]): KubeObject[] {
  return objectsIn(texts.filter(({ text }) => text.includes('Secret'))).filter(isSecretObject);
}

function asEmpty(error: unknown): { texts: TextFile[] } {
  if (!(error instanceof ChartRejected)) throw error;
  return { texts: [] };
}
