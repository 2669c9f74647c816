import { FINALIZER } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { type ApiResource, CUSTOM_RESOURCE_DEFINITIONS } from '../../kube/resource.ts';
import { isForbidden, unless, unlessGone } from '../../kube/transport/errors.ts';
import { FORMAT } from '../../api/format.ts';

/** Deletes an object that carries Convoy's finalizer, and removes the finalizer. Not found is fine. */
export async function removeOwn(client: KubeClient, resource: ApiResource, ref: ObjectName): Promise<void> {
  const noFinalizers = { type: 'merge', patch: { metadata: { finalizers: null } } } as const;
  await client.delete(resource, ref, { propagationPolicy: 'Background' }).catch(unlessGone);
  await client.patch(resource, ref, noFinalizers, { fieldManager: FIELD_MANAGER }).catch(unlessGone);
}

/** Adds Convoy's finalizer, so that the object is not deleted before Convoy has cleaned up. @returns the updated object */
export async function holdFinalizer<T extends KubeObject>(
  client: KubeClient,
  resource: ApiResource,
  object: T,
): Promise<T> {
  const finalizers = object.metadata.finalizers ?? [];
  if (finalizers.includes(FINALIZER)) return object;
  return await writeFinalizers(client, resource, object, [...finalizers, FINALIZER]);
}

/** Removes our finalizer. Not found is fine: the watch may lag. */
export async function releaseFinalizer(
  client: KubeClient,
  resource: ApiResource,
  object: KubeObject,
): Promise<void> {
  const finalizers = object.metadata.finalizers ?? [];
  if (!finalizers.includes(FINALIZER)) return;
  const others = finalizers.filter((finalizer) => finalizer !== FINALIZER);
  await writeFinalizers(client, resource, object, others).catch(unlessGone);
}

/** Sends the resourceVersion, so that a concurrent change of the finalizers causes a conflict and is not overwritten. */
async function writeFinalizers<T extends KubeObject>(
  client: KubeClient,
  resource: ApiResource,
  object: T,
  finalizers: string[],
): Promise<T> {
  const { metadata } = object;
  const patch = { metadata: { resourceVersion: metadata.resourceVersion, finalizers } };
  return await client.patch<T>(resource, metadata, { type: 'merge', patch }, { fieldManager: FIELD_MANAGER });
}

/**
 * Writes a status by server-side apply. It sends the resourceVersion that was read, so that a stale leader gets a conflict.
 * Sends no request if the status is unchanged.
 * @returns the updated object; undefined if the status is unchanged
 * @throws ApiError 409 if the object has changed meanwhile: read it again and recompute the status
 */
export async function writeStatus<S extends object, T extends KubeObject & { status?: S }>(
  client: KubeClient,
  resource: ApiResource,
  object: T,
  given: S,
): Promise<T | undefined> {
  const status = { ...given, format: FORMAT };
  if (canonicalJson(object.status ?? {}) === canonicalJson(status)) return undefined;
  const { apiVersion, kind } = object;
  const { name, namespace, uid = '', resourceVersion = '' } = object.metadata;
  const metadata = { name, uid, resourceVersion, ...(namespace === undefined ? {} : { namespace }) };
  const body = { apiVersion, kind, metadata, status };
  const written = await client.apply(resource, body, {
    fieldManager: FIELD_MANAGER,
    force: true,
    subresource: 'status',
    strict: false,
  });
  return written.object as KubeObject as T;
}

/** Whether the CRD of a kind is being deleted. Kubernetes then deletes all its objects, which no user has asked for one by one. */
export async function isTypeEnding(
  client: KubeClient,
  { plural, group }: { plural: string; group: string },
): Promise<boolean> {
  const found = await client
    .list(CUSTOM_RESOURCE_DEFINITIONS, {
      fieldSelector: `metadata.name=${plural}.${group}`,
      metadataOnly: true,
    })
    .catch(unless(isForbidden));
  return (found?.items ?? []).some(({ metadata }) => metadata.deletionTimestamp !== undefined);
}
