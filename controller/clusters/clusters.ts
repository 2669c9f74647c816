import { isDeepStrictEqual } from 'node:util';
import { admits, clusterKey, clusterName, isHomeCluster, usesSharedCluster } from '../../api/clusterRef.ts';
import { type Cluster, CONTACT_EVERY_MS } from '../../api/cluster.ts';
import { UNEXPECTED_ERROR } from '../../api/conditions.ts';
import { RESOURCES } from '../../api/group.ts';
import { DEFAULTS } from '../../api/limits.ts';
import { clusterOf } from '../../engine/waves/clusterWave.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { type ControllerShard, holdsCluster } from '../../engine/shards/shard.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { adviceOnRights } from '../../kube/refusal.ts';
import { SECRETS, SERVICE_ACCOUNTS } from '../../kube/resource.ts';
import { isForbidden, isNotFound } from '../../kube/transport/errors.ts';
import { reflectorOf, type Reflector } from '../../kube/watch/reflector.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import { ReconcileLoop, type Reconciler, type ReportError, type Requeue } from '../base/loop.ts';
import { writeStatus } from '../base/own.ts';
import { actingFor } from '../run/actingFor.ts';
import { HOME, type Services } from '../run/services.ts';
import { clusterStatus, holdCluster, releaseCluster, releaseFormerSecret } from './cluster.ts';
import { findKubeconfig, KubeconfigError } from '../../apply/cluster/kubeconfig.ts';
import {
  addressOf,
  type ClusterAccess,
  ClusterConnection,
  Connector,
  type ConnectorOptions,
  type ProbeResult,
  type NotConnected,
} from './connection.ts';
import { Uses } from '../base/uses.ts';
import { labelValue, type Owner } from '../../api/ownership.ts';

/** Back-off between probes of a cluster that does not answer. Short, so that its Releases resume soon after it is back. */
const BACKOFF = { baseMs: 1_000, maxMs: 30_000 };
/** Clusters that are probed in parallel. Many, since one that does not answer blocks a worker for ten seconds. */
const CONCURRENCY = 16;

/**
 * The clusters that Releases are applied to. Each Cluster with a kubeconfig has its own connection, discovery and watches. A
 * cluster that cannot be reached is reported in the status of its Cluster and does not affect the others. A reachable cluster is
 * probed every five minutes, and at once if one of its watches loses the connection, or its credentials are rejected.
 */
export class Clusters {
  readonly #home: Services;
  readonly #connector: Connector;
  readonly #defaultServiceAccount: string | undefined;
  readonly #wakeRelease: (release: string) => void;
  readonly #clusters: Reflector<Cluster>;
  readonly #shard: ControllerShard;
  readonly #users = new Uses();
  readonly #links = new Map<string, ClusterConnection>();
  readonly #loop: ReconcileLoop<Cluster>;

