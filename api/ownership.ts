import { createHash } from 'node:crypto';
import { RELEASE_LABEL, RELEASE_NAMESPACE_LABEL } from './annotations.ts';
import { DEFAULTS } from './limits.ts';
import type { KubeObject, ObjectMeta } from './object.ts';
import type { Release } from './release.ts';
import type { V1OwnerReference, Wire } from './wire.ts';

const MAX_LABEL = 63;
const HASH_DIGITS = 8;

/**
 * Converts a name into a valid label value: a name that is too long becomes its first 54 characters, `-`, and 8 hex
 * digits of its SHA-256 (docs/reference/api.md, "Labels").
 */
export function labelValue(name: string): string {
  return shortened(name, MAX_LABEL);
}

/** The same for any length. */
export function shortened(name: string, maxLength: number): string {
  if (name.length <= maxLength) return name;
  const hash = createHash('sha256').update(name).digest('hex').slice(0, HASH_DIGITS);
  return `${name.slice(0, maxLength - HASH_DIGITS - 1)}-${hash}`;
}

/** Whether a label value may stand for a longer name. */
export function mayBeShortened(value: string): boolean {
  return value.length === MAX_LABEL;
}

/** The Lease that a command with `--local` holds while it works on a Release. */
export function commandLeaseOf({ metadata }: { metadata: ObjectMeta }): { namespace: string; name: string } {
  return { namespace: metadata.namespace ?? '', name: shortened(`convoy-release-${metadata.name}`, 253) };
}

/** An owner whose deletion deletes the object, too. */
export function ownedBy({
  apiVersion,
  kind,
  metadata: { name, uid = '' },
}: KubeObject): Wire<V1OwnerReference> {
  return { apiVersion, kind, name, uid, controller: true };
}

/** Returns the labels that link an applied object to its Release. */
export function ownerLabels(release: { metadata: ObjectMeta }): Record<string, string> {
  return {
    [RELEASE_LABEL]: labelValue(release.metadata.name),
    [RELEASE_NAMESPACE_LABEL]: labelValue(release.metadata.namespace ?? ''),
  };
}

/** The Release that an object belongs to. */
export interface Owner {
  namespace: string;
  name: string;
}

/** The Release in the labels of an object. A long name is shortened there. */
export function labelledRelease({ metadata }: { metadata: ObjectMeta }): Owner | undefined {
  const { [RELEASE_LABEL]: name = '', [RELEASE_NAMESPACE_LABEL]: namespace = '' } = metadata.labels ?? {};
  return name === '' || namespace === '' ? undefined : { namespace, name };
}

/** For messages. */
export function describeOwner({ namespace, name }: Owner): string {
  return `${name} in ${namespace}`;
}

/** Converts `namespace/name` of a Release into the form in which labelledOwner returns it. */
export function labelsOf(key: string): string {
  return key.split('/').map(labelValue).join('/');
}

/**
 * Returns `namespace/name` of the Release in the object's labels, as label values, or `''` if the labels are missing.
 */
export function labelledOwner({ metadata }: { metadata: ObjectMeta }): string {
  const { [RELEASE_LABEL]: name, [RELEASE_NAMESPACE_LABEL]: namespace } = metadata.labels ?? {};
  return name === undefined || namespace === undefined ? '' : `${namespace}/${name}`;
}

/** Whether the object's labels name this Release. */
export function isOwnedBy(object: { metadata: ObjectMeta }, release: { metadata: ObjectMeta }): boolean {
  const labels = object.metadata.labels ?? {};
  return Object.entries(ownerLabels(release)).every(([label, value]) => labels[label] === value);
}

/** Whether the object's labels name a different Release. */
export function isOwnedByAnother(
  object: { metadata: ObjectMeta },
  release: { metadata: ObjectMeta },
): boolean {
  return object.metadata.labels?.[RELEASE_LABEL] !== undefined && !isOwnedBy(object, release);
}

/** Returns the user name of the ServiceAccount that a Release acts as, unless the controller was started with `--act-as-controller`. */
export function serviceAccountUser({
  metadata,
  spec,
  status,
}: Pick<Release, 'metadata' | 'spec' | 'status'>): string {
  const { serviceAccountName = status?.defaultAccount ?? DEFAULTS.serviceAccountName } = spec;
  return `system:serviceaccount:${metadata.namespace ?? ''}:${serviceAccountName}`;
}
