import { formatDuration, parsePositiveDuration } from '../api/duration.ts';
import { DEFAULTS, PRUNE_WAIT_MS } from '../api/limits.ts';
import type { ControllerShard } from '../engine/shards/shard.ts';
import type { ElectionTimes } from '../kube/lease/election.ts';
import {
  addressOf,
  type FlagValues,
  LOG_LEVELS,
  parseFlags,
  programOptions,
  type ProgramOptions,
  UsageError,
} from '../runtime/program/flags.ts';
import { AllowedNetworks } from '../runtime/web/allowedNetworks.ts';
import { storeLocation, type StoreLocation } from './store/open.ts';
import { type Budget, budgetOf } from '../source/programs/budget.ts';
import type { PrometheusServer } from './prometheus/client.ts';
import { PROMETHEUS_FLAGS, PROMETHEUS_USAGE, prometheusServersOf } from './prometheus/options.ts';
import type { Address } from '../runtime/web/listen.ts';
import { isDashboardUrl } from '../api/dashboard.ts';
import { isDnsLabel, isDnsName } from '../api/names.ts';

/** Flags of leader election. */
export interface ElectionFlags {
  namespace: string;
  times: ElectionTimes;
}

/**
 * Shorter than the defaults of client-go, so that another replica takes over within 15 s even if the leader crashes right after it
 * has renewed the Lease.
 */
const DEFAULT_TIMES: ElectionTimes = {
  leaseDurationMs: 12_000,
  renewDeadlineMs: 8_000,
  retryPeriodMs: 2_000,
};
/** The namespace of the install manifests, so that a controller on a workstation does not run beside an installed one. */
const DEFAULT_NAMESPACE = 'convoy-system';

const ELECTION_FLAGS = {
  'leader-elect': { type: 'string' },
  'leader-elect-namespace': { type: 'string' },
  'leader-elect-lease-duration': { type: 'string' },
  'leader-elect-renew-deadline': { type: 'string' },
  'leader-elect-retry-period': { type: 'string' },
} as const;

const ELECTION_USAGE = `  --leader-elect[=false]
                       run only while this replica holds the Lease (default true)
  --leader-elect-namespace NAME
                       namespace of the Lease (default: that of --namespace, or else ${DEFAULT_NAMESPACE})
  --leader-elect-lease-duration DURATION
                       time without a renewal after which another replica takes over (default ${formatDuration(DEFAULT_TIMES.leaseDurationMs)})
  --leader-elect-renew-deadline DURATION
                       time after which a leader that cannot renew the Lease stops (default ${formatDuration(DEFAULT_TIMES.renewDeadlineMs)})
  --leader-elect-retry-period DURATION
                       interval of renewals (default ${formatDuration(DEFAULT_TIMES.retryPeriodMs)})
`;

/** Accepts `--leader-elect` without a value as true, like the Kubernetes components. */
function withBareFlag(args: readonly string[]): string[] {
  return args.map((arg) => (arg === '--leader-elect' ? '--leader-elect=true' : arg));
}

/**
 * @returns undefined if leader election is off
 * @throws UsageError
 */
function electionOf(values: Values, namespace: string): ElectionFlags | undefined {
  const { 'leader-elect': elect = 'true' } = values;
  if (elect !== 'true' && elect !== 'false')
    throw new UsageError(`--leader-elect ${elect}: it takes true or false`);
  const times = {
    leaseDurationMs: timeOf(values, 'leader-elect-lease-duration', DEFAULT_TIMES.leaseDurationMs),
    renewDeadlineMs: timeOf(values, 'leader-elect-renew-deadline', DEFAULT_TIMES.renewDeadlineMs),
    retryPeriodMs: timeOf(values, 'leader-elect-retry-period', DEFAULT_TIMES.retryPeriodMs),
  };
  if (times.leaseDurationMs % 1000 !== 0)
    throw new UsageError('--leader-elect-lease-duration: it takes whole seconds, such as 12s');
  if (times.leaseDurationMs <= times.renewDeadlineMs)
    throw new UsageError(
      '--leader-elect-lease-duration: it must be longer than --leader-elect-renew-deadline',
    );
  if (times.renewDeadlineMs <= times.retryPeriodMs)
    throw new UsageError('--leader-elect-renew-deadline: it must be longer than --leader-elect-retry-period');
  return elect === 'true' ? { namespace, times } : undefined;
}

