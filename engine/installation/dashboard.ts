// Fills the settings of the shared dashboard into its manifests.
import type { DashboardSettings } from '../../api/dashboard.ts';
import type { KubeObject } from '../../api/object.ts';
import type { V1PolicyRule, Wire } from '../../api/wire.ts';

export const DASHBOARD_FILES = ['install/dashboard/access.yaml', 'install/dashboard/deployment.yaml'];

export function dashboardArgs(settings: DashboardSettings): string[] {
  return Object.entries({
    url: settings.url,
    groups: JSON.stringify(settings.groups),
    'oidc-issuer': settings.issuer,
    'oidc-secret': settings.secret,
    'oidc-name-claim': settings.nameClaim,
    'oidc-groups-claim': settings.groupsClaim,
    'oidc-scopes': settings.scopes,
  }).flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`));
}

interface Rule extends Wire<V1PolicyRule> {
  resources: string[];
}

/**
 * The first rule of the ClusterRole names the groups, and that of the Role the Secret of the client.
 * @param only the namespace that the installation is limited to. Then the dashboard lists no others.
 */
export function withDashboardRights(
  role: KubeObject,
  { groups, secret }: DashboardSettings,
  only: string | undefined,
): KubeObject {
  const [first, ...others] = role['rules'] as Rule[];
  const isWide = role.kind === 'ClusterRole';
  const rules = [
    { ...first, resourceNames: isWide ? groups : [secret] },
    ...others.filter(({ resources }) => only === undefined || !resources.includes('namespaces')),
  ];
  const name = isWide && only !== undefined ? `${role.metadata.name}-${only}` : role.metadata.name;
  return { ...role, metadata: { ...role.metadata, name }, rules };
}
