import { describe, keyOf, byKey, type KubeObject } from '../../api/object.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { isSecretObject } from '../../engine/source/secretObject.ts';
import { secretValuesOf } from '../../engine/source/secretValues.ts';
import { type FieldChange, fieldChanges } from '../compare/compare.ts';
import type { Pair } from '../compare/mask.ts';
import type { Secrecy } from '../compare/secrecy.ts';
import { type Effect, effectOf } from './effects.ts';
import type { Rendered } from './render.ts';
import { leavesBelow } from '../../engine/chart/secretAssignments.ts';
import { isPasswordKey } from '../../engine/import/secrets.ts';
import { looksGenerated } from '../../engine/source/secretForms.ts';

/** How an object differs. Values of Secrets are hidden. */
export interface ObjectChange {
  effect: Effect;
  /** Such as `Deployment web in shop`. */
  object: string;
  kind: string;
  fields: FieldChange[];
  pair: Pair;
}

export function changesBetween(
  base: Rendered | undefined,
  head: Rendered | undefined,
  secrecyFor: (object: KubeObject) => Secrecy,
): ObjectChange[] {
  const [before, after] = [byKey(base?.objects), byKey(head?.objects)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((id) => {
    const [was, would] = [before.get(id), after.get(id)];
    const object = would ?? was;
    if (object === undefined || sameJson(was, would)) return [];
    const pair = secrecyFor(object).mask(id, { before: was, after: would }, object);
    const paths = fieldChanges(was, would).map(({ path }) => path);
    const fields = fieldChanges(pair.before, pair.after);
    return {
      effect: effectOf(was, would, paths),
      object: describe(keyOf(object)),
      kind: object.kind,
      fields,
      pair,
    };
  });
}

/** The values of Secrets that no other object may show: passwords, those that none has in its own render, and those that the commit changes. */
export function secretsOf(base: Rendered | undefined, head: Rendered | undefined): string[] {
  const valuesIn = (objects: readonly KubeObject[] = []): string[] =>
    secretValuesOf({ text: JSON.stringify(objects), hidden: [] });
  const [was, would] = [base, head].map((one) => new Set(valuesIn(one?.objects.filter(isSecretObject))));
  const changed =
    base && head && was && would ? [...was, ...would].filter((one) => was.has(one) !== would.has(one)) : [];
  return [
    ...valuesIn(base?.objects),
    ...valuesIn(head?.objects),
    ...changed,
    ...passwordsOf(base),
    ...passwordsOf(head),
  ];
}

/** By the key, by their look, or by their place in a URL. */
function passwordsOf(rendered: Rendered | undefined): string[] {
  const data = dataOfSecrets(rendered);
  const text = data.length === 0 ? '' : JSON.stringify(rendered?.objects);
  return data.flatMap(([key, value]) =>
    isPasswordKey(key) ||
    (/^[^\s.:/_-]{8,}$/.test(value) && looksGenerated(value)) ||
    text.includes(`:${value}@`)
      ? value
      : [],
  );
}

/** The values of one line. Longer ones are files, which secretValuesOf takes apart. */
export function dataOfSecrets(rendered: Rendered | undefined): [key: string, value: string][] {
  const secrets = (rendered?.objects ?? []).filter(isSecretObject);
  const all = secrets.flatMap(({ data, stringData }) => leavesBelow({ data, stringData }));
  return all
    .map(([[field, key], value]): [string, string] => [
      String(key),
      field === 'data' ? Buffer.from(String(value), 'base64').toString() : String(value),
    ])
    .filter(([, value]) => /^.{1,256}$/.test(value));
}
