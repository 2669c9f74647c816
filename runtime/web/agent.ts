import { Agent, type Dispatcher } from 'undici';
import type { AllowedNetworks } from './allowedNetworks.ts';
import { connector } from './connector.ts';
import { ProxyError, whyNoResponse } from './errors.ts';
import { basicLoginOf, endpointOf, proxyFor } from './proxy.ts';
import { type OwnTls, type TlsOptions, trustedContext } from './trust.ts';

const CONNECT_MS = 10_000;

export interface WebAgentOptions {
  /** Where the servers may be, also after a redirect; undefined for everywhere. */
  networks?: AllowedNetworks | undefined;
  tls?: OwnTls | undefined;
}

export type WebRequest = Omit<Dispatcher.RequestOptions, 'origin' | 'path' | 'headers'> & {
  headers: Record<string, string>;
};

/** Sends requests to servers other than API servers, through the proxy of the environment if there is one. */
export class WebAgent {
  readonly #networks: AllowedNetworks | undefined;
  readonly #servers: Agent;
  #proxies: Agent | undefined;

  constructor({ networks, tls }: WebAgentOptions = {}) {
    this.#networks = networks;
    this.#servers = agentOf({ networks, tls }, webProxyFor);
  }

  /** @throws RefusedAddressError, ProxyError, InvalidProxyError, the errors of undici */
  async request(url: URL, options: WebRequest): Promise<Dispatcher.ResponseData> {
    const proxy = webProxyFor(url);
    if (url.protocol === 'http:' && proxy?.protocol.startsWith('http') === true)
      return await this.#forwarded(url, options, proxy);
    return await this.#servers.request({ ...options, origin: url.origin, path: url.pathname + url.search });
  }

  async destroy(): Promise<void> {
    await Promise.all([this.#servers.destroy(), this.#proxies?.destroy()]);
  }

  /** Most proxies only open tunnels to port 443, and expect the whole URL in a request without TLS. */
  async #forwarded(url: URL, options: WebRequest, proxy: URL): Promise<Dispatcher.ResponseData> {
    const host = (await this.#networks?.forProxy(endpointOf(url).host)) ?? endpointOf(url).host;
    const target = Object.assign(new URL(url.origin), { hostname: host.includes(':') ? `[${host}]` : host });
    const login = basicLoginOf(proxy);
    const headers = {
      ...options.headers,
      host: url.host,
      ...(login !== undefined && { 'proxy-authorization': login }),
    };
    const answer = await (this.#proxies ??= agentOf({}, () => undefined))
      .request({ ...options, headers, origin: proxy.origin, path: target.origin + url.pathname + url.search })
      .catch((error: unknown) => {
        throw new ProxyError(proxy, `failed: ${whyNoResponse(error)}`, error);
      });
    if (answer.statusCode !== 407) return answer;
    await answer.body.dump();
    throw ProxyError.refusal(proxy, url.host, answer.statusCode);
  }
}

/** The name of a Service, which no proxy outside of the cluster can resolve. */
const SERVICE = /\.(?:svc|cluster\.local)\.?$/;

/** The proxy for a source, a registry or another web server. @throws InvalidProxyError */
export function webProxyFor(url: URL): URL | undefined {
  return SERVICE.test(url.hostname) ? undefined : proxyFor(url);
}

function agentOf({ networks, tls: own }: WebAgentOptions, proxyOf: (server: URL) => URL | undefined): Agent {
  const tls = (): TlsOptions => ({ secureContext: trustedContext(own) });
  return new Agent({ connect: connector({ tls, proxyOf, networks, timeoutMs: CONNECT_MS }) });
}
