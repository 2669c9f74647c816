import type { ObjectKey } from '../../api/object.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';
import { containersOfAnyKind, hasContainers } from '../objects/podSpec.ts';
import { valueAt } from '../objects/pointer.ts';
import type { PlannedObject } from './plan.ts';
import { isClaim, isVolume } from './successors.ts';

/** Whether pods of its previous version may run until the object is healthy. */
export function rollsOut({ key, object }: PlannedObject): boolean {
  if (isBuiltInGroup(key.group))
    return hasContainers(key.group, key.kind) && (key.group === 'apps' || key.kind === 'Job');
  return containersOfAnyKind(object).length > 0 || valueAt(object, '/spec/workloadRef') !== undefined;
}

/**
 * The objects that have left the source, but are not pruned while these are unhealthy. A pod of the old version that is rescheduled could
 * not start without them, an operator may be about to take over the storage, and no rollback brings the data of a claim back.
 */
export function stillNeeded<Key extends ObjectKey>(
  leaving: readonly Key[],
  unhealthy: readonly PlannedObject[],
): Set<Key> {
  const isRollingOut = unhealthy.some(rollsOut);
  if (!isRollingOut && unhealthy.every(({ key }) => isBuiltInGroup(key.group))) return new Set();
  const isForPods = ({ group, kind }: Key): boolean => group === '' && ['ConfigMap', 'Secret'].includes(kind);
  return new Set(leaving.filter((key) => isClaim(key) || isVolume(key) || (isRollingOut && isForPods(key))));
}
