import { dashboardProblem, type DashboardSettings } from '../api/dashboard.ts';
import { jsonIn } from '../api/json.ts';
import { DEFAULT_INSTALL_NAMESPACE } from '../engine/installation/installation.ts';
import { parseFlags, type ProgramOptions, programOptions, UsageError } from '../runtime/program/flags.ts';
import { confinement, type NetworkRules } from './data/identity.ts';

export const USAGE = `Usage: convoy-dashboard [flags]

Serves the dashboard to people who log in with OpenID Connect.

  --url URL                    where people reach it, such as https://convoy.example
  --groups JSON                the groups that it may act as, such as ["sre"]
  --oidc-issuer URL            the provider
  --oidc-secret NAME           the Secret with client-id and client-secret
  --oidc-name-claim CLAIM      names the person (default email)
  --oidc-groups-claim CLAIM    lists the groups (default groups)
  --oidc-scopes TEXT           with spaces between them (default "openid email profile groups")
  --namespace NAME             where its Secrets are (default ${DEFAULT_INSTALL_NAMESPACE})
  --releases-namespace NAME    show only this namespace
  --remote-networks CIDRS      for previews, as for the controller
  --allow-loopback-clusters    for previews, as for the controller
  --allow-loopback-sources     for previews, as for the controller
  --listen HOST:PORT           (default :8080)
  --kubeconfig FILE            (default: the ServiceAccount of the pod)
  --context NAME               a context of that file
  --log-level LEVEL            (default info)
`;

const TEXT = { type: 'string' } as const;
const SWITCH = { type: 'boolean', default: false } as const;
const FLAGS = {
  url: TEXT,
  groups: TEXT,
  'oidc-issuer': TEXT,
  'oidc-secret': TEXT,
  'oidc-name-claim': TEXT,
  'oidc-groups-claim': TEXT,
  'oidc-scopes': TEXT,
  'releases-namespace': TEXT,
  'remote-networks': TEXT,
  'allow-loopback-clusters': SWITCH,
  'allow-loopback-sources': SWITCH,
};

export interface Options extends ProgramOptions {
  settings: DashboardSettings;
  namespace: string;
  releasesNamespace: string | undefined;
  networks: NetworkRules;
}

/** @returns undefined for `--help` @throws UsageError */
export function parseOptions(args: string[]): Options | undefined {
  const values = parseFlags(args, FLAGS);
  if (values.help === true) return undefined;
  const groups = jsonIn(values.groups ?? '[]');
  if (!Array.isArray(groups)) throw new UsageError('--groups takes a list in JSON, such as ["sre"]');
  const settings = {
    url: values.url ?? '',
    issuer: values['oidc-issuer'] ?? '',
    secret: values['oidc-secret'] ?? '',
    groups: groups.map(String),
    nameClaim: values['oidc-name-claim'],
    groupsClaim: values['oidc-groups-claim'],
    scopes: values['oidc-scopes'],
  };
  const [problem] = dashboardProblem(settings) ?? [];
  if (problem !== undefined) throw new UsageError(problem);
  const networks = {
    sources: { local: values['allow-loopback-sources'] },
    clusters: { local: values['allow-loopback-clusters'], only: values['remote-networks']?.split(',') },
  };
  // An invalid network fails now, and not with the first preview.
  confinement(networks);
  return {
    ...programOptions(values, 8080),
    settings: { ...settings, url: new URL(settings.url).origin },
    namespace: values.namespace ?? DEFAULT_INSTALL_NAMESPACE,
    releasesNamespace: values['releases-namespace'],
    networks,
  };
}
