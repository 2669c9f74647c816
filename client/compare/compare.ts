import { escapedKey } from '../../engine/objects/pointer.ts';
import { isMap, sameJson } from '../../engine/objects/value.ts';

/** A field that differs. */
export interface FieldChange {
  /** JSON pointer; empty for the whole object. */
  path: string;
  /** Absent if the field does not exist. */
  before?: unknown;
  after?: unknown;
}

/** Lists the fields in which two values differ. */
export function fieldChanges(before: unknown, after: unknown, path = ''): FieldChange[] {
  if (isMap(before) && isMap(after)) {
    const fields = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
    return fields.flatMap((field) =>
      fieldChanges(before[field], after[field], `${path}/${escapedKey(field)}`),
    );
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    const length = Math.max(before.length, after.length);
    return Array.from({ length }, (_, index) =>
      fieldChanges(before[index], after[index], `${path}/${index}`),
    ).flat();
  }
  if (sameJson(before, after)) return [];
  return [{ path, ...(before === undefined ? {} : { before }), ...(after === undefined ? {} : { after }) }];
}
