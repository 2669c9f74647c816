import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ConnectionConfig, Impersonation } from '../transport/connection.ts';
import { type RetryOptions, withRetry } from '../transport/retry.ts';
import type { Transport } from '../transport/transport.ts';
import { UndiciTransport, type UndiciTransportOptions } from '../transport/undiciTransport.ts';
import { contextConnection } from './contextConnection.ts';
import { kubeconfigFiles } from './files.ts';
import { inClusterConnection, SERVICE_ACCOUNT_FOLDER } from './inCluster.ts';
import { ConfigError, isEmptyInPod, readKubeconfigFiles, selectContext } from './kubeconfig.ts';

export interface LoadOptions {
  /**
   * Path of a kubeconfig file. Default: $KUBECONFIG, then ~/.kube/config, then the service account of the
   * pod.
   */
  kubeconfig?: string | undefined;
  /** Overrides the current context of the kubeconfig. */
  context?: string | undefined;

  /** Whether the kubeconfig may run credential plugins. */
  allowExec?: boolean;
  env?: NodeJS.ProcessEnv;
}

/**
 * Finds the connection to the API server in the same places as kubectl.
 * @throws ConfigError that says what is missing
 */
export async function loadConfig(options: LoadOptions = {}): Promise<ConnectionConfig> {
  const { env = process.env, context, allowExec = false } = options;

  const files = kubeconfigFiles(options.kubeconfig, env);
  if (files.length > 0) {
    const config = await readKubeconfigFiles(files);
    if (context === undefined && isEmptyInPod(config, env)) return await inClusterConnection(env);
    return await contextConnection(selectContext(config, context), {
      allowExec,
      allowFiles: true,
      files,
      env,
    });
  }
  if (existsSync(join(SERVICE_ACCOUNT_FOLDER, 'token'))) return await inClusterConnection(env);
  throw new ConfigError(
    'no kubeconfig found: set $KUBECONFIG, create ~/.kube/config, or run in a pod with a service account',
  );
}

export type ConnectOptions = UndiciTransportOptions & {
  /** Impersonate this user instead of the one in the configuration. */
  impersonate?: Impersonation;
  retry?: RetryOptions;
};

/** Creates a transport that retries after the delay that the server asks for. It connects on first use. */
export function connect(
  config: ConnectionConfig,
  { impersonate, retry, ...options }: ConnectOptions,
): Transport {
  const identity = impersonate === undefined ? config : { ...config, impersonate };
  return withRetry(new UndiciTransport(identity, options), retry);
}
