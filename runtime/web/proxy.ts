import { BlockList, isIP } from 'node:net';

const PROTOCOLS: ReadonlySet<string> = new Set(['http:', 'https:', 'socks5:', 'socks5h:']);
const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|::1)$/;

/** The address of a proxy is invalid. The message does not quote it, since it may contain a password. */
export class InvalidProxyError extends Error {
  override name = 'InvalidProxyError';
}

/**
 * The proxy for a URL by `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, as kubectl, helm and Flux choose it.
 * @throws InvalidProxyError
 */
export function proxyFor(url: URL, env: NodeJS.ProcessEnv = process.env): URL | undefined {
  const name = url.protocol === 'http:' ? 'HTTP_PROXY' : 'HTTPS_PROXY';
  const proxy = variable(env, name);
  const { host, port } = endpointOf(url);
  if (proxy === '' || LOOPBACK.test(host)) return undefined;
  const exceptions = variable(env, 'NO_PROXY').toLowerCase().split(',');
  if (exceptions.some((entry) => matches(entry.trim(), host, port))) return undefined;
  return parseProxy(proxy.includes('://') ? proxy : `http://${proxy}`, name);
}

/** @param from where the address is from, for the message @throws InvalidProxyError */
export function parseProxy(address: string, from: string): URL {
  const proxy = URL.parse(address);
  if (proxy !== null && PROTOCOLS.has(proxy.protocol) && proxy.hostname !== '') return proxy;
  throw new InvalidProxyError(
    `${from} is not the URL of a proxy: use http://, https:// or socks5://HOST:PORT`,
  );
}

/** A server; an IPv6 address has no brackets. */
export interface Endpoint {
  host: string;
  port: number;
}

const PORTS: Readonly<Record<string, number>> = { 'http:': 80, 'socks5:': 1080, 'socks5h:': 1080 };

export function endpointOf({ protocol, hostname, port }: URL): Endpoint {
  return {
    host: hostname.replace(/^\[(.*)\]$/, '$1'),
    port: port === '' ? (PORTS[protocol] ?? 443) : Number(port),
  };
}

/** The user name and password in a URL; undefined if it has none. */
export function loginOf({ username, password }: URL): { username: string; password: string } | undefined {
  if (username === '' && password === '') return undefined;
  return { username: decoded(username), password: decoded(password) };
}

/** The value of an authorization header for the login in a URL. */
export function basicLoginOf(url: URL): string | undefined {
  const login = loginOf(url);
  return login && `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}`;
}

/** A `%` that starts no escape stays as it is. */
function decoded(text: string): string {
  return text.replaceAll(/(?:%[\da-f]{2})+/gi, (run) =>
    Buffer.from(run.replaceAll('%', ''), 'hex').toString(),
  );
}

function variable(env: NodeJS.ProcessEnv, name: string): string {
  return [env[name], env[name.toLowerCase()]].find((value) => value !== undefined && value !== '') ?? '';
}

/** An entry is `*`, a network, an address or a domain; the last two may have a port. */
function matches(entry: string, host: string, port: number): boolean {
  if (entry === '*') return true;
  const [, network = '', prefix] = /^([\da-f.:]+)\/(\d{1,3})$/.exec(entry) ?? [];
  if (prefix !== undefined) return isIn(host, network, Number(prefix));
  const [, name = entry, only] = /^(\[.*\]|[^:]*)(?::(\d+))?$/.exec(entry) ?? [];
  if (only !== undefined && Number(only) !== port) return false;
  const bare = name.replace(/^\[(.*)\]$/, '$1').replace(/^\*\./, '.');
  if (isIP(bare) !== 0) return isIn(host, bare, isIP(bare) === 4 ? 32 : 128);
  if (bare === '' || isIP(host) !== 0) return false;
  return bare.startsWith('.') ? host.endsWith(bare) : host === bare || host.endsWith(`.${bare}`);
}

function isIn(host: string, network: string, prefix: number): boolean {
  const version = isIP(network);
  if (version === 0 || version !== isIP(host) || prefix > (version === 4 ? 32 : 128)) return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const list = new BlockList();
  list.addSubnet(network, prefix, family);
  return list.check(host, family);
}
