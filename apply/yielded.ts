import { FIELD_MANAGER } from '../api/group.ts';
import type { KubeObject } from '../api/object.ts';
import { pathIntoAtomic, yieldedManifest } from '../engine/drift/yielded.ts';
import { canonicalJson } from '../engine/objects/canonical.ts';
import type { PlannedObject } from '../engine/plan/plan.ts';
import { parseJson } from '../engine/render/json.ts';
import { findLive } from '../kube/find.ts';
import type { TargetCluster } from './cluster.ts';
import { resourceOf, type Sendable } from './object.ts';

/** What is sent for an object. Only one with fields that others may take costs a request. @throws as applyObject */
export async function withoutYielded(
  cluster: TargetCluster,
  { object, yielded }: PlannedObject,
  body: string,
  signal: AbortSignal,
): Promise<Sendable> {
  if (yielded === undefined) return { object, body };
  const live = await findLive(cluster.client, await resourceOf(cluster, object), object.metadata, { signal });
  if (live === undefined) return { object, body };
  const text = canonicalJson(yieldedManifest(parseJson(body), live, yielded, FIELD_MANAGER));
  return { object: JSON.parse(text) as KubeObject, body: text };
}

/** Only the answer of the API server shows which lists are atomic. @throws Error that the caller reports for the object */
export function refuseAtomic(answer: KubeObject, { yielded = [] }: PlannedObject): void {
  const path = pathIntoAtomic(answer, yielded);
  if (path === undefined) return;
  throw new Error(
    `spec.syncPolicy.ignoreFields: ${path} leads into a list that can only have one owner – name the whole list`,
  );
}
