import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ReleaseSpec } from '../../api/release.ts';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';

const HEALTHY = {
  generation: 7,
  ready: true,
  state: 'serving',
  ring_members: 3,
  bootstrap_inflight_peers: 0,
  outbox_messages: 0,
  memory_pressure_state: 0,
  fd_timeout_count: 0,
  peer_connection_failure_count: 0,
};

/** What the pods of a member report in a version, besides what a healthy one does. */
export type Behaviour = (version: string, member: string) => Record<string, unknown>;

let addresses = 0;

/** The pods of the members of a Fleet: they run on the control plane, and one server answers for all of them. */
export class ReportingMembers {
  behaviour: Behaviour = () => ({});
  /** What a healthy pod answers. */
  report: Record<string, unknown> = HEALTHY;
  /** What its metrics say, in the format of Prometheus. */
  metrics: (version: string, member: string) => string = () => '';
  readonly #server: Server;
  /** The pod at each address: its member and version. */
  readonly #pods = new Map<string, { member: string; version: string }>();
  readonly #end = new AbortController();

  private constructor() {
    this.#server = createServer(({ socket, url }, response) => {
      const pod = this.#pods.get(socket.localAddress ?? '');
      if (url === '/metrics') response.end(this.#allMetrics());
      else if (pod === undefined) response.writeHead(503).end();
      else response.end(JSON.stringify({ ...this.report, ...this.behaviour(pod.version, pod.member) }));
    });
  }

  static async start(api: ApiAccess, namespace: string): Promise<ReportingMembers> {
    const members = new ReportingMembers();
    members.#server.listen(0, '0.0.0.0');
    await once(members.#server, 'listening');
    void api.follow(`/api/v1/namespaces/${namespace}/pods`, (pod) => members.#see(pod), members.#end.signal);
    return members;
  }

  /** For the pod of one member. */
  nextAddress(): string {
    addresses += 1;
    return `127.${210 + (process.pid % 40)}.${addresses >> 8}.${addresses & 255}`;
  }

  /** The spec of a member. Its only pod runs the version that the Fleet writes. */
  spec(member: string, version: string, ip = this.nextAddress()): ReleaseSpec {
    const { port } = this.#server.address() as AddressInfo;
    const labels = { member };
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: member },
      spec: {
        replicas: 1,
        strategy: { type: 'Recreate' },
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { 'convoy.kumodo.io/test-pod-ip': ip } },
          spec: { containers: [{ name: 'kura', image: 'registry.example/kura:${version}' }] },
        },
      },
    };
    return {
      source: { inline: JSON.stringify(deployment) },
      content: { variables: { version } },
      healthAssessment: {
        stableFor: '0s',
        report: { podSelector: { matchLabels: labels }, port, interval: '1s' },
      },
    };
  }

  /** Where the metrics of all pods are, `host:port`. */
  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  #allMetrics(): string {
    return [...this.#pods.values()]
      .map(({ version, member }) => `${this.metrics(version, member)}\n`)
      .join('');
  }

  close(): void {
    this.#end.abort();
    this.#server.closeAllConnections();
    this.#server.close();
  }

  #see({ metadata, spec, status }: ApiObject): void {
    const { podIP } = (status ?? {}) as { podIP?: string };
    const [container] = (spec as { containers: { image: string }[] }).containers;
    const { member = '' } = (metadata['labels'] ?? {}) as Record<string, string>;
    if (podIP !== undefined && metadata['deletionTimestamp'] === undefined)
      this.#pods.set(podIP, { member, version: container?.image.split(':').at(-1) ?? '' });
  }
}
