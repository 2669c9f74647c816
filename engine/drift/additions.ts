// What kubectl has added to the pods of a workload (docs/reference/drift.md, "Drift and emergency edits"). For example, a variable from
// `kubectl set env` has a field manager of its own, so no apply removes it. Convoy takes such fields over, and its next apply does.
import type { UpdatePolicy } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { podSpecPath } from '../objects/podSpec.ts';
import { fieldPaths, type FieldSet, minus, sameIn, union, within, without } from './fieldSet.ts';
import { appliedBy, fieldsOf, type ManagedFields, managedFieldsOf } from './mark.ts';
import { withoutPaths } from './ignoredFields.ts';
import { isByHand, partAt } from './takeOver.ts';

const WORKLOADS = ['apps/Deployment', 'apps/StatefulSet', 'apps/DaemonSet', 'batch/CronJob'];
/** Ends the name of a field manager whose additions stay. */
const KEPT = '-kept';

/** A manifest, and what it leaves to others: the paths of `ignoreFields` and of `allow-drift`, or everything. */
interface ManifestWithIgnored {
  object: KubeObject;
  yielded?: readonly string[] | undefined;
  allowed?: readonly string[] | undefined;
  updatePolicy: UpdatePolicy;
}

/** The entries of kubectl that own a field of the pod spec which Convoy has not applied. */
export function editsOfPods(live: KubeObject): ManagedFields[] {
  if (!WORKLOADS.includes(groupKindOf(live))) return [];
  return managedFieldsOf(live).filter((entry) => isOfKubectl(entry) && addedBy([entry], live) !== undefined);
}

/** An update by plain `kubectl` is `rollout undo`, which has a rule of its own. Its apply is `apply --server-side`. */
function isOfKubectl(entry: ManagedFields): boolean {
  const { manager = '', operation, subresource } = entry;
  if (manager === 'kubectl') return operation === 'Apply' && !subresource;
  return manager.startsWith('kubectl-') && !manager.endsWith(KEPT) && isByHand(entry);
}

function addedBy(edits: readonly ManagedFields[], live: KubeObject): FieldSet | undefined {
  const fields = partAt(fieldsOf(edits), podSpecPath(live));
  const own = appliedBy(live, FIELD_MANAGER)?.fieldsV1;
  return fields && own && minus(fields, own);
}

/**
 * Moves the additions to Convoy's manager.
 * @param since `status.knownSince`
 * @returns undefined if there are no additions
 */
function takeAdditions(
  live: KubeObject,
  { object, yielded = [], allowed = [], updatePolicy }: ManifestWithIgnored,
  since: string | undefined,
): { added: FieldSet; owners: ManagedFields[] } | undefined {
  const own = appliedBy(live, FIELD_MANAGER);
  if (own === undefined || since === undefined || updatePolicy === 'Once') return undefined;
  const edits = editsOfPods(live).filter(
    ({ time = '', apiVersion }) => time >= since && apiVersion === own.apiVersion,
  );
  const owned = addedBy(edits, live);
  // A field of the manifest that kubectl has changed is ordinary drift.
  const changed = owned && within(owned, object);
  const all = owned && changed ? minus(owned, changed) : owned;
  // A spared path may lead into a field that has only one owner, such as `args`.
  const added = all && sameIn(all, live, withoutPaths(live, [...yielded, ...allowed]));
  if (added === undefined) return undefined;
  const owners = managedFieldsOf(live).flatMap((entry) => {
    if (entry === own) return { ...own, fieldsV1: union(own.fieldsV1 ?? {}, added) };
    if (!edits.includes(entry)) return entry;
    const fieldsV1 = minus(entry.fieldsV1 ?? {}, added);
    return fieldsV1 === undefined ? [] : { ...entry, fieldsV1 };
  });
  return { added, owners };
}

/** @returns the new managedFields; undefined if there are no additions */
export function withAdditionsTaken(
  live: KubeObject,
  planned: ManifestWithIgnored,
  since: string | undefined,
): ManagedFields[] | undefined {
  return takeAdditions(live, planned, since)?.owners;
}

/** Predicts the object after withAdditionsTaken and the next apply, without the defaults of the API server. */
export function withoutAdditions(
  live: KubeObject,
  planned: ManifestWithIgnored,
  since: string | undefined,
): KubeObject {
  const taken = takeAdditions(live, planned, since);
  if (taken === undefined) return live;
  const others = taken.owners.filter(({ manager }) => manager !== FIELD_MANAGER);
  const kept = union(fieldsOf(others), appliedBy(live, FIELD_MANAGER)?.fieldsV1 ?? {});
  return without(live, taken.added, kept) as KubeObject;
}

/**
 * Pods may need what was added before the upgrade of Convoy, or before a takeover. It gets a manager of its own, since the time of an
 * entry is that of its last edit. @returns undefined if there is nothing like that
 */
export function withEarlierKept(live: KubeObject, since: string | undefined): ManagedFields[] | undefined {
  const earlier = editsOfPods(live).filter(({ time = '' }) => since === undefined || time < since);
  if (earlier.length === 0) return undefined;
  return managedFieldsOf(live).map((entry) =>
    earlier.includes(entry) ? { ...entry, manager: `${entry.manager ?? ''}${KEPT}` } : entry,
  );
}

/** The first of the fields that withEarlierKept has kept, as readable paths. */
export function keptAdditions(live: KubeObject): string[] {
  const kept = fieldsOf(managedFieldsOf(live).filter(({ manager }) => manager?.endsWith(KEPT)));
  return fieldPaths(partAt(kept, podSpecPath(live)) ?? {}, 5);
}