  constructor(
    home: Services,
    options: Omit<ConnectorOptions, 'isNeighbor'> & {
      defaultServiceAccount: string | undefined;
      shard: ControllerShard;
    },
  ) {
    this.#home = home;
    this.#defaultServiceAccount = options.defaultServiceAccount;
    this.#wakeRelease = options.wake;
    this.#shard = options.shard;
    this.#loop = new ReconcileLoop('Cluster', home, { backoff: BACKOFF });
    this.#connector = new Connector(
      home,
      { ...options, isNeighbor: (release, owner) => this.#isNeighbor(release, owner) },
      (link) => this.#probeNow(link),
    );
    this.#clusters = reflectorOf<Cluster>(home.home.client, RESOURCES.Cluster, {
      onFault: (fault) => {
        home.watchFault(fault);
        if (this.#clusters.hasSynced) return;
        for (const release of this.#users.releases()) this.#wakeRelease(release);
      },
    });
    const changed = (cluster: Cluster): void => this.#loop.add(storeKey(cluster));
    this.#clusters.addHandler({
      onAdd: changed,
      onUpdate: (cluster, before) => {
        if (concerns(cluster, before)) changed(cluster);
        const isOtherList = !isDeepStrictEqual(cluster.spec?.namespaces, before.spec?.namespaces);
        if (isOtherList) this.#stopServing(cluster);
        if (isOtherList || cluster.spec?.paused !== before.spec?.paused) this.#wake(storeKey(cluster));
      },
      onDelete: changed,
    });
  }

  async run(signal: AbortSignal): Promise<void> {
    const watching = this.#clusters.run(signal);
    // No event of a Cluster wakes the Releases whose Cluster does not exist.
    void this.#clusters.synced.then(
      () => {
        for (const release of this.#users.releases()) this.#wakeRelease(release);
      },
      // The signal has aborted before the first list was complete.
      () => undefined,
    );
    const reconciler: Reconciler<Cluster> = {
      concurrency: CONCURRENCY,
      find: (key) => (holdsCluster(this.#shard, key) ? this.#clusters.get(key) : undefined),
      forget: (key) => this.#drop(key),
      reconcile: async (cluster, turn) => requeueOf(await this.#reconcile(cluster, turn.signal)),
      failed: (cluster, error, report) => this.#failed(cluster, error, report),
    };
    await this.#loop.run(reconciler, signal);
    await watching;
    await Promise.all([...this.#links.values()].map((link) => link.close()));
  }

  /**
   * Records which Cluster a Release is on. Includes Releases of other shards, since their Clusters may share a Secret.
   * @param release `namespace/name`
   */
  learn(release: string, object: Release): void {
    const cluster = clusterKey(object);
    if (cluster === undefined || this.#users.usersOf(cluster).has(release)) return;
    this.#users.forget(release);
    this.#users.add(release, cluster);
    this.#loop.add(cluster);
  }

  /** Calls `changed` with each Cluster that is created or deleted, and before and after it gets other labels, annotations or namespaces. */
  onLabels(changed: (cluster: Cluster) => void): void {
    const marks = ({ metadata, spec }: Cluster): string =>
      JSON.stringify([metadata.labels, metadata.annotations, spec?.namespaces]);
    const onUpdate = (cluster: Cluster, before: Cluster): void => {
      if (marks(cluster) !== marks(before)) [before, cluster].forEach(changed);
    };
    this.#clusters.addHandler({ onAdd: changed, onUpdate, onDelete: changed });
  }

  /** What watches the objects of a Release; undefined if its cluster is not connected. */
  observerOf(release: string): Services['observer'] | undefined {
    const [key = ''] = this.#users.usedBy(release);
    const cluster = this.#clusters.get(key);
    if (cluster !== undefined && !admits(cluster, namespaceIn(release))) return undefined;
    const isRemote = cluster !== undefined && !isHomeCluster(cluster);
    return (isRemote ? this.#links.get(key)?.connection?.services : this.#home)?.observer;
  }

  /** Forgets a deleted Release. */
  forget(release: string): void {
    const [cluster] = this.#users.forget(release);
    if (cluster === undefined) return;
    this.#unwatch(release, cluster);
    this.#loop.add(cluster);
  }

  #unwatch(release: string, cluster: string): void {
    const { observer, hookJobs } = this.#links.get(cluster)?.connection?.services ?? {};
    observer?.forget(release);
    hookJobs?.forget(release);
  }

  /** A namespace that has left the list learns nothing more about the cluster. */
  #stopServing(cluster: Cluster): void {
    for (const release of this.#users.usersOf(storeKey(cluster))) {
      if (admits(cluster, namespaceIn(release))) continue;
      this.#unwatch(release, storeKey(cluster));
      this.#home.reports.forget(release);
    }
  }

  /** Those that name it without being listed do not count, and so cannot hold it. */
  #countUsers(cluster: Cluster): number {
    return [...this.#users.usersOf(storeKey(cluster))].filter((release) =>
      admits(cluster, namespaceIn(release)),
    ).length;
  }

  /**
   * True if the cluster of a Release has been probed and, if it is connected, its Cluster carries our finalizer. Otherwise the
   * Release is woken as soon as that is the case: waiting for it in a reconcile would block a worker.
   * @throws the error with which the first list of Clusters fails
   */
  isKnown(release: Release): boolean {
    if (release.spec.clusterRef === undefined) return true;
    if (!this.#clusters.hasSynced) {
      if (this.#clusters.fault !== undefined) throw this.#clusters.fault.error;
      return false;
    }
    const cluster = this.#clusterOf(release);
    if (cluster === undefined || isHomeCluster(cluster)) return true;
    const { lastProbe, isHeld } = this.#linkOf(storeKey(cluster));
    const isGoing = cluster.metadata.deletionTimestamp !== undefined;
    return lastProbe !== undefined && (isHeld || isGoing || lastProbe.reason !== 'Connected');
  }

  /** True if the Cluster of the Release has `spec.paused`. */
  isPaused(release: Release): boolean {
    return this.#clusterOf(release)?.spec?.paused === true;
  }

  /** False if the Cluster of the Release does not answer. Includes Clusters of other shards. */
  isReachable(release: Release): boolean {
    const ready = conditionOf(this.#clusterOf(release)?.status?.conditions, 'Ready');
    return ready?.status !== 'False';
  }

  /**
   * The services for a reconcile of this Release: on its cluster, with the identity that it acts as.
   * @throws ReconcileError `ClusterUnavailable` if the cluster is not connected; the Release is woken when it is
   * @throws ClusterGone if the Cluster does not exist
   */
  of(release: Release): Services {
    const services = this.#connected(release);
    const acting = actingFor(release, services, this.#defaultServiceAccount);
    if (acting.actsAs !== undefined || !usesSharedCluster(release)) return acting;
    // `--act-as-controller` does not hand out the user of a shared Cluster.
    return {
      ...actingFor(release, services, DEFAULTS.serviceAccountName),
      sourceReader: acting.sourceReader,
    };
  }

  /** See Others.targetOf. Two Clusters are the same if this controller reaches both at one address. */
  targetOf(release: Release): string {
    const key = clusterKey(release);
    const cluster = this.#clusterOf(release);
    if (key === undefined || (cluster !== undefined && isHomeCluster(cluster))) return HOME;
    if (cluster === undefined) return clusterOf(release);
    // Without a connection, as in another shard or while its Secret is replaced, it is where it has last answered.
    return addressOf(this.#links.get(key)?.connection?.server) ?? cluster.status?.server ?? key;
  }

  /** See Others.sharesTarget. */
  sharesTarget(one: Release, other: Release): boolean {
    return this.targetOf(one) === this.targetOf(other);
  }

  /** See TargetCluster.isNeighbor. An owner that is gone counts if its namespace has, or was given, a way to that cluster. */
  #isNeighbor(release: Release, { namespace, name }: Owner): boolean {
    const near = this.#home.nextOwners.releases
      .list()
      .filter(({ metadata }) => metadata.namespace === namespace);
    const owners = near.filter(({ metadata }) => labelValue(metadata.name) === name);
    if (owners.length > 0) return owners.every((one) => this.sharesTarget(release, one));
    // A tenant can list any namespace in a Cluster of its own.
    const through = this.#clusters
      .list()
      .filter(({ metadata }) => metadata.namespace !== release.metadata.namespace)
      .map(({ metadata }): Release => ({
        ...release,
        metadata: { name, namespace },
        spec: { source: {}, clusterRef: metadata },
      }));
    return [...near, ...through].some((one) => this.sharesTarget(release, one));
  }

  #connected(release: Release): Services {
    const { clusterRef } = release.spec;
    if (clusterRef === undefined) return this.#home;
    const cluster = this.#clusterOf(release);
    if (cluster === undefined) throw this.#notUsable(release);
    if (isHomeCluster(cluster)) return this.#home;
    const link = this.#linkOf(storeKey(cluster));
    if (link.lastProbe?.reason === 'Connected' && link.connection !== undefined)
      return link.connection.services;
    const found = link.lastProbe;
    const why =
      found === undefined || found.reason === 'Connected' ? 'the connection is not ready yet' : found.message;
    throw new ClusterUnavailable(`Cluster ${clusterName(release) ?? ''}: ${why}`);
  }

  /** Teams do not learn which Clusters exist. But one that does keeps their objects, so their deletion has to wait. */
  #notUsable(release: Release): ReconcileError {
    const [name = '', namespace = ''] = [clusterName(release), release.metadata.namespace];
    const message = usesSharedCluster(release)
      ? `Cluster ${name} does not exist, or its spec.namespaces does not list ${namespace}`
      : `Cluster ${name} does not exist in namespace ${namespace}`;
    const exists = this.#clusters.get(clusterKey(release) ?? '') !== undefined;
    return exists ? new ClusterUnavailable(message) : new ClusterGone(message);
  }

  /** Undefined also if the Release may not use it. */
  #clusterOf(release: Release): Cluster | undefined {
    const cluster = this.#clusters.get(clusterKey(release) ?? '');
    return cluster !== undefined && admits(cluster, release.metadata.namespace ?? '') ? cluster : undefined;
  }

  /** Releases that wait for their Cluster would keep their last status, so they report that it is unavailable. */
  async #failed(cluster: Cluster, error: unknown, report: ReportError<Cluster>): Promise<void> {
    // The Cluster was deleted meanwhile, and its watch event is on the way.
    if (isNotFound(error) && error.details?.name === cluster.metadata.name) return;
    const { message } = (await report()) ?? {};
    if (message === undefined) return;
    const key = storeKey(cluster);
    const link = this.#linkOf(key);
    if (link.lastProbe?.reason !== 'Connected' || !link.isHeld)
      this.#announce(key, link, { found: { reason: UNEXPECTED_ERROR, message }, isHeld: link.isHeld });
  }

  async #reconcile(cluster: Cluster, signal: AbortSignal): Promise<ProbeResult> {
    const { client } = this.#home.home;
    const key = storeKey(cluster);
    const link = this.#linkOf(key);
    const releases = this.#countUsers(cluster);
    let found: ProbeResult;
    let isHeld = false;
    try {
      const kubeconfig = await this.#kubeconfigOf(cluster, link, signal);
      const secret = kubeconfig !== undefined && 'secret' in kubeconfig ? kubeconfig.secret : undefined;
      cluster = await this.#holdSecret(cluster, releases === 0 ? undefined : secret?.metadata.name);
      if (releases === 0)
        await releaseCluster(client, cluster, this.#sharesSecret(cluster) ? undefined : secret);
      else cluster = await holdCluster(client, cluster, secret);
      isHeld = releases > 0;
      found = await this.#connector.probe(link, cluster, kubeconfig, signal);
    } catch (error) {
      // An existing connection is kept.
      if (!isForbidden(error) || link.lastProbe?.reason === 'Connected') throw error;
      found = { reason: 'Unreachable', message: `${error.message} – ${adviceOnRights(error)}` };
    }
    const status = clusterStatus(cluster, found, { ...cluster.status, releases }, this.#home.now());
    status.lease = this.#home.lease;
    if (releases > 0 || cluster.metadata.deletionTimestamp === undefined)
      await writeStatus(client, RESOURCES.Cluster, cluster, status);
    this.#announce(key, link, { found, isHeld });
    return found;
  }

  /**
   * Records the Secret in the status before it gets our finalizer, so that the finalizer can be removed when the Cluster names
   * another Secret.
   * @param next undefined if no Secret is needed: the Cluster has no Release or no kubeconfig
   */
  async #holdSecret(cluster: Cluster, next: string | undefined): Promise<Cluster> {
    const { client } = this.#home.home;
    const { status = {}, metadata } = cluster;
    const { secret: former, ...rest } = status;
    if (former === next) return cluster;
    if (former !== undefined && !this.#sharesSecret(cluster, former))
      await releaseFormerSecret(client, { namespace: metadata.namespace ?? '', name: former });
    const noted = next === undefined ? rest : { ...rest, secret: next };
    return (await writeStatus(client, RESOURCES.Cluster, cluster, noted)) ?? cluster;
  }

  /** @returns undefined for the cluster that the controller runs in */
  async #kubeconfigOf(
    cluster: Cluster,
    link: ClusterConnection,
    signal: AbortSignal,
  ): Promise<ClusterAccess | NotConnected | undefined> {
    const { client } = this.#home.home;
    if (isHomeCluster(cluster)) return undefined;
    const { secretRef, identity } = cluster.spec?.kubeconfig ?? {};
    const [type, name = ''] =
      secretRef === undefined ? [SERVICE_ACCOUNTS, identity?.serviceAccountName] : [SECRETS, secretRef.name];
    link.follow(
      client,
      { type, namespace: cluster.metadata.namespace ?? '', name },
      {
        change: () => this.#loop.add(storeKey(cluster)),
        fault: this.#home.watchFault,
        crowd: () => this.#links.size,
      },
    );
    if (secretRef === undefined)
      return await (
        await import('./identity.ts')
      ).accessByIdentity(cluster, this.#home, () => this.#probeNow(link));
    try {
      return await findKubeconfig(client, cluster, signal);
    } catch (error) {
      if (error instanceof KubeconfigError) return { reason: error.reason, message: error.message };
      throw error;
    }
  }

  #probeNow(link: ClusterConnection): void {
    if (link.lastProbe?.reason !== 'Connected') return;
    for (const [key, known] of this.#links) if (known === link) this.#loop.add(key);
  }

  /** Wakes the Releases of a Cluster if they can be applied now, or no longer can. */
  #announce(
    key: string,
    link: ClusterConnection,
    { found, isHeld }: { found: ProbeResult; isHeld: boolean },
  ): void {
    const before = link.lastProbe;
    // Watches end with their connection, so the Releases have to be tracked over the new one.
    const isOther = link.announced !== link.connection;
    link.lastProbe = found;
    link.announced = link.connection;
    const isNew = isHeld && !link.isHeld;
    link.isHeld = isHeld;
    if (before?.reason !== found.reason || isOther || isNew) this.#wake(key);
  }

  #wake(cluster: string): void {
    for (const release of this.#users.usersOf(cluster)) this.#wakeRelease(release);
  }

  async #drop(key: string): Promise<void> {
    if (!holdsCluster(this.#shard, key)) return;
    const link = this.#links.get(key);
    this.#links.delete(key);
    await link?.close();
    this.#wake(key);
  }

  #linkOf(key: string): ClusterConnection {
    return this.#links.getOrInsertComputed(key, () => new ClusterConnection());
  }

  /** True if another Cluster in use names the same Secret. */
  #sharesSecret(cluster: Cluster, secret = cluster.spec?.kubeconfig?.secretRef?.name): boolean {
    return this.#clusters
      .list()
      .some(
        (other) =>
          storeKey(other) !== storeKey(cluster) &&
          other.metadata.namespace === cluster.metadata.namespace &&
          other.spec?.kubeconfig?.secretRef?.name === secret &&
          this.#countUsers(other) > 0,
      );
  }
}

class ClusterUnavailable extends ReconcileError {
  constructor(message: string) {
    super(message, { reason: 'ClusterUnavailable', stage: 'Cluster', resume: 'event' });
  }
}

/** The Cluster does not exist, so nothing that was applied there can be reached. */
export class ClusterGone extends ClusterUnavailable {}

/** @param release `namespace/name` */
function namespaceIn(release: string): string {
  return release.slice(0, release.indexOf('/'));
}

/** False if only the status has changed, which Convoy itself writes. */
function concerns({ metadata: now }: Cluster, { metadata: before }: Cluster): boolean {
  return (
    now.uid !== before.uid ||
    now.generation !== before.generation ||
    now.deletionTimestamp !== before.deletionTimestamp ||
    JSON.stringify(now.finalizers) !== JSON.stringify(before.finalizers)
  );
}

function requeueOf({ reason }: ProbeResult): Requeue {
  if (reason === 'Unreachable' || reason === 'AccessDenied') return { retry: true };
  // Usually the fix is a change of the Secret, which is watched. But a refused host name can also get another address.
  return reason === 'KubeconfigMissing' ? {} : { requeueAfterMs: CONTACT_EVERY_MS };
}
