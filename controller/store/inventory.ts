import { isDeepStrictEqual } from 'node:util';
import pMap from 'p-map';
import { FINALIZER } from '../../api/annotations.ts';
import { API_VERSION, FIELD_MANAGER, RESOURCES } from '../../api/group.ts';
import type { InventoryEntry, ReleaseInventory, ReleaseInventorySpec } from '../../api/inventory.ts';
import { ENTRIES_PER_SHARD } from '../../api/limits.ts';
import { keyString, type KubeObject, storeKey } from '../../api/object.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { appliedVersion } from '../../api/version.ts';
import { Inventory, shardName, uidOfShard } from '../../apply/stored/inventory.ts';
import { entriesOf, shardSpecs } from '../../apply/stored/inventoryShards.ts';
import type { KubeClient } from '../../kube/client.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { isOlderVersion } from '../../kube/watch/watchTimes.ts';
import { removeOwn } from '../base/own.ts';
import { findLive } from '../../kube/find.ts';
import { isRestoredShard, releaseOfShard } from './inventoryEdits.ts';
import { Uses } from '../base/uses.ts';
import { FORMAT } from '../../api/format.ts';
import { refuseNewer } from '../../engine/migrate/migrate.ts';

/** One shard as it was last read or written. */
export interface InventoryShard {
  resourceVersion: string;
  spec: ReleaseInventorySpec;
}

/** The shards of one Release by index; undefined for a missing one, which a user has deleted. */
export type Shards = readonly (InventoryShard | undefined)[];

/** The Release that an inventory belongs to. */
interface Owner {
  namespace: string;
  uid: string;
}

/**
 * Caches inventories as this process last read or wrote them, so that a reconcile can start without a request. An entry is used
 * until the watch sees a newer version. A lagging watch is safe, because each write carries the known resourceVersion.
 */
export class KnownInventories {
  /** Those of new shards. */
  readonly finalizers: string[];
  readonly #watch: Reflector<KubeObject>;
  readonly #shards = new Map<string, Shards>();
  readonly #writtenAt = new Map<string, number>();
  /** Keys of the shards, by the Release in their labels. */
  readonly #byLabels = new Uses();
  /** The reads and writes that are under way, and whether a shard of their Release was deleted meanwhile. */
  readonly #requests = new Set<{ uid: string; isOvertaken: boolean }>();

  constructor(watch: Reflector<KubeObject>, finalizers = [FINALIZER]) {
    this.finalizers = finalizers;
    this.#watch = watch;
    watch.addHandler({
      onAdd: (shard) => this.#note(shard, true),
      onUpdate: (shard) => this.#note(shard, true),
      onDelete: (shard) => {
        const { metadata } = shard;
        this.#note(shard, false);
        const uid = uidOfShard(metadata.name) ?? '';
        for (const request of this.#requests) if (request.uid === uid) request.isOvertaken = true;
        this.#shards.delete(uid);
      },
    });
  }

  /** Resolves when the inventories are listed. A restored one must not count as missing before that. */
  get synced(): Promise<undefined> {
    return this.#watch.first;
  }

  /** The shards whose labels name a Release, with the UIDs that they were made for. A restored one has no owner. */
  labelled(release: string): { uid: string; isRestored: boolean }[] {
    return Array.from(this.#byLabels.usedBy(release)).flatMap((key) => {
      const shard = this.#watch.get(key);
      return shard === undefined
        ? []
        : { uid: uidOfShard(shard.metadata.name) ?? '', isRestored: isRestoredShard(shard) };
    });
  }

