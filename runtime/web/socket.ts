import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { AllowedNetworks } from './allowedNetworks.ts';
import { ProxyError, whyNoResponse } from './errors.ts';
import { basicLoginOf, type Endpoint, endpointOf, loginOf } from './proxy.ts';
import { trustedContext } from './trust.ts';

export interface SocketOptions {
  proxy: URL | undefined;
  /** Where the server may be. The proxy may be anywhere: whoever runs the program has chosen it. */
  networks: AllowedNetworks | undefined;
  signal: AbortSignal;
}

/**
 * Opens a TCP connection to a server, directly or through a proxy.
 * @throws RefusedAddressError, ProxyError, the errors of the network
 */
export async function openSocket(
  server: Endpoint,
  { proxy, networks, signal }: SocketOptions,
): Promise<Socket> {
  if (proxy === undefined) {
    networks?.checkHost(server.host);
    return await opened(
      connect({ ...server, ...(networks && { lookup: networks.lookup }) }),
      'connect',
      signal,
    );
  }
  const target = { ...server, host: (await networks?.forProxy(server.host)) ?? server.host };
  let socket: Socket | undefined;
  const end = (): void => void socket?.destroy(new Error('no connection within the time limit'));
  signal.addEventListener('abort', end);
  try {
    socket = await toProxy(proxy, signal);
    await (proxy.protocol.startsWith('socks') ? bySocks : byConnect)(socket, proxy, target);
    return socket;
  } catch (error) {
    socket?.destroy();
    throw error instanceof ProxyError
      ? error
      : new ProxyError(proxy, `failed: ${whyNoResponse(error)}`, error);
  } finally {
    signal.removeEventListener('abort', end);
  }
}

async function toProxy(proxy: URL, signal: AbortSignal): Promise<Socket> {
  const at = endpointOf(proxy);
  if (proxy.protocol !== 'https:') return await opened(connect(at), 'connect', signal);
  const name = isIP(at.host) === 0 && { servername: at.host };
  return await opened(
    connectTls({ ...at, ...name, secureContext: trustedContext() }),
    'secureConnect',
    signal,
  );
}

async function opened(socket: Socket, event: string, signal: AbortSignal): Promise<Socket> {
  try {
    await once(socket, event, { signal });
    return socket.setNoDelay().setKeepAlive(true, 60_000);
  } catch (error) {
    socket.destroy();
    throw signal.aborted ? new Error('no connection within the time limit', { cause: error }) : error;
  }
}

async function byConnect(socket: Socket, proxy: URL, { host, port }: Endpoint): Promise<void> {
  const path = `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
  const login = basicLoginOf(proxy);
  const headers = {
    host: path,
    connection: 'keep-alive',
    ...(login !== undefined && { 'proxy-authorization': login }),
  };
  const asking = request({ method: 'CONNECT', path, headers, createConnection: () => socket }).end();
  const [{ statusCode = 0 }, , rest] = (await once(asking, 'connect')) as [IncomingMessage, Socket, Buffer];
  if (statusCode < 200 || statusCode > 299) throw ProxyError.refusal(proxy, path, statusCode);
  if (rest.length > 0) socket.unshift(rest);
}

async function bySocks(socket: Socket, proxy: URL, destination: Endpoint): Promise<void> {
  const { SocksClient } = await import('socks');
  const login = loginOf(proxy);
  await SocksClient.createConnection({
    command: 'connect',
    proxy: {
      ...endpointOf(proxy),
      type: 5,
      ...(login && { userId: login.username, password: login.password }),
    },
    destination,
    existing_socket: socket,
  }).catch((error: unknown) => {
    // Not as the cause: the error of the library contains the login.
    throw new ProxyError(proxy, `failed: ${whyNoResponse(error)}`);
  });
}
