import { RESOURCES } from '../../api/group.ts';
import { GRANTS, DEFAULTS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import type { InstallSettings } from './installation.ts';
import type { Grant } from '../../api/cluster.ts';

const RBAC = 'rbac.authorization.k8s.io';
const READS = ['get', 'list', 'watch'];
/** Other pods do not use it, so they do not get its rights. */
const ACCOUNT = DEFAULTS.serviceAccountName;

/** What a grant allows, for the question and the report. */
export function grantText(grant: Grant, namespace: string): string {
  const texts: Readonly<Record<Grant, string>> = {
    edit: `write the usual objects in ${namespace}, such as Deployments, Services, ConfigMaps and Secrets`,
    'cluster-admin': 'write everything in the cluster, also Namespaces, CRDs and roles',
    none: 'write nothing, until you grant rights to their ServiceAccount',
  };
  return texts[grant];
}

/**
 * Returns the rights for Releases in some namespaces. They act as the ServiceAccount `deployer` there. The controller may read what
 * they write, because it watches the health of these objects.
 */
export function grantObjects(
  grant: Grant,
  teams: readonly string[],
  { namespace, isNamespaced }: Pick<InstallSettings, 'namespace' | 'isNamespaced'>,
): KubeObject[] {
  if (grant === 'none') return [];
  const controller = { kind: 'ServiceAccount', name: 'convoy-controller', namespace };
  const accounts = teams.flatMap((team): KubeObject[] => [
    accountIn(team),
    binding(
      { name: `convoy-${ACCOUNT}`, ...(grant === 'edit' && { namespace: team }) },
      grant,
      { kind: 'ServiceAccount', name: ACCOUNT, namespace: team },
      team,
    ),
  ]);
  if (grant === 'edit')
    return [
      ...accounts,
      binding({ name: 'convoy-controller-view', ...(isNamespaced && { namespace }) }, 'view', controller),
    ];
  const reader = isNamespaced ? `convoy-controller-reader-${namespace}` : 'convoy-controller-reader';
  const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: READS }];
  return [
    ...accounts,
    { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name: reader }, rules },
    binding({ name: reader }, reader, controller),
  ];
}

/**
 * Returns the rights for Fleets in some namespaces to have members of other kinds there.
 * @param resources such as `databases.example.com`
 */
export function memberGrants(resources: readonly string[], teams: readonly string[]): KubeObject[] {
  const roles = resources.flatMap((resource): KubeObject[] => {
    const [plural = '', ...group] = resource.split('.');
    const name = `convoy-members-${resource}`;
    const rules = [{ apiGroups: [group.join('.')], resources: [plural], verbs: [...READS, 'patch'] }];
    // Kubernetes does not replace a pod of a StatefulSet that is not ready.
    if (resource === 'statefulsets.apps')
      rules.push({ apiGroups: [''], resources: ['pods'], verbs: ['list', 'delete'] });
    return [
      { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name }, rules },
      ...teams.map((namespace) =>
        binding({ name, namespace }, name, { kind: 'ServiceAccount', name: ACCOUNT, namespace }),
      ),
    ];
  });
  return resources.length === 0 ? [] : [...teams.map(accountIn), ...roles];
}

/** Returns the rights for Releases in some namespaces to promote from these Releases. They may get them, and no others. */
export function promotionGrants(
  stages: readonly { namespace: string; name: string }[],
  teams: readonly string[],
): KubeObject[] {
  const { group, plural } = RESOURCES.Release;
  const grants = stages.flatMap(({ namespace, name: release }): KubeObject[] => {
    const name = `convoy-promote-from:${release}`;
    const rules = [{ apiGroups: [group], resources: [plural], resourceNames: [release], verbs: ['get'] }];
    const bindings = teams.map((team) => ({
      ...binding({ name: `${name}:${team}`, namespace }, name, {
        kind: 'ServiceAccount',
        name: ACCOUNT,
        namespace: team,
      }),
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
    }));
    return [{ apiVersion: `${RBAC}/v1`, kind: 'Role', metadata: { name, namespace }, rules }, ...bindings];
  });
  return stages.length === 0 ? [] : [...teams.map(accountIn), ...grants];
}

/** The bindings that a smaller or another grant for the same namespaces replaces. */
export function replacedBindings(
  grant: Grant,
  teams: readonly string[],
  settings: Pick<InstallSettings, 'namespace' | 'isNamespaced'>,
): KubeObject[] {
  return GRANTS.filter((other) => other !== grant)
    .flatMap((other) => grantObjects(other, teams, settings))
    .filter(
      ({ kind, metadata }) => kind.endsWith('Binding') && metadata.name.startsWith(`convoy-${ACCOUNT}`),
    );
}

function accountIn(namespace: string): KubeObject {
  return { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: ACCOUNT, namespace } };
}

function binding(
  metadata: { name: string; namespace?: string },
  role: string,
  subject: object,
  team = '',
): KubeObject {
  const isWide = metadata.namespace === undefined;
  // The names of ClusterRoleBindings are unique in the cluster.
  const name = isWide && team !== '' ? `${metadata.name}-${team}` : metadata.name;
  return {
    apiVersion: `${RBAC}/v1`,
    kind: isWide ? 'ClusterRoleBinding' : 'RoleBinding',
    metadata: { ...metadata, name },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
    subjects: [subject],
  };
}
