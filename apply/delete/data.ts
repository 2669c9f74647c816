// Which live objects are storage (docs/reference/deletion.md, "Prune and deletion").
import pMap from 'p-map';
import { isNamespace, type ObjectKey } from '../../api/object.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { hasContainers } from '../../engine/objects/podSpec.ts';
import { isRelease } from '../../engine/plan/deletion.ts';
import { isClaim, isFromTemplates, isVolume } from '../../engine/plan/successors.ts';
import { CONCURRENCY } from '../cluster/cluster.ts';
import type { Nearby } from './nearby.ts';

type Identified = ObjectKey & { uid?: string | undefined };

export interface WithData<Entry> {
  entry: Entry;
  /** Kubernetes would delete a claim with it. */
  takesClaim: boolean;
}

/** Claims, volumes, what would take a claim along, and the owner of a StatefulSet with claims. If the claims may not be listed, whatever could. */
export async function withData<Entry extends Identified>(
  nearby: Nearby,
  entries: readonly Entry[],
): Promise<WithData<Entry>[]> {
  const read = async (entry: Entry): Promise<WithData<Entry>[]> => {
    if (isClaim(entry) || isVolume(entry)) return [{ entry, takesClaim: false }];
    const isCustom = !isBuiltInGroup(entry.group);
    const isLikely = isCustom || isNamespace(entry) || entry.kind === 'StatefulSet';
    if (!isLikely && !hasContainers(entry.group, entry.kind)) return [];
    const claims = await nearby.claimsIn(isNamespace(entry) ? entry.name : entry.namespace);
    const takesClaim =
      claims?.some(({ owners }) => isNamespace(entry) || owners.includes(entry.uid ?? '')) ?? isLikely;
    if (takesClaim) return [{ entry, takesClaim: !isRelease(entry) }];
    return isCustom && (await hasTemplateClaims(nearby, entry)) ? [{ entry, takesClaim }] : [];
  };
  return (await pMap(entries, read, { concurrency: CONCURRENCY })).flat();
}

/** Whether claims exist from the `volumeClaimTemplates` of a StatefulSet, or of one that an object owns. */
export async function hasTemplateClaims(
  nearby: Nearby,
  { namespace, uid = '' }: Identified,
): Promise<boolean> {
  const claims = (await nearby.claimsIn(namespace)) ?? [];
  const sets =
    claims.length === 0 ? [] : await nearby.list({ group: 'apps', kind: 'StatefulSet' }, namespace);
  for (const set of sets ?? []) {
    const hasClaims = claims.some(
      ({ key }) => key.namespace === set.metadata.namespace && isFromTemplates(set, key.name),
    );
    if (hasClaims && (set.metadata.uid === uid || (await nearby.ownersOf(set)).uids.includes(uid)))
      return true;
  }
  return false;
}
