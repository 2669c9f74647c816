import { FIELD_MANAGER } from '../../api/group.ts';
import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { containersOf } from '../../engine/objects/podSpec.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf, type Sendable } from '../object/object.ts';

/**
 * Whether a Pod that runs to its end gets another image. The API server accepts that change, but the kubelet does not start a
 * container that has ended, so the Pod would report the result of the old image.
 * @throws as applyObject
 */
export async function getsNewImage(
  cluster: TargetCluster,
  { object, whole }: Sendable,
  signal: AbortSignal,
): Promise<boolean> {
  if (groupKindOf(object) !== '/Pod' || (textAt(object, '/spec/restartPolicy') ?? 'Always') === 'Always')
    return false;
  const { resource, live } = await liveOf(cluster, object, signal);
  if (live === undefined) return false;
  const present = imagesOf(live);
  const differing = [...imagesOf(object)].filter(
    ([name, image]) => image !== undefined && image !== present.get(name),
  );
  if (differing.length === 0) return false;
  // Admission may have changed the image of the live Pod, such as to that of a mirror, and would do the same for a new one.
  const pod = whole?.object ?? object;
  const other = { ...pod, metadata: { ...pod.metadata, name: '', generateName: 'convoy-' } };
  const admitted = await cluster.client
    .create(resource, other, { fieldManager: FIELD_MANAGER, dryRun: true, signal })
    .catch(unless(isForbidden));
  if (admitted === undefined)
    return differing.some(([name, image]) => !isRewritten(String(image), String(present.get(name))));
  const wanted = imagesOf(admitted);
  return differing.some(([name]) => wanted.get(name) !== present.get(name));
}

/** What admission usually does, for when a quota has no room to ask: it adds a registry, or a digest. */
function isRewritten(wanted: string, live: string): boolean {
  return `/${live}@`.includes(`/${wanted}@`);
}

function imagesOf(pod: KubeObject): Map<unknown, unknown> {
  return new Map(containersOf(pod).map(({ name, image }) => [name, image]));
}
