import { EDITED_BY } from '../../api/annotations.ts';
import { ownedBy } from '../../api/ownership.ts';
import type { FleetCache } from '../fleet/fleetCache.ts';
import type { PatchOperation, WantedAnnotations } from '../review/jsonPatch.ts';
import type { ReviewedRequest } from '../review/reviewRequest.ts';
import { FLEET_MANAGER } from '../../api/group.ts';
import { placeKey, slotPatch } from '../../engine/members/versionPatch.ts';

/** A request whose object is not necessarily reviewed. */
export type MutableRequest = Omit<ReviewedRequest, 'review'>;

/** Records who created a FleetAction and whether they may bypass windows, whatever it says. */
export function actorPatch({
  user,
  operation,
  fleetVerb,
  hasFleetVerb = false,
}: MutableRequest): PatchOperation[] {
  if (operation !== 'CREATE') return [];
  const bypass =
    fleetVerb === 'bypass' ? [{ op: 'add' as const, path: '/spec/mayBypass', value: hasFleetVerb }] : [];
  return [{ op: 'add', path: '/spec/actor', value: user }, ...bypass];
}

/** An action is deleted with its Fleet, whoever has created it. */
export function ownerPatch(
  { namespace, object, operation, fleet: name = '' }: MutableRequest,
  fleets: Pick<FleetCache, 'named'>,
): PatchOperation[] {
  if (operation !== 'CREATE' || object === undefined || object.metadata.ownerReferences !== undefined)
    return [];
  const fleet = fleets.named(namespace, name);
  return fleet === undefined
    ? []
    : [{ op: 'add', path: '/metadata/ownerReferences', value: [ownedBy(fleet)] }];
}

/** Records who last changed the version or the mode of a Fleet. Users cannot change the annotation themselves. */
export function editorAnnotations({ user, isFleetEdit, oldObject }: MutableRequest): WantedAnnotations {
  return { [EDITED_BY]: isFleetEdit === true ? user : oldObject?.metadata.annotations?.[EDITED_BY] };
}

/** Gives a new member of a Fleet its version, and keeps the version of one that exists: only the Fleet changes it. */
export function versionPatch(
  { object, oldObject, slots = {}, fieldManager, namespace }: MutableRequest,
  fleets: Pick<FleetCache, 'keeperOf' | 'versionOf'>,
): { patch: PatchOperation[]; warnings: string[] } {
  const none = { patch: [], warnings: [] };
  const fleet =
    object === undefined || fieldManager === FLEET_MANAGER ? undefined : fleets.keeperOf(object, namespace);
  const slot = fleet && slots[placeKey(fleet.spec.members)];
  if (object === undefined || fleet === undefined || slot === undefined) return none;
  if (oldObject === undefined) {
    const version = fleets.versionOf(fleet, object);
    return version === undefined || version === slot.version
      ? none
      : { ...none, patch: [slotPatch(slot, version)] };
  }
  const { before, version } = slot;
  const isMember = fleet.status?.version !== undefined && fleets.keeperOf(oldObject, namespace) === fleet;
  if (!isMember || before === undefined || before === version) return none;
  const { name, namespace: home = '' } = fleet.metadata;
  const warning = `the version stays ${before}: Fleet ${name} sets it. Leave it out of this manifest, and use: kubectl convoy fleet set-version ${name} VERSION -n ${home}`;
  return { patch: [slotPatch(slot, before)], warnings: version === undefined ? [] : [warning] };
}
