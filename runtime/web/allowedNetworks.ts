import { lookup } from 'node:dns';
import { BlockList, isIP, type LookupFunction } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';

/** Loopback, unspecified and link-local addresses: they could lead to services of the own machine. */
const LOCAL = ['127.0.0.0/8', '0.0.0.0/8', '169.254.0.0/16', '::1/128', '::/128', 'fe80::/10'];

/** Behind a proxy, the name server often does not answer for public names. */
const PROXY_LOOKUP_MS = 3_000;
/** Names that a proxy may resolve to its own machine, although they are unknown here. */
const LOCAL_NAME = /(?:^|\.)localhost\.?$|^(?:metadata|metadata\.google\.internal|instance-data)\.?$/i;

export interface AllowedNetworksOptions {
  /** Networks as CIDRs, such as `10.0.0.0/8`; default: all. */
  only?: readonly string[] | undefined;
  /** Also allow loopback and link-local addresses; default: false, even if they are in `only`. */
  local?: boolean;
}

/** The networks to which connections may lead if their configuration is not trusted. */
export class AllowedNetworks {
  readonly #only: NetworkSet | undefined;
  readonly #local: boolean;

  /** @throws RangeError for an invalid CIDR */
  constructor({ only, local = false }: AllowedNetworksOptions = {}) {
    this.#only = only === undefined ? undefined : new NetworkSet(only);
    this.#local = local;
  }

  /** @throws RefusedAddressError if the host of the URL is an address outside the networks */
  checkUrl(url: string): void {
    this.checkHost(new URL(url).hostname);
  }

  /** The same for the host of a URL, or the address in it. @throws RefusedAddressError */
  checkHost(name: string): void {
    const host = name.replace(/^\[(.*)\]$/, '$1');
    const refused = isIP(host) === 0 ? undefined : this.#refusedOf(host, [{ address: host }]);
    if (refused !== undefined) throw refused;
  }

  /**
   * Like dns.lookup, but fails for a name that resolves to an address outside the networks. It checks each
   * connection, because the name may resolve to another address next time.
   */
  readonly lookup: LookupFunction = (hostname, options, callback) => {
    lookup(hostname, { ...options, all: true }, (error, addresses) => {
      if (error !== null) {
        callback(error, []);
        return;
      }
      const [first] = addresses;
      const refused = this.#refusedOf(hostname, addresses);
      if (refused !== undefined) callback(refused, []);
      else if (first === undefined) callback(new Error(`${hostname} has no address`), []);
      else if (options.all === true) callback(null, addresses);
      else callback(null, first.address, first.family);
    });
  };

  /** The address of a host name. @throws RefusedAddressError if it is outside the networks; the error of DNS */
  async resolve(host: string): Promise<string> {
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    this.lookup(host, { all: false }, (error, address) => {
      if (error === null) resolve(address as string);
      else reject(error);
    });
    return await promise;
  }

  /**
   * Checks a host that a proxy connects to.
   * @returns what to ask the proxy for: with `only`, the address that was checked; otherwise the name, which proxies filter by
   * @throws RefusedAddressError; with `only`, the error of DNS
   */
  async forProxy(host: string): Promise<string> {
    this.checkHost(host);
    if (this.#only !== undefined) return await this.resolve(host);
    if (this.#local) return host;
    if (LOCAL_NAME.test(host)) throw new RefusedAddressError(host, host, true);
    await Promise.race([this.resolve(host), delay(PROXY_LOOKUP_MS, undefined, { ref: false })]).catch(
      (error: unknown) => {
        if (error instanceof RefusedAddressError) throw error;
      },
    );
    return host;
  }

  #refusedOf(host: string, addresses: readonly { address: string }[]): RefusedAddressError | undefined {
    const refused = addresses.find(({ address }) => !this.#allows(address));
    return refused && new RefusedAddressError(host, refused.address, isLocalAddress(refused.address));
  }

  #allows(address: string): boolean {
    return isLocalAddress(address) ? this.#local : (this.#only?.has(address) ?? true);
  }
}

/** The connection would lead to an address that is not allowed. */
export class RefusedAddressError extends Error {
  override name = 'RefusedAddressError';
  /** The address is loopback or link-local. */
  readonly isLocal: boolean;

  constructor(host: string, address: string, isLocal: boolean) {
    const where = host === address ? host : `${address}, the address of ${host},`;
    super(`${where} is ${isLocal ? 'a loopback or link-local address' : 'not in an allowed network'}`);
    this.isLocal = isLocal;
  }
}

/** Keeps the two families apart, so that `::/0` does not contain the IPv4 addresses that are written as IPv6. */
class NetworkSet {
  readonly #ipv4 = new BlockList();
  readonly #ipv6 = new BlockList();

  /** @throws RangeError for an invalid CIDR */
  constructor(networks: readonly string[]) {
    for (const network of networks) {
      const [, address = '', prefix = ''] = /^([\da-f.:]+)\/(\d{1,3})$/i.exec(network) ?? [];
      const family = isIP(address);
      if (family === 0 || Number(prefix) > (family === 4 ? 32 : 128))
        throw new RangeError(`not a network: ${network}`);
      if (family === 4) this.#ipv4.addSubnet(address, Number(prefix), 'ipv4');
      else this.#ipv6.addSubnet(address, Number(prefix), 'ipv6');
    }
  }

  has(address: string): boolean {
    const [plain = ''] = address.split('%');
    if (isIP(plain) === 4) return this.#ipv4.check(plain, 'ipv4');
    const isIpv4 = MAPPED.check(plain, 'ipv6');
    return (isIpv4 ? this.#ipv4 : this.#ipv6).check(plain, 'ipv6');
  }
}

const MAPPED = new BlockList();
MAPPED.addSubnet('::ffff:0:0', 96, 'ipv6');

/** Made when it is needed: the first check of an IPv6 address takes 7 ms. */
let localNetworks: NetworkSet | undefined;

function isLocalAddress(address: string): boolean {
  return (localNetworks ??= new NetworkSet(LOCAL)).has(address);
}
