import type { InventoryEntry, Wait } from '../../api/inventory.ts';
import { keyString, type ObjectKey } from '../../api/object.ts';
import type { JobRecord, ReleaseStatus } from '../../api/release.ts';
import { fallbackVersion, isAppliedVersion } from '../../api/version.ts';
import { defined, omit, sameJson } from '../../engine/objects/value.ts';
import { objectsOfPlan, type Plan } from '../../engine/plan/plan.ts';

/** How a Job has ended, as far as it is known. */
type JobResult = Exclude<JobRecord['result'], 'Due'>;

/** The object that an entry lists. */
export function entryKey(entry: ObjectKey): ObjectKey {
  return { group: entry.group, kind: entry.kind, namespace: entry.namespace, name: entry.name };
}

/** Whether the object was adopted, and no render with it was healthy. Without healthAssessment, it has to be applied whole. */
export function isUnproven({ unproven, renderRef }: InventoryEntry, status?: ReleaseStatus): boolean {
  const hasSucceeded =
    fallbackVersion(status)?.renderRef === renderRef && isAppliedVersion(status, renderRef);
  return unproven === true && !hasSucceeded;
}

/**
 * The objects that a Release has applied or is about to apply. An object is listed before its first apply, without a UID, so that a
 * controller that is killed never loses track of it.
 */
export class Inventory {
  readonly #entries = new Map<string, InventoryEntry>();
  /** Removed Jobs that are not applied again. They are valid for this reconcile; the status stores them. */
  readonly #ended = new Map<string, JobResult>();
  #hasChanged = false;
  #hasHealthChanged = false;

  constructor(entries: Iterable<InventoryEntry> = []) {
    for (const entry of entries) this.#entries.set(keyString(entry), entry);
  }

  get size(): number {
    return this.#entries.size;
  }

  /** Whether entries differ from those that were read or written last. */
  get changed(): boolean {
    return this.#hasChanged || this.#hasHealthChanged;
  }

  /** Whether only the health of objects differs. */
  get isChangedInHealthAlone(): boolean {
    return this.#hasHealthChanged && !this.#hasChanged;
  }

  get(key: ObjectKey): InventoryEntry | undefined {
    return this.#entries.get(keyString(key));
  }

