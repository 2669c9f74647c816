// Whether a version would remove all that a Release runs (docs/guides/apply.md, "When apply refuses"). For example, a user passes
// only the ConfigMap of an application to `apply`, which would prune its Deployment.
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { containersOfAnyKind, hasContainers } from '../objects/podSpec.ts';
import { chartPhasesOf } from './annotations.ts';
import { isRelease } from './deletion.ts';

export interface Loss {
  kind: 'objects' | 'values' | 'rotated';
  what: string;
  lines: string[];
  /** How to avoid it, if it is a mistake. */
  hints: string[];
}

/** Cluster-wide objects do not count as remaining, since the overlays of all environments have the same ones. */
export function lossOfAll(
  release: Release,
  objects: readonly KubeObject[],
  inventory: readonly InventoryEntry[],
): Loss | undefined {
  const running = inventory.filter(({ uid, leaving }) => uid !== undefined && leaving === undefined);
  const next = objects.map((object) => ({ object, key: keyOf(object) }));
  const namespacesOf = (keys: readonly ObjectKey[]): string[] =>
    [...new Set(keys.flatMap(({ namespace }) => namespace || []))].sort();
  const [from, to] = [namespacesOf(running), namespacesOf(next.map(({ key }) => key))];
  const old = new Set(
    running.filter(({ namespace }) => from.length === 0 || namespace !== '').map(keyString),
  );
  const losesAll = old.size > 0 && !next.some(({ key }) => old.has(keyString(key)));
  // A Job or a bare Pod comes and goes with a version, and a hook is no part of it.
  const isPersistent = (key: ObjectKey): boolean => losesAll || (key.kind !== 'Job' && key.kind !== 'Pod');
  const workloads = running.filter((key) => hasContainers(key.group, key.kind) && isPersistent(key));
  const nextWorkloads = next
    .filter(({ object, key }) => containersOfAnyKind(object).length > 0 && isPersistent(key))
    .filter(({ object }) => losesAll || chartPhasesOf(object) === undefined)
    .map(({ key }) => key);
  const [workload] = workloads;
  const [homes, nextHomes] = [namespacesOf(workloads), namespacesOf(nextWorkloads)];
  const losesWorkloads = workload !== undefined && !nextHomes.some((one) => homes.includes(one));
  if (!losesAll && !losesWorkloads) return undefined;
  const { name, namespace = '' } = release.metadata;
  const loss = {
    kind: 'objects',
    what: `Release ${name} in ${namespace} would lose all its ${losesAll ? 'objects' : 'workloads'}`,
  } as const;
  if (next.length > 0 && next.every(({ key }) => isRelease(key)) && !running.some(isRelease))
    return {
      ...loss,
      lines: [`its new source has only other Releases, such as ${next[0]?.key.name ?? ''}`],
      hints: ['to apply those by themselves, give no NAME or other files: kubectl convoy apply -f FILE'],
    };
  // Environments may share a namespace, such as that of their dashboards.
  const isMoved = losesAll && from.some((one) => !to.includes(one)) && to.some((one) => !from.includes(one));
  const [before, after] = isMoved ? [from, to] : [homes, nextHomes];
  if (isMoved || (losesWorkloads && after.length > 0))
    return {
      ...loss,
      lines: [`they are in ${before.join(', ')}, and those of the new version in ${after.join(', ')}`],
      hints: ['for another environment, use another NAME, or give its namespace with -n'],
    };
  if (!losesWorkloads) return undefined;
  return {
    ...loss,
    lines: [`it has ${describe(workload)}, and the new version has no workload`],
    hints: ['check that -f names all files of the application'],
  };
}
