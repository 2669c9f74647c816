import { KEPT_FOR_CLAIMS } from '../../api/annotations.ts';
import { GROUP } from '../../api/group.ts';
import { jsonObjectIn } from '../../api/json.ts';
import { isNamespace, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';
import { textAt } from '../objects/pointer.ts';
import { CLAIM, userOf } from '../plan/successors.ts';
import type { Claim, KeptForClaims, LeavingEntry, Snapshot, User } from './snapshot.ts';

// The data on a claim is of no use without its password (docs/reference/deletion.md, "Passwords").

type Fate = 'go' | 'wait' | 'leave';

/** What the same decision says about other objects. */
export interface Fates {
  fateOf(entry: LeavingEntry): Fate;
  /** The first of the leaving objects with one of these UIDs. */
  entryAmong(uids: readonly string[]): LeavingEntry | undefined;
}

export interface Password extends KeptForClaims {
  secret: ObjectKey;
}

export function isSecret({ group, kind }: ObjectKey): boolean {
  return group === '' && kind === 'Secret';
}

/** Where operators take the name of the Secret that they make, if it is not the name of the resource. */
const TARGETS = [
  ...['/spec/target/name', '/spec/secretName', '/spec/destination/name', '/spec/template/metadata/name'],
  ...['/spec/writeConnectionSecretToRef/name', '/spec/managedSecretReference/secretName'],
];

/** Whether a manifest is a custom resource with the name of a Secret, or with that target. */
export function mayMake(manifest: KubeObject, secret: ObjectKey): boolean {
  const { group, namespace, name } = keyOf(manifest);
  if (isBuiltInGroup(group) || group === GROUP || namespace !== secret.namespace) return false;
  return name === secret.name || TARGETS.some((path) => textAt(manifest, path) === secret.name);
}

/** @returns undefined if the Secret has no valid mark */
export function keptForClaimsOf({ metadata }: KubeObject): KeptForClaims | undefined {
  const { claims, at } = jsonObjectIn(metadata.annotations?.[KEPT_FOR_CLAIMS] ?? '') ?? {};
  return Array.isArray(claims) && typeof at === 'string' ? { claims: claims.map(String), at } : undefined;
}

/** Ties the Secrets of removed workloads to their claims. */
export class Passwords {
  readonly #entries: readonly LeavingEntry[];
  readonly #snapshot: Snapshot;
  readonly #fates: Fates;
  readonly #byKey: ReadonlyMap<string, LeavingEntry>;
  readonly #claims: ReadonlyMap<string, Claim>;

  constructor(entries: readonly LeavingEntry[], snapshot: Snapshot, fates: Fates) {
    // Helm deletes the Secrets, and leaves the claims of a StatefulSet.
    const claims = snapshot.isDeletedByUser === true ? [] : snapshot.claims;
    this.#entries = entries;
    this.#snapshot = snapshot;
    this.#fates = fates;
    this.#byKey = new Map(claims.length === 0 ? [] : entries.map((entry) => [keyString(entry), entry]));
    this.#claims = new Map(claims.map((claim) => [keyString(claim.key), claim]));
  }

  /** The claim that keeps a Secret or its owner, if possible one that stays for good. */
  claimFor(entry: LeavingEntry): { key: ObjectKey; fate: Fate } | undefined {
    if (this.#claims.size === 0) return undefined;
    const secrets = isSecret(entry) ? [entry] : (this.#snapshot.ownedSecrets.get(keyString(entry)) ?? []);
    const names = secrets.flatMap((secret) => [
      ...this.#readersOf(secret).flatMap(({ claims }) => claims),
      ...this.#recordedFor(secret, entry),
    ]);
    const staying = this.#staying(entry.namespace, names);
    return staying.find(({ fate }) => fate === 'leave') ?? staying[0];
  }

  toRecord(): Password[] {
    const { users, former } = this.#snapshot;
    const secrets = new Map(
      [...users, ...former].flatMap((one) => one.secrets.map((key) => [keyString(key), key])),
    );
    const at = this.#entries.reduce(
      (last, { leaving }) => ((leaving?.at ?? '') > last ? (leaving?.at ?? '') : last),
      '',
    );
    return [...(this.#claims.size === 0 ? [] : secrets.values())].flatMap((secret) => {
      const names = this.#readersOf(secret).flatMap(({ claims }) => claims);
      const claims = [...new Set(this.#staying(secret.namespace, names).map(({ key }) => key.name))];
      return claims.length === 0 ? [] : { secret, claims, at };
    });
  }

  /** The workloads that have read a Secret, each with the claims that it gives up. */
  #readersOf(secret: ObjectKey): Pick<User, 'claims'>[] {
    const { users, former, manifests, ownedSecrets } = this.#snapshot;
    const key = keyString(secret);
    const isSame = (one: ObjectKey): boolean => keyString(one) === key;
    const going = users.filter(({ secrets, uids }) => {
      const entry = secrets.some(isSame) ? this.#fates.entryAmong(uids) : undefined;
      // A resource that has made both the workload and the Secret would have to keep running.
      const isOfBoth = entry !== undefined && ownedSecrets.get(keyString(entry))?.some(isSame) === true;
      return entry !== undefined && !isOfBoth && this.#fates.fateOf(entry) === 'go';
    });
    const isStillMounted = (workload: ObjectKey, name: string): boolean =>
      userOf({ ...CLAIM, namespace: workload.namespace, name }, manifests) !== undefined ||
      users.some((one) => keyString(one.key) === keyString(workload) && one.claims.includes(name));
    const changed = former
      .filter(({ secrets }) => secrets.some(isSame))
      .map((one) => ({ claims: one.claims.filter((name) => !isStillMounted(one.key, name)) }));
    return [...going, ...changed];
  }

  /** A mark is out of date if the workload has returned, and a later version has dropped the Secret. */
  #recordedFor(secret: ObjectKey, entry: LeavingEntry): string[] {
    const { keptForClaims, manifests } = this.#snapshot;
    const { claims = [], at = '' } = keptForClaims.get(keyString(secret)) ?? {};
    const isEarlier = Date.parse(at) < Date.parse(entry.leaving?.at ?? '');
    const isMounted = (name: string): boolean =>
      userOf({ ...CLAIM, namespace: entry.namespace, name }, manifests) !== undefined;
    return claims.filter((name) => !isEarlier || !isMounted(name));
  }

  #staying(namespace: string, names: readonly string[]): { key: ObjectKey; fate: Fate }[] {
    return names
      .flatMap((name) => this.#claims.get(keyString({ ...CLAIM, namespace, name })) ?? [])
      .map((claim) => ({ key: claim.key, fate: this.#fateOf(claim) }))
      .filter(({ fate }) => fate !== 'go');
  }

  /** A claim that no inventory lists goes with its owner, or with its Namespace. */
  #fateOf({ key, owners }: Claim): Fate {
    const entry = this.#byKey.get(keyString(key)) ?? this.#fates.entryAmong(owners);
    return entry === undefined ? this.#fateOfNamespace(key.namespace) : this.#fates.fateOf(entry);
  }

  /** A Namespace stays for anything in it that stays, other than the passwords. */
  #fateOfNamespace(name: string): Fate {
    const namespace = this.#entries.find((entry) => isNamespace(entry) && entry.name === name);
    if (namespace === undefined || this.#snapshot.manifests.some((one) => one.metadata.namespace === name))
      return 'leave';
    const inside = this.#entries.filter(
      (entry) =>
        entry.namespace === name && !isSecret(entry) && !this.#snapshot.ownedSecrets.has(keyString(entry)),
    );
    const fates = [namespace, ...inside].map((entry) => this.#fates.fateOf(entry));
    return fates.includes('leave') ? 'leave' : fates.includes('wait') ? 'wait' : 'go';
  }
}
