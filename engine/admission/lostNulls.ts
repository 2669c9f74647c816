import { jsonObjectIn } from '../../api/json.ts';
import type { KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { assignment } from '../chart/assignments.ts';
import { fieldsOf, managedFieldsOf } from '../drift/mark.ts';
import { LAST_APPLIED } from '../drift/takeOver.ts';
import { escapedKey, valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import { withoutNulls } from '../render/nulls.ts';

// Both ways to apply change what a user has written. `kubectl apply` drops a null, and server-side apply turns a map that loses its last
// entry into a null.

type Path = readonly string[];

const HELM = ['spec', 'content', 'helm'];
const HELM_BY_KIND: ReadonlyMap<string, Path> = new Map([
  ['Release', HELM],
  ['ReleaseSet', ['spec', 'template', ...HELM]],
]);
const NAMED = 3;

/** The JSON pointers of the maps that server-side apply has turned into a null, in places where a null has no meaning. */
export function emptiedMaps(object: KubeObject, before: KubeObject | undefined): string[] {
  const pointers = emptiedBelow(['spec'], object, before).map(pointerOf);
  const meant = pointers.length === 0 ? object : withoutNulls(object);
  return pointers.filter((pointer) => valueAt(meant, pointer) === undefined);
}

/** In the values of a chart, a null removes a default. So it matters if one is lost or gained. */
export function nullWarnings(object: KubeObject, before: KubeObject | undefined): string[] {
  const helm = HELM_BY_KIND.get(object.kind);
  if (helm === undefined) return [];
  const values = [...helm, 'values'];
  const [applied, earlier] = [object, before].map((one) => one?.metadata.annotations?.[LAST_APPLIED]);
  const written = applied === earlier ? undefined : jsonObjectIn(applied ?? '');
  const dropped = nullsIn(valueAt(written, pointerOf(values)), values).filter(
    (path) => valueAt(object, pointerOf(path)) === undefined,
  );
  const warning = (paths: readonly Path[], text: (names: string) => string): string[] => {
    const names = paths
      .filter((path) => path.length > values.length)
      .map((path) => assignment(path.slice(values.length), 'null'));
    return names.length === 0 ? [] : [`${values.join('.')}: ${text(firstLines(names, NAMED).join(', '))}`];
  };
  return [
    ...warning(
      dropped,
      (names) =>
        `kubectl apply has dropped ${names}, so the chart's default stays: use --server-side, or add that to helm.set`,
    ),
    ...warning(
      emptiedBelow(values, object, before),
      (names) =>
        `${names} removes the chart's default: if you wrote {}, which server-side apply turns into null, delete the key`,
    ),
  ];
}

function emptiedBelow(root: Path, object: KubeObject, before: KubeObject | undefined): Path[] {
  const found = lostMaps(valueAt(object, pointerOf(root)), valueAt(before, pointerOf(root)), root);
  if (found.length === 0) return [];
  const applied = fieldsOf(managedFieldsOf(object).filter(({ operation }) => operation === 'Apply'));
  return found.filter((path) => valueAt(applied, pointerOf(path.map((name) => `f:${name}`))) !== undefined);
}

/** A mutating webhook gets the object without the nulls that its schema forbids, although they still fail the request. */
function lostMaps(value: unknown, before: unknown, path: Path): Path[] {
  if (!isMap(before)) return [];
  if (!isMap(value)) return value === null || value === undefined ? [path] : [];
  return Object.entries(before).flatMap(([name, field]) => lostMaps(value[name], field, [...path, name]));
}

function nullsIn(value: unknown, path: Path): Path[] {
  if (!isMap(value)) return value === null ? [path] : [];
  return Object.entries(value).flatMap(([name, field]) => nullsIn(field, [...path, name]));
}

function pointerOf(path: Path): string {
  return path.map((name) => `/${escapedKey(name)}`).join('');
}
