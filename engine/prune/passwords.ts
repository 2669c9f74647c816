import { KEPT_FOR_CLAIMS } from '../../api/annotations.ts';
import { jsonObjectIn } from '../../api/json.ts';
import { isNamespace, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { CLAIM, userOf } from '../plan/successors.ts';
import type { Claim, KeptForClaims, LeavingEntry, Snapshot } from './snapshot.ts';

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

  /** The claim that keeps a Secret, if possible one that stays for good. */
  claimFor(entry: LeavingEntry): { key: ObjectKey; fate: Fate } | undefined {
    if (!isSecret(entry) || this.#claims.size === 0) return undefined;
    const key = keyString(entry);
    const mounted = this.#snapshot.users.flatMap((user) =>
      user.names.has(key) && this.#goes(user.uids) ? user.claims : [],
    );
    const staying = this.#staying(entry.namespace, [...mounted, ...this.#recordedFor(entry)]);
    return staying.find(({ fate }) => fate === 'leave') ?? staying[0];
  }

  toRecord(): Password[] {
    const found = new Map<string, Password>();
    for (const user of this.#snapshot.users.filter(({ uids }) => this.#goes(uids))) {
      const names = this.#staying(user.key.namespace, user.claims).map(({ key }) => key.name);
      const { at = '' } = this.#fates.entryAmong(user.uids)?.leaving ?? {};
      for (const secret of names.length === 0 ? [] : user.secrets) {
        const { claims = [] } = found.get(keyString(secret)) ?? {};
        found.set(keyString(secret), { secret, claims: [...new Set([...claims, ...names])], at });
      }
    }
    return [...found.values()];
  }

  /** A mark is out of date if the workload has returned, and a later version has dropped the Secret. */
  #recordedFor(entry: LeavingEntry): string[] {
    const { keptForClaims, manifests } = this.#snapshot;
    const { claims = [], at = '' } = keptForClaims.get(keyString(entry)) ?? {};
    const isEarlier = Date.parse(at) < Date.parse(entry.leaving?.at ?? '');
    const isMounted = (name: string): boolean =>
      userOf({ ...CLAIM, namespace: entry.namespace, name }, manifests) !== undefined;
    return claims.filter((name) => !isEarlier || !isMounted(name));
  }

  #goes(uids: readonly string[]): boolean {
    const entry = this.#fates.entryAmong(uids);
    return entry !== undefined && this.#fates.fateOf(entry) === 'go';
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
    const inside = this.#entries.filter((entry) => entry.namespace === name && !isSecret(entry));
    const fates = [namespace, ...inside].map((entry) => this.#fates.fateOf(entry));
    return fates.includes('leave') ? 'leave' : fates.includes('wait') ? 'wait' : 'go';
  }
}