function timeOf(values: Values, flag: keyof typeof ELECTION_FLAGS | 'prune-wait', otherwise: number): number {
  const text = values[flag];
  if (text === undefined) return otherwise;
  const ms = parsePositiveDuration(text);
  if (ms === undefined) throw new UsageError(`--${flag} ${text}: it takes a duration, such as 10s`);
  return ms;
}

const SHARD_FLAGS = {
  'shard-count': { type: 'string' },
  'shard-index': { type: 'string' },
} as const;

const SHARD_USAGE = `  --shard-count N      number of controllers that share the clusters, each with its own Lease (default 1); stop all of
                       them before you change it
  --shard-index I      index of this controller, from 0 to N-1 (default 0)
`;

/** @throws UsageError */
function shardOf({ 'shard-count': count = '1', 'shard-index': index }: Values): ControllerShard {
  if (!isBelow(Number(count) - 1, MAX_SHARDS))
    throw new UsageError(`--shard-count ${count}: it takes a whole number from 1 to ${MAX_SHARDS}`);
  if (index === undefined && count !== '1')
    throw new UsageError(`--shard-count ${count} needs --shard-index: the index of this controller, from 0`);
  if (index === '' || !isBelow(Number(index ?? '0'), Number(count)))
    throw new UsageError(
      `--shard-index ${index ?? ''}: it takes a whole number from 0 to ${Number(count) - 1}, below --shard-count`,
    );
  return { index: Number(index ?? '0'), count: Number(count) };
}

function isBelow(value: number, end: number): boolean {
  return Number.isInteger(value) && value >= 0 && value < end;
}

export interface Options extends ProgramOptions {
  /** Only reconciles Releases in this namespace, and only applies objects in it; undefined for all namespaces. */
  namespace: string | undefined;
  /** Has the shared logins. */
  ownNamespace: string;

  /** Where pushes are received, and the namespace of their Secret; undefined if they are not. */
  pushes: { listen: Address; namespace: string } | undefined;
  /** In the statuses of commits. */
  installationName: string | undefined;
  dashboardUrl: string | undefined;
  /** Number of Releases that are reconciled in parallel. */
  concurrency: number;
  /** How long an object without data waits for a Release that cannot say whether it wants it. */
  pruneWaitMs: number;
  renderBudget: Budget;
  renderStore: StoreLocation;
  /** Undefined if leader election is off. */
  election: ElectionFlags | undefined;
  shard: ControllerShard;
  /** ServiceAccount for Releases without `spec.serviceAccountName`; undefined for the identity of the controller. */
  defaultServiceAccount: string | undefined;

  /** Where the API servers of Clusters may be. */
  clusterNetworks: AllowedNetworks;
  /** Each Cluster of these namespaces gets the memory and time that otherwise all Clusters of a namespace share. */
  sharedClusterNamespaces: ReadonlySet<string>;
  /** Where receivers of notifications may be. */
  receiverNetworks: AllowedNetworks;
  /** Where pods of the own cluster may serve their reports. */
  podNetworks: AllowedNetworks;
  /** Where git servers, registries and HTTP servers with sources may be. */
  sourceNetworks: AllowedNetworks;
  /** Prometheus servers by the names that Fleets use. */
  prometheus: ReadonlyMap<string, PrometheusServer>;
  /** Whether there are metrics of each member of a Fleet. */
  fleetMemberMetrics: boolean;
}

const FLAGS = {
  ...ELECTION_FLAGS,
  ...SHARD_FLAGS,
  'push-listen': { type: 'string' },
  'dashboard-url': { type: 'string' },
  'installation-name': { type: 'string' },
  concurrency: { type: 'string' },
  'prune-wait': { type: 'string' },
  'render-memory': { type: 'string' },
  'render-time': { type: 'string' },
  'render-store-credentials': { type: 'string' },
  'render-store-plain-http': { type: 'boolean' },
  'default-service-account': { type: 'string' },
  'act-as-controller': { type: 'boolean' },
  'remote-networks': { type: 'string' },
  'shared-cluster-namespaces': { type: 'string' },
  'receiver-networks': { type: 'string' },
  'allow-loopback-clusters': { type: 'boolean' },
  'allow-loopback-sources': { type: 'boolean' },
  ...PROMETHEUS_FLAGS,
  'fleet-member-metrics': { type: 'boolean' },
} as const;

