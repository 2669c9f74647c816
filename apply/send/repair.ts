import { FIELD_MANAGER } from '../../api/group.ts';
import { keyOf, type KubeObject, versionOf } from '../../api/object.ts';
import { withIgnoredSpared } from '../../engine/drift/spared.ts';
import { surroundingsOf, withoutObstacles } from '../../engine/drift/inTheWay.ts';
import { type ManagedFields, managedFieldsOf } from '../../engine/drift/mark.ts';
import { REPAIR_MANAGER, takenOverAhead, withEditsTaken } from '../../engine/drift/takeOver.ts';
import { escapedKey } from '../../engine/objects/pointer.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { immutableFields } from '../../kube/refusal.ts';
import type { ApiResource } from '../../kube/resource.ts';
import {
  ApiError,
  isAlreadyExists,
  isInvalid,
  isNotFound,
  isUnserved,
  isRecord,
  isTypedLiveError,
  isTypedPatchError,
  unless,
} from '../../kube/transport/errors.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { asAdmitted } from './keepAdmittedField.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { applyEmptying } from './emptyCollections.ts';
import { applyObject, liveOf, type Sendable, type SendOptions, type Sent } from '../object/object.ts';
import { takeOverPatch } from './takeOver.ts';

/**
 * Applies an object. If the manifest is valid and its merge with the live object is not, what is in the way is removed first
 * (docs/reference/drift.md, "Fields of others").
 * @throws as applyObject
 */
export async function applyOrRepair(
  cluster: TargetCluster,
  sendable: Sendable,
  options: SendOptions,
): Promise<Sent> {
  try {
    return await applyEmptying(cluster, sendable, options);
  } catch (error) {
    const admitted =
      immutableFields(error).length > 0 && (await asAdmitted(cluster, sendable, options.signal));
    if (admitted) return await applyObject(cluster, admitted, options);
    if (
      !(error instanceof ApiError) ||
      !(isOfMerge(error) || mayBeOfOldVersion(error, sendable.object) || isTypedLiveError(error))
    )
      throw error;
    const { resource, live } = await liveOf(cluster, sendable.object, options.signal);
    if (live === undefined || live.metadata.deletionTimestamp !== undefined) throw error;
    const served = error.status === 500 ? await servedVersions(cluster, resource, live) : new Set<string>();
    for (const repair of repairsOf(live, sendable, error, served)) {
      if (!(await isRepaired(cluster, { resource, live, sendable }, repair, options))) continue;
      if (options.dryRun === true) return { object: live, resource, created: false, isRepaired: true };
      const send = repair.isTakeOver ? applyOrRepair : applyObject;
      return { ...(await send(cluster, sendable, options)), isRepaired: true };
    }
    // The first answer is about what the user has written.
    throw error;
  }
}

/** Those among the other API versions of the managers. The object is read in each, since discovery may be out of date. */
async function servedVersions(
  { client }: TargetCluster,
  resource: ApiResource,
  live: KubeObject,
): Promise<Set<string>> {
  const versions = new Set(
    managedFieldsOf(live).flatMap(({ apiVersion = live.apiVersion }) =>
      apiVersion === live.apiVersion ? [] : apiVersion,
    ),
  );
  for (const apiVersion of versions)
    if (
      (await client
        .get({ ...resource, version: versionOf(apiVersion) }, live.metadata)
        .catch(unless(isNotFound, isUnserved))) === undefined
    )
      versions.delete(apiVersion);
  return versions;
}

interface Repair {
  /** A JSON patch. */
  changes: object[];
  /** It only gives fields to Convoy, so that the next apply removes them. */
  isTakeOver: boolean;
}

/**
 * What may help, in the order to try it. An adoption removes the fields of the previous tool with a second apply: if they are in the
 * way, the first one has to.
 */
function repairsOf(
  live: KubeObject,
  { object, isFilled, ignored }: Sendable,
  error: ApiError,
  served: ReadonlySet<string>,
): Repair[] {
  const takeOver = (owners: ManagedFields[] | undefined): Repair => ({
    changes: owners !== undefined && isOfMerge(error) ? takeOverPatch(live, owners) : [],
    isTakeOver: true,
  });
  return [
    takeOver(
      takenOverAhead(
        withIgnoredSpared(live, ignored),
        { manager: FIELD_MANAGER, apiVersion: object.apiVersion },
        isFilled,
      ),
    ),
    { changes: repairOf(live, object, error, served), isTakeOver: false },
    takeOver(withEditsTaken(live, FIELD_MANAGER, surroundingsOf(object, error.details?.causes ?? []))),
  ].filter(({ changes }) => changes.length > 0);
}