  /** Whether an object is listed for the render, which is the case since before its first apply. */
  isListedFor(renderRef: string): boolean {
    return [...this.#entries.values()].some((entry) => entry.renderRef === renderRef);
  }

  /** UIDs of all objects. Unlike keys, they stay the same if a type moves to another API group. */
  uids(): Set<string> {
    return new Set([...this.#entries.values()].flatMap(({ uid }) => (uid === undefined ? [] : [uid])));
  }

  /** Adds or replaces an entry. */
  set(entry: InventoryEntry): void {
    if (this.#replace(entry)) this.#hasChanged = true;
  }

  /** Records the UID of an object that was applied. If this apply has created it, it did not exist before the Release. */
  applied(key: ObjectKey, uid: string, isCreated = false): void {
    const entry = this.get(key);
    if (entry === undefined || (entry.uid === uid && !isCreated)) return;
    this.set({ ...(isCreated ? omit(entry, 'existedBefore', 'unproven') : entry), uid });
  }

  /** Records that the object existed before the Release applied it. */
  adopted(key: ObjectKey): void {
    const entry = this.get(key);
    if (entry !== undefined) this.set({ ...entry, existedBefore: true, unproven: true });
  }

  /** Records that the source forbids deleting these objects, which its render does not have. */
  keep(keys: readonly ObjectKey[] = []): void {
    for (const entry of keys.flatMap((key) => this.get(key) ?? [])) this.set({ ...entry, kept: true });
  }

  /** Records which adoptions have proven to be no mistake, before a later render becomes the last healthy one. */
  confirmAdoptions(status: ReleaseStatus | undefined, next: string): void {
    for (const entry of this.#entries.values())
      if (entry.unproven === true && entry.renderRef !== next && !isUnproven(entry, status))
        this.set(omit(entry, 'unproven'));
  }

  /** Records how healthy the object is. */
  assessed(key: ObjectKey, health: NonNullable<InventoryEntry['health']>): void {
    const entry = this.get(key);
    if (entry === undefined) return;
    const { message, ...rest } = health;
    if (this.#replace({ ...entry, health: message === '' ? rest : health })) this.#hasHealthChanged = true;
  }

  /** Records that a Job has ended and was removed: it is not applied again. */
  endedAs(key: ObjectKey, result: JobResult): void {
    this.#ended.set(keyString(key), result);
  }

  /** How a removed Job has ended that is not applied again; undefined for every other object. */
  endOf(key: ObjectKey): JobResult | undefined {
    return this.#ended.get(keyString(key));
  }

  /** Records that the object does not exist: it is applied as if for the first time. */
  missing(key: ObjectKey): void {
    const entry = this.get(key);
    if (entry?.uid !== undefined) this.set(omit(entry, 'uid'));
  }

  /** Records that the object is about to be purged: it is not applied again for this render. */
  purging(key: ObjectKey): void {
    const entry = this.get(key);
    if (entry !== undefined) this.set({ ...entry, purged: true });
  }

  /** Records that the object was purged and is gone. */
  purged(key: ObjectKey): void {
    const entry = this.get(key);
    if (entry !== undefined) this.set({ ...omit(entry, 'uid'), purged: true });
  }

  /** Whether the object was purged and is gone. */
  isPurged(key: ObjectKey): boolean {
    const entry = this.get(key);
    return entry?.purged === true && entry.uid === undefined;
  }

  /** Records why an object that has left the render is not deleted yet, and since when its grace runs, if it does. */
  waits(key: ObjectKey, wait: Wait | undefined, graceFrom?: string): void {
    const entry = this.get(key);
    if (entry?.leaving === undefined) return;
    const leaving = { ...omit(entry.leaving, 'wait', 'graceFrom'), ...defined({ wait, graceFrom }) };
    this.set({
      ...omit(entry, 'handedOver'),
      leaving,
      ...(wait?.for === 'Handover' && { handedOver: true }),
    });
  }

  /** Records that the object is never deleted, and that any Release may adopt it. */
  givenUp(key: ObjectKey): void {
    const entry = this.get(key);
    if (entry === undefined) return;
    this.set({ ...entry, ...(entry.leaving && { leaving: omit(entry.leaving, 'wait') }), handedOver: true });
  }

  waiting(): InventoryEntry[] {
    return [...this.#entries.values()].filter(({ leaving }) => leaving?.wait !== undefined);
  }

  drop(key: ObjectKey): void {
    if (this.#entries.delete(keyString(key))) this.#hasChanged = true;
  }

  /** Entries sorted by key, so that equal inventories result in equal shards. */
  entries(): InventoryEntry[] {
    return [...this.#entries].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, entry]) => entry);
  }

  written(): void {
    this.#hasChanged = false;
    this.#hasHealthChanged = false;
  }

  /** @returns whether the entry has changed */
  #replace(entry: InventoryEntry): boolean {
    const id = keyString(entry);
    const known = this.#entries.get(id);
    if (known !== undefined && sameEntry(known, entry)) return false;
    this.#entries.set(id, entry);
    return true;
  }
}

function sameEntry(a: InventoryEntry, b: InventoryEntry): boolean {
  return (
    a.uid === b.uid &&
    a.version === b.version &&
    a.wave === b.wave &&
    a.stage === b.stage &&
    a.strategy === b.strategy &&
    a.timeout === b.timeout &&
    a.deleteOrder === b.deleteOrder &&
    a.renderRef === b.renderRef &&
    a.existedBefore === b.existedBefore &&
    a.unproven === b.unproven &&
    a.handedOver === b.handedOver &&
    sameJson(a.leaving ?? null, b.leaving ?? null) &&
    a.kept === b.kept &&
    a.ahead === b.ahead &&
    a.purged === b.purged &&
    sameHealth(a.health, b.health)
  );
}

function sameHealth(a: InventoryEntry['health'], b: InventoryEntry['health']): boolean {
  return (
    a?.state === b?.state &&
    a?.message === b?.message &&
    a?.cause === b?.cause &&
    a?.since === b?.since &&
    a?.unhealthySince === b?.unhealthySince &&
    a?.renderRef === b?.renderRef
  );
}

/** Name of a shard of the inventory of the Release with this UID. */
export function shardName(uid: string, index: number): string {
  return `${uid}-${index}`;
}

/** UID of the Release that a shard of this name belongs to; undefined for any other name. */
export function uidOfShard(name: string): string | undefined {
  return /^(.+)-\d+$/.exec(name)?.[1];
}

/** Entries of objects that the render no longer has. */
export function redundantEntries(inventory: Inventory, plan: Plan): InventoryEntry[] {
  const wanted = new Set(objectsOfPlan(plan).map((planned) => keyString(planned.key)));
  return inventory.entries().filter((entry) => !wanted.has(keyString(entry)));
}
