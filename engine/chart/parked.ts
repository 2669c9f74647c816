// Which values are parked when a version drops keys from a Secret (docs/reference/content-helm.md, "Generated values").
// For example, a version turns a database off, and its Secret `shop` loses the key `password`. No pod sees that key any more. Its value moves
// to the Secret `shop.convoy-parked`, and returns when the database is turned on again.
import { PRUNE, PRUNE_ENABLED } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { managedFieldsOf } from '../drift/mark.ts';
import { valueAt } from '../objects/pointer.ts';
import { policyOf } from '../objects/policy.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { isAmong, keysAmong, nameOfKey, valuesOf } from './generated.ts';

const SUFFIX = '.convoy-parked';
const MAX_NAME = 253;

export function parkedPlaceOf({ namespace = '', name }: { namespace?: string; name: string }): {
  namespace: string;
  name: string;
} {
  return { namespace, name: name.slice(0, MAX_NAME - SUFFIX.length).replace(/[.-]+$/, '') + SUFFIX };
}

/** The live Secret with the parked values of the keys that it lacks. */
export function withParked(live: KubeObject, parked: KubeObject | undefined): KubeObject {
  if (parked === undefined) return live;
  return {
    ...live,
    data: { ...(parked['data'] as object | undefined), ...(live['data'] as object | undefined) },
  };
}

/** False for other objects than Secrets, and if the Release or the Secret gives up its data. */
export function parksKeys(object: KubeObject, release: Pick<Release, 'spec'>): boolean {
  const isExempt = object.metadata.annotations?.[PRUNE] === PRUNE_ENABLED || policyOf(release).graceMs === 0;
  return isSecretObject(object) && !isExempt;
}

/**
 * The Secrets and keys that a version has from its input alone. Without a record of the version, there are none.
 * @param renderRef undefined if the Release has not written the Secret yet
 */
export function steadyIn(
  { status }: Pick<Release, 'status'>,
  renderRef: string | undefined,
): readonly string[] {
  return status?.chart?.renders.find((one) => one.renderRef === renderRef)?.steadySecrets ?? [];
}

/** What is known about the values that a live Secret has from earlier versions. */
export interface Origins {
  /** The keys that any recent version has generated, as the status names them. */
  generated: readonly string[];
  /** The Secrets and keys that the last version to write it had from its input. */
  steady: readonly string[];
}

/** Whether the live Secret has to be read before it is applied. */
export function mayDropGenerated({ metadata }: KubeObject, { generated, steady }: Origins): boolean {
  return generated.length > 0 || !isAmong(steady, metadata.name);
}

/**
 * The keys of a live Secret that a manifest drops, and whose values no source may bring back. Keys that others have added are not Convoy's.
 * @param isChange a version is being applied. Otherwise only the keys count that the apply itself would remove
 */
export function droppedKeys(
  { live, wanted }: Record<'live' | 'wanted', KubeObject>,
  { generated, steady }: Origins,
  { isChange }: { isChange: boolean },
): string[] {
  const own = managedFieldsOf(live).filter(({ manager }) => manager === FIELD_MANAGER);
  const isOwn = (key: string): boolean =>
    own.some(({ fieldsV1 }) => valueAt(fieldsV1, `/f:data/f:${key}`) !== undefined);
  const known = keysAmong(generated, live);
  // If the Secret still has a generated key, a version that counts it as steady has not been the last to write all of it.
  const trusted = known.length === 0 ? steady : steady.filter((name) => name.includes('/'));
  const mayBeGenerated = (key: string): boolean =>
    // A person who rotates a generated key takes it from Convoy's field manager.
    known.includes(key) ? isChange || isOwn(key) : isOwn(key) && !isAmong(trusted, nameOfKey(live, key));
  const staying = valuesOf(wanted);
  return Object.keys(valuesOf(live)).filter((key) => !Object.hasOwn(staying, key) && mayBeGenerated(key));
}
