// What a takeover does to the values of a Secret or ConfigMap (docs/guides/apply.md, "What would be lost").
import { jsonIn } from '../../api/json.ts';
import type { KubeObject } from '../../api/object.ts';
import { managedFieldsOf } from '../drift/mark.ts';
import { isOfTool, LAST_APPLIED } from '../drift/takeOver.ts';
import { valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import { isSecretObject } from '../source/secretObject.ts';

const MAPS = ['data', 'stringData', 'binaryData'];

export interface LostKey {
  name: string;
  how: 'removed' | 'overwritten';
}

function entriesOf(object: unknown): [string, unknown][] {
  return MAPS.flatMap((map) => {
    const values = valueAt(object, `/${map}`);
    return Object.entries(isMap(values) ? values : {});
  });
}

/** The keys that an object loses, and those of a Secret that get another value. */
export function lostKeys(before: KubeObject, after: KubeObject): LostKey[] {
  const next = new Map(entriesOf(after));
  return entriesOf(before).flatMap(([name, value]): LostKey[] => {
    if (!next.has(name)) return [{ name, how: 'removed' }];
    return isSecretObject(before) && value !== '' && next.get(name) !== value
      ? [{ name, how: 'overwritten' }]
      : [];
  });
}

/**
 * The keys that the last version of `kubectl apply`, of helm or of another tool has set. Its next version would remove or change them too.
 * @param recorded the object in the record of Helm
 */
export function keysOfLastVersion(live: KubeObject, recorded: KubeObject | undefined): Set<string> {
  const manifests = [jsonIn(live.metadata.annotations?.[LAST_APPLIED] ?? ''), recorded];
  const managed = managedFieldsOf(live)
    .filter((entry) => entry.operation === 'Apply' || isOfTool(entry))
    .flatMap(({ fieldsV1 }) => MAPS.flatMap((map) => Object.keys(fieldsV1?.[`f:${map}`] ?? {})))
    .map((field) => field.slice('f:'.length));
  return new Set([...manifests.flatMap(entriesOf).map(([name]) => name), ...managed]);
}
