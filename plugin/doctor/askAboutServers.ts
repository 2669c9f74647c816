// Asks a pod of the controller, through the API server, whether its Prometheus servers answer.
import type { KubeObject } from '../../api/object.ts';
import { PROMETHEUS_CHECK_PATH, type PrometheusCheckAnswer } from '../../api/prometheusCheck.ts';
import type { Pod } from '../../engine/pods/podStatus.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import { messageOf } from '../../runtime/web/errors.ts';
import { flagValues } from './flags.ts';

const DEFAULT_PORT = 8080;
const TIMEOUT_MS = 10_000;

/** What a controller says about its servers. */
export type ServerReport = PrometheusCheckAnswer | { failure: string };

/** @returns undefined if it has no server, or no pod that runs. @throws KubeError if you may not ask pods */
export async function askAboutServers(
  client: Pick<KubeClient, 'askPod'>,
  { args, pods, namespace }: { args: readonly string[]; pods: readonly Pod[]; namespace: string },
): Promise<ServerReport | undefined> {
  const running = pods.filter(
    ({ metadata, status }) => status?.phase === 'Running' && metadata.deletionTimestamp === undefined,
  );
  // During an upgrade, only the newest pod has the present flags.
  const pod = running.toSorted((a, b) => createdAt(a) - createdAt(b)).at(-1);
  if (pod === undefined || flagValues(args, 'prometheus').length === 0) return undefined;
  const port = Number(flagValues(args, 'listen').at(-1)?.split(':').at(-1) ?? DEFAULT_PORT);
  try {
    const answer = await client.askPod(
      { name: pod.metadata.name, namespace, port, path: PROMETHEUS_CHECK_PATH },
      { signal: new AbortController().signal, timeoutMs: TIMEOUT_MS },
    );
    const { servers } = (answer ?? {}) as Partial<PrometheusCheckAnswer>;
    return Array.isArray(servers) ? { servers } : { failure: 'its answer has no list of servers' };
  } catch (failure) {
    if (isForbidden(failure)) throw failure;
    return { failure: messageOf(failure) };
  }
}

function createdAt({ metadata }: Pick<KubeObject, 'metadata'>): number {
  return Date.parse(metadata.creationTimestamp ?? '') || 0;
}
