import type { HealthState } from '../../api/healthRules.ts';

/**
 * What words in a status mean, each with a kind whose status uses it. They are compared without case, and also found in names such as
 * `ImportInProgress`. A phrase is written with spaces and comes before its words.
 */
export const WORDS: Readonly<Record<HealthState, Readonly<Record<string, string>>>> = {
  Degraded: {
    abandoned: 'FlinkStateSnapshot of flink.apache.org',
    aborted: 'Job of batch.volcano.sh',
    'already exists': 'error messages',
    canceled: 'DataDownload of velero.io',
    cancelled: 'CustomRun of tekton.dev',
    cannot: 'error messages',
    conflict: 'DatadogAgentProfile of datadoghq.com',
    conflicted: 'ContentSecurityPolicy of microgateway.airlock.com',
    conflicting: 'CiliumBGPClusterConfig of cilium.io',
    'crash loop back off': 'Pod',
    crash: 'GameServer of game.kruise.io',
    critical: 'Postgres of kubedb.com',
    dangling: 'FlowSchema',
    'deadline exceeded': 'Deployment',
    degraded: 'NMState of nmstate.io',
    denied: 'Backup of velero.io',
    'drift detected': 'Terraform of infra.contrib.fluxcd.io',
    err: 'GitRepo of fleet.cattle.io',
    error: 'NMState of nmstate.io',
    errored: 'Account of jetstream.nats.io',
    errors: 'Keycloak of k8s.keycloak.org',
    exhausted: 'ResourcePoolClaim of capsule.clastix.io',
    expired: 'NodeClaim of karpenter.sh',
    failed: 'Pod',
    failing: 'Keycloak of keycloak.org',
    failure: 'ReplicaSet',
    faulted: 'Volume of longhorn.io',
    forbidden: 'K8ssandraCluster of k8ssandra.io',
    'health err': 'CephCluster of ceph.rook.io',
    'health warn': 'CephCluster of ceph.rook.io',
    incompatible: 'EngineImage of longhorn.io',
    inconclusive: 'AnalysisRun of argoproj.io',
    invalid: 'RayCluster of ray.io',
    irreconcilable: 'HelmRelease of apps.open-cluster-management.io',
    lost: 'PersistentVolumeClaim',
    misconfigured: 'Placement of cluster.open-cluster-management.io',
    missing: 'Application of argoproj.io',
    'no matching': 'HTTPRoute of gateway.networking.k8s.io',
    'non compliant': 'Policy of policy.open-cluster-management.io',
    'not accepted': 'Gateway of gateway.networking.k8s.io',
    'not found': 'AppVault of astra.netapp.io',
    'not reachable': 'Cluster of cluster.karmada.io',
    offline: 'StorageNode of core.libopenstorage.org',
    orphan: 'Product of capabilities.3scale.net',
    orphaned: 'HTTPProxy of projectcontour.io',
    'out of sync': 'Application of argoproj.io',
    partial: 'Application of astra.netapp.io',
    partially: 'WAFPolicy of gateway.nginx.org',
    red: 'Tenant of minio.min.io',
    refused: 'BareMetalHost of metal3.io',
    rejected: 'Proxy of gloo.solo.io',
    'retry limit reached': 'Terraform of infra.contrib.fluxcd.io',
    rollback: 'HelmRelease of helm.toolkit.fluxcd.io',
    'rolled back': 'FlinkDeployment of flink.apache.org',
    stalled: 'Stack of pulumi.com',
    terminal: 'Topic of cluster.redpanda.com',
    'timed out': 'error messages',
    timeout: 'Backup of longhorn.io',
    unable: 'error messages',
    unauthorized: 'Klusterlet of operator.open-cluster-management.io',
    unhealthy: 'CDI of cdi.kubevirt.io',
    unreachable: 'Cluster of cluster.x-k8s.io',
    unsupported: 'VerticalPodAutoscaler of autoscaling.k8s.io',
    violation: 'ConfigurationPolicy of policy.open-cluster-management.io',
  },
  Progressing: {
    applying: 'AtlasSchema of db.atlasgo.io',
    attaching: 'Volume of longhorn.io',
    bootstrap: 'Machine of cluster.x-k8s.io',
    bootstrapping: 'RedisEnterpriseCluster of app.redislabs.com',
    building: 'Integration of camel.apache.org',
    canary: 'ExtendedDaemonSet of datadoghq.com',
    canceling: 'DataDownload of velero.io',
    closing: 'Queue of scheduling.volcano.sh',
    configuring: 'Dragonfly of dragonflydb.io',
    creating: 'Kafka of kafka.strimzi.io',
    deleting: 'Connect of platform.confluent.io',
    deploying: 'NMState of nmstate.io',
    expanding: 'VMAgent of operator.victoriametrics.com',
    finalising: 'Canary of flagger.app',
    finalizing: 'Backup of velero.io',
    'in progress': 'Backup of velero.io',
    initialising: 'Keycloak of keycloak.org',
    initialization: 'Integration of camel.apache.org',
    initializing: 'RayJob of ray.io',
    installing: 'Workspace of auto.pulumi.com',
    invalidating: 'SparkApplication of sparkoperator.k8s.io',
    issuing: 'Certificate of cert-manager.io',
    migrating: 'AtlasMigration of db.atlasgo.io',
    new: 'Backup of velero.io',
    'not started': 'HotBackup of hazelcast.com',
    pending: 'Pod',
    'ready to start': 'Backup of velero.io',
    persisting: 'Map of hazelcast.com',
    planning: 'InstallPlan of operators.coreos.com',
    prepared: 'DataDownload of velero.io',
    preparing: 'VirtualMachineInstanceMigration of kubevirt.io',
    processing: 'Stack of pulumi.com',
    progressing: 'Deployment',
    promoting: 'Canary of flagger.app',
    provisioning: 'RayCluster of ray.io',
    queued: 'Backup of velero.io',
    realizing: 'NetworkPolicy of crd.antrea.io',
    reconciling: 'Stack of pulumi.com',
    recoverable: 'API of apigatewayv2.services.k8s.aws',
    recovering: 'PerconaXtraDBClusterRestore of pxc.percona.com',
    replacing: 'ClusterServiceVersion of operators.coreos.com',
    requested: 'SparkApplication of spark.apache.org',
    resizing: 'PersistentVolumeClaim',
    restarting: 'Job of batch.volcano.sh',
    restoring: 'PerconaXtraDBClusterRestore of pxc.percona.com',
    resuming: 'SparkApplication of sparkoperator.k8s.io',
    retrying: 'RayJob of ray.io',
    rolling: 'SpiceDBCluster of authzed.com',
    'rolling out': 'MachineDeployment of cluster.x-k8s.io',
    'rolling update': 'Dragonfly of dragonflydb.io',
    rotating: 'TenantControlPlane of kamaji.clastix.io',
    scaling: 'MachinePool of cluster.x-k8s.io',
    scheduled: 'Volume of longhorn.io',
    scheduling: 'Volume of longhorn.io',
    starting: 'ShareManager of longhorn.io',
    stopping: 'ShareManager of longhorn.io',
    submitted: 'SparkCluster of spark.apache.org',
    succeeding: 'SparkApplication of sparkoperator.k8s.io',
    suspending: 'RayJob of ray.io',
    synchronizing: 'ReplicationSource of volsync.backube',
    terminating: 'Namespace',
    unavailable: 'Stack of pulumi.com',
    uninstalling: 'TridentOrchestrator of trident.netapp.io',
    updating: 'postgresql of acid.zalan.do',
    upgrading: 'HumioCluster of core.humio.com',
    validating: 'DatadogMonitor of datadoghq.com',
    verifying: 'BatchRelease of rollouts.kruise.io',
    waiting: 'RayJob of ray.io',
    yellow: 'Tenant of minio.min.io',
  },
  Unknown: {
    disabled: 'Rollout of rollouts.kruise.io',
    paused: 'ScaledJob of keda.sh',
    stopped: 'VirtualMachine of kubevirt.io',
    suspended: 'JobSet of jobset.x-k8s.io',
    unknown: 'Node of longhorn.io',
  },
  Healthy: {
    accepted: 'Proxy of gloo.solo.io',
    active: 'Namespace',
    admitted: 'Route of route.openshift.io',
    adopted: 'DNSSDServiceInstance of proclaim.dogmatiq.io',
    advertised: 'DNSSDServiceInstance of proclaim.dogmatiq.io',
    allocated: 'GameServer of agones.dev',
    applied: 'Work of work.karmada.io',
    'at latest known': 'Subscription of operators.coreos.com',
    attached: 'Volume of longhorn.io',
    available: 'Deployment',
    bound: 'PersistentVolumeClaim',
    complete: 'Job',
    completed: 'Backup of velero.io',
    compliant: 'Policy of policy.open-cluster-management.io',
    configured: 'EventBus of argoproj.io',
    connected: 'CephCluster of ceph.rook.io',
    created: 'JAXJob of kubeflow.org',
    deployed: 'NMState of nmstate.io',
    discoverable: 'DNSSDServiceInstance of proclaim.dogmatiq.io',
    discovered: 'ExtensionConfig of runtime.cluster.x-k8s.io',
    done: 'Backup of astra.netapp.io',
    enabled: 'Schedule of velero.io',
    enforced: 'AuthPolicy of kuadrant.io',
    established: 'CustomResourceDefinition',
    exists: 'ScaledJob of keda.sh',
    finished: 'Workload of kueue.x-k8s.io',
    green: 'Tenant of minio.min.io',
    'health ok': 'CephCluster of ceph.rook.io',
    healthy: 'Volume of longhorn.io',
    initialized: 'Canary of flagger.app',
    installed: 'Configuration of pkg.crossplane.io',
    normal: 'GameServer of game.kruise.io',
    ok: 'BareMetalHost of metal3.io',
    online: 'ElasticsearchAutoscaler of autoscaling.k8s.elastic.co',
    open: 'Queue of scheduling.volcano.sh',
    operational: 'VMAgent of operator.victoriametrics.com',
    passed: 'AuthorizationPolicy of security.istio.io',
    processed: 'DeleteBackupRequest of velero.io',
    programmed: 'Gateway of gateway.networking.k8s.io',
    propagated: 'Subscription of apps.open-cluster-management.io',
    protected: 'Application of astra.netapp.io',
    provisioned: 'RayCluster of ray.io',
    ready: 'Stack of pulumi.com',
    realized: 'NetworkPolicy of crd.antrea.io',
    reconciled: 'Istio of sailoperator.io',
    registered: 'Build of shipwright.io',
    'resolved refs': 'Gateway of gateway.networking.k8s.io',
    running: 'Pod',
    satisfied: 'Stack of pulumi.com',
    serving: 'ClusterCatalog of olm.operatorframework.io',
    skipped: 'Workflow of argoproj.io',
    stable: 'FlinkDeployment of flink.apache.org',
    subscribed: 'Subscription of apps.open-cluster-management.io',
    succeed: 'Cluster of apps.kubeblocks.io',
    succeeded: 'Pod',
    success: 'Cluster of postgresql.cnpg.io',
    successful: 'Kiali of kiali.io',
    successfully: 'NMState of nmstate.io',
    synced: 'Alert of coralogix.com',
    synchronized: 'GrafanaFolder of grafana.integreatly.org',
    'up to date': 'ApplicationSet of argoproj.io',
    updated: 'Update of auto.pulumi.com',
    valid: 'Policy of k8s.nginx.org',
    'well formed': 'Infinispan of infinispan.org',
  },
};

