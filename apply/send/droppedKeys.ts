// A generated key outlasts the version that drops it from its Secret (docs/reference/content-helm.md, "Generated values").
import type { KubeObject } from '../../api/object.ts';
import { keysAmong, valuesOf } from '../../engine/chart/generated.ts';
import { managedFieldsOf } from '../../engine/drift/mark.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import type { PlannedObject } from '../../engine/plan/plan.ts';
import { parseJson } from '../../engine/yaml/json.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf, type SendOptions } from '../object/object.ts';

/** An apply does not remove a field that another manager has too. */
const KEEPER = 'convoy-kept';

/**
 * Makes sure that the next apply of a Secret leaves the generated keys that its manifest lacks.
 * @returns the body to send, and what the user should know. A dry run writes nothing, so its body has these keys
 * @throws ApiError, ConnectionError
 */
export async function keepDroppedKeys(
  cluster: TargetCluster,
  { object, dropped, updatePolicy }: PlannedObject,
  body: string,
  { dryRun = false, signal }: SendOptions,
): Promise<{ body: string; notice?: string }> {
  if (dropped === undefined || updatePolicy === 'Once') return { body };
  const { resource, live } = await liveOf(cluster, object, signal);
  if (live === undefined) return { body };
  const owned = managedFieldsOf(live).find(({ manager }) => manager === KEEPER)?.fieldsV1;
  const isKept = (key: string): boolean => valueAt(owned, `/f:data/f:${key}`) !== undefined;
  const wanted = valuesOf(object);
  const keys = keysAmong(dropped, live).filter((key) => !Object.hasOwn(wanted, key) && !isKept(key));
  if (keys.length === 0) return { body };
  const dataOf = (isChosen: (key: string) => boolean): Record<string, unknown> =>
    Object.fromEntries(Object.entries(live['data'] ?? {}).filter(([key]) => isChosen(key)));
  const notice = `this version lacks ${keys.join(', ')}, but a generated value stays – if no data needs it, remove it from the Secret`;
  if (dryRun) {
    const manifest = parseJson(body) as KubeObject & { data?: object };
    const data = { ...manifest.data, ...dataOf((key) => keys.includes(key)) };
    return { body: canonicalJson({ ...manifest, data }), notice };
  }
  const { name, namespace } = object.metadata;
  const data = dataOf((key) => keys.includes(key) || isKept(key));
  const share = { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, data };
  await cluster.client.apply(resource, share as KubeObject, { fieldManager: KEEPER, signal });
  return { body, notice };
}
