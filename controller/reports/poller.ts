import { setTimeout as elapse } from 'node:timers/promises';
import pLimit from 'p-limit';
import { Agent } from 'undici';
import type { KubeClient, PodPort } from '../../kube/client.ts';
import { Budget } from '../../runtime/queue/budget.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import type { Transport } from '../../kube/transport/transport.ts';

/** Pods that are queried at the same time. */
const AT_ONCE = 200;
const TIMEOUT_MS = 2_000;
const MAX_BYTES = 64 * 1024;
const MAX_VALUES = 4_096;
/** Requests through the API server of one cluster: 100 a second. */
const PROXIED = { burst: 100, perMinute: 6_000 };
/** Longer than the usual interval, so that connections are used again. */
const KEEP_ALIVE_MS = 15_000;

/** The cluster of pods that are asked through its API server. */
export interface PodsCluster {
  /** Has the rights of the Release. */
  client: KubeClient;
  transport: Transport;
}

/** Where a pod serves its report. */
export interface PodAddress {
  ip: string;
  port: number;
  path: string;
}

/** Asks pods for their reports, directly at their addresses: a Service would answer for another pod. */
export class PodPoller {
  readonly #limit = pLimit(AT_ONCE);
  readonly #proxied = new WeakMap<Transport, Budget>();
  readonly #agent = new Agent({
    connect: { timeout: TIMEOUT_MS },
    headersTimeout: TIMEOUT_MS,
    bodyTimeout: TIMEOUT_MS,
    maxResponseSize: MAX_BYTES,
    keepAliveTimeout: KEEP_ALIVE_MS,
    pipelining: 1,
    connections: 1,
  });

  /** @returns the JSON; undefined if the pod gives none within two seconds */
  async ask(
    { ip, port, path }: PodAddress,
    networks: AllowedNetworks,
    signal: AbortSignal,
  ): Promise<unknown> {
    return await this.#limit(async () => {
      if (signal.aborted) return undefined;
      try {
        const origin = `http://${ip.includes(':') ? `[${ip}]` : ip}:${port}`;
        networks.checkUrl(origin);
        const url = new URL(origin + path);
        const either = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
        const { statusCode, body } = await this.#agent.request({
          origin,
          path: url.pathname + url.search,
          method: 'GET',
          signal: either,
        });
        const text = await body.text();
        return statusCode === 200 ? (JSON.parse(text) as unknown) : undefined;
      } catch {
        // A pod that does not answer is normal while it starts or ends. The report says how many do.
        return undefined;
      }
    });
  }

  /** Asks a pod through the API server of its cluster, for networks in which the controller cannot reach pods. */
  async askThrough({ client, transport }: PodsCluster, pod: PodPort, signal: AbortSignal): Promise<unknown> {
    const budget = this.#proxied.getOrInsertComputed(transport, () => new Budget(PROXIED, 1));
    try {
      while (!budget.take('', performance.now()))
        await elapse(budget.waitMs('', performance.now()), undefined, { signal });
      return await this.#limit(() =>
        client.askPod(pod, { signal, timeoutMs: TIMEOUT_MS, maxValues: MAX_VALUES }),
      );
    } catch {
      return undefined;
    }
  }

  async close(): Promise<void> {
    await this.#agent.destroy();
  }
}
