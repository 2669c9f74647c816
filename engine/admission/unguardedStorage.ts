import { describe, isNamespace, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { ADVISED_GRACE } from '../objects/advisedGrace.ts';
import { keptBy } from '../objects/helmAnnotations.ts';
import { keptByTool } from '../objects/otherAnnotations.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { needsConfirmation } from '../prune/confirmation.ts';

// A rule of `lint` only. The webhook and the controller would repeat it at each change of a Release that keeps the default.

const MAX_NAMED = 5;

/**
 * The storage that a commit would delete with neither a grace nor a confirmation, as far as a render shows it.
 * @param set the set that makes the Release, and may delete it
 */
export function unguardedStorage(
  release: Release,
  render: readonly KubeObject[],
  set?: ReleaseSet,
): ObjectKey[] {
  const { content, clusterRef, syncPolicy: { prune, deletionPolicy } = {} } = release.spec;
  const isDeletedBySet = set?.spec.prune?.orphaned === true && deletionPolicy !== 'Orphan';
  // A grace of 0s is a decision too.
  if (prune?.grace !== undefined || (prune?.orphaned !== true && !isDeletedBySet)) return [];
  const unguarded = render.filter(
    (object) =>
      (keptBy(object) ?? keptByTool(object, content)) === undefined &&
      !needsConfirmation(keyOf(object), release),
  );
  // A Namespace stays or waits with an object in it, so a guarded claim does not count for it.
  const withClaims = new Set(
    unguarded.filter((one) => isClaim(one) || makesClaims(one)).map(({ metadata }) => metadata.namespace),
  );
  // A Release never deletes the Namespace that contains it.
  if (clusterRef === undefined) withClaims.delete(release.metadata.namespace);
  const isStorage = (object: KubeObject): boolean =>
    isClaim(object) ||
    isKind(object, '', 'PersistentVolume') ||
    ownsClaims(object) ||
    (isNamespace(keyOf(object)) && withClaims.has(object.metadata.name));
  return unguarded.filter(isStorage).map(keyOf);
}

/** @param spec where the spec of the Release is in the object that the warning is about */
export function unguardedStorageText(storage: readonly ObjectKey[], spec: string): string {
  const names = [...new Set(storage.map(describe))];
  const more = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '';
  const kinds = [...new Set(storage.map(({ kind }) => kind))];
  return (
    `a mistake in the source can delete ${names.slice(0, MAX_NAMED).join(', ')}${more} with the data, ` +
    'because the prune waits for neither a grace nor a confirmation: ' +
    `set ${spec}.syncPolicy.prune.grace: ${ADVISED_GRACE}, or add ${kinds.join(', ')} to prune.confirm. To accept this, set grace: 0s`
  );
}

function isKind(object: KubeObject, group: string, kind: string): boolean {
  return object.kind === kind && keyOf(object).group === group;
}

function isClaim(object: KubeObject): boolean {
  return isKind(object, '', 'PersistentVolumeClaim');
}

function makesClaims(object: KubeObject): boolean {
  return (
    isKind(object, 'apps', 'StatefulSet') && valueAt(object, '/spec/volumeClaimTemplates/0') !== undefined
  );
}

function ownsClaims(object: KubeObject): boolean {
  return (
    makesClaims(object) &&
    textAt(object, '/spec/persistentVolumeClaimRetentionPolicy/whenDeleted') === 'Delete'
  );
}
