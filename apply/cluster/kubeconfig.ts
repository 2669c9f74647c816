import type { Cluster } from '../../api/cluster.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient } from '../../kube/client.ts';
import { untrustedConnection } from '../../kube/config/contextConnection.ts';
import { ConfigError } from '../../kube/config/kubeconfig.ts';
import { SECRETS } from '../../kube/resource.ts';
import type { ConnectionConfig } from '../../kube/transport/connection.ts';
import { unlessGone } from '../../kube/transport/errors.ts';

/** In characters. Real kubeconfigs have a few thousand. */
const MAX_KUBECONFIG_LENGTH = 262_144;

/** The kubeconfig of a Cluster, and the Secret that contains it. */
export interface ClusterKubeconfig {
  secret: KubeObject;
  text: string;
}

/** A Cluster whose kubeconfig does not exist, or cannot be used. */
export class KubeconfigError extends Error {
  override name = 'KubeconfigError';
  readonly reason: 'KubeconfigMissing' | 'KubeconfigRefused';

  constructor(reason: KubeconfigError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

/** Reads the Secret that a Cluster names. @throws KubeconfigError, ApiError, ConnectionError */
export async function findKubeconfig(
  client: KubeClient,
  { metadata, spec }: Cluster,
  signal?: AbortSignal,
): Promise<ClusterKubeconfig> {
  if (spec?.kubeconfig?.identity !== undefined)
    throw new KubeconfigError(
      'KubeconfigMissing',
      'it has no stored token, and only the controller logs in with its identity',
    );
  const { name = '', key = DEFAULTS.kubeconfigKey } = spec?.kubeconfig?.secretRef ?? {};
  const { namespace = '' } = metadata;
  const secret = await client.get<DataObject>(SECRETS, { namespace, name }, { signal }).catch(unlessGone);
  if (secret === undefined) throw missing(`Secret ${name} does not exist in namespace ${namespace}`);
  const data = secret.data?.[key];
  if (data === undefined) throw missing(`Secret ${name} has no key ${key}`);
  const text = Buffer.from(data, 'base64').toString('utf8');
  if (text.length > MAX_KUBECONFIG_LENGTH)
    throw refusedKubeconfig(name, `it is longer than ${MAX_KUBECONFIG_LENGTH} characters`);
  return { secret, text };
}

/**
 * Parses the kubeconfig of a Cluster. Its author may have fewer rights than its reader, so it must not run a program,
 * read a file or use a proxy.
 * @throws KubeconfigError
 */
export async function readKubeconfig({ secret, text }: ClusterKubeconfig): Promise<ConnectionConfig> {
  const { name } = secret.metadata;
  try {
    const config = await untrustedConnection(text);
    const blocker = blockerIn(config);
    if (blocker === undefined) return config;
    throw refusedKubeconfig(name, blocker);
  } catch (error) {
    if (error instanceof ConfigError) throw refusedKubeconfig(name, error.message);
    throw error;
  }
}

/** What no later attempt to connect can overcome. It quotes no value. */
function blockerIn(config: ConnectionConfig): string | undefined {
  const { proxyUrl, token = '', server, insecure, caPem, certPem, keyPem } = config;
  if (proxyUrl !== undefined)
    return 'it sets proxy-url, and a proxy could reach addresses that the controller must not – remove proxy-url';
  if (/[\r\n]/.test(token.trim())) return 'its token contains a line break – write it on one line';
  if (!server.startsWith('https:')) return undefined;
  const [field] =
    Object.entries({
      'certificate-authority-data': insecure === true ? undefined : caPem,
      'client-certificate-data': certPem,
      'client-key-data': keyPem,
    }).find(([, pem]) => pem !== undefined && !pem.includes('-----BEGIN ')) ?? [];
  return field && `${field} is not valid – it must be the content of a PEM file, encoded once with base64`;
}

export function refusedKubeconfig(secret: string, why: string): KubeconfigError {
  return new KubeconfigError(
    'KubeconfigRefused',
    `the kubeconfig in Secret ${secret} cannot be used: ${why}`,
  );
}

function missing(what: string): KubeconfigError {
  return new KubeconfigError('KubeconfigMissing', `${what} – create it with a kubeconfig for the cluster`);
}