const MEANINGS = new Map<string, HealthState>(
  Object.entries(WORDS).flatMap(([state, words]) =>
    Object.keys(words).map((word): [string, HealthState] => [word, state as HealthState]),
  ),
);

const WORD = /[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g;
/** Texts are only read up to here, because the beginning says what happened. */
const MAX_LENGTH = 120;
const MAX_WORDS_IN_PHRASE = 4;
const NEGATIONS = new Set(['not', 'no', 'non', 'without']);
const MAX_WORDS = 20;

/**
 * Returns the state that a name stands for, such as a phase, a reason or the type of a condition; undefined if it contains no known
 * word. The end decides first, because the beginning is often a part of the object: `CatalogSourcesUnhealthy`, `ImportInProgress`.
 * @returns Progressing for the negation of a good state, such as `NotReady`
 */
export function meaningOf(name: string): HealthState | undefined {
  if (remembered.has(name)) return remembered.get(name);
  const state = readName(name);
  if (remembered.size >= MAX_REMEMBERED) remembered.clear();
  if (name.length <= MAX_LENGTH) remembered.set(name, state);
  return state;
}

/** Objects of a kind use the same few names again and again. */
const remembered = new Map<string, HealthState | undefined>();
const MAX_REMEMBERED = 2000;

function readName(name: string): HealthState | undefined {
  const known = MEANINGS.get(name.toLowerCase());
  if (known !== undefined) return known;
  const words = wordsOf(name);
  if (FAILED_AT_START.test(words.join(' '))) return 'Degraded';
  const state = readWords(words);
  if (!isPartial(name)) return state;
  const mayGrow = state === 'Progressing' || (state === 'Healthy' && words.some((word) => GROWING.has(word)));
  return mayGrow ? 'Progressing' : 'Degraded';
}

/** What follows these words is what has failed: `FailedToBecomeReady`, `ErrApplied`. */
const FAILED_AT_START = /^(failed|err|unable|cannot|could not) /;

/** More pods may become ready, while what is partially applied or has partially succeeded stays so. */
const GROWING = new Set(['ready', 'available', 'healthy', 'running', 'online']);

/** Whether a name says that only a part is as it should be, such as `PartiallyReady`. */
export function isPartial(name: string): boolean {
  if (!/partial/i.test(name.slice(0, MAX_LENGTH))) return false;
  const words = wordsOf(name);
  const index = words.findIndex((word) => word === 'partial' || word === 'partially');
  return index >= 0 && !isNegation(words[index - 1] ?? '');
}

export function isNegation(word: string): boolean {
  return NEGATIONS.has(word);
}

function readWords(words: readonly string[]): HealthState | undefined {
  const isNegated = words.some(isNegation);
  for (let end = words.length; end > 0; end -= 1) {
    const state = stateAt(words, end);
    if (state !== undefined) return isNegated && state === 'Healthy' ? 'Progressing' : state;
  }
  return undefined;
}

const BEGUN = new Set(['running', 'started', 'active', 'created', 'accepted', 'deployed', 'initialized']);

/** Whether a word for a good state only says that the work of a Job or a Backup has begun. */
export function isBegun(name: string): boolean {
  return BEGUN.has(name.toLowerCase());
}

/** Whether a reason says that something is in progress, rather than that it is not in a good state. */
export function isWaiting(reason: string): boolean {
  return meaningOf(reason) === 'Progressing' && !wordsOf(reason).some((word) => NEGATIONS.has(word));
}

/** Whether a sentence says that something has failed, unless it begins with what is in progress, such as `waiting for …`. */
export function tellsFailure(text: string): boolean {
  const words = wordsOf(text);
  return (
    stateAt(words, 1) !== 'Progressing' && words.some((_, index) => stateAt(words, index + 1) === 'Degraded')
  );
}

/** Returns the first words of a name or a sentence, in lower case. */
export function wordsOf(text: string): string[] {
  const words = text.slice(0, MAX_LENGTH).match(WORD) ?? [];
  return words.slice(0, MAX_WORDS).map((word) => word.toLowerCase());
}

/** Returns the meaning of the longest known phrase that ends before `end`. `NoError` says nothing. */
function stateAt(words: readonly string[], end: number): HealthState | undefined {
  for (let start = Math.max(0, end - MAX_WORDS_IN_PHRASE); start < end; start += 1) {
    const state = MEANINGS.get(words.slice(start, end).join(' '));
    const isDenied = state === 'Degraded' && NEGATIONS.has(words[start - 1] ?? '');
    if (state !== undefined && !isDenied) return state;
  }
  return undefined;
}
