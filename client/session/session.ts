import { firstLines } from '../../api/text.ts';
import type { SharedLogin } from '../../engine/source/sharedLogin.ts';
import { KubeClient } from '../../kube/client.ts';
import { contextConnection } from '../../kube/config/contextConnection.ts';
import { kubeconfigFiles } from '../../kube/config/files.ts';
import {
  ConfigError,
  isEmptyInPod,
  type Kubeconfig,
  readKubeconfigFiles,
  type SelectedContext,
} from '../../kube/config/kubeconfig.ts';
import { textOf, unless } from '../../kube/transport/errors.ts';
import type { ConnectionConfig } from '../../kube/transport/connection.ts';
import { UndiciTransport } from '../../kube/transport/undiciTransport.ts';
import { withRetry } from '../../kube/transport/retry.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import { LONGEST_TIMER_MS } from '../../runtime/time/clock.ts';
import { CLIENT_VERSION } from '../base/version.ts';
import { overridden, type Overrides } from './overrides.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { migrated, refuseNewerObject } from '../../engine/migrate/migrate.ts';

/** Which cluster to connect to, and as whom; the names are those of kubectl. */
export interface ConnectionOptions {
  context: string | undefined;
  kubeconfig: string | undefined;
  cluster: string | undefined;
  user: string | undefined;
  as: string | undefined;
  asGroups: string[];
  overrides?: Overrides;
}

/** The options for another context. It gets neither the address nor the credentials that were given for the first one. */
export function inContext<Options extends ConnectionOptions>(options: Options, context: string): Options {
  return { ...options, context, cluster: undefined, user: undefined, overrides: {} };
}

/**
 * Finds the API server and the credentials from the flags and the kubeconfig, like kubectl.
 * @throws ConfigError if something is missing
 */
export async function connectionOf(
  options: ConnectionOptions,
  env: NodeJS.ProcessEnv,
): Promise<ConnectionConfig> {
  const hasServer = options.overrides?.server !== undefined;
  const files = kubeconfigFiles(options.kubeconfig, env, { mayBeMissing: hasServer });
  const config = await readKubeconfigFiles(files);
  const trust = { allowExec: true, allowFiles: true, files, env };
  const connection =
    !hasServer && (files.length === 0 || isEmptyInPod(config, env))
      ? await withoutFiles(options, env)
      : await contextConnection(select(config, options), trust);
  if (/[^\t -~\x80-\xff]/.test(connection.token?.trim() ?? ''))
    throw new ConfigError(
      'the token contains a line break, or another character that cannot be sent: copy it again',
    );
  return impersonated(connection, options);
}

/** The context that names the cluster; undefined without a kubeconfig, or with `--server`. */
export async function currentContext(
  options: ConnectionOptions,
  env: NodeJS.ProcessEnv,
): Promise<string | undefined> {
  if (options.overrides?.server !== undefined) return undefined;
  if (options.context !== undefined) return options.context;
  const files = kubeconfigFiles(options.kubeconfig, env);
  return files.length === 0 ? undefined : (await readKubeconfigFiles(files)).currentContext;
}

/** The namespace of the context, for commands that need no cluster; undefined without a usable kubeconfig. */
export async function namespaceOfContext(
  options: ConnectionOptions,
  env: NodeJS.ProcessEnv,
): Promise<string | undefined> {
  const read = async (): Promise<Kubeconfig> =>
    await readKubeconfigFiles(kubeconfigFiles(options.kubeconfig, env));
  const config = await read().catch(unless((error) => error instanceof ConfigError));
  const context = config?.contexts.get(options.context ?? config.currentContext);
  const { namespace } = context ?? {};
  return typeof namespace === 'string' && namespace !== '' ? namespace : context && 'default';
}

