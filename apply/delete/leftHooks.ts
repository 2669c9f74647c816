// Finds the objects of hooks that stay when their Release is deleted, as with Helm (docs/reference/deletion.md, "Delete a Release").
// No inventory lists them, and the status knows only those of the last versions.
import { describe, keyString, type ObjectKey } from '../../api/object.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { hookKey, isSpent } from '../../engine/hooks/chartHook.ts';
import { wasHook } from '../../engine/objects/markHook.ts';
import { helmReleaseOf } from '../../engine/plan/takeover.ts';
import { allHooksIn } from '../../engine/status/stranded.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { listed, onePerType } from './containedObjects.ts';

const USUAL_KINDS: readonly string[] = [
  ...['/ConfigMap', '/Secret', '/ServiceAccount', '/PersistentVolumeClaim', 'batch/Job'],
  ...['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding'].map(
    (kind) => `rbac.authorization.k8s.io/${kind}`,
  ),
];

/** Types that may not be listed are left out. @param applied the entries of the inventory */
export async function hooksLeftBy(
  cluster: TargetCluster,
  release: Release,
  { applied, signal }: { applied: readonly ObjectKey[]; signal: AbortSignal },
): Promise<ObjectKey[]> {
  const { chart } = release.status ?? {};
  const hooks = allHooksIn(release.status).filter(({ object }) => object !== undefined);
  const known = [...hooks.map(hookKey), ...(chart?.madeByInstall ?? [])];
  if (known.length === 0 && chart?.renders.some(({ hasInstallHooks }) => hasInstallHooks) !== true) return [];

  const kinds = new Set([...USUAL_KINDS, ...known.map(({ group, kind }) => `${group}/${kind}`)]);
  const types = (await cluster.discovery.all()).resources.filter(({ group, kind }) =>
    kinds.has(`${group}/${kind}`),
  );
  const labelSelector = Object.entries(ownerLabels(release))
    .map(([name, value]) => `${name}=${value}`)
    .join();
  const options = { labelSelector, metadataOnly: true, signal };
  const namespaces = new Set([
    helmReleaseOf(release).namespace,
    ...known.flatMap(({ namespace }) => namespace || []),
  ]);
  const found = await Promise.all([
    listed(cluster, onePerType(types, false), options),
    ...namespaces.values().map((namespace) => listed(cluster, onePerType(types), { ...options, namespace })),
  ]);

  const going = hooks.filter((hook) => hook.state === 'Running' || isSpent(hook)).map(hookKey);
  const others = new Set([...going, ...applied].map(keyString));
  return found
    .flat()
    .filter(({ key, live }) => wasHook(live) && !others.has(keyString(key)))
    .filter(
      ({ live: { metadata } }) => (metadata.ownerReferences ?? metadata.deletionTimestamp) === undefined,
    )
    .map(({ key }) => key)
    .sort((a, b) => describe(a).localeCompare(describe(b)));
}
