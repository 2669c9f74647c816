import { GROUP } from '../../api/group.ts';
import { groupOf } from '../../api/object.ts';
import { differsInBlanks, likeApply, MERGE_MANAGER } from '../../engine/drift/emptied.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { withoutNullsAt } from '../../engine/render/nulls.ts';
import { parseJson } from '../../engine/yaml/json.ts';
import { ApiError, despiteConflicts, isInvalid, isRetryable, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { applyObject, type Sendable, type Sent } from '../object/object.ts';
import { withOwners } from './takeOver.ts';
import { ATTEMPTS, type YieldOptions } from './leaveFieldsToOthers.ts';

const NOT_CORRECTED =
  'an empty field is not stored as written, and the API server refuses the correction – compare the object with the source, and omit that field';

/** Applies an object, also if that empties a map or a list of a custom resource. @throws as applyObject */
export async function applyEmptying(
  cluster: TargetCluster,
  sendable: Sendable,
  options: YieldOptions,
): Promise<Sent> {
  const { object } = sendable;
  const group = groupOf(object.apiVersion);
  if (isBuiltInGroup(group) && group !== GROUP) return await applyObject(cluster, sendable, options);
  // Only the caller can read the live values again.
  const tries = sendable.onlyAt === undefined ? ATTEMPTS : 1;
  // If the patch is refused, the answer to the apply stands: it is about what the user has written.
  const patch = (): Promise<Sent | undefined> =>
    despiteConflicts(() => applyByPatch(cluster, sendable, options), tries).catch(
      unless((error) => error instanceof ApiError && !isRetryable(error, { conflict: true })),
    );
  let sent: Sent;
  try {
    sent = await applyObject(cluster, sendable, options);
  } catch (error) {
    const patched = isInvalid(error) && /"null"|Required value/.test(error.serverMessage) && (await patch());
    if (patched) return patched;
    throw error;
  }
  const isAmiss = options.isChange === true && !sent.created && differsInBlanks(sent.object, object);
  return isAmiss ? ((await patch()) ?? { ...sent, notice: NOT_CORRECTED }) : sent;
}

async function applyByPatch(
  cluster: TargetCluster,
  sendable: Sendable,
  options: YieldOptions,
): Promise<Sent> {
  const { object, body } = sendable;
  const { dryRun = false, signal } = options;
  // A merge takes null for "as it is".
  const wanted = { ...sendable, body: canonicalJson(withoutNullsAt(parseJson(body), { has: () => true })) };
  const merged = await applyObject(cluster, wanted, { dryRun: true, manager: MERGE_MANAGER, signal });
  const send = (patch: object[]) =>
    cluster.client.patch(
      merged.resource,
      object.metadata,
      { type: 'json', patch },
      { fieldManager: MERGE_MANAGER, dryRun, signal },
    );
  const { patch, owners } = likeApply(merged.object, object);
  const patched = await send(patch);
  if (dryRun)
    return { ...merged, object: { ...patched, metadata: { ...patched.metadata, managedFields: owners } } };
  await send(withOwners(patched, owners));
  return await applyObject(cluster, { object, body }, options);
}