type Values = FlagValues<typeof FLAGS>;

export const USAGE = `convoy-controller: applies Releases and keeps them applied

  --kubeconfig FILE    kubeconfig of the cluster (default $KUBECONFIG, or else the cluster that the controller runs in)
  --context NAME       context of the kubeconfig (default: its current context)
  --namespace NAME     only reconcile Releases in this namespace, and only apply objects in it; the controller then needs no
                       rights in other namespaces (default: all namespaces)
  --listen HOST:PORT   address for /healthz, /readyz, /metrics and /sync (default :8080, all addresses of IPv4 and IPv6)
  --metrics-listen HOST:PORT
                       serve /metrics at this address instead (default: with the others)
  --push-listen HOST:PORT
                       receive pushes of Git hosts and registries at this address; give it to all replicas and shards
  --installation-name NAME
                       names this installation in the statuses of commits (default: the start of the UID of the
                       receiver's Secret)
  --dashboard-url URL  notifications and statuses of commits link to the shared dashboard at this address
  --concurrency N      Releases to reconcile in parallel (default 8); a small one counts as 1/32
  --prune-wait DURATION
                       how long a prune, or the deletion of a Release, waits for another Release that
                       cannot say whether it wants the object (default ${formatDuration(PRUNE_WAIT_MS)})
  --render-memory SIZE memory of helm or kustomize for one source (default 512Mi)
  --render-time DURATION
                       CPU time of one run of them (default 20s)
  --render-store STORE where to store renders for rollbacks: secrets, none or oci://HOST/REPOSITORY (default secrets)
  --render-store-credentials FILE
                       Docker configuration file for oci://… (default $DOCKER_CONFIG/config.json or ~/.docker/config.json)
  --render-store-plain-http
                       use HTTP instead of HTTPS for oci://…; always the case for a registry on this machine
  --default-service-account NAME
                       ServiceAccount, in the namespace of the Release, for Releases without spec.serviceAccountName
                       (default ${DEFAULTS.serviceAccountName})
  --act-as-controller  Releases without spec.serviceAccountName act with the rights of the controller; this gives these
                       rights to everyone who can write Releases
  --remote-networks CIDR[,CIDR…]
                       networks in which Clusters may be, and, without --receiver-networks, receivers of notifications
                       (default: all addresses except loopback and link-local ones)
  --shared-cluster-namespaces NAME[,NAME…]
                       each Cluster of these namespaces gets the share of memory and time that otherwise all Clusters
                       of a namespace have together; name only namespaces in which no team can write
  --receiver-networks CIDR[,CIDR…]
                       networks in which receivers of notifications may be; 0.0.0.0/0,::/0 for all except loopback and
                       link-local addresses (default: those of --remote-networks)
  --allow-loopback-clusters
                       also allow Clusters and receivers at loopback and link-local addresses; this gives everyone who can
                       write Secrets and Clusters access to the services on this machine
  --allow-loopback-sources
                       also fetch sources from loopback and link-local addresses; this gives everyone who can write Releases
                       access to the services on this machine
${PROMETHEUS_USAGE}  --fleet-member-metrics
                       also serve the reports of each member of a Fleet as metrics: four series for each
${ELECTION_USAGE}${SHARD_USAGE}  --log-level LEVEL    ${LOG_LEVELS.join(', ')} (default info)
  --help               show this text
`;

/**
 * Parses the command line.
 * @returns undefined for `--help`
 * @throws UsageError
 */
