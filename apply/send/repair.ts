// Applies a valid manifest that the API server rejects because of the live object (docs/reference/drift.md, "Fields of others").
// For example, the manifest changes a probe to `tcpSocket`, while another manager still owns its `httpGet`: the merged object has both.
import { FIELD_MANAGER } from '../../api/group.ts';
import { type KubeObject, versionOf } from '../../api/object.ts';
import { managedFieldsOf } from '../../engine/drift/mark.ts';
import { REPAIR_MANAGER } from '../../engine/drift/takeOver.ts';
import { immutableFields } from '../../kube/refusal.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { ApiError, isAlreadyExists, isNotFound, isUnserved, unless } from '../../kube/transport/errors.ts';
import { asAdmitted } from './keepAdmittedField.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { applyEmptying } from './emptyCollections.ts';
import { applyObject, liveOf, type Sendable, type SendOptions, type Sent } from '../object/object.ts';
import {
  type Repair,
  mayBeRepairable,
  listRepairs,
  patchToManifest,
  repeatsNodePort,
} from './repairPatches.ts';

/**
 * Applies an object, and repairs the live object first if that is what the API server rejects.
 * @throws as applyObject. If no repair helps, this is the first error, because that one is about what the user has written.
 */
export async function applyOrRepair(
  cluster: TargetCluster,
  sendable: Sendable,
  options: SendOptions,
): Promise<Sent> {
  try {
    // The normal apply. Nearly every object ends here.
    return await applyEmptying(cluster, sendable, options);
  } catch (error) {
    const sent =
      (await applyAsAdmitted(cluster, sendable, error, options)) ??
      (await repairAndApply(cluster, sendable, error, options));
    if (sent === undefined) throw error;
    return sent;
  }
}

/** An admission policy may have changed an immutable field when the object was created. Then the live value is sent. */
async function applyAsAdmitted(
  cluster: TargetCluster,
  sendable: Sendable,
  error: unknown,
  options: SendOptions,
): Promise<Sent | undefined> {
  if (immutableFields(error).length === 0) return undefined;
  const admitted = await asAdmitted(cluster, sendable, options.signal);
  return admitted && (await applyObject(cluster, admitted, options));
}

/** Sends the first repair that the API server accepts, and applies again. @returns undefined if there is no such repair */
async function repairAndApply(
  cluster: TargetCluster,
  sendable: Sendable,
  error: unknown,
  options: SendOptions,
): Promise<Sent | undefined> {
  if (!mayBeRepairable(error, sendable.object)) return undefined;
  const { resource, live } = await liveOf(cluster, sendable.object, options.signal);
  if (live === undefined || live.metadata.deletionTimestamp !== undefined) return undefined;
  const served = error.status === 500 ? await readServedVersions(cluster, resource, live) : new Set<string>();
  for (const repair of listRepairs(live, sendable, error, served)) {
    if (!(await sendRepair(cluster, { resource, live, sendable }, repair, options))) continue;
    // In a dry run, the live object is unchanged, so the apply would fail again.
    if (options.dryRun === true) return { object: live, resource, created: false, isRepaired: true };
    // After a takeover of fields, another repair may still be needed.
    const send = repair.isTakeOver ? applyOrRepair : applyObject;
    return { ...(await send(cluster, sendable, options)), isRepaired: true };
  }
  return undefined;
}

/** The other API versions in `managedFields` that are still served. The object is read in each, since discovery may be out of date. */
async function readServedVersions(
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

/**
 * Sends a repair, after dry runs have shown that the manifest is valid. So a faulty manifest changes nothing.
 * @returns false if the API server rejects the manifest or the repair
 */
async function sendRepair(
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
    if (isTakeOver) await patch(patchToManifest(live, sendable.object), true).catch(unless(repeatsNodePort));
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
