// How the controller logs in to a Cluster without a stored token (docs/guides/identity.md, "Clusters").
import type { Cluster } from '../../api/cluster.ts';
import { problemOfServer } from '../../engine/identity/hosts.ts';
import { claimsFor, trustText } from '../../engine/identity/trust.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { SERVICE_ACCOUNTS } from '../../kube/resource.ts';
import { ConnectionError, unlessGone } from '../../kube/transport/errors.ts';
import { LoginAccount } from '../../source/identity/account.ts';
import { clusterLogin } from '../../source/identity/destinations.ts';
import { LoginError } from '../../source/identity/login.ts';
import type { Services } from '../run/services.ts';
import type { IdentityAccess, NotConnected } from './connection.ts';

/** @param onFailure called if a later renewal fails. @throws ApiError, ConnectionError */
export async function accessByIdentity(
  { metadata: { namespace = '' }, spec: { kubeconfig = {} } = {} }: Cluster,
  services: Services,
  onFailure: () => void,
): Promise<IdentityAccess | NotConnected> {
  const { server = '', certificateAuthorityData: authority, identity } = kubeconfig;
  const problem = problemOfServer(kubeconfig);
  if (problem !== undefined || identity === undefined)
    return { reason: 'KubeconfigRefused', message: `spec.kubeconfig.${problem ?? 'identity is missing'}` };
  const { provider, serviceAccountName: name } = identity;
  const { client } = services.home;
  const live = await client.get(SERVICE_ACCOUNTS, { namespace, name }).catch(unlessGone);
  if (live === undefined)
    return {
      reason: 'AccessDenied',
      message: `the ServiceAccount ${name} does not exist in namespace ${namespace} – create it: kubectl -n ${namespace} create serviceaccount ${name}`,
    };
  try {
    const acting = { name, client: client.as({ user: `system:serviceaccount:${namespace}:${name}` }) };
    const account = new LoginAccount({
      provider,
      live,
      acting,
      transport: services.transport,
      networks: services.remoteSources.networks,
    });
    const login = clusterLogin(account, kubeconfig);
    const token = await login.get();
    const failed = (error: unknown): never => {
      onFailure();
      throw new ConnectionError(`logging in to ${server}`, error);
    };
    return {
      text: JSON.stringify([login.key, authority]),
      config: {
        server: server.replace(/\/+$/, ''),
        ...(authority !== undefined && { caPem: Buffer.from(authority, 'base64').toString() }),
        credentials: {
          authorization: async () => `Bearer ${await login.get().catch(failed)}`,
          renew: async () => (await login.renew().catch(failed)) !== '',
        },
      },
      hide: (text) => new Redaction([token]).apply(text),
      whyRejected: async () => {
        const issuer = await account.issuer().catch(() => 'of this cluster');
        const trust = trustText(claimsFor(provider, { issuer, namespace, name, server }));
        const needs =
          provider === 'Kubernetes'
            ? `it needs a JWT authenticator for ${trust}`
            : `${provider} has accepted ${trust}, but the cluster must admit that principal`;
        return `the API server rejects the login of ${account.label} – ${needs}`;
      },
    };
  } catch (error) {
    if (!(error instanceof LoginError)) throw error;
    return { reason: error.isOutage ? 'Unreachable' : 'AccessDenied', message: error.message };
  }
}
