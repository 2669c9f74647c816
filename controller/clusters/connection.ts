import type { Cluster } from '../../api/cluster.ts';
import type { ClusterReason } from '../../api/conditions.ts';
import {
  type ClusterKubeconfig,
  KubeconfigError,
  readKubeconfig,
  refusedKubeconfig,
} from '../../apply/cluster/kubeconfig.ts';
import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { KubeClient } from '../../kube/client.ts';
import { connect } from '../../kube/config/config.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import type { Fence } from '../../kube/lease/term.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { storeKey } from '../../api/object.ts';
import type { ConnectionConfig } from '../../kube/transport/connection.ts';
import { serverVersionOf } from '../../kube/serverVersion.ts';
import { type AllowedNetworks, RefusedAddressError } from '../../runtime/web/allowedNetworks.ts';
import { AnswerShare } from '../../kube/transport/answerShare.ts';
import {
  ApiError,
  ConnectionError,
  CredentialsWithheld,
  isForbidden,
  unless,
  UNTRUSTED,
  WITHHELD,
} from '../../kube/transport/errors.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import type { ReflectorFault } from '../../kube/watch/reflector.ts';
import { versionReflector } from '../../kube/watch/versionWatch.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { HookJobs } from '../observer/hookJobs.ts';
import type { Observer } from '../observer/observer.ts';
import { ServiceAccounts } from '../run/serviceAccounts.ts';
import type { Services } from '../run/services.ts';
import { ObjectBudget } from './objectBudget.ts';

export const USER_AGENT = `convoy/${packageJson.version} (controller)`;

export interface ConnectorOptions {
  /** Where the API servers may be. */
  networks: AllowedNetworks;
  /** See Options.sharedClusterNamespaces. */
  trustedNamespaces: ReadonlySet<string>;
  /** Blocks writes to other clusters, too, when this process is no longer the leader. */
  fence: Fence;
  observe: (target: TargetCluster, onFault: (fault: ReflectorFault) => void) => Observer;
  /** Adds a Release to the work queue. */
  wake: (release: string) => void;
  isNeighbor: NonNullable<TargetCluster['isNeighbor']>;
}

/** Connects to other clusters: creates the transport, discovery and watches of each. */
export class Connector {
  readonly #home: Services;
  readonly #options: ConnectorOptions;
  readonly #onSuspectedOutage: (link: ClusterConnection) => void;
  readonly #budget = new ObjectBudget();
  /** By `#sharerOf`. */
  readonly #shares = new Map<string, AnswerShare>();

  /** @param onSuspectedOutage called at a sign that a cluster is down, or no longer accepts its credentials */
  constructor(
    home: Services,
    options: ConnectorOptions,
    onSuspectedOutage: (link: ClusterConnection) => void,
  ) {
    this.#home = home;
    this.#options = options;
    this.#onSuspectedOutage = onSuspectedOutage;
  }

