// Makes the patches that repair.ts sends, from the live object, the manifest and the error of the API server.
import { FIELD_MANAGER } from '../../api/group.ts';
import { keyOf, type KubeObject } from '../../api/object.ts';
import { withIgnoredFieldsKept } from '../../engine/drift/ignoredFields.ts';
import { enclosingPathsOf, withoutBlockers } from '../../engine/drift/inTheWay.ts';
import { type ManagedFields, managedFieldsOf } from '../../engine/drift/mark.ts';
import { takenOverAhead, withEditsTaken } from '../../engine/drift/takeOver.ts';
import { escapedKey } from '../../engine/objects/pointer.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { immutableFields } from '../../kube/refusal.ts';
import {
  ApiError,
  isInvalid,
  isRecord,
  isTypedLiveError,
  isTypedPatchError,
} from '../../kube/transport/errors.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import type { Sendable } from '../object/object.ts';
import { takeOverPatch } from './takeOver.ts';

export interface Repair {
  /** A JSON patch. */
  changes: object[];
  /** It only gives fields to Convoy, so that the next apply removes them. */
  isTakeOver: boolean;
}

/** Whether the live object, and not the manifest, may be the cause of the error. */
export function mayBeRepairable(error: unknown, manifest: KubeObject): error is ApiError {
  return (
    error instanceof ApiError &&
    (isInvalidMerge(error) || mayBeConversionError(error, manifest) || isTypedLiveError(error))
  );
}

/**
 * The repairs that may help, in the order in which to try them:
 * 1. Convoy takes over the fields of the previous tool. An adoption would do that only after its first apply.
 * 2. A patch changes the live object itself: see patchLive.
 * 3. Convoy takes over what was set with kubectl around the rejected fields.
 */
export function listRepairs(
  live: KubeObject,
  { object, isFilled, ignored }: Sendable,
  error: ApiError,
  served: ReadonlySet<string>,
): Repair[] {
  const takeOver = (owners: ManagedFields[] | undefined): Repair => ({
    changes: owners !== undefined && isInvalidMerge(error) ? takeOverPatch(live, owners) : [],
    isTakeOver: true,
  });
  return [
    takeOver(
      takenOverAhead(
        withIgnoredFieldsKept(live, ignored),
        { manager: FIELD_MANAGER, apiVersion: object.apiVersion },
        isFilled,
      ),
    ),
    { changes: patchLive(live, object, error, served), isTakeOver: false },
    takeOver(withEditsTaken(live, FIELD_MANAGER, enclosingPathsOf(object, error.details?.causes ?? []))),
  ].filter(({ changes }) => changes.length > 0);
}

/** By the kind of error, the patch moves managers to a usable API version, corrects the types of values, or removes conflicting fields. */
function patchLive(
  live: KubeObject,
  manifest: KubeObject,
  error: ApiError,
  served: ReadonlySet<string>,
): object[] {
  if (mayBeConversionError(error, manifest)) {
    const { apiVersion } = manifest;
    const entries = managedFieldsOf(live);
    const isInTheWay = ({ apiVersion: version = '' }: ManagedFields): boolean =>
      version !== apiVersion &&
      (!served.has(version) || error.serverMessage.includes('not declared in schema'));
    if (!entries.some(isInTheWay)) return [];
    const value = entries.map((entry) => (isInTheWay(entry) ? { ...entry, apiVersion } : entry));
    return [{ op: 'replace', path: '/metadata/managedFields', value }];
  }
  // An update, unlike an apply, accepts a stored value whose type the CRD has changed.
  if (isTypedLiveError(error)) return patchTypes(live, manifest);
  const cleared = withoutBlockers(live, manifest, error.details?.causes ?? []) ?? {};
  return Object.entries(cleared)
    .filter(([field, value]) => !sameJson(value, live[field]))
    .map(([field, value]: [string, unknown]) => ({ op: 'replace', path: `/${field}`, value }));
}

/** A JSON patch that replaces only the values whose type differs in the manifest, so that the data of others stays. */
function patchTypes(live: unknown, wanted: unknown, path = ''): object[] {
  if ([live, wanted].some((value) => value === null || value === undefined)) return [];
  if (isRecord(live) && isRecord(wanted))
    return Object.entries(wanted).flatMap(([field, value]) =>
      patchTypes(live[field], value, `${path}/${escapedKey(field)}`),
    );
  if (Array.isArray(live) && Array.isArray(wanted))
    return live.flatMap((item: unknown, index) =>
      patchTypes(item, findNamesake(item, wanted) ?? wanted[index], `${path}/${index}`),
    );
  return typeof live === typeof wanted && typeof live !== 'object'
    ? []
    : [{ op: 'replace', path, value: wanted }];
}

/** The item with the same name, or an empty one if the list has none. Undefined for an item without a name. */
function findNamesake(item: unknown, list: readonly unknown[]): unknown {
  const nameOf = (one: unknown): unknown => (isRecord(one) ? one['name'] : undefined);
  return nameOf(item) === undefined ? undefined : (list.find((one) => nameOf(one) === nameOf(item)) ?? {});
}

/** A JSON patch that leaves nothing but the manifest, besides metadata and status. */
export function patchToManifest(live: KubeObject, manifest: KubeObject): object[] {
  return Object.keys({ ...live, ...manifest })
    .filter((field) => field !== 'metadata' && field !== 'status')
    .map((field) => ({ op: 'add', path: `/${field}`, value: manifest[field] ?? null }));
}

function isInvalidMerge(error: ApiError): boolean {
  return (isInvalid(error) || repeatsNodePort(error)) && immutableFields(error).length === 0;
}

/** The Service is valid, but the API server has given a new port the node port of an old one with its name. */
export function repeatsNodePort(error: unknown): boolean {
  return error instanceof ApiError && error.serverMessage.includes('duplicate nodePort');
}

/**
 * The API server converts an object to the version of each of its managers. That fails if the version is gone, or if its schema
 * lacks a newer field.
 */
function mayBeConversionError(error: ApiError, manifest: KubeObject): boolean {
  const isCustom = !isBuiltInGroup(keyOf(manifest).group) && !isTypedLiveError(error);
  return (
    error.status === 500 &&
    !isTypedPatchError(error) &&
    (isCustom || error.serverMessage.includes('not declared in schema'))
  );
}
