import type { ObjectKey } from '../../api/object.ts';
import { podGroupsOf } from '../../apply/live/pods.ts';
import type { PodGroup } from '../../engine/pods/podGroups.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import { orUnreadable } from '../session/inventory.ts';
import type { Session } from '../session/session.ts';

/** The pods of a workload, grouped by their problem, or the reason why they cannot be read. */
export type PodsView = readonly PodGroup[] | { unreadable: string };

type LogPlace = Record<'namespace' | 'pod' | 'container', string> & { previous: boolean };

const LOG_LINES = 10;
/** Large enough for that many long lines: a lower limit would cut off the newest ones. */
const LOG_BYTES = 1024 * 1024;

/**
 * Reads the pods of a workload.
 * @returns undefined if the object has no pods
 */
export async function readPods({ client }: Session, key: ObjectKey): Promise<PodsView | undefined> {
  return await orUnreadable(() => podGroupsOf(client, key, new Date()).catch(unlessGone));
}

/** Reads the last log lines of a container, or with `previous` those of its previous run. */
export async function readLogLines(
  { transport }: Session,
  { namespace, pod, container, previous }: LogPlace,
): Promise<string[] | { unreadable: string }> {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log`;
  const query = {
    container,
    previous: String(previous),
    tailLines: String(LOG_LINES),
    limitBytes: String(LOG_BYTES),
  };
  return await orUnreadable(async () => {
    const { body } = await transport.request({ method: 'GET', path, query, accept: '*/*' });
    return typeof body === 'string' ? body.trimEnd().split('\n') : [];
  });
}
