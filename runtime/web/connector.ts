import { buildConnector } from 'undici';
import type { AllowedNetworks } from './allowedNetworks.ts';
import { endpointOf } from './proxy.ts';
import { openSocket } from './socket.ts';
import { type TlsOptions, withContext } from './trust.ts';

export interface ConnectorOptions {
  /** Called for the first connection with TLS. */
  tls: () => TlsOptions;
  /** The proxy for a server. */
  proxyOf: (server: URL) => URL | undefined;
  networks: AllowedNetworks | undefined;
  timeoutMs: number;
}

/** Opens the connections of an undici client. */
export function connector({ tls, proxyOf, networks, timeoutMs }: ConnectorOptions): buildConnector.connector {
  const common = { timeout: timeoutMs, allowH2: false, ...(networks && { lookup: networks.lookup }) };
  const plain = buildConnector(common);
  let secure: buildConnector.connector | undefined;
  const connect = async (to: buildConnector.Options, callback: buildConnector.Callback): Promise<void> => {
    const server = new URL(`${to.protocol}//${to.host ?? to.hostname}`);
    const proxy = proxyOf(server);
    const finish =
      to.protocol === 'https:' ? (secure ??= buildConnector({ ...withContext(tls()), ...common })) : plain;
    if (proxy === undefined) {
      // An address needs no lookup.
      networks?.checkHost(to.hostname);
      finish(to, callback);
      return;
    }
    const signal = AbortSignal.timeout(timeoutMs);
    const socket = await openSocket(endpointOf(server), { proxy, networks, signal });
    if (finish === plain) callback(null, socket);
    else finish({ ...to, httpSocket: socket }, callback);
  };
  return (to, callback) =>
    void connect(to, callback).catch((error: unknown) => callback(error as Error, null));
}
