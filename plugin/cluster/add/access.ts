import { createHash } from 'node:crypto';
import { PREFIX } from '../../../api/annotations.ts';
import { DEFAULTS } from '../../../api/limits.ts';
import type { KubeObject } from '../../../api/object.ts';
import { shortened } from '../../../api/ownership.ts';
import type { Grant } from '../../../api/cluster.ts';
import { grantObjects, replacedBindings } from '../../../engine/installation/grants.ts';

/** Not the namespace of the Releases: they could read the token there. */
export const ACCOUNT_NAMESPACE = 'kube-system';
/** On all objects of the target that belong to one Cluster alone. Its value is the name of the account. */
export const ACCESS_LABEL = `${PREFIX}cluster-access`;

const RBAC = 'rbac.authorization.k8s.io';
const READS = ['get', 'list', 'watch'];
/** What the controller reads and the role `view` lacks. Not Secrets: the token would then open those of all namespaces. */
const BESIDES_VIEW = [
  { apiGroups: ['apiextensions.k8s.io'], resources: ['customresourcedefinitions'], verbs: READS },
  { apiGroups: ['storage.k8s.io'], resources: ['storageclasses'], verbs: ['list'] },
];
const SETTINGS = { namespace: ACCOUNT_NAMESPACE, isNamespaced: false };

export type Grants = ReadonlyMap<string, Grant>;

/** The way of one Cluster into the target. */
export interface Access {
  /** The ServiceAccount whose token the controller gets. */
  account: string;
  /** By the namespaces whose Releases use it, that of the Cluster too. They have the same names on both clusters. */
  grants: Grants;
  /** Those that an identity logs in as. They get the rights of `account`. */
  users: readonly string[];
}

/**
 * Each Cluster has an account of its own, so that replacing its token does not affect others with the same target.
 * @param namespaceUid tells apart Clusters of the same name that different controllers have
 */
export function accountName(namespace: string, namespaceUid: string, cluster: string): string {
  const hash = createHash('sha256').update(`${namespaceUid}/${cluster}`).digest('hex').slice(0, 8);
  return `${shortened(`convoy-${namespace}-${cluster.replaceAll('.', '-')}`, 54)}-${hash}`;
}

/** The account of the controller. It may read, to watch health, and writes only as a ServiceAccount of the namespaces. */
export function accountObjects(access: Access): KubeObject[] {
  const { account, grants, users } = access;
  const metadata = { name: account, labels: { [ACCESS_LABEL]: account } };
  const apiVersion = `${RBAC}/v1`;
  const subjects = [
    { kind: 'ServiceAccount', name: account, namespace: ACCOUNT_NAMESPACE },
    ...users.map((name) => ({ apiGroup: RBAC, kind: 'User', name })),
  ];
  const bound = (kind: string, name: string): object => ({
    subjects,
    roleRef: { apiGroup: RBAC, kind, name },
  });
  const reads = [...grants.values()].includes('cluster-admin')
    ? [{ apiGroups: ['*'], resources: ['*'], verbs: READS }]
    : BESIDES_VIEW;
  const impersonates = { apiGroups: [''], resources: ['serviceaccounts'], verbs: ['impersonate'] };
  return [
    {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { ...metadata, namespace: ACCOUNT_NAMESPACE },
    },
    { apiVersion, kind: 'ClusterRole', metadata, rules: reads },
    { apiVersion, kind: 'ClusterRoleBinding', metadata, ...bound('ClusterRole', account) },
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata: { ...metadata, name: `${account}-view` },
      ...bound('ClusterRole', 'view'),
    },
    ...[...grants.keys()].flatMap((namespace) => [
      { apiVersion, kind: 'Role', metadata: { ...metadata, namespace }, rules: [impersonates] },
      { apiVersion, kind: 'RoleBinding', metadata: { ...metadata, namespace }, ...bound('Role', account) },
    ]),
  ];
}

/** The ServiceAccount of the Releases and its rights, as `install` creates them. All Clusters of the namespace share them. */
export function deployerObjects({ grants }: Access): KubeObject[] {
  return [...grants].flatMap(([namespace, grant]) => [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: DEFAULTS.serviceAccountName, namespace } },
    ...bindingsFor(namespace, grant),
  ]);
}

export function bindingsFor(namespace: string, grant: Grant): KubeObject[] {
  return grantObjects(grant, [namespace], SETTINGS).filter(({ metadata }) =>
    metadata.name.startsWith(`convoy-${DEFAULTS.serviceAccountName}`),
  );
}

/** The bindings that other grants would have given to the Releases. */
export function otherGrants(namespace: string, grant: Grant): KubeObject[] {
  return replacedBindings(grant, [namespace], SETTINGS);
}

/** One for each Cluster, so that a shared binding shows who still needs it. */
export function managerOf(account: string): string {
  return `kubectl-${account}`;
}
