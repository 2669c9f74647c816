// Who gets which rights from a run of `cluster add` (docs/guides/clusters.md, "One Cluster for several namespaces").
import pMap from 'p-map';
import type { Cluster, Grant } from '../../../api/cluster.ts';
import { listsNamespace } from '../../../api/namespaceList.ts';
import type { KubeObject } from '../../../api/object.ts';
import { CliProblem } from '../../../client/base/problem.ts';
import { listAt } from '../../../engine/objects/podSpec.ts';
import { textAt } from '../../../engine/objects/pointer.ts';
import type { KubeClient } from '../../../kube/client.ts';
import { findLive } from '../../../kube/find.ts';
import { INSTALLER, resourceOf } from '../../install/objects.ts';
import { bindingsFor, type Grants, managerOf } from './access.ts';
import { GRANTS } from '../../../api/limits.ts';

const RBAC = 'rbac.authorization.k8s.io/v1';
const AT_ONCE = 8;

/** What the target has of one Cluster. */
export interface Present {
  /** False for a new Cluster, and after a rebuild of the target. */
  hasAccount: boolean;
  /** That of an identity. */
  user: string | undefined;
  /** Of the namespaces in which the account may act. */
  grants: Grants;
}

/** The namespace of a Cluster, and those that it has a grant for or lists by name. */
export function namespacesIn(namespace: string, cluster: Cluster | undefined): string[] {
  const { namespaces = [], grants = {} } = cluster?.spec ?? {};
  const granted = Object.keys(grants).filter((one) => listsNamespace(namespaces, one));
  return [...new Set([namespace, ...namespaces.filter((one) => !one.endsWith('*')), ...granted])];
}

/**
 * Who else needs a binding: the accounts of other Clusters, as long as they exist, and an installation of Convoy on the target.
 * Other writers do not count, since a restore or `kubectl annotate` adds one.
 */
export async function otherHolders(
  client: KubeClient,
  { metadata: { managedFields = [] } }: KubeObject,
  account: string,
): Promise<string[]> {
  const others = managedFields.flatMap(({ manager = '' }) =>
    manager.startsWith(managerOf('convoy-')) && manager !== managerOf(account) ? manager : [],
  );
  const holders = await pMap(others, async (manager) => {
    if (manager === INSTALLER) return INSTALLER;
    const name = manager.slice(managerOf('').length);
    return (await find(client, accountBinding(name))) === undefined ? [] : name;
  });
  return holders.flat();
}

export function isHeldBy({ metadata }: KubeObject, account: string): boolean {
  return metadata.managedFields?.some(({ manager }) => manager === managerOf(account)) === true;
}

function accountBinding(name: string): KubeObject {
  return { apiVersion: RBAC, kind: 'ClusterRoleBinding', metadata: { name } };
}

function find(client: KubeClient, object: KubeObject): Promise<KubeObject | undefined> {
  return findLive(client, resourceOf(object), object.metadata);
}

export async function readPresent(
  client: KubeClient,
  { account, cluster }: { account: string; cluster: Cluster | undefined },
  namespaces: readonly string[],
): Promise<Present> {
  const grantIn = async (namespace: string): Promise<[string, Grant][]> => {
    const mayAct = { apiVersion: RBAC, kind: 'RoleBinding', metadata: { name: account, namespace } };
    if ((await find(client, mayAct)) === undefined) return [];
    // With `none`, its rights were made by hand.
    const mayBeRestored = cluster?.spec?.grants?.[namespace] !== 'none';
    for (const grant of GRANTS)
      for (const binding of bindingsFor(namespace, grant)) {
        const live = await find(client, binding);
        if (live === undefined) continue;
        if (
          isHeldBy(live, account) ||
          (mayBeRestored && (await otherHolders(client, live, account)).length === 0)
        )
          return [[namespace, grant]];
      }
    return [[namespace, 'none']];
  };
  const own = await find(client, accountBinding(account));
  const user = listAt(own, ['subjects']).find((one) => textAt(one, '/kind') === 'User');
  const grants = new Map((await pMap(namespaces, grantIn, { concurrency: AT_ONCE })).flat());
  return { hasAccount: own !== undefined, user: textAt(user, '/name'), grants };
}

interface Wish {
  /** That of the Cluster. */
  namespace: string;
  teams: readonly string[];
  grant: Grant | undefined;
}

/**
 * The grants after a run. `--grant` is for the teams that it names, or else for the namespace of the Cluster.
 * @returns in `unasked`, how the rights of the others would change. Whoever may edit the Cluster must not gain by the next run of an administrator
 * @throws CliProblem if a listed team would be left without rights
 */
export function grantsAfter(
  cluster: Cluster | undefined,
  present: Present,
  { namespace, teams, grant }: Wish,
): { grants: Grants; named: ReadonlySet<string>; unasked: string[] } {
  const recorded = new Map(Object.entries(cluster?.spec?.grants ?? {}));
  const listed = namespacesIn(namespace, cluster);
  // An earlier version has recorded none.
  const grants = new Map(
    listed.flatMap((one) =>
      [recorded.get(one) ?? present.grants.get(one) ?? []].flat().map((its) => [one, its] as const),
    ),
  );
  const isOwnNamed = teams.length === 0 || !grants.has(namespace);
  const named = new Set(
    grant === undefined
      ? teams.filter((one) => !grants.has(one))
      : [...(isOwnNamed ? [namespace] : []), ...teams],
  );
  for (const one of named) grants.set(one, grant ?? (grants.get(namespace) === 'none' ? 'none' : 'edit'));
  // While the account exists, a name that was added by hand keeps the rights that it was given by hand.
  const prefixes = (cluster?.spec?.namespaces ?? []).filter(
    (one) =>
      one.endsWith('*') &&
      ![...grants.keys()].some((team) => team !== namespace && listsNamespace([one], team)),
  );
  const unknown = present.hasAccount ? [] : [...listed.filter((one) => !grants.has(one)), ...prefixes];
  if (unknown.length > 0)
    throw new CliProblem(
      `Cluster ${cluster?.metadata.name ?? ''} in ${namespace} has no grant for ${unknown.join(', ')}`,
      {
        why: ['it lists them, but their Releases would have no rights with the new login'],
        hints: [
          `name them with the smallest grant that they need, such as: --grant edit ${unknown.map((one) => `--team ${one.replace('*', 'NAME')}`).join(' ')}`,
          'or remove them from spec.namespaces',
        ],
      },
    );
  const unasked = [...grants].flatMap(([one, its]) => {
    const has = present.grants.get(one);
    return named.has(one) || has === its
      ? []
      : `${one} would get ${its} as spec.grants says, and has ${has ?? 'no rights'} there now`;
  });
  return { grants, named, unasked };
}
