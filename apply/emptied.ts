import { groupOf } from '../api/object.ts';
import { lacksEmpty, patchLikeApply } from '../engine/drift/emptied.ts';
import { REPAIR_MANAGER } from '../engine/drift/takeOver.ts';
import { isBuiltInGroup } from '../engine/objects/builtIn.ts';
import { canonicalJson } from '../engine/objects/canonical.ts';
import { withoutNullsAt } from '../engine/render/nulls.ts';
import { parseJson } from '../engine/yaml/json.ts';
import { despiteConflicts, isInvalid } from '../kube/transport/errors.ts';
import type { TargetCluster } from './cluster.ts';
import { applyObject, type Sendable, type SendOptions, type Sent } from './object.ts';

/** It only makes dry runs, so it owns nothing that its apply would remove. */
const MERGE_MANAGER = 'convoy-merge';

/** Applies an object, also if that empties a map or a list of a custom resource. @throws as applyObject */
export async function applyEmptying(
  cluster: TargetCluster,
  sendable: Sendable,
  options: SendOptions,
): Promise<Sent> {
  const { object, body } = sendable;
  const { dryRun = false, signal } = options;
  if (isBuiltInGroup(groupOf(object.apiVersion))) return await applyObject(cluster, sendable, options);
  try {
    const sent = await applyObject(cluster, sendable, options);
    if (dryRun || sent.created || !lacksEmpty(sent.object, object)) return sent;
  } catch (error) {
    if (!isInvalid(error) || !error.serverMessage.includes('"null"')) throw error;
    // A map may be empty because its fields are null, which a merge would take for "as it is".
    const has = (path: string): boolean =>
      (error.details?.causes ?? []).some(({ field = '' }) => path.startsWith(`${field}.`));
    const wanted = { ...sendable, body: canonicalJson(withoutNullsAt(parseJson(body), { has })) };
    const patched = await despiteConflicts(async () => {
      const merged = await applyObject(cluster, wanted, { dryRun: true, manager: MERGE_MANAGER, signal });
      const patch = { type: 'json', patch: patchLikeApply(merged.object) } as const;
      const as = { fieldManager: REPAIR_MANAGER, dryRun, signal };
      return { ...merged, object: await cluster.client.patch(merged.resource, object.metadata, patch, as) };
    });
    if (dryRun) return patched;
  }
  return await applyObject(cluster, { object, body }, options);
}
