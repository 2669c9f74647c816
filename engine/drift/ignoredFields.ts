import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { keysOf } from '../objects/pointer.ts';
import { minus, within } from './fieldSet.ts';
import { type ManagedFields, managedFieldsOf } from './mark.ts';
import { predecessorOf } from './takeOver.ts';
import { isOfUndo } from './undo.ts';
import { type Owners, REPLICAS, withParts } from './yielded.ts';

/**
 * The object with a manager of their own for the ignored fields of the tool before Convoy. A takeover then leaves them alone, with
 * values such as a password that only the first render has drawn.
 */
export function withIgnoredFieldsKept(live: KubeObject, paths: readonly string[] = []): KubeObject {
  // A takeover has a rule of its own for replicas.
  const ignored = paths.filter((path) => path !== REPLICAS);
  if (ignored.length === 0) return live;
  const rest = withoutPaths(live, ignored);
  const managedFields = managedFieldsOf(live).flatMap((entry): ManagedFields[] => {
    const { manager = '', fieldsV1 = {} } = entry;
    const [all, others] = [within(fieldsV1, live), within(fieldsV1, rest)];
    const ignoredFields = all && others ? minus(all, others) : all;
    if (ignoredFields === undefined || (predecessorOf(entry) === undefined && !isOfUndo(entry)))
      return [entry];
    const left = minus(fieldsV1, ignoredFields);
    const keeper = { ...entry, manager: `left-to-${manager}`, fieldsV1: ignoredFields };
    return left === undefined ? [keeper] : [{ ...entry, fieldsV1: left }, keeper];
  });
  return { ...live, metadata: { ...live.metadata, managedFields } };
}

/** @param paths JSON pointers, in which `*` stands for each item or field */
export function withoutPaths(object: KubeObject, paths: readonly string[]): KubeObject {
  const rest = paths.reduce<unknown>(
    (value, path) => cut(value, keysOf(path), { own: [], others: [] }),
    object,
  );
  const { apiVersion, kind, metadata } = object;
  return (rest ?? { apiVersion, kind, metadata }) as KubeObject;
}

function cut(value: unknown, steps: readonly string[], owners: Owners): unknown {
  return steps.length === 0 ? undefined : withParts(value, { steps, owners }, cut);
}

/**
 * The object with another manager for the fields of `kubectl edit`, if they must outlast an adoption: nothing could restore those of a
 * Secret, and an object that is only restored or moved has kept them in each sync so far.
 * @param hadRelease whether a Release has applied it before
 */
export function withEditsIgnored(live: KubeObject, hadRelease: boolean): KubeObject {
  if (!hadRelease && groupKindOf(live) !== '/Secret') return live;
  const managedFields = managedFieldsOf(live).map((entry) =>
    entry.manager === 'kubectl-edit' ? { ...entry, manager: 'kubectl-edit-kept' } : entry,
  );
  return { ...live, metadata: { ...live.metadata, managedFields } };
}
