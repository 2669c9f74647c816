import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';

/** Where a server listens. Without a host, on all addresses of both IPv4 and IPv6. */
export interface Address {
  host: string;
  port: number;
}

/** Reads `HOST:PORT` or `:PORT`; undefined if it is neither. */
export function parseAddress(text: string): Address | undefined {
  const [, host = '', port] = /^(\[[0-9a-fA-F:]+\]|[^:]*):(\d{1,5})$/.exec(text) ?? [];
  if (port === undefined || Number(port) > 65_535) return undefined;
  return { host: host.replace(/^\[|\]$/g, ''), port: Number(port) };
}

/** @returns the address that it listens on; port 0 selects a free port */
export async function listenAt(server: Server, { host, port }: Address): Promise<string> {
  await once(server.listen({ port, ...(host !== '' && { host }) }), 'listening');
  const actual = server.address() as AddressInfo;
  const name = host === '' ? actual.address : host;
  return `${name.includes(':') ? `[${name}]` : name}:${actual.port}`;
}
