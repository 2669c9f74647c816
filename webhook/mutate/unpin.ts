// Keeps the pin of a Release in a set with a Fleet when a user removes it, by `release unpin` or by hand. engine/revisions/unpin.ts says why.
import { PINNED_BY, SET_LABEL, SET_UNPINNED, UNPIN_NOW } from '../../api/annotations.ts';
import { digestOf } from '../../engine/revisions/revision.ts';
import { markOf } from '../../engine/revisions/unpin.ts';
import type { FleetCache } from '../fleet/fleetCache.ts';
import type { PatchOperation, WantedAnnotations } from '../review/jsonPatch.ts';
import type { MutableRequest } from './fleet.ts';

interface Unpinning {
  patch: PatchOperation[];
  annotations: WantedAnnotations;
  warnings: string[];
}

export function unpinning(request: MutableRequest, fleets: Pick<FleetCache, 'owningFleetOf'>): Unpinning {
  const { object, oldObject, removedPin, holds, namespace } = request;
  // A request that sets a pin means it, and a Release without one needs no mark.
  const asRequested = {
    patch: [],
    warnings: [],
    annotations: holds?.pin === 'kept' ? {} : { [SET_UNPINNED]: undefined },
  };
  if (object === undefined || removedPin === undefined) return asRequested;

  const { name, labels, annotations } = object.metadata;
  const isInWaves =
    labels?.[SET_LABEL] !== undefined &&
    fleets.owningFleetOf(object, namespace)?.spec.members.releaseSet !== undefined;
  const getsOtherContent = digestOf(object) !== digestOf(oldObject);
  if (!isInWaves || getsOtherContent || annotations?.[SET_UNPINNED] === UNPIN_NOW) return asRequested;
  return {
    patch: [{ op: 'add', path: '/spec/pin', value: removedPin }],
    annotations: {
      [SET_UNPINNED]: markOf(removedPin),
      [PINNED_BY]: oldObject?.metadata.annotations?.[PINNED_BY],
    },
    warnings: [
      `the pin stays until its set gives the Release a newer version; to return to the version from before the pin: kubectl convoy release unpin ${name} -n ${namespace} --force`,
    ],
  };
}
