// Tells the Secrets that a source can bring back from those that a chart generates or looks up (docs/reference/deletion.md, "What is data").
import { MAX_STEADY_SECRETS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { valuesOf } from './generated.ts';
import { lookupOf } from './output.ts';
import { BCRYPT } from './randomText.ts';

/** The hash of a login from the values has a new salt in each render. */
const HASHES = new RegExp(BCRYPT, 'g');

/**
 * The names of the Secrets that have the same values in a fresh install. Of the other Secrets, it names the single keys that do, such as
 * `login/user`.
 * @param fresh the objects of another render, in which each `lookup` was empty
 */
export function steadySecretsAmong(objects: readonly KubeObject[], fresh: readonly KubeObject[]): string[] {
  const again = byName(fresh);
  const [whole, single] = [new Array<string>(), new Array<string>()];
  for (const [name, secrets] of byName(objects)) {
    const isSame = (partOf: (values: Record<string, string>) => unknown): boolean =>
      textOf(secrets, partOf) === textOf(again.get(name) ?? [], partOf);
    const keys = new Set(secrets.flatMap((secret) => Object.keys(valuesOf(secret))));
    if (isSame((values) => values)) whole.push(name);
    else for (const key of keys) if (isSame((values) => values[key] ?? null)) single.push(`${name}/${key}`);
  }
  return [...whole, ...single].slice(0, MAX_STEADY_SECRETS);
}

/** Secrets of one name may be in several namespaces. */
function byName(objects: readonly KubeObject[]): Map<string, KubeObject[]> {
  return Map.groupBy(objects.filter(isSecretObject), (secret) => lookupOf(secret, '').name);
}

function textOf(secrets: readonly KubeObject[], partOf: (values: Record<string, string>) => unknown): string {
  return canonicalJson(secrets.map((secret) => partOf(valuesOf(secret)))).replace(HASHES, '');
}