/** Without a kubeconfig, a pod uses its own service account, like kubectl, unless the flags name something else. */
async function withoutFiles(
  { overrides = {}, context, cluster, user }: ConnectionOptions,
  env: NodeJS.ProcessEnv,
): Promise<ConnectionConfig> {
  if ((env['KUBERNETES_SERVICE_HOST'] ?? '') === '' || (context ?? cluster ?? user) !== undefined)
    throw new ConfigError('no kubeconfig found: set --kubeconfig or $KUBECONFIG, or create ~/.kube/config');
  const { inClusterConnection } = await import('../../kube/config/inCluster.ts');
  const { server, caPem = '', tokenFile, namespace = '', ...route } = await inClusterConnection(env);
  const selected = {
    cluster: overridden(
      'cluster',
      { server, 'certificate-authority-data': Buffer.from(caPem).toString('base64') },
      overrides,
    ),
    user: overridden('user', 'token' in overrides ? {} : { tokenFile }, overrides),
    names: { cluster: '', user: '' },
    namespace,
  };
  return {
    ...route,
    ...(await contextConnection(selected, { allowExec: false, allowFiles: true, files: [], env })),
  };
}

/** Selects the cluster and user of the context. Flags override them; if both or a server are given, no context is needed. */
function select(config: Kubeconfig, options: ConnectionOptions): SelectedContext {
  const contextName = options.context ?? config.currentContext;
  const context = config.contexts.get(contextName) ?? {};
  const { overrides } = options;
  const hasServer = overrides?.server !== undefined;
  const isNeeded =
    !hasServer && (options.cluster === undefined || (options.user ?? overrides?.token) === undefined);
  if (contextName === '' && isNeeded)
    throw new ConfigError('the kubeconfig has no current-context, and --context is not set');
  if (contextName !== '' && !config.contexts.has(contextName))
    throw new ConfigError(
      `the kubeconfig has no context ${JSON.stringify(contextName)}${listed(config.contexts)}`,
    );
  const { namespace } = context;
  const names = {
    cluster: options.cluster ?? textOf(context['cluster']),
    user: options.user ?? textOf(context['user']),
  };
  const named = hasServer && names.cluster === '' ? {} : part(config.clusters, 'cluster', names.cluster);
  const cluster = overridden('cluster', named, overrides);
  // A server without TLS, such as that of `kubectl proxy`, needs no user.
  const isPlain = /^http:/i.test(textOf(cluster['server']));
  const isAnonymous =
    names.user === '' || (isPlain && options.user === undefined && !config.users.has(names.user));
  const user = overridden('user', isAnonymous ? {} : part(config.users, 'user', names.user), overrides);
  return {
    cluster,
    user,
    names,
    namespace: typeof namespace === 'string' ? namespace : '',
  };
}

function part(parts: Kubeconfig['clusters'], what: string, key: string): Record<string, unknown> {
  const found = parts.get(key);
  if (found === undefined)
    throw new ConfigError(`the kubeconfig has no ${what} ${JSON.stringify(key)}${listed(parts)}`);
  return found;
}

const LISTED = 10;

function listed(parts: ReadonlyMap<string, unknown>): string {
  if (parts.size === 0) return '';
  return `; it has ${firstLines([...parts.keys()], LISTED).join(', ')}`;
}

function impersonated(config: ConnectionConfig, { as, asGroups }: ConnectionOptions): ConnectionConfig {
  const user = as ?? config.impersonate?.user;
  if (user === undefined) {
    if (asGroups.length > 0) throw new ConfigError('--as-group requires --as');
    return config;
  }
  return {
    ...config,
    impersonate: { ...config.impersonate, user, ...(asGroups.length === 0 ? {} : { groups: asGroups }) },
  };
}

