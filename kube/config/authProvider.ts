import { messageOf } from '../../runtime/web/errors.ts';
import type { ConnectionConfig, Credentials } from '../transport/connection.ts';
import { textOf } from '../transport/errors.ts';
import { ConfigError } from './kubeconfig.ts';

/** Result of a credential plugin in the form that client-node returns. */
interface PluginResult {
  headers: Record<string, string>;
  cert?: unknown;
  key?: unknown;
}

/**
 * Adds the credentials from an auth-provider other than `oidc`. Loads client-node only when needed, because that
 * takes half a second.
 * @throws ConfigError if the plugin fails
 */
export async function providerConnection(
  config: ConnectionConfig,
  user: Record<string, unknown>,
): Promise<ConnectionConfig> {
  const run = await pluginRunner(config, user);
  let answer = await run();
  const credentials: Credentials = {
    async authorization() {
      answer = await run();
      return answer.headers['Authorization'];
    },
    async renew() {
      const rejected = answer.headers['Authorization'];
      answer = await run({ forget: true });
      return answer.headers['Authorization'] !== rejected;
    },
  };
  const [certPem, keyPem] = [textOf(answer.cert), textOf(answer.key)];
  return { ...config, ...(certPem === '' || keyPem === '' ? {} : { certPem, keyPem }), credentials };
}

async function pluginRunner(
  config: ConnectionConfig,
  user: Record<string, unknown>,
): Promise<(how?: { forget: boolean }) => Promise<PluginResult>> {
  const { KubeConfig } = await import('@kubernetes/client-node/dist/config.js');
  const load = (): InstanceType<typeof KubeConfig> => {
    const kubeConfig = new KubeConfig();
    const cluster = { name: 'cluster', server: config.server, skipTLSVerify: config.insecure ?? false };
    kubeConfig.loadFromClusterAndUser(cluster, {
      name: 'user',
      authProvider: user['auth-provider'],
    });
    return kubeConfig;
  };
  let kubeConfig = load();
  return async (how) => {
    // KubeConfig caches a credential until it expires; a new instance runs the plugin again.
    if (how?.forget === true) kubeConfig = load();
    const answer: PluginResult = { headers: {} };
    try {
      await kubeConfig.applyToHTTPSOptions(answer);
    } catch (cause) {
      throw new ConfigError(`the credential plugin failed: ${messageOf(cause).trim()}`, { cause });
    }
    return answer;
  };
}
