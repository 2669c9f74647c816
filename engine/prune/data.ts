// Tells what is data, as far as an object or the record of its render shows it (docs/reference/deletion.md, "What is data").
//
// Example: a PostgresCluster is data by its kind. A custom resource of an unknown kind may be data if it has a finalizer, since its operator
// then cleans up after it. A Secret is data if a chart has generated its values.
import { PRUNE, PRUNE_ENABLED } from '../../api/annotations.ts';
import { FIELD_MANAGER, GROUP } from '../../api/group.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { managedFieldsOf } from '../drift/mark.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';
import { isKnownAsNoData, isNamedLikeData, isWellKnownDatabase } from './dataKinds.ts';
import { ALL_SECRETS } from '../../api/limits.ts';

export type Data =
  /** A claim, a volume, or what would take a claim along. */
  | 'Claims'
  /** A custom resource whose operator would delete a database, a bucket or the like. */
  | 'Resource'
  /** A custom resource with a finalizer, of a kind that no table has. */
  | 'Unknown'
  /** A Secret that no source can bring back, or what would take one along. */
  | 'Secret';

export function isCustom({ group }: Pick<ObjectKey, 'group'>): boolean {
  return !isBuiltInGroup(group) && group !== GROUP;
}

export function isSecret({ group, kind }: ObjectKey): boolean {
  return group === '' && kind === 'Secret';
}

/** False for an object that is being deleted already, or that its user has exempted. */
export function mayBeData({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp === undefined && metadata.annotations?.[PRUNE] !== PRUNE_ENABLED;
}

/** What the operator of a custom resource would delete with it. Most operators need a finalizer in order to see the deletion. */
export function dataBehind(live: KubeObject): Data | undefined {
  const key = keyOf(live);
  if (isWellKnownDatabase(key)) return 'Resource';
  if (!isCustom(key) || (live.metadata.finalizers ?? []).length === 0 || isKnownAsNoData(key))
    return undefined;
  return isNamedLikeData(key) ? 'Resource' : 'Unknown';
}

/** The field managers other than Convoy that have written values of a Secret. The token of a ServiceAccount is access, and no data. */
export function otherWritersOf(live: KubeObject): string[] {
  if (live.metadata.annotations?.['kubernetes.io/service-account.name'] !== undefined) return [];
  return managedFieldsOf(live).flatMap(({ manager = '', fieldsV1 }) => {
    const keys = Object.keys(fieldsV1?.['f:data'] ?? fieldsV1?.['f:stringData'] ?? {});
    return manager !== FIELD_MANAGER && keys.some((key) => key !== '.') ? manager : [];
  });
}

/** Whether a chart may have generated or looked up the values of a Secret. Without a record of its render, it may have. */
export function isGenerated(entry: InventoryEntry, { status }: Pick<Release, 'status'>): boolean {
  if (!isSecret(entry) || status?.chart === undefined) return false;
  const { steadySecrets = [] } =
    status.chart.renders.find(({ renderRef }) => renderRef === entry.renderRef) ?? {};
  return !steadySecrets.includes(entry.name) && !steadySecrets.includes(ALL_SECRETS);
}
