import type { ObjectKey } from '../../api/object.ts';
import { podGroupsOf } from '../../apply/pods.ts';
import type { PodGroup } from '../../engine/pods/podGroups.ts';
import { ApiError, isNotFound } from '../../kube/transport/errors.ts';
import type { Session } from '../session/session.ts';

/** The pods of a workload, grouped by their problem, or the reason why they cannot be read. */
export type PodsView = readonly PodGroup[] | { unreadable: string };

const LOG_LINES = 10;
/** Large enough for that many long lines: a lower limit would cut off the newest ones. */
const LOG_BYTES = 1024 * 1024;

/**
 * Reads the pods of a workload.
 * @returns undefined if the object has no pods
 */
export async function readPods({ client }: Session, key: ObjectKey): Promise<PodsView | undefined> {
  try {
    return await podGroupsOf(client, key, new Date());
  } catch (error) {
    return isNotFound(error) ? undefined : unreadable(error);
  }
}

/** Reads the last log lines of a container, or with `previous` those of its previous run. */
export async function readLogLines(
  { transport }: Session,
  {
    namespace,
    pod,
    container,
    previous,
  }: { namespace: string; pod: string; container: string; previous: boolean },
): Promise<string[] | { unreadable: string }> {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log`;
  const query = {
    container,
    previous: String(previous),
    tailLines: String(LOG_LINES),
    limitBytes: String(LOG_BYTES),
  };
  try {
    const { body } = await transport.request({ method: 'GET', path, query, accept: '*/*' });
    return typeof body === 'string' ? body.trimEnd().split('\n') : [];
  } catch (error) {
    return unreadable(error);
  }
}

function unreadable(error: unknown): { unreadable: string } {
  if (error instanceof ApiError) return { unreadable: error.serverMessage };
  throw error;
}
