import { FIELD_MANAGER } from '../api/group.ts';
import type { KubeObject } from '../api/object.ts';
import { withoutObstacles } from '../engine/drift/inTheWay.ts';
import { managedFieldsOf } from '../engine/drift/mark.ts';
import { REPAIR_MANAGER, takenOverAhead } from '../engine/drift/takeOver.ts';
import { sameJson } from '../engine/objects/value.ts';
import { immutableFields } from '../kube/refusal.ts';
import type { ApiResource } from '../kube/resource.ts';
import { ApiError, isAlreadyExists, isInvalid, isTypedPatchError } from '../kube/transport/errors.ts';
import type { TargetCluster } from './cluster.ts';
import { applyObject, liveOf, type Sendable, type SendOptions, type Sent } from './object.ts';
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
    return await applyObject(cluster, sendable, options);
  } catch (error) {
    if (!(error instanceof ApiError) || !(isOfMerge(error) || isOfOldVersion(error))) throw error;
    const { dryRun = false, signal } = options;
    const { resource, live } = await liveOf(cluster, sendable.object, signal);
    if (live === undefined || live.metadata.deletionTimestamp !== undefined) throw error;
    const takeOver = isOfMerge(error) ? earlyTakeOver(live, sendable) : undefined;
    const changes = takeOver ?? repairOf(live, sendable.object, error);
    if (changes.length === 0) throw error;
    const patch = [
      { op: 'replace', path: '/metadata/resourceVersion', value: live.metadata.resourceVersion },
      ...changes,
    ];
    try {
      await proveCreatable(cluster, resource, sendable, signal);
      await cluster.client.patch(
        resource,
        live.metadata,
        { type: 'json', patch },
        { fieldManager: REPAIR_MANAGER, dryRun, signal },
      );
    } catch (other) {
      // The first answer is about what the user has written.
      throw other instanceof ApiError && other.status < 500 && other.status !== 409 ? error : other;
    }
    if (dryRun) return { object: live, resource, created: false, isRepaired: true };
    const send = takeOver === undefined ? applyObject : applyOrRepair;
    return { ...(await send(cluster, sendable, options)), isRepaired: true };
  }
}

function isOfMerge(error: ApiError): boolean {
  const isInvalidMerge = error.serverMessage.includes('duplicate nodePort') || isInvalid(error);
  return isInvalidMerge && immutableFields(error).length === 0;
}

/** An adoption removes the fields of the previous tool with a second apply. If they are in the way, the first one has to. */
function earlyTakeOver(live: KubeObject, { object, isFilled }: Sendable): object[] | undefined {
  const owners = takenOverAhead(live, { manager: FIELD_MANAGER, apiVersion: object.apiVersion }, isFilled);
  return owners && takeOverPatch(live, owners);
}

/** The API server compares fields in the version of each manager, whose schema may lack those of a newer one. */
function isOfOldVersion(error: ApiError): boolean {
  return (
    error.status === 500 &&
    !isTypedPatchError(error) &&
    error.serverMessage.includes('not declared in schema')
  );
}

function repairOf(live: KubeObject, manifest: KubeObject, error: ApiError): object[] {
  if (isOfOldVersion(error)) {
    const { apiVersion } = manifest;
    const entries = managedFieldsOf(live);
    if (entries.every((entry) => entry.apiVersion === apiVersion)) return [];
    const value = entries.map((entry) => ({ ...entry, apiVersion }));
    return [{ op: 'replace', path: '/metadata/managedFields', value }];
  }
  const cleared = withoutObstacles(live, manifest, error.details?.causes ?? []) ?? {};
  return Object.entries(cleared)
    .filter(([field, value]) => !sameJson(value, live[field]))
    .map(([field, value]: [string, unknown]) => ({ op: 'replace', path: `/${field}`, value }));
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
