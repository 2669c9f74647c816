import { SYSTEM_AUTHORITIES } from '../../../kube/config/contextConnection.ts';
import type { ConnectionConfig } from '../../../kube/transport/connection.ts';
import { usageProblem } from '../../../client/base/problem.ts';

/** Where the controller finds the API server of the target, if not where the context says. */
export interface Address {
  server: string | undefined;
  tlsServerName: string | undefined;
}

/** What Kubernetes writes into the Secret of a token. */
export interface Issued {
  token: string;
  caPem: string;
}

type Context = Pick<ConnectionConfig, 'server' | 'caPem' | 'serverName' | 'insecure'>;

const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** @throws CliProblem if a token must not be sent to the address. It is not quoted, because it may contain a password. */
export function requireHttps(server: string, what: string): void {
  const url = URL.canParse(server) ? new URL(server) : undefined;
  if (url?.protocol !== 'https:' || url.username + url.password + url.search + url.hash !== '')
    throw usageProblem(
      `${what} must be an https address without user, password or query`,
      'name the API server as the controller reaches it: --server https://HOST:6443',
    );
}

/** A kubeconfig that the controller accepts: without files, plugins and proxies, and without the credentials of the user. */
export function kubeconfigText(context: Context, address: Address, issued: Issued): string {
  const authorities = authoritiesOf(context, address, issued);
  const keepsSystem = authorities.length > 0 && context.caPem === undefined && !isUnverified(context);
  const cluster = {
    extensions: keepsSystem ? [{ name: SYSTEM_AUTHORITIES, extension: {} }] : undefined,
    server: address.server ?? context.server,
    'tls-server-name':
      address.tlsServerName ?? (address.server === undefined ? context.serverName : undefined),
    'certificate-authority-data':
      authorities.length === 0 ? undefined : Buffer.from(`${authorities.join('\n')}\n`).toString('base64'),
  };
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'target', cluster }],
    users: [{ name: 'convoy', user: { token: issued.token } }],
    contexts: [{ name: 'target', context: { cluster: 'target', user: 'convoy' } }],
    'current-context': 'target',
  });
}

/** @returns no certificate if those of the system are to be used */
function authoritiesOf(context: Context, address: Address, issued: Issued): string[] {
  // Another address may lead past a load balancer, to the certificate that the cluster has issued itself.
  const own = isUnverified(context) || address.server !== undefined ? issued.caPem : '';
  return certificatesIn(`${context.caPem ?? ''}\n${own}`);
}

/** The file of a certificate authority may also contain its key. */
export function certificatesIn(pem: string): string[] {
  return [...new Set(pem.match(CERTIFICATE))];
}

function isUnverified({ server, insecure }: Context): boolean {
  return insecure === true || server.startsWith('http:');
}
