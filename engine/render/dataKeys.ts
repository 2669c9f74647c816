import { describe, keyOf } from '../../api/object.ts';
import type { Problems } from '../objects/errors.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { isMap } from '../objects/value.ts';

/**
 * A key may be part of a secret: YAML makes one of `{password:hunter2}`, and kustomize of each line of an env file. A diff, and the error
 * of the API server, would show it.
 */
export function refuseInvalidKeys(
  sources: readonly SourceObject[],
  { isGenerated }: { isGenerated: boolean },
  problems: Problems,
): void {
  for (const { object, where } of sources) {
    const { apiVersion, kind, data, stringData } = object;
    const mayBeSecret = apiVersion === 'v1' && (kind === 'Secret' || (kind === 'ConfigMap' && isGenerated));
    if (!mayBeSecret || ![data, stringData].some(hasInvalidKey)) continue;
    const advice = isGenerated
      ? 'move a value of several lines from `envs` to `files`'
      : 'put a space between a colon and its value';
    problems.add({
      where,
      what: `${describe(keyOf(object))} has an invalid key, which is not shown since it may be part of a value`,
      remedy: `use only letters, digits and -_. in keys, and ${advice}`,
    });
  }
}

/** Offline, a variable may have no value yet. */
function hasInvalidKey(data: unknown): boolean {
  return isMap(data) && Object.keys(data).some((key) => /[^\w.-]/.test(key) && !key.includes('${'));
}