export function parseOptions(args: string[]): Options | undefined {
  const values = parseFlags(withBareFlag(args), FLAGS);
  if (values.help === true) return undefined;
  const { 'push-listen': pushListen, 'installation-name': installationName } = values;
  if (installationName !== undefined && !isDnsLabel(installationName))
    throw new UsageError(`--installation-name ${installationName}: it takes a name such as prod-eu`);
  const ownNamespace = values['leader-elect-namespace'] ?? values.namespace ?? DEFAULT_NAMESPACE;
  const concurrency = Number(values.concurrency ?? '8');
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > 256) {
    throw new UsageError(`--concurrency ${values.concurrency ?? ''}: it takes a whole number from 1 to 256`);
  }

  const renderStore = storeLocation({
    store: values['render-store'] ?? 'secrets',
    credentialsFile: values['render-store-credentials'],
    plainHttp: values['render-store-plain-http'] ?? false,
  });
  if ('problem' in renderStore) throw new UsageError(renderStore.problem);
  const renderBudget = budgetOf({ memory: values['render-memory'], time: values['render-time'] });
  if ('invalid' in renderBudget) {
    const flag = `render-${renderBudget.invalid}` as const;
    throw new UsageError(`--${flag} ${values[flag] ?? ''}: ${renderBudget.expected}`);
  }
  const prometheus = prometheusServersOf(values);
  return {
    renderBudget,
    ...programOptions(values, 8080),
    namespace: namespaceOf(values.namespace),
    ownNamespace,
    sharedClusterNamespaces: sharedClusterNamespacesOf(values),

    pushes:
      pushListen === undefined
        ? undefined
        : { listen: addressOf('push-listen', pushListen), namespace: ownNamespace },
    installationName,
    dashboardUrl: readDashboardUrl(values['dashboard-url']),
    concurrency,
    pruneWaitMs: timeOf(values, 'prune-wait', PRUNE_WAIT_MS),
    renderStore,
    election: electionOf(values, ownNamespace),
    shard: shardOf(values),
    defaultServiceAccount: defaultServiceAccountOf(values),
    podNetworks: new AllowedNetworks({ local: values['allow-loopback-clusters'] ?? false }),
    clusterNetworks: networksOf('remote-networks', values),
    receiverNetworks: networksOf(
      values['receiver-networks'] === undefined ? 'remote-networks' : 'receiver-networks',
      values,
    ),
    sourceNetworks: new AllowedNetworks({ local: values['allow-loopback-sources'] ?? false }),
    fleetMemberMetrics: values['fleet-member-metrics'] ?? false,
    prometheus,
  };
}

/** @throws UsageError */
function namespaceOf(name: string | undefined): string | undefined {
  if (name !== undefined && !isDnsLabel(name))
    throw new UsageError(`--namespace ${name}: it takes the name of a namespace, for example apps`);
  return name;
}

/** @throws UsageError */
function sharedClusterNamespacesOf({ 'shared-cluster-namespaces': given }: Values): Set<string> {
  const names = given?.split(',') ?? [];
  if (names.every((name) => isDnsLabel(name))) return new Set(names);
  throw new UsageError(
    `--shared-cluster-namespaces ${given ?? ''}: it takes namespaces separated by commas, for example clusters`,
  );
}

/**
 * @returns undefined if Releases act as the controller
 * @throws UsageError
 */
function defaultServiceAccountOf(values: Values): string | undefined {
  const { 'default-service-account': name, 'act-as-controller': actsAsController = false } = values;
  if (actsAsController && name !== undefined)
    throw new UsageError('--act-as-controller and --default-service-account: use only one of them');
  if (name !== undefined && !isDnsName(name))
    throw new UsageError(
      `--default-service-account ${name}: it takes the name of a ServiceAccount, for example deployer`,
    );
  return actsAsController ? undefined : (name ?? DEFAULTS.serviceAccountName);
}

/** @throws UsageError */
function networksOf(flag: 'remote-networks' | 'receiver-networks', values: Values): AllowedNetworks {
  const { [flag]: networks, 'allow-loopback-clusters': local = false } = values;
  try {
    return new AllowedNetworks({ only: networks?.split(','), local });
  } catch (cause) {
    const expected = 'it takes networks separated by commas, for example 10.0.0.0/8,fd00::/8';
    throw new UsageError(`--${flag} ${networks}: ${expected}`, { cause });
  }
}

/** Far more than needed, so that a larger number is a typing error. */
const MAX_SHARDS = 64;

function readDashboardUrl(url: string | undefined): string | undefined {
  if (url === undefined || isDashboardUrl(url)) return url;
  throw new UsageError('--dashboard-url takes an address such as https://convoy.example');
}
