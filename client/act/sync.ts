import { hasFailedDeleteHook } from '../../engine/hooks/chartHook.ts';
import { randomUUID } from 'node:crypto';
import { SYNC } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import {
  formatSyncRequest,
  joinOrReplace,
  type SyncRequest,
  type NewSyncRequest,
} from '../../api/syncRequest.ts';
import { despiteConflicts } from '../../kube/transport/errors.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import { rejectDeleted } from './release.ts';

/** A sync request that the controller has not handled yet. */
export interface Asked {
  request: SyncRequest;
  /** An equivalent request was already pending, so no new one was written. */
  joined: boolean;
  /** The Release with the pending request. */
  release: Release;
}

/**
 * Requests a sync. Joins an equivalent pending request, or writes a new one. The write includes the resourceVersion that was
 * read, so that it cannot overwrite a request that another user made in the meantime.
 * @throws CliProblem if the Release does not exist, or is being deleted and has no hook to run again, and the errors of KubeClient
 */
export async function requestSync(
  session: Session,
  name: string,
  { force, rerender }: { force: boolean; rerender?: boolean },
): Promise<Asked> {
  const asked: NewSyncRequest = { id: randomUUID(), force, ...(rerender === true && { rerender }) };
  return await despiteConflicts(async () => {
    const release = await getRelease(session, name);
    if (!hasFailedDeleteHook(release.status?.hooks)) rejectDeleted(release);
    const decision = joinOrReplace(release.metadata.annotations?.[SYNC], handledIds(release), asked);
    if ('join' in decision) return { request: decision.join, joined: true, release };
    return { request: decision.write, joined: false, release: await write(session, release, decision.write) };
  });
}

/** Ids of the requests that the controller has handled. */
export function handledIds({ metadata, status }: Release): string[] {
  const ofDeletion = metadata.deletionTimestamp === undefined ? undefined : status?.hookSync?.request;
  return (status?.sync?.recent ?? []).map(({ id }) => id).concat(ofDeletion ?? []);
}

async function write({ client }: Session, { metadata }: Release, request: SyncRequest): Promise<Release> {
  const { namespace = '', name, resourceVersion } = metadata;
  const annotations = { [SYNC]: formatSyncRequest(request) };
  return await client.patch<Release>(
    RESOURCES.Release,
    { namespace, name },
    { type: 'merge', patch: { metadata: { resourceVersion, annotations } } },
    // A separate field manager: the API server keeps only one timestamp for each, and that of pins and suspensions is shown.
    { fieldManager: 'kubectl-convoy-sync' },
  );
}