  #note(shard: KubeObject, exists: boolean): void {
    const labelled = releaseOfShard(shard);
    if (labelled === undefined) return;
    if (exists) this.#byLabels.add(labelled, storeKey(shard));
    else this.#byLabels.remove(labelled, storeKey(shard));
  }

  /** The shards of a Release; undefined if they have to be read from the API server. */
  of(owner: Owner): Shards | undefined {
    const shards = this.#shards.get(owner.uid);
    if (shards === undefined || !this.#watch.isFollowing) return undefined;
    // Also checks the next index, where another controller may have created a shard.
    const isLatest = [...shards, undefined].every((shard, index) => this.#isLatest(owner, index, shard));
    if (isLatest) return shards;
    this.#shards.delete(owner.uid);
    return undefined;
  }

  /** Caches the shards that `work` reads or writes, unless it fails, returns none, or one of them is deleted meanwhile. */
  async keep(uid: string, work: () => Promise<Shards | undefined>): Promise<void> {
    const request = { uid, isOvertaken: false };
    this.#requests.add(request);
    let shards: Shards | undefined;
    try {
      shards = await work();
    } finally {
      this.#requests.delete(request);
      if (shards === undefined || request.isOvertaken) this.#shards.delete(uid);
      else this.#shards.set(uid, [...shards]);
    }
  }

  /** Saves the read for a new Release. @returns false if it is known to have an inventory, as after a restore */
  assumeNone({ metadata: { namespace = '', uid = '' } }: Release): boolean {
    if (!this.#shards.has(uid)) this.#shards.set(uid, []);
    return this.of({ namespace, uid })?.length === 0;
  }

  /** Forgets a deleted Release. */
  forget(uid: string): void {
    this.#shards.delete(uid);
    this.#writtenAt.delete(uid);
  }

  wrote(uid: string, at: number): void {
    this.#writtenAt.set(uid, at);
  }

  /** When this process last wrote the inventory, in milliseconds since the epoch; undefined if it has not. */
  writtenAt(uid: string): number | undefined {
    return this.#writtenAt.get(uid);
  }

  #isLatest({ namespace, uid }: Owner, index: number, shard: InventoryShard | undefined): boolean {
    const seen = this.#watch.get(`${namespace}/${shardName(uid, index)}`);
    if (seen === undefined) return true;
    return shard !== undefined && !isOlderVersion(shard.resourceVersion, seen.metadata.resourceVersion);
  }
}

/** Far more than a Release needs; it ends the search for shards even if something is wrong. */
const MAX_SHARDS = 100;
const CONCURRENCY = 4;
const LARGE_INVENTORY = 2 * ENTRIES_PER_SHARD;
/** Minimum time between writes that only change health, so that a flapping object does not overload the API server. */
const HEALTH_WRITES_APART_MS = 1_000;

/**
 * Reads and writes the inventory of one Release, as ReleaseInventory shards named `<uid of the Release>-<n>`. An entry never moves
 * between shards, so that an interrupted write cannot lose one, and a change only writes the shards that it affects. Each write
 * carries the resourceVersion that was read.
 */
export class InventoryStore {
  readonly #client: KubeClient;
  readonly #release: Release;
  readonly #known: KnownInventories;
  #shards: (InventoryShard | undefined)[] = [];
  #isIncomplete = false;

  constructor(client: KubeClient, release: Release, known: KnownInventories) {
    this.#client = client;
    this.#release = release;
    this.#known = known;
  }

  /** True if a shard that the status lists did not exist when the inventory was read. */
  get isIncomplete(): boolean {
    return this.#isIncomplete;
  }

  /** Number of shards. */
  get shards(): number {
    return this.#shards.length;
  }

  /** Returns the cached inventory if it is current, or else reads it from the API server. */
  async read(): Promise<Inventory> {
    const { uid = '', namespace = '' } = this.#release.metadata;
    const known = this.#known.of({ namespace, uid });
    this.#isIncomplete = false;
    if (known === undefined) await this.#updateCache(() => this.#readAll());
    else this.#shards = [...known];
    return new Inventory(
      entriesOf(
        this.#shards.map((shard) => shard?.spec),
        appliedVersion(this.#release.status)?.renderRef,
      ),
    );
  }

  /**
   * Writes the shards that have changed.
   * @param now in milliseconds since the epoch
   * @param checkpoint see checkpointOf; the stored one stays without it
   */
  async write(
    inventory: Inventory,
    now: number,
    checkpoint = this.#shards[0]?.spec.checkpoint,
  ): Promise<void> {
    if (!inventory.changed && !this.#lacks(checkpoint)) return;
    await this.#updateCache(() => this.#writeAll(inventory, checkpoint));
    this.#known.wrote(this.#release.metadata.uid ?? '', now);
  }

  /**
   * Writes the inventory at the end of a reconcile. If only health has changed, it writes at most once a second.
   * @param now in milliseconds since the epoch
   * @returns when to write the rest, in milliseconds since the epoch; undefined if everything is written
   */
  async writeInTime(inventory: Inventory, now: number, checkpoint?: string): Promise<number | undefined> {
    const writtenAt = this.#known.writtenAt(this.#release.metadata.uid ?? '') ?? -Infinity;
    const isSoon = now >= writtenAt && now < writtenAt + HEALTH_WRITES_APART_MS;
    if (isSoon && inventory.isChangedInHealthAlone && !this.#lacks(checkpoint))
      return writtenAt + HEALTH_WRITES_APART_MS;
    await this.write(inventory, now, checkpoint);
    return undefined;
  }

  /** No shard is created for a checkpoint: one that a user has deleted has to be missed until its entries are listed again. */
  #lacks(checkpoint: string | undefined): boolean {
    const [first] = this.#shards;
    return (
      checkpoint !== undefined &&
      first !== undefined &&
      !this.#isIncomplete &&
      first.spec.checkpoint !== checkpoint
    );
  }

  /** Whether the inventory has lost its owner. It asks the API server, since a cache may not know that yet. */
  async isOrphaned(): Promise<boolean> {
    const first = await findLive(this.#client, RESOURCES.ReleaseInventory, this.#ref(0));
    return first !== undefined && (first.metadata.ownerReferences ?? []).length === 0;
  }

  /** Deletes all shards, once the Release has no objects left. */
  async clear(): Promise<void> {
    await this.#updateCache(() => this.#cut(0));
  }

  /** Updates the cache after a request. If the request failed, its effect is unknown, so the shards have to be read again. */
  async #updateCache(work: () => Promise<void>): Promise<void> {
    const { uid = '' } = this.#release.metadata;
    await this.#known.keep(uid, async () => {
      await work();
      // An incomplete inventory is read again in each reconcile until it is complete.
      return this.#isIncomplete ? undefined : this.#shards;
    });
  }

  /**
   * Reads all shards by name until one does not exist. A list by label would miss shards whose labels were edited. Shards after a
   * deleted one are found because the status has their number.
   */
  async #readAll(): Promise<void> {
    const known = this.#release.status?.inventory?.shards ?? 0;
    const indexes = Array.from({ length: Math.min(known + 1, MAX_SHARDS) }, (_, index) => index);
    const shards = await pMap(indexes, (index) => this.#get(index), { concurrency: CONCURRENCY });
    while (shards.at(-1) !== undefined && shards.length < MAX_SHARDS)
      shards.push(await this.#get(shards.length));
    this.#shards = shards.at(-1) === undefined ? shards.slice(0, -1) : shards;
    this.#isIncomplete = this.#shards.includes(undefined);
    this.#shards.length = this.#shards.findLastIndex((shard) => shard !== undefined) + 1;
  }

  async #writeAll(inventory: Inventory, checkpoint: string | undefined): Promise<void> {
    const shards = place(inventory.entries(), this.#shards);
    const specs = shardSpecs(shards).map((spec, index) => ({
      ...spec,
      format: FORMAT,
      ...(index === 0 && checkpoint !== undefined && { checkpoint }),
    }));
    const existing = this.#shards.length;
    await pMap(specs.slice(1, existing), (spec, index) => this.#put(index + 1, spec), {
      concurrency: CONCURRENCY,
    });
    // Shard 0 comes after those, so that their old health never counts for a new render. New ones follow in order, and leave no gap.
    for (const [index, spec] of specs.entries())
      if (index === 0 || index >= existing) await this.#put(index, spec);
    await this.#cut(lastUsed(shards) + 1);
    inventory.written();
  }

  #ref(index: number): { namespace: string; name: string } {
    const { uid = '', namespace = '' } = this.#release.metadata;
    return { namespace, name: shardName(uid, index) };
  }

  async #get(index: number): Promise<InventoryShard | undefined> {
    const read = this.#client.get<ReleaseInventory>(RESOURCES.ReleaseInventory, this.#ref(index));
    return await read.then(shardOf, unlessGone);
  }

  async #put(index: number, spec: ReleaseInventorySpec): Promise<void> {
    const current = this.#shards[index];
    if (current === undefined) {
      const created = await this.#client.create(RESOURCES.ReleaseInventory, this.#newShard(index, spec), {
        fieldManager: FIELD_MANAGER,
      });
      this.#shards[index] = shardOf(created);
    } else if (!isDeepStrictEqual(current.spec, spec)) {
      // For a merge patch, the API server would also parse each entry of the old list.
      const patch = [
        { op: 'replace', path: '/metadata/resourceVersion', value: current.resourceVersion },
        { op: 'replace', path: '/spec', value: spec },
      ];
      const written = await this.#client.patch<ReleaseInventory>(
        RESOURCES.ReleaseInventory,
        this.#ref(index),
        { type: 'json', patch },
        { fieldManager: FIELD_MANAGER },
      );
      this.#shards[index] = shardOf(written);
    }
  }

  #newShard(index: number, spec: ReleaseInventorySpec): ReleaseInventory {
    const { name, uid = '' } = this.#release.metadata;
    return {
      apiVersion: API_VERSION,
      kind: 'ReleaseInventory',
      metadata: {
        ...this.#ref(index),
        labels: ownerLabels(this.#release),
        // Keeps the inventory during a foreground deletion of the Release until its objects are deleted.
        finalizers: this.#known.finalizers,
        ownerReferences: [
          { apiVersion: API_VERSION, kind: 'Release', name, uid, controller: true, blockOwnerDeletion: true },
        ],
      },
      spec,
    };
  }

  /** Deletes the shards from index `length` on, the last one first, so that an interruption leaves no gap. */
  async #cut(length: number): Promise<void> {
    for (let index = this.#shards.length - 1; index >= length; index--) {
      await removeOwn(this.#client, RESOURCES.ReleaseInventory, this.#ref(index));
      this.#shards.length = index;
    }
  }
}

