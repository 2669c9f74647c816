// Tells the Secrets that a source can bring back from those that a chart generates or looks up (docs/reference/deletion.md, "What is data").
import { MAX_STEADY_SECRETS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { lookupOf, readable } from './output.ts';
import { BCRYPT } from './randomText.ts';

/** The hash of a login from the values has a new salt in each render. */
const HASHES = new RegExp(BCRYPT, 'g');

/**
 * The names of the Secrets that have the same values in a fresh install.
 * @param fresh the objects of another render, in which each `lookup` was empty
 */
export function steadySecretsAmong(objects: readonly KubeObject[], fresh: readonly KubeObject[]): string[] {
  const valuesByName = (some: readonly KubeObject[]): Map<string, string> => {
    const byName = Map.groupBy(some.filter(isSecretObject), (secret) => lookupOf(secret, '').name);
    const textOf = (secrets: KubeObject[]): string =>
      canonicalJson(secrets.map((secret) => readable(secret)['data'])).replace(HASHES, '');
    return new Map(byName.entries().map(([name, secrets]) => [name, textOf(secrets)]));
  };
  const again = valuesByName(fresh);
  const steady = [...valuesByName(objects)].filter(([name, text]) => again.get(name) === text);
  return steady.map(([name]) => name).slice(0, MAX_STEADY_SECRETS);
}
