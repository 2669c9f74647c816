import { readFile } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { messageOf } from '../../runtime/web/errors.ts';
import type { ConnectionConfig } from '../transport/connection.ts';
import { ConfigError } from './kubeconfig.ts';

/** Directory where the kubelet mounts the service account token. */
export const SERVICE_ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Connection with the service account of the pod, like rest.InClusterConfig of client-go.
 * @throws ConfigError outside of a pod
 */
export async function inClusterConnection(
  env: NodeJS.ProcessEnv,
  folder = SERVICE_ACCOUNT_FOLDER,
): Promise<ConnectionConfig> {
  const {
    KUBERNETES_SERVICE_HOST: host = '',
    KUBERNETES_SERVICE_PORT: port = '',
    POD_NAMESPACE: own = '',
  } = env;
  if (host === '' || port === '') {
    throw new ConfigError('not in a pod: KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT are not set');
  }
  try {
    const [caPem, namespace] = await Promise.all([
      readFile(join(folder, 'ca.crt'), 'utf8'),
      own || readFile(join(folder, 'namespace'), 'utf8'),
    ]);
    return {
      server: `https://${isIPv6(host) ? `[${host}]` : host}:${port}`,
      caPem,
      // A proxy that is set for sources must not cut the pod off from its own cluster.
      isDirect: true,
      tokenFile: join(folder, 'token'),
      namespace: namespace.trim(),
    };
  } catch (cause) {
    throw new ConfigError(`the pod's service account cannot be read: ${messageOf(cause)}`, { cause });
  }
}