/** Assigns entries to shards: existing entries stay in their shard, new ones go to the first shard with space. */
function place(entries: InventoryEntry[], shards: Shards): InventoryEntry[][] {
  const shardOfEntry = new Map(
    shards.flatMap((shard, index) =>
      (shard?.spec.entries ?? []).map((entry) => [keyString(entry), index] as const),
    ),
  );
  const placed: InventoryEntry[][] = shards.map(() => []);
  const unplaced: InventoryEntry[] = [];
  for (const entry of entries) {
    const known = shardOfEntry.get(keyString(entry));
    if (known === undefined) unplaced.push(entry);
    else placed[known]?.push(entry);
  }
  for (let index = 0; unplaced.length > 0; index++) {
    const shard = (placed[index] ??= []);
    // Shard 0 is written for each new render. With one entry it is small, and is still missed if it is deleted.
    const room = index === 0 && entries.length > LARGE_INVENTORY ? 1 : ENTRIES_PER_SHARD;
    shard.push(...unplaced.splice(0, Math.max(0, room - shard.length)));
  }
  return placed;
}

function lastUsed(shards: InventoryEntry[][]): number {
  return shards.findLastIndex((entries) => entries.length > 0);
}

function shardOf({ metadata, spec }: ReleaseInventory): InventoryShard {
  refuseNewer(spec, `ReleaseInventory ${metadata.name}`);
  return { resourceVersion: metadata.resourceVersion ?? '', spec };
}