/** Sends a repair, unless the manifest would be rejected after it all the same. */
async function isRepaired(
  cluster: TargetCluster,
  { resource, live, sendable }: { resource: ApiResource; live: KubeObject; sendable: Sendable },
  { changes, isTakeOver }: Repair,
  { dryRun = false, signal }: SendOptions,
): Promise<boolean> {
  const patch = (operations: object[], isTest: boolean): Promise<unknown> =>
    cluster.client.patch(
      resource,
      live.metadata,
      { type: 'json', patch: operations },
      { fieldManager: REPAIR_MANAGER, dryRun: isTest, signal },
    );
  try {
    await proveCreatable(cluster, resource, sendable, signal);
    if (isTakeOver) await patch(replacementOf(live, sendable.object), true).catch(unless(repeatsNodePort));
    await patch(
      [
        { op: 'replace', path: '/metadata/resourceVersion', value: live.metadata.resourceVersion },
        ...changes,
      ],
      dryRun,
    );
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.status < 500 && error.status !== 409) return false;
    throw error;
  }
}

/** A JSON patch that leaves nothing but the manifest, besides metadata and status. */
function replacementOf(live: KubeObject, manifest: KubeObject): object[] {
  return Object.keys({ ...live, ...manifest })
    .filter((field) => field !== 'metadata' && field !== 'status')
    .map((field) => ({ op: 'add', path: `/${field}`, value: manifest[field] ?? null }));
}

function isOfMerge(error: ApiError): boolean {
  return (isInvalid(error) || repeatsNodePort(error)) && immutableFields(error).length === 0;
}

/** The Service is valid, but the API server has given a new port the node port of an old one with its name. */
function repeatsNodePort(error: unknown): boolean {
  return error instanceof ApiError && error.serverMessage.includes('duplicate nodePort');
}

/**
 * The API server converts an object to the version of each of its managers. That fails if the version is gone, or if its schema
 * lacks a newer field.
 */
function mayBeOfOldVersion(error: ApiError, manifest: KubeObject): boolean {
  const isCustom = !isBuiltInGroup(keyOf(manifest).group) && !isTypedLiveError(error);
  return (
    error.status === 500 &&
    !isTypedPatchError(error) &&
    (isCustom || error.serverMessage.includes('not declared in schema'))
  );
}

function repairOf(
  live: KubeObject,
  manifest: KubeObject,
  error: ApiError,
  served: ReadonlySet<string>,
): object[] {
  if (mayBeOfOldVersion(error, manifest)) {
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
  if (isTypedLiveError(error)) return retyped(live, manifest);
  const cleared = withoutObstacles(live, manifest, error.details?.causes ?? []) ?? {};
  return Object.entries(cleared)
    .filter(([field, value]) => !sameJson(value, live[field]))
    .map(([field, value]: [string, unknown]) => ({ op: 'replace', path: `/${field}`, value }));
}

/** A JSON patch that replaces only the values whose type differs in the manifest, so that the data of others stays. */
function retyped(live: unknown, wanted: unknown, path = ''): object[] {
  if ([live, wanted].some((value) => value === null || value === undefined)) return [];
  if (isRecord(live) && isRecord(wanted))
    return Object.entries(wanted).flatMap(([field, value]) =>
      retyped(live[field], value, `${path}/${escapedKey(field)}`),
    );
  if (Array.isArray(live) && Array.isArray(wanted))
    return live.flatMap((item: unknown, index) =>
      retyped(item, counterpartOf(item, wanted) ?? wanted[index], `${path}/${index}`),
    );
  return typeof live === typeof wanted && typeof live !== 'object'
    ? []
    : [{ op: 'replace', path, value: wanted }];
}

function counterpartOf(item: unknown, list: readonly unknown[]): unknown {
  const nameOf = (one: unknown): unknown => (isRecord(one) ? one['name'] : undefined);
  return nameOf(item) === undefined ? undefined : (list.find((one) => nameOf(one) === nameOf(item)) ?? {});
}

/** The API server rejects the new object only because the old one still exists. */
const IN_THE_WAY = /already allocated|exceeded quota/;

/** The API server validates an object before it checks whether the name is taken. @throws ApiError */
export async function proveCreatable(
  { client }: TargetCluster,
  resource: ApiResource,
  { object, body }: Sendable,
  signal: AbortSignal,
): Promise<void> {
  try {
    await client.create(resource, object, { fieldManager: FIELD_MANAGER, dryRun: true, body, signal });
  } catch (error) {
    const isInTheWay = error instanceof ApiError && IN_THE_WAY.test(error.serverMessage);
    if (!isAlreadyExists(error) && !isInTheWay) throw error;
  }
}
