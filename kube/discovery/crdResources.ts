import type { KubeObject } from '../../api/object.ts';
import { builtIn, type ApiResource } from '../resource.ts';
import { isRecord, listOf, textOf } from '../transport/errors.ts';

/**
 * Returns the resources that a CustomResourceDefinition (apiextensions.k8s.io/v1) serves, preferred version
 * first; [] if it is malformed.
 */
export function crdResources(crd: KubeObject): ApiResource[] {
  const spec = isRecord(crd['spec']) ? crd['spec'] : {};
  const names = isRecord(spec['names']) ? spec['names'] : {};
  const [group, kind, plural] = [textOf(spec['group']), textOf(names['kind']), textOf(names['plural'])];
  if (group === '' || kind === '' || plural === '') return [];
  const versions = listOf(spec['versions'])
    .filter((version) => isRecord(version) && version['served'] === true)
    .map((version) => (isRecord(version) ? textOf(version['name']) : ''))
    .filter((version) => version !== '');
  return versions
    .sort(compareVersions)
    .map((version) => ({ ...builtIn(group, kind, plural, spec['scope'] === 'Namespaced'), version }));
}

interface Version {
  major: number;
  /** Stability: alpha < beta < GA (index in LEVELS). */
  level: number;
  minor: number;
}

const LEVELS = ['alpha', 'beta', undefined];

/**
 * Sorts API versions like the API server, preferred first: v2, v1, v1beta2, v1beta1, v1alpha1, then other
 * names alphabetically (version.CompareKubeAwareVersionStrings in apimachinery).
 */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [parse(a), parse(b)];
  if (left === undefined || right === undefined) {
    if (left === right) return a < b ? -1 : Number(a > b);
    return left === undefined ? 1 : -1;
  }
  return right.level - left.level || right.major - left.major || right.minor - left.minor;
}

function parse(text: string): Version | undefined {
  const match = /^v([1-9]\d*)(?:(alpha|beta)([1-9]\d*))?$/.exec(text);
  if (match === null) return undefined;
  return { major: Number(match[1]), level: LEVELS.indexOf(match[2]), minor: Number(match[3] ?? 0) };
}
