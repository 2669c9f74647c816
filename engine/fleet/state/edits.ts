// Records an edit of the version or the mode in the spec of a Fleet as a FleetAction, so that edits and commands have one order and one audit.
import { EDIT_REASON, EDITED_BY } from '../../../api/annotations.ts';
import type { Fleet } from '../../../api/fleet/fleet.ts';
import type { FleetAction } from '../../../api/fleet/action.ts';
import { FLEET_DEFAULTS, MAX_ACTOR, MAX_REASON } from '../../../api/limits.ts';
import { textAt, valueAt } from '../../objects/pointer.ts';
import { ownRecord } from './records.ts';
import type { FleetInput, Write } from './input.ts';

/** The version of the spec when it was last read. */
export function declaredVersion({ spec, status = {} }: Fleet): string | undefined {
  return spec.version === undefined ? undefined : (status.hold?.declared ?? status.version);
}

/** True if the spec names another version than when it was last read. Repeating a version changes nothing. */
export function declaresAnother(fleet: Fleet): boolean {
  return fleet.spec.version !== declaredVersion(fleet);
}

/** Records a new version or mode of the spec as a FleetAction. @returns undefined if there is none, or it is recorded */
export function recordEdit({ fleet, actions, former = [] }: FleetInput): Write[] | undefined {
  const { spec, status = {}, metadata } = fleet;
  const { mode = FLEET_DEFAULTS.mode } = spec;
  const hasNewMode = status.mode !== undefined && status.mode !== mode;
  if (!declaresAnother(fleet) && !hasNewMode) return undefined;
  const name = `${metadata.name}-edit-${metadata.generation ?? 1}`;
  const other = `${name}-${(metadata.uid ?? '').slice(-5)}`;
  if (actions.some((action) => [name, other].includes(action.metadata.name))) return undefined;
  const isTaken = former.some((record) => record.metadata.name === name);
  return [{ do: 'create', object: editOf(fleet, isTaken ? other : name) }];
}

/**
 * The action that was decided first. An edit is recorded when a controller sees it, but the API server knows when it was made at the latest.
 * @param actions by their age
 */
export function oldest(actions: readonly FleetAction[], { metadata }: Fleet): FleetAction | undefined {
  const [first] = actions;
  const isBefore = (entry: unknown): boolean =>
    valueAt(entry, '/fieldsV1/f:spec/f:version') !== undefined &&
    Date.parse(textAt(entry, '/time') ?? '') < Date.parse(first?.metadata.creationTimestamp ?? '');
  const isEarlier = metadata.managedFields?.some(isBefore) === true;
  return actions.find(({ spec }) => isEarlier && spec.verb === 'Edit') ?? first;
}

function editOf(fleet: Fleet, name: string): FleetAction {
  const { metadata, spec } = fleet;
  const { [EDITED_BY]: actor, [EDIT_REASON]: reason = '' } = metadata.annotations ?? {};
  return ownAction(fleet, name, {
    verb: 'Edit',
    reason: reason.slice(0, MAX_REASON) || 'edited',
    ...(actor !== undefined && { actor: actor.slice(0, MAX_ACTOR) }),
    ...(spec.version !== undefined && { version: spec.version }),
  });
}

/** An action that the controller creates. */
export function ownAction(fleet: Fleet, name: string, spec: Omit<FleetAction['spec'], 'fleet'>): FleetAction {
  return ownRecord(fleet, 'FleetAction', name, { fleet: fleet.metadata.name, ...spec });
}
