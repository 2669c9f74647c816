// The one place that makes sessions for people. Whatever a caller asks for, their requests have this identity.
import { DASHBOARD_USER, PERSON_FIELD } from '../../api/dashboard.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import type { Confinement, Session } from '../../client/session/session.ts';
import { connect } from '../../kube/config/config.ts';
import type { ConnectionConfig } from '../../kube/transport/connection.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { userClient } from '../../client/session/session.ts';

/** Where the servers that tenants name may be, as plain data. */
export type NetworkRules = Record<keyof Confinement, { local: boolean; only?: string[] | undefined }>;

/** The connection of the dashboard's own ServiceAccount. */
export interface Home {
  config: ConnectionConfig;
  transport: Transport;
  networks: NetworkRules;
}

/** Watches that several people share have no name. */
export interface Identity {
  name?: string;
  groups: readonly string[];
}

const NO_FLAGS = {
  context: undefined,
  kubeconfig: undefined,
  cluster: undefined,
  user: undefined,
  as: undefined,
  asGroups: [],
  namespace: undefined,
  requestTimeoutMs: undefined,
};

export function openHome(config: ConnectionConfig, networks: NetworkRules): Home {
  return {
    config,
    networks,
    transport: connect(config, { userAgent: `convoy-dashboard/${CLIENT_VERSION}` }),
  };
}

export function confinement({ sources, clusters }: NetworkRules): Confinement {
  return { sources: new AllowedNetworks(sources), clusters: new AllowedNetworks(clusters) };
}

export function sessionAs(home: Home, { name, groups }: Identity): Session {
  const { server } = home.config;
  const as = {
    user: DASHBOARD_USER,
    groups: [...groups],
    ...(name !== undefined && { extra: { [PERSON_FIELD]: [name] } }),
  };
  const transport: Transport = {
    request: (request) => home.transport.request({ ...request, as }),
    stream: (request) => home.transport.stream({ ...request, as }),
    // The connections are those of all sessions.
    close: () => Promise.resolve(),
  };
  return {
    transport,
    server,
    client: userClient(transport),
    confined: confinement(home.networks),
    namespace: 'default',
    kubectlFlags: [],
    config: { server },
    opened: { options: NO_FLAGS, env: {} },
  };
}
