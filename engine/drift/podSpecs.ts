import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { containersOfAnyKind, hasContainers, podSpecPath } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import { managedFieldsOf } from './mark.ts';

// What server-side apply gets wrong in pod specs (docs/reference/drift.md, "Fields of others").

const ACCOUNT_FIELDS = ['serviceAccountName', 'serviceAccount'];

function podSpecOf(object: KubeObject): Record<string, unknown> {
  const found = valueAt(object, `/${podSpecPath(object).join('/')}`);
  return isMap(found) ? found : {};
}

/** Whether a workload could keep the ServiceAccount of an earlier manifest. Pods and Jobs cannot change theirs. */
export function mayKeepAccount(manifest: KubeObject): boolean {
  const [group = '', kind = ''] = groupKindOf(manifest).split('/');
  return (
    hasContainers(group, kind) &&
    kind !== 'Pod' &&
    kind !== 'Job' &&
    !podSpecOf(manifest)['serviceAccountName']
  );
}

/**
 * The API server fills each of `serviceAccountName` and its old alias from the other, so the value outlives the field that a manager
 * has applied. Sets both in the manifest if that manager alone has set another account.
 */
export function replaceAccount(manifest: KubeObject, live: KubeObject, manager: string): void {
  const spec = podSpecOf(manifest);
  const wanted = textAt(spec, '/serviceAccount') ?? '';
  if ((podSpecOf(live)['serviceAccountName'] ?? '') === wanted) return;
  const owners = managedFieldsOf(live).filter(({ fieldsV1 }) =>
    ACCOUNT_FIELDS.some(
      (field) => valueAt(fieldsV1, `/f:${[...podSpecPath(live), field].join('/f:')}`) !== undefined,
    ),
  );
  if (owners.length > 0 && owners.every((owner) => owner.manager === manager))
    for (const field of ACCOUNT_FIELDS) spec[field] = wanted;
}

/** Removes the entries that make no difference to a pod, but that an apply rejects as duplicates. Modifies the manifest. */
export function removeRepeats(manifest: KubeObject): void {
  const keep = (
    holder: Record<string, unknown>,
    field: string,
    chosen: (list: unknown[]) => unknown[],
  ): void => {
    const list = holder[field];
    if (Array.isArray(list)) holder[field] = chosen(list);
  };
  keep(podSpecOf(manifest), 'imagePullSecrets', distinct);
  for (const container of containersOfAnyKind(manifest)) {
    keep(container, 'ports', distinct);
    keep(container, 'env', withoutOverridden);
  }
}

function distinct(list: unknown[]): unknown[] {
  return [...new Map(list.map((entry) => [canonicalJson(entry), entry])).values()];
}

/** The last variable of a name counts. An earlier one still matters to a `$(NAME)` before that. */
function withoutOverridden(env: unknown[]): unknown[] {
  const overridden = new Set<string | undefined>();
  const kept = env.toReversed().filter((entry) => {
    const name = textAt(entry, '/name');
    if (overridden.has(name)) return false;
    overridden.add(name);
    for (const [, used] of (textAt(entry, '/value') ?? '').matchAll(/\$\(([^()]*)\)/g))
      overridden.delete(used);
    return true;
  });
  return kept.reverse();
}
