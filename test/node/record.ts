import { writeFile } from 'node:fs/promises';
import { stringify } from 'yaml';
import type { Pod } from '../../engine/pods/podStatus.ts';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';
import { type Recording, recordingPath } from '../kubelet/recordings.ts';

/** Fields that differ on each node and say nothing about health. */
const LEFT_OUT: ReadonlySet<string> = new Set([
  ...['containerID', 'imageID', 'hostIP', 'hostIPs', 'podIP', 'podIPs', 'qosClass', 'observedGeneration'],
  ...['lastProbeTime', 'resources', 'allocatedResources', 'volumeMounts', 'user'],
]);

/** Follows the first pod with the label `app: NAME`, and keeps each status that the kubelet writes, until the last one. */
export async function recordPod(
  api: ApiAccess,
  { namespace, name }: { namespace: string; name: string },
  isLast: (status: NonNullable<Pod['status']>) => boolean,
): Promise<Recording> {
  const statuses: Recording['statuses'] = [];
  let uid: string | undefined;
  const keep = ({ metadata, status }: ApiObject): boolean => {
    uid ??= metadata.uid;
    const text = JSON.stringify(status, (key, value: unknown) => (LEFT_OUT.has(key) ? undefined : value));
    const kept = JSON.parse(text) as NonNullable<Pod['status']>;
    if (metadata.uid !== uid || kept.containerStatuses === undefined) return false;
    if (text !== JSON.stringify(statuses.at(-1)?.status))
      statuses.push({ at: new Date().toISOString(), status: kept });
    return isLast(kept);
  };
  const pod = await api.waitFor(`/api/v1/namespaces/${namespace}/pods`, keep, {
    query: `labelSelector=app%3D${name}`,
  });
  const selector = `fieldSelector=involvedObject.uid%3D${uid ?? ''},type%3DWarning`;
  const { items } = await api.must('GET', `/api/v1/namespaces/${namespace}/events?${selector}`);
  return {
    restartPolicy: (pod['spec'] as { restartPolicy: string }).restartPolicy,
    statuses,
    warnings: (items as Recording['warnings']).map(({ reason, message }) => ({ reason, message })),
  };
}

export async function saveRecording(name: string, recording: Recording): Promise<void> {
  const head = '# What the kubelet wrote. `make test-node RECORD=1` records it again.\n';
  await writeFile(recordingPath(name), head + stringify(recording, { lineWidth: 0, singleQuote: true }));
}
