import { describe, keyOf } from '../../api/object.ts';
import type { Problems } from '../objects/errors.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { isMap } from '../objects/value.ts';

/** kustomize makes a key of each line of an env file, even of a private key. A diff, and the error of the API server, would show it. */
export function refuseInvalidKeys(sources: readonly SourceObject[], problems: Problems): void {
  for (const { object, where } of sources) {
    const { apiVersion, kind, data } = object;
    const isData = apiVersion === 'v1' && (kind === 'Secret' || kind === 'ConfigMap');
    if (!isData || !isMap(data)) continue;
    // Offline, a variable may have no value yet.
    if (Object.keys(data).some((key) => data[key] !== null && /[^\w.-]/.test(key) && !key.includes('${')))
      problems.add({
        where,
        what: `${describe(keyOf(object))} has an invalid key, which is not shown since it may be part of a value`,
        remedy:
          'use only letters, digits and -_. in keys, and move a value of several lines from `envs` to `files`',
      });
  }
}
