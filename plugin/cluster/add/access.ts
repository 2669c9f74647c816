import { createHash } from 'node:crypto';
import { PREFIX } from '../../../api/annotations.ts';
import { DEFAULTS } from '../../../api/limits.ts';
import type { KubeObject } from '../../../api/object.ts';
import { shortened } from '../../../api/ownership.ts';
import { type Grant, grantObjects, replacedBindings } from '../../../engine/installation/grants.ts';

/** Not the namespace of the Releases: they could read the token there. */
export const ACCOUNT_NAMESPACE = 'kube-system';
/** On all objects of the target that belong to one Cluster alone. Its value is the name of the account. */
export const ACCESS_LABEL = `${PREFIX}cluster-access`;
/** On the account, so that a later run needs no `--grant`. */
export const GRANT_NOTE = `${PREFIX}grant`;

/** On the account: the namespaces of `--team`, which a later run keeps as long as the Cluster lists them. */
export const TEAMS_NOTE = `${PREFIX}teams`;

/** On the account: `--target-user`. */
export const USER_NOTE = `${PREFIX}user`;

const RBAC = 'rbac.authorization.k8s.io';
const READS = ['get', 'list', 'watch'];
/** What the controller reads and the role `view` lacks. Not Secrets: the token would then open those of all namespaces. */
const BESIDES_VIEW = [
  { apiGroups: ['apiextensions.k8s.io'], resources: ['customresourcedefinitions'], verbs: READS },
  { apiGroups: ['storage.k8s.io'], resources: ['storageclasses'], verbs: ['list'] },
];
const SETTINGS = { namespace: ACCOUNT_NAMESPACE, isNamespaced: false };

/** The way of one Cluster into the target. */
export interface Access {
  /** The ServiceAccount whose token the controller gets. */
  account: string;
  /** The namespace of the Cluster and its Releases, on both clusters. */
  namespace: string;
  /** The other namespaces whose Releases use it. */
  teams: readonly string[];
  grant: Grant;
  /** Those that an identity logs in as. They get the rights of `account`. The first is noted for the next run. */
  users: readonly string[];
}

export function namespacesOf({ namespace, teams }: Pick<Access, 'namespace' | 'teams'>): string[] {
  return [...new Set([namespace, ...teams])];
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
  const { account, grant, teams, users } = access;
  const [user] = users;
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
  const reads =
    grant === 'cluster-admin' ? [{ apiGroups: ['*'], resources: ['*'], verbs: READS }] : BESIDES_VIEW;
  const impersonates = { apiGroups: [''], resources: ['serviceaccounts'], verbs: ['impersonate'] };
  return [
    {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: {
        ...metadata,
        namespace: ACCOUNT_NAMESPACE,
        annotations: {
          [GRANT_NOTE]: grant,
          ...(teams.length > 0 && { [TEAMS_NOTE]: teams.join() }),
          ...(user !== undefined && { [USER_NOTE]: user }),
        },
      },
    },
    { apiVersion, kind: 'ClusterRole', metadata, rules: reads },
    { apiVersion, kind: 'ClusterRoleBinding', metadata, ...bound('ClusterRole', account) },
    {
      apiVersion,
      kind: 'ClusterRoleBinding',
      metadata: { ...metadata, name: `${account}-view` },
      ...bound('ClusterRole', 'view'),
    },
    ...namespacesOf(access).flatMap((namespace) => [
      { apiVersion, kind: 'Role', metadata: { ...metadata, namespace }, rules: [impersonates] },
      { apiVersion, kind: 'RoleBinding', metadata: { ...metadata, namespace }, ...bound('Role', account) },
    ]),
  ];
}

/** The ServiceAccount of the Releases and its rights, as `install` creates them. All Clusters of the namespace share them. */
export function deployerObjects(access: Access): KubeObject[] {
  const name = DEFAULTS.serviceAccountName;
  const bindings = grantObjects(access.grant, namespacesOf(access), SETTINGS).filter(({ metadata }) =>
    metadata.name.startsWith(`convoy-${name}`),
  );
  const accounts = namespacesOf(access).map((namespace) => ({
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name, namespace },
  }));
  return [...accounts, ...bindings];
}

/** The bindings that another grant would have given to the Releases. */
export function otherGrants(access: Access): KubeObject[] {
  return replacedBindings(access.grant, namespacesOf(access), SETTINGS);
}
