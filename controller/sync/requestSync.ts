import { SYNC, SYNC_REQUESTED_BY } from '../../api/annotations.ts';
import { FIELD_MANAGER, RESOURCES } from '../../api/group.ts';
import { MAX_ACTOR } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { formatSyncRequest, joinOrReplace, type SyncRequest } from '../../api/syncRequest.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { despiteConflicts } from '../../kube/transport/errors.ts';

/** The Release is being deleted, so it cannot be synced. */
export class ReleaseGoing extends Error {
  override name = 'ReleaseGoing';
}

/**
 * Writes a sync request to the annotations of a Release. It sends the resourceVersion that was read, so that it cannot overwrite a
 * concurrent request. Only the controller may set who made the request; the webhook enforces that.
 * @param asked needs a unique id
 * @returns the pending request, and whether an earlier one was joined
 * @throws ReleaseGoing; ApiError 404 if the Release does not exist
 */
export async function requestSync(
  client: KubeClient,
  at: ObjectName,
  { by, ...asked }: Pick<SyncRequest, 'id' | 'force'> & { by: string },
): Promise<{ request: SyncRequest; joined: boolean }> {
  return await despiteConflicts(async () => {
    const { metadata, status } = await client.get<Release>(RESOURCES.Release, at);
    if (metadata.deletionTimestamp !== undefined)
      throw new ReleaseGoing(`Release ${at.name} in namespace ${at.namespace ?? ''} is being deleted`);
    const handled = (status?.sync?.recent ?? []).map(({ id }) => id);
    const decision = joinOrReplace(metadata.annotations?.[SYNC], handled, asked);
    if ('join' in decision) return { request: decision.join, joined: true };
    const annotations = {
      [SYNC]: formatSyncRequest(decision.write),
      [SYNC_REQUESTED_BY]: by.slice(0, MAX_ACTOR),
    };
    const patch = { metadata: { resourceVersion: metadata.resourceVersion, annotations } };
    await client.patch(RESOURCES.Release, at, { type: 'merge', patch }, { fieldManager: FIELD_MANAGER });
    return { request: decision.write, joined: false };
  });
}
