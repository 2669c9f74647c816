import { Agent, buildConnector } from 'undici';
import type { AllowedNetworks } from './allowedNetworks.ts';

const CONNECT_MS = 10_000;

export interface WebAgentOptions {
  /** Where the servers may be, also after a redirect; undefined for everywhere. */
  networks?: AllowedNetworks | undefined;
  /** Certificate of an authority to trust instead of the usual ones (PEM). */
  ca?: string | undefined;
}

/** Connects to the servers of sources and to registries. */
export function webAgent({ networks, ca }: WebAgentOptions = {}): Agent {
  const connect = buildConnector({
    timeout: CONNECT_MS,
    allowH2: false,
    ...(ca === undefined ? {} : { ca }),
    ...(networks === undefined ? {} : { lookup: networks.lookup }),
  });
  return new Agent({
    connect: (options, callback) => {
      try {
        // An address needs no lookup.
        networks?.checkHost(options.hostname);
      } catch (error) {
        callback(error as Error, null);
        return;
      }
      connect(options, callback);
    },
  });
}