  /**
   * Connects to a cluster, or reconnects if its kubeconfig has changed, and checks that its API server answers.
   * @param kubeconfig undefined for the cluster that the controller runs in
   */
  async probe(
    link: ClusterConnection,
    cluster: Cluster,
    kubeconfig: ClusterAccess | NotConnected | undefined,
    signal: AbortSignal,
  ): Promise<ProbeResult> {
    if (kubeconfig === undefined) {
      await link.disconnect();
      return await probe({ transport: this.#home.transport, isAnonymous: false, server: '' }, signal);
    }
    if ('reason' in kubeconfig) {
      await link.disconnect();
      return kubeconfig;
    }
    if (link.connection?.text !== kubeconfig.text) {
      await link.disconnect();
      const refusal = await this.#connect(link, kubeconfig, cluster);
      if (refusal !== undefined) return refusal;
    }
    return link.connection === undefined
      ? { reason: 'Unreachable', message: 'the connection was closed' }
      : await probe(link.connection, signal, kubeconfig);
  }

  /** Who gets a share of memory and time. A team must not multiply its share by creating Clusters. */
  #sharerOf({ metadata: { namespace = '', name } }: Cluster): string {
    return this.#options.trustedNamespaces.has(namespace) ? `${namespace}/${name}` : namespace;
  }

  async #connect(
    link: ClusterConnection,
    kubeconfig: ClusterAccess,
    cluster: Cluster,
  ): Promise<NotConnected | undefined> {
    const sharer = this.#sharerOf(cluster);
    try {
      const config = 'config' in kubeconfig ? kubeconfig.config : await readKubeconfig(kubeconfig);
      const connected = connect(config, {
        userAgent: USER_AGENT,
        networks: this.#options.networks,
        share: this.#shares.getOrInsertComputed(sharer, () => new AnswerShare()),
        hooks: {
          answered: (verb, status, ms) => {
            this.#home.metrics.api.answered?.(verb, status, ms);
            if (status === 401) this.#onSuspectedOutage(link);
          },
        },
      });
      const transport = this.#options.fence.around(this.#budget.around(connected, sharer));
      const client = new KubeClient(transport);
      const target = {
        name: storeKey('secret' in kubeconfig ? kubeconfig.secret : cluster),
        client,
        watcher: client,
        discovery: new Discovery(transport),
        isHome: false,
        isNeighbor: this.#options.isNeighbor,
      };
      const onFault = (fault: ReflectorFault): void => {
        this.#home.watchFault(fault);
        if (fault.error instanceof ConnectionError) this.#onSuspectedOutage(link);
      };
      const hookJobs = new HookJobs(client, { wake: this.#options.wake, fault: onFault });
      const accounts = new ServiceAccounts(client, { wake: this.#options.wake, fault: onFault });
      const observer = this.#options.observe(target, onFault);
      link.connection = {
        text: kubeconfig.text,
        server: config.server,
        isAnonymous: (config.token ?? config.certPem ?? config.credentials) === undefined,
        transport,
        services: { ...this.#home, transport, target, observer, hookJobs, accounts },
      };
      return undefined;
    } catch (error) {
      const refused = error instanceof RefusedAddressError ? notAllowed(kubeconfig, error) : error;
      if (refused instanceof KubeconfigError) return { reason: refused.reason, message: refused.message };
      throw error;
    }
  }
}

function notAllowed(
  access: ClusterAccess | undefined,
  { message, isLocal }: RefusedAddressError,
): KubeconfigError {
  const flag = isLocal ? '--allow-loopback-clusters' : '--remote-networks';
  const why = `${message} – the flag ${flag} of the controller can allow it`;
  return access !== undefined && 'secret' in access
    ? refusedKubeconfig(access.secret.metadata.name, why)
    : new KubeconfigError('KubeconfigRefused', `spec.kubeconfig.server: ${why}`);
}

/** The way into a Cluster that has an identity. */
export interface IdentityAccess {
  /** Stays the same after a renewal. */
  text: string;
  config: ConnectionConfig;
  /** Removes the present token from a message. */
  hide: (text: string) => string;
  whyRejected: () => Promise<string>;
}

export type ClusterAccess = ClusterKubeconfig | IdentityAccess;

/** A connection to one cluster, by one kubeconfig. */
export interface Connection {
  /** The kubeconfig that it was made from: if that changes, the controller reconnects. */
  text: string;
  server: string;
  /** It has no token or certificate, which only a proxy in front of the API server can make up for. */
  isAnonymous: boolean;
  transport: Transport;
  /** The services for reconciles of Releases on this cluster. */
  services: Services;
}

/** The state that the controller keeps per Cluster: the last probe, the connection and the watch of the Secret. */
export class ClusterConnection {
  /** Result of the last probe; undefined before the first one. */
  lastProbe: ProbeResult | undefined;
  connection: Connection | undefined;
  /** The Cluster carries our finalizer, so Releases may be applied there. */
  isHeld = false;
  /** The connection that the Releases were last woken for. */
  announced: Connection | undefined;
  #followed: { name: string; stop: AbortController } | undefined;

  /** Watches the Secret with the kubeconfig, or the ServiceAccount of the identity. Its content is not kept in memory. */
  follow(
    client: KubeClient,
    { type, namespace, name }: { type: ApiResource; namespace: string; name: string },
    on: { change: () => void; fault: (fault: ReflectorFault) => void; crowd: () => number },
  ): void {
    if (this.#followed?.name === `${type.kind} ${name}`) return;
    this.#followed?.stop.abort();
    const stop = new AbortController();
    this.#followed = { name: `${type.kind} ${name}`, stop };
    const scope = { namespace, fieldSelector: `metadata.name=${name}` };
    const reflector = versionReflector(client, type, scope, { onFault: on.fault, crowd: on.crowd });
    reflector.onChange(on.change);
    void reflector.run(stop.signal);
  }

  /** Closes the connection. Requests in flight fail. */
  async disconnect(): Promise<void> {
    const { connection } = this;
    this.connection = undefined;
    connection?.services.observer.stop();
    connection?.services.hookJobs.stop();
    connection?.services.accounts.stop();
    await connection?.transport.close();
  }

  async close(): Promise<void> {
    this.#followed?.stop.abort();
    this.#followed = undefined;
    await this.disconnect();
  }
}

/** The API server answered. */
export interface Connected {
  reason: 'Connected';
  /** See `addressOf`. */
  server?: string | undefined;
  serverVersion: string;
  latencyMilliseconds: number;
  /** Set for an identity, whose user depends on the settings of the target. */
  user?: string | undefined;
}

/** Why the cluster is not connected, as reason and message of the condition Ready. */
export interface NotConnected {
  reason: Exclude<ClusterReason, 'Connected'>;
  message: string;
}

export type ProbeResult = Connected | NotConnected;

/** One spelling of the URL of a server, without a login. */
export function addressOf(server: string | undefined): string | undefined {
  const url = URL.parse(server ?? '');
  return url === null ? undefined : (url.origin + url.pathname).replace(/\/+$/, '').slice(0, 2048);
}

/** Short, because the API server answers `/version` from memory. */
const TIMEOUT_MS = 10_000;

/** Requests the version, which shows whether the API server answers and accepts the credentials. */
async function probe(
  { transport, isAnonymous, server }: Pick<Connection, 'transport' | 'isAnonymous' | 'server'>,
  signal: AbortSignal,
  access?: ClusterAccess,
): Promise<ProbeResult> {
  const startedAt = performance.now();
  try {
    const request = { method: 'GET', timeoutMs: TIMEOUT_MS, signal } as const;
    // Everybody may read the version.
    if (isAnonymous) await transport.request({ ...request, path: '/api' });
    const { body } = await transport.request({ ...request, path: '/version' });
    return {
      reason: 'Connected',
      server: addressOf(server),
      serverVersion: serverVersionOf(body),
      latencyMilliseconds: Math.round(performance.now() - startedAt),
      user: access !== undefined && 'config' in access ? await userOf(transport, signal) : undefined,
    };
  } catch (error) {
    signal.throwIfAborted();
    const found = notConnected(error, access, { isAnonymous, server });
    if (access === undefined || 'secret' in access) return found;
    return {
      ...found,
      message: found.reason === 'AccessDenied' ? await access.whyRejected() : access.hide(found.message),
    };
  }
}

async function userOf(transport: Transport, signal: AbortSignal): Promise<string | undefined> {
  const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };
  const path = `/apis/${review.apiVersion}/selfsubjectreviews`;
  const answer = await transport
    .request({ method: 'POST', path, body: review, timeoutMs: TIMEOUT_MS, signal })
    .catch(unless(isForbidden));
  return textAt(answer?.body, '/status/userInfo/username')?.slice(0, 1024);
}

function notConnected(
  error: unknown,
  access: ClusterAccess | undefined,
  { isAnonymous, server }: Pick<Connection, 'isAnonymous' | 'server'>,
): NotConnected {
  if (error instanceof ConnectionError && error.cause instanceof RefusedAddressError) {
    const { reason, message } = notAllowed(access, error.cause);
    return { reason, message };
  }
  if (error instanceof CredentialsWithheld) {
    const message = `${WITHHELD} (${error.serverMessage}) – use an https:// address in its Secret`;
    return { reason: 'AccessDenied', message };
  }
  if (error instanceof ApiError && (error.status === 401 || error.status === 403)) {
    const ofGke = URL.parse(server)?.hostname.endsWith('.gke.goog') === true;
    const remedy = ofGke
      ? 'the DNS endpoint of GKE accepts the token of a ServiceAccount only after `gcloud container clusters update --enable-k8s-tokens-via-dns`; if that is set, renew them in its Secret'
      : 'renew them in its Secret';
    const message = isAnonymous
      ? `the kubeconfig has no token or client certificate (${error.serverMessage}) – add one in its Secret`
      : `the API server rejects the credentials of the kubeconfig (${error.serverMessage}) – ${remedy}`;
    return { reason: 'AccessDenied', message };
  }
  const why = error instanceof Error ? error.message : String(error);
  if (error instanceof ConnectionError && UNTRUSTED.test(error.code)) {
    const message = `the kubeconfig does not trust the API server: ${why} – if the cluster was rebuilt or has a new authority, replace the kubeconfig, as with \`kubectl convoy cluster add --force\``;
    return { reason: 'Unreachable', message };
  }
  const advice = error instanceof ConnectionError ? ' – Convoy retries automatically' : '';
  return { reason: 'Unreachable', message: `the API server does not answer: ${why}${advice}` };
}
