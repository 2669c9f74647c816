import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import { proxyFor } from '../../runtime/web/proxy.ts';
import { type TlsOptions, trustedCertificates, trustedContext } from '../../runtime/web/trust.ts';
import type { ConnectionConfig } from './connection.ts';

/** The proxy of the kubeconfig, or else that of the environment. @throws InvalidProxyError */
export function proxyOf({ server, proxyUrl, isDirect }: ConnectionConfig): URL | undefined {
  if (isDirect === true) return undefined;
  return proxyUrl === undefined ? proxyFor(new URL(server)) : new URL(proxyUrl);
}

/** Returns a function that tells whether the credentials have another client certificate than at its last call. */
export function certificateChanges({ credentials }: ConnectionConfig): () => boolean {
  let last = credentials?.certificate?.()?.certPem;
  return () => {
    const before = last;
    last = credentials?.certificate?.()?.certPem;
    return last !== before;
  };
}

export function tlsOf(config: ConnectionConfig): TlsOptions {
  const { caPem, serverName, insecure = false } = config;
  const { certPem, keyPem } = config.credentials?.certificate?.() ?? config;
  const common = {
    rejectUnauthorized: !insecure,
    ...(serverName !== undefined && namedAs(serverName)),
  };
  const own = certPem !== undefined && keyPem !== undefined && { cert: certPem, key: keyPem };
  if (insecure) return { ...common, ...own };
  if (caPem === undefined && own === false) return { ...common, secureContext: trustedContext() };
  if (caPem !== undefined && config.trustsSystem === true)
    return { ...common, ...own, ca: [caPem, ...trustedCertificates()] };
  return { ...common, ...own, ca: caPem ?? trustedCertificates() };
}

/** TLS cannot send an address as the name of the server, but a certificate can have one. */
function namedAs(name: string): TlsOptions {
  if (isIP(name) === 0) return { servername: name };
  return { checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate) };
}
