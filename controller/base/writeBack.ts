import { type ConvoyKind, FIELD_MANAGER, RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { managedFieldsOf } from '../../engine/drift/mark.ts';
import { omit } from '../../engine/objects/value.ts';
import type { KubeClient } from '../../kube/client.ts';
import { ApiError, isConflict } from '../../kube/transport/errors.ts';
import { writeStatus } from './own.ts';
import type { ApiResource } from '../../kube/resource.ts';

type Stored = KubeObject & { status?: object };

/** Stores a status that was migrated when it was read. If this is cut off, it runs again. @returns the object as it is now */
export async function writeBack<T extends Stored>(
  client: KubeClient,
  kind: ConvoyKind,
  object: T,
): Promise<T> {
  const resource = RESOURCES[kind];
  // The reports of pods have a field manager of their own.
  const status = omit({ report: undefined, ...object.status }, 'report');
  const apply = async (to: T): Promise<T> =>
    await withoutPatchOwners(client, resource, (await writeStatus(client, resource, to, status)) ?? to);
  try {
    return await apply(object);
  } catch (error) {
    if (!(error instanceof ApiError) || isConflict(error)) throw error;
    // The API server cannot apply to an object that does not match its schema, but it can patch it.
    const patch = [
      { op: 'replace', path: '/metadata/resourceVersion', value: object.metadata.resourceVersion },
      { op: 'replace', path: '/status', value: status },
    ];
    const options = { fieldManager: FIELD_MANAGER, subresource: 'status' } as const;
    const patched = await client.patch<T>(resource, object.metadata, { type: 'json', patch }, options);
    return await apply(await withoutPatchOwners(client, resource, patched));
  }
}

/** A later apply only removes the fields that have no other owner. */
async function withoutPatchOwners<T extends Stored>(
  client: KubeClient,
  resource: ApiResource,
  object: T,
): Promise<T> {
  const owners = managedFieldsOf(object);
  const managedFields = owners.filter(
    ({ operation, subresource }) => operation === 'Apply' || subresource !== 'status',
  );
  if (managedFields.length === owners.length) return object;
  const patch = { metadata: { resourceVersion: object.metadata.resourceVersion, managedFields } };
  return await client.patch<T>(resource, object.metadata, { type: 'merge', patch });
}
