import pMap from 'p-map';
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { listAt } from '../../engine/objects/podSpec.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY } from '../cluster/cluster.ts';
import type { DeletionScope } from './scope.ts';

// The rights with which a deletion acts (docs/reference/deletion.md, "Order").

const RBAC = 'rbac.authorization.k8s.io';
/** The wider a right is, the later it goes. */
const ORDER = ['RoleBinding', 'Role', 'ClusterRoleBinding', 'ClusterRole'];

export function isAccount(
  { kind, namespace, name }: Omit<ObjectKey, 'group'>,
  user: string | undefined,
): boolean {
  return kind === 'ServiceAccount' && user === `system:serviceaccount:${namespace}:${name}`;
}

/** The bindings of the acting ServiceAccount among the entries, and their roles, in the order of their deletion. */
export async function ownRights(
  { cluster, actsAs, signal }: DeletionScope,
  entries: readonly InventoryEntry[],
): Promise<InventoryEntry[]> {
  if (actsAs === undefined) return [];
  const rights = entries.filter(({ group }) => group === RBAC);
  const bindingsIn = async (namespace: string): Promise<KubeObject[]> => {
    const resource = await cluster.discovery.resourceFor(
      RBAC,
      namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding',
    );
    const all =
      resource &&
      cluster.client
        .listAll(resource, { ...(namespace !== '' && { namespace }), signal })
        .catch(unless(isForbidden));
    return (await all)?.items.filter((binding) => binds(binding, actsAs)) ?? [];
  };
  const bindings = await pMap(new Set(rights.map(({ namespace }) => namespace)), bindingsIn, {
    concurrency: CONCURRENCY,
  });
  const own = new Set(bindings.flat().flatMap((binding) => [keyOf(binding), roleOf(binding)].map(keyString)));
  return rights
    .filter((entry) => own.has(keyString(entry)))
    .sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}

function binds(binding: KubeObject, user: string): boolean {
  const names = [user, 'system:serviceaccounts', `system:serviceaccounts:${user.split(':')[2] ?? ''}`];
  return listAt(binding, ['subjects']).some((subject) => {
    const [kind = '', name = '', namespace = binding.metadata.namespace ?? ''] = [
      '/kind',
      '/name',
      '/namespace',
    ].map((field) => textAt(subject, field));
    return names.includes(name) || isAccount({ kind, namespace, name }, user);
  });
}

function roleOf(binding: KubeObject): ObjectKey {
  const kind = textAt(binding, '/roleRef/kind') ?? '';
  return {
    group: RBAC,
    kind,
    namespace: kind === 'Role' ? (binding.metadata.namespace ?? '') : '',
    name: textAt(binding, '/roleRef/name') ?? '',
  };
}