/** A connection to the API server for the duration of one command. */
export interface Session {
  transport: Transport;
  client: KubeClient;
  /** The namespace from -n, else from the context, else `default`. */
  namespace: string;
  /** Address of the API server, for messages. */
  server: string;
  /** The flags with which kubectl connects in the same way. They may be shown, so `--token` is apart. */
  kubectlFlags: string[];
  tokenFlag?: string;
  config: ConnectionConfig;
  /** What the session was opened with, for connections to further clusters. */
  opened: Opened;
  /** Set on a server that acts for others. Then none of its own keys and logins are used. */
  confined?: Confinement;
  /** Set by a command for administrators, who may read them. */
  sharedLogins?: () => Promise<readonly SharedLogin[]>;
}

/** Where the servers may be that a Release names. */
export type Confinement = Record<'sources' | 'clusters', AllowedNetworks>;

interface Opened {
  options: SessionOptions;
  env: NodeJS.ProcessEnv;
}

export interface SessionOptions extends ConnectionOptions {
  namespace: string | undefined;
  /** Milliseconds; 0 means no timeout. */
  requestTimeoutMs: number | undefined;
  /** The context that leads to the cluster of a Release, if that is another one. */
  targetContext?: string | undefined;
  /** Whether the command runs a controller, and so sends many requests at once. */
  local?: boolean;
  /** Where the API server may be, if a tenant has named it. */
  networks?: AllowedNetworks | undefined;
}

/**
 * Connects to the API server, runs `use` and closes the connections.
 * @throws ConfigError, and the errors of `use`
 */
export async function withSession<T>(
  options: SessionOptions,
  env: NodeJS.ProcessEnv,
  use: (session: Session) => Promise<T>,
): Promise<T> {
  return await withConnection(await connectionOf(options, env), { options, env }, use);
}

/** kubectl repeats a request ten times. A busy API server asks for up to 32 seconds, to which jitter is added. */
const LIKE_KUBECTL = { attempts: 11, maxPauseMs: 60_000 };

export async function withConnection<T>(
  config: ConnectionConfig,
  opened: Opened,
  use: (session: Session) => Promise<T>,
): Promise<T> {
  const { options } = opened;
  const { token } = options.overrides ?? {};
  const transport = withRetry(transportFor(config, options), LIKE_KUBECTL);
  try {
    return await use({
      transport,
      client: userClient(transport),
      namespace: options.namespace ?? config.namespace ?? 'default',
      server: config.server,
      kubectlFlags: kubectlFlagsOf(options),
      ...(token !== undefined && { tokenFlag: `--token=${token}` }),
      config,
      opened,
    });
  } finally {
    await transport.close();
  }
}

/** A client that gives what Convoy has stored in the current format. Its reads throw StoredByNewer. */
export function userClient(transport: Transport): KubeClient {
  return new KubeClient(transport, {
    open: (object) => {
      refuseNewerObject(object);
      return migrated(object);
    },
  });
}

function kubectlFlagsOf(options: ConnectionOptions): string[] {
  const { kubeconfig, context, cluster, user, as, asGroups, overrides } = options;
  return [
    ...Object.entries({ kubeconfig, context, cluster, user, as, ...overrides }).flatMap(([name, value]) =>
      value === undefined || name === 'token' ? [] : `--${name}=${value}`,
    ),
    ...asGroups.map((group) => `--as-group=${group}`),
  ];
}

/** Timeout without --request-timeout. It is long, because the handshake with a busy API server can be slow. */
const CONNECT_TIMEOUT_MS = 30_000;

function transportFor(
  config: ConnectionConfig,
  { requestTimeoutMs: timeoutMs, local, networks }: SessionOptions,
): Transport {
  const limitMs = timeoutMs === 0 ? LONGEST_TIMER_MS : timeoutMs;
  return new UndiciTransport(config, {
    userAgent: `kubectl-convoy/${CLIENT_VERSION}`,
    connections: local === true ? 32 : 8,
    connectTimeoutMs: limitMs ?? CONNECT_TIMEOUT_MS,
    // A slow webhook must not make a command send its write twice.
    patienceMs: Infinity,
    ...(limitMs !== undefined && { timeoutMs: limitMs }),
    ...(networks && { networks }),
  });
}
