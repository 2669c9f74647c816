import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { type FieldSet, isLeaf, within } from './fieldSet.ts';
import { withoutExported } from './exported.ts';
import { appliedBy, managedFieldsOf } from './mark.ts';
import { LAST_APPLIED } from './takeOver.ts';
import { childrenOf, isKeyOf } from './yielded.ts';
import { isMap, sameJson } from '../objects/value.ts';

/** Metadata that the API server sets, which would make every comparison differ. */
const OF_THE_SERVER = [
  'managedFields',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'uid',
  'selfLink',
];

/** Removes the status and everything that the API server sets, so that only the desired state is compared. */
export function comparable(object: KubeObject): KubeObject {
  const { metadata, ...rest } = object;
  delete rest['status'];
  const { annotations, ...others } = metadata;
  const meta = Object.fromEntries(Object.entries(others).filter(([field]) => !OF_THE_SERVER.includes(field)));
  const shown = Object.entries(annotations ?? {}).filter(([name]) => name !== LAST_APPLIED);
  return {
    ...rest,
    metadata: {
      ...(meta as unknown as KubeObject['metadata']),
      ...(shown.length === 0 ? {} : { annotations: Object.fromEntries(shown) }),
    },
  };
}

/**
 * Reduces a live object to the fields that the desired object sets. Approximates the result of a dry run if the API server
 * cannot be asked for one.
 * @param owned fields that stay, too, since an apply removes them
 */
export function cutTo(wanted: unknown, live: unknown, owned: readonly FieldSet[] = []): unknown {
  if (isMap(wanted) && isMap(live)) {
    const fields = Object.entries(live).flatMap(([field, value]) => {
      const below = childrenOf(owned, (element) => element === `f:${field}`);
      if (Object.hasOwn(wanted, field)) return [[field, cutTo(wanted[field], value, below)] as const];
      return below.length === 0
        ? []
        : [[field, below.every(isLeaf) ? value : cutTo({}, value, below)] as const];
    });
    return Object.fromEntries(fields);
  }
  if (!Array.isArray(wanted) || !Array.isArray(live)) return live;
  return live.map((item: unknown, index) =>
    cutTo(
      wanted[index],
      item,
      childrenOf(owned, (element) => isKeyOf(item, element)),
    ),
  );
}

/** Whether the live object has each value that the desired one sets. The API server may drop empty ones. */
export function isWithin(wanted: unknown, live: unknown): boolean {
  if (isMap(wanted))
    return Object.entries(wanted).every(([field, value]) =>
      isWithin(value, isMap(live) ? live[field] : undefined),
    );
  if (!Array.isArray(wanted)) return wanted === null || wanted === live || (live === undefined && !wanted);
  const items: unknown[] = Array.isArray(live) ? live : [];
  return items.length === wanted.length && wanted.every((item, index) => isWithin(item, items[index]));
}

/** Whether the live object has all values of the manifest, and no others that Convoy has applied. False proves nothing. */
export function isAsApplied(manifest: KubeObject, live: KubeObject): boolean {
  const wanted = comparable(withoutExported(manifest));
  const owned = appliedBy(live, FIELD_MANAGER)?.fieldsV1;
  if (owned === undefined) return false;
  return sameJson(withoutEmpty(cutTo(wanted, comparable(live), [owned])), withoutEmpty(wanted));
}

/** The API server drops the empty lists and the nulls that charts often have, as in `env: []`. */
function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (!isMap(value)) return value;
  const isEmpty = (one: unknown): boolean => one === null || (Array.isArray(one) && one.length === 0);
  const fields = Object.entries(value).filter(([, one]) => !isEmpty(one));
  return Object.fromEntries(fields.map(([field, one]) => [field, withoutEmpty(one)]));
}

/** Whether an apply would set or remove a field of the spec. */
export function changesSpec({ spec }: KubeObject, live: KubeObject): boolean {
  const own = managedFieldsOf(live).find((one) => one.manager === FIELD_MANAGER && one.operation === 'Apply');
  const applied = own?.fieldsV1?.['f:spec'] ?? {};
  return !isWithin(spec, live['spec']) || !sameJson(within(applied, spec), applied);
}
