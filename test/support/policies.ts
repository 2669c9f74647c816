import { API_VERSION } from '../../api/group.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import type { ApiAccess } from '../controlplane/apiAccess.ts';

export const policiesPath = (namespace: string) =>
  `/apis/${API_VERSION}/namespaces/${namespace}/releasepolicies`;

export async function createPolicy(
  api: ApiAccess,
  namespace: string,
  name: string,
  spec: ReleasePolicy['spec'],
) {
  await api.must('POST', policiesPath(namespace), {
    apiVersion: API_VERSION,
    kind: 'ReleasePolicy',
    metadata: { name },
    spec,
  });
}

/** A window that is closed from a minute ago until so many seconds from now. */
export function denyFor(seconds: number, name = 'sale') {
  const at = (offset: number) => new Date(Date.now() + offset * 1000).toISOString().replace(/\.\d+Z$/, 'Z');
  return { name, kind: 'Deny' as const, from: at(-60), to: at(seconds) };
}
