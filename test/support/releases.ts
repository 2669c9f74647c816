import { API_VERSION } from '../../api/group.ts';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { detailsIn } from '../../engine/summary/listedState.ts';
import type { ApiAccess } from '../controlplane/apiAccess.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';

export function releasesPath(namespace: string): string {
  return `/apis/${API_VERSION}/namespaces/${namespace}/releases`;
}

export interface ReleaseInput {
  namespace: string;
  name: string;
  spec: ReleaseSpec;
  annotations?: Record<string, string>;
  /** Leaves `stableFor` at its default. Otherwise it is 0s, or each workload without a probe would cost ten seconds. */
  soaks?: boolean;
}

/** Creates a Release like a user. */
export async function createRelease(
  api: ApiAccess,
  { namespace, name, spec, annotations, soaks = false }: ReleaseInput,
): Promise<Release> {
  const metadata = { name, namespace, ...(annotations === undefined ? {} : { annotations }) };
  return (await api.must('POST', releasesPath(namespace), {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata,
    spec: soaks ? spec : { ...spec, healthAssessment: { stableFor: '0s', ...spec.healthAssessment } },
  })) as unknown as Release;
}

/** Merge-patches a Release's spec or metadata. */
export async function patchRelease(
  api: ApiAccess,
  { namespace, name }: { namespace: string; name: string },
  patch: object,
): Promise<Release> {
  return (await api.must('PATCH', `${releasesPath(namespace)}/${name}`, patch)) as unknown as Release;
}

export type ReadyReason = string;

/** Waits until Ready has this reason for the current generation, by a watch. */
export async function waitForReady(
  api: ApiAccess,
  { namespace, name }: { namespace: string; name: string },
  reason: ReadyReason,
  timeoutMs = WAIT_LIMIT_MS,
): Promise<Release> {
  const found = await api.waitForNamed(
    releasesPath(namespace),
    name,
    (object) => {
      const release = object as unknown as Release;
      const ready = conditionOf(release.status?.conditions, 'Ready');
      return ready?.reason === reason && ready.observedGeneration === release.metadata.generation;
    },
    timeoutMs,
  );
  return found as unknown as Release;
}

/** Whether the current generation is wholly applied, and nothing but its health can keep it from being ready. */
export function isApplied({ metadata, status }: Release): boolean {
  const [ready, applied] = (['Ready', 'Applied'] as const).map((type) =>
    conditionOf(status?.conditions, type),
  );
  return (
    [ready, applied].every((one) => one?.observedGeneration === metadata.generation) &&
    applied?.status === 'True' &&
    status?.attempt === undefined &&
    ['Applied', 'Progressing', 'Degraded', 'AssessmentUnknown'].includes(ready?.reason ?? '')
  );
}

/** The message of a Release's Ready condition, without the sentence at its beginning. */
export function readyMessage(release: Release): string {
  return detailsIn(conditionOf(release.status?.conditions, 'Ready')?.message ?? '');
}

/** A ConfigMap as YAML. */
export function configMapYaml(name: string, data: Record<string, string> = { key: 'value' }): string {
  const lines = Object.entries(data).map(([key, value]) => `  ${key}: ${JSON.stringify(value)}`);
  return ['apiVersion: v1', 'kind: ConfigMap', `metadata: {name: ${name}}`, 'data:', ...lines, ''].join('\n');
}
