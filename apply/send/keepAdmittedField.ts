import { FIELD_MANAGER } from '../../api/group.ts';
import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { parseJson } from '../../engine/yaml/json.ts';
import { ApiError, isForbidden, isRetryable, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf, type Sendable } from '../object/object.ts';

/** The immutable field of `spec` that policies change when an object is created. */
const SET_AT_CREATION: ReadonlyMap<string, string> = new Map([
  ['batch/Job', 'template'],
  ['/PersistentVolumeClaim', 'storageClassName'],
  ['apps/StatefulSet', 'volumeClaimTemplates'],
]);

/**
 * The manifest with the live value of that field, if a dry run shows that a new object would get the same. Then admission has made the
 * difference, and not the source.
 * @throws as applyObject
 */
export async function asAdmitted(
  cluster: TargetCluster,
  sendable: Sendable,
  signal: AbortSignal,
): Promise<Sendable | undefined> {
  const { object, body, whole = sendable } = sendable;
  const field = SET_AT_CREATION.get(groupKindOf(object)) ?? '';
  const valueIn = (one: KubeObject): unknown => valueAt(one, `/spec/${field}`);
  if (field === '' || valueIn(object) === undefined) return undefined;
  const { resource, live } = (await liveOf(cluster, object, signal).catch(unless(isForbidden))) ?? {};
  if (resource === undefined || live === undefined || sameJson(valueIn(live), valueIn(object)))
    return undefined;
  const { name, uid = '' } = live.metadata;
  const metadata = { ...whole.object.metadata, name: '', generateName: `${name}-` };
  const twin = await cluster.client
    .create(resource, { ...whole.object, metadata }, { fieldManager: FIELD_MANAGER, dryRun: true, signal })
    .catch(unless(isForbidden, (error) => error instanceof ApiError && !isRetryable(error)));
  if (twin?.metadata.uid === undefined) return undefined;
  // Kubernetes writes both into the template of a Job.
  const text = JSON.stringify(twin).replaceAll(twin.metadata.name, name).replaceAll(twin.metadata.uid, uid);
  if (!sameJson(valueIn(JSON.parse(text) as KubeObject), valueIn(live))) return undefined;
  const manifest = parseJson(body) as KubeObject & { spec: object };
  const admitted = canonicalJson({ ...manifest, spec: { ...manifest.spec, [field]: valueIn(live) } });
  return { ...sendable, object: JSON.parse(admitted) as KubeObject, body: admitted };
}
