// A removed Release keeps running, which can be in the way of its successor (docs/reference/deletion.md, "Warnings").
import { describe, type KubeObject, keyOf, keyString, type ObjectKey } from '../../api/object.ts';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { addressesIn, holdsAddress } from '../plan/denials.ts';
import { userOf } from '../plan/successors.ts';
import { pruneCommand } from '../status/unpruned.ts';
import { asNeighbor, type ReleaseOrSet } from './neighbors.ts';
import type { WantedObjects } from './wantedObjects.ts';

export type Overlap = NonNullable<ReleaseStatus['overlaps']>[number];

/** The grace in which a Release runs. */
export interface Grace {
  /** The parent or set that waits for it. */
  remover: ReleaseOrSet;
  /** The Release that it has removed: this one, or a parent of it. */
  top: Release;
  since: string;
}

export interface Removed {
  release: Release;
  grace: Grace;
  /** Those of the version that runs. */
  manifests: readonly KubeObject[];
}

/** What the last render of another Release has. */
type Rendered = Pick<WantedObjects, 'renderRef' | 'keys' | 'mounts'>;

/** A workload that the other Release takes over is no second one. */
function sharedClaim({ manifests }: Removed, { keys, mounts }: Rendered): ObjectKey | undefined {
  const own = mounts.length === 0 ? [] : manifests.filter((one) => !keys.has(keyString(keyOf(one))));
  return mounts.find((key) => userOf(key, own) !== undefined);
}

/** Whether the other Release has mounted a claim of the removed one since before the removal. Its later versions get no warning either. */
export function hasSharedBefore(removed: Removed, other: Release, rendered: Rendered): boolean {
  const isApplied = rendered.renderRef === other.status?.lastSuccessful?.renderRef;
  return isApplied && sharedClaim(removed, rendered) !== undefined && !hasBegun(removed, other);
}

/** @returns undefined if the other Release needs nothing of the removed one, or has shared its claim before the removal */
export function overlapOf(
  removed: Removed,
  other: Release,
  rendered: Rendered | undefined,
): Overlap | undefined {
  const { release, grace, manifests } = removed;
  const refusal = other.status?.lastAttempted?.failure?.message ?? '';
  const service =
    refusal === ''
      ? undefined
      : manifests.find((one) => one.kind === 'Service' && holdsAddress(refusal, one));
  const claim = rendered && sharedClaim(removed, rendered);
  const conflict =
    service === undefined
      ? claim && hasBegun(removed, other) && `has begun to mount ${describe(claim)}, which both may write to`
      : `needs ${addressesIn(refusal).join(', ')}, which ${describe(keyOf(service))} has`;
  if (typeof conflict !== 'string') return undefined;
  const { name, namespace = '' } = grace.top.metadata;
  // A set deletes a Release only after its successor has begun, which cannot begin without the port.
  const inSet =
    service === undefined ? pruneCommand(grace.top) : `kubectl delete release ${name} -n ${namespace}`;
  const command = grace.remover.kind === 'Release' ? pruneCommand(grace.remover, `release/${name}`) : inSet;
  return {
    removed: release.metadata.uid ?? '',
    other: other.metadata.uid ?? '',
    message:
      `the removed Release ${release.metadata.name} runs until its grace is over, and ${asNeighbor(other, release).name} ${conflict} – ` +
      `if the removal was a mistake, revert it. To delete the removed one now, with the storage that no other workload uses: ${command}`,
  };
}

/** Whether the version of the other Release has come with the removal, or after it. */
function hasBegun(
  { release, grace: { remover, since } }: Removed,
  { metadata, status = {} }: Release,
): boolean {
  if (release.status?.overlaps?.some(({ other }) => other === metadata.uid) === true) return true;
  const ofParent = remover.kind === 'Release' ? remover.status : undefined;
  const { lastAttempted, lastSuccessful } = status;
  // The times in a status have whole seconds.
  const removedMs = Math.min(...[since, ofParent?.replaced?.at ?? since].map(Date.parse));
  const isLater = Date.parse(lastAttempted?.at ?? '') >= removedMs - (removedMs % 1000);
  return (
    isLater || (lastSuccessful !== undefined && lastSuccessful.revision === ofParent?.lastAttempted?.revision)
  );
}

/** The same for a Release of another namespace, which must not learn the names. */
export function overlapFor(reader: Release, removed: Release, overlap: Overlap): Overlap {
  if (reader.metadata.namespace === removed.metadata.namespace) return overlap;
  const message =
    'a removed Release of another namespace runs until its grace is over, and has a claim or a port that another Release needs – ' +
    'ask its owners to end the grace with kubectl convoy release prune';
  return { ...overlap, message };
}
