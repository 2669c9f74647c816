import { LRUCache } from 'lru-cache';
import type { Release } from '../../api/release.ts';
import { type PackedRender, RenderUnreadable } from '../../api/storedRender.ts';
import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import type { RenderOwner } from '../../apply/stored/renderSecrets.ts';
import { versionZeroOf } from '../../engine/rollout/renders.ts';
import type { KubeClient } from '../../kube/client.ts';
import { backoffDelay } from '../../runtime/time/backoff.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import type { PreparedRender } from '../render/rendered.ts';
import type { Renderer } from '../render/renderer.ts';
import type { RenderStore } from './renderStore.ts';
import { clearRenders, SecretStore } from './secrets.ts';

/** Deletions that the registry rejected are retried after this time. */
const REFUSED_MS = 60 * 60_000;
/** Back-off for a render that could not be stored. */
const BACKOFF = { baseMs: 4_000, maxMs: 10 * 60_000 };
const CACHE_CHARACTERS = 32 * 1024 * 1024;

/** With `max`, each cache would allocate all its entries at once. */
const MANY = { maxSize: 10_000, sizeCalculation: (): number => 1 };

type Owner = RenderOwner & Pick<Release, 'status'>;

/** The renders of Releases. Caches which ones are stored, so that storing one again costs no request. */
export class Renders {
  readonly #store: RenderStore;
  readonly #client: KubeClient;
  readonly #renderer: Renderer;
  /** Digests of the stored renders, by UID of the Release. */
  readonly #held = new Map<string, Set<string>>();
  /** The renders that the store did not delete, by UID of the Release. */
  readonly #refused = new LRUCache<string, string>({ ...MANY, ttl: REFUSED_MS });
  /** How often in a row no render could be stored, by UID of the Release. */
  readonly #failures = new LRUCache<string, number>(MANY);
  /** The renders that the store has refused, by UID of the Release and digest. */
  readonly #unstored = new LRUCache<string, PackedRender>({
    maxSize: CACHE_CHARACTERS,
    sizeCalculation: ({ packed }) => 1 + packed.length,
  });
  readonly #loaded = new LRUCache<string, PreparedRender>({
    maxSize: CACHE_CHARACTERS,
    sizeCalculation: ({ bodies }) =>
      1 + Array.from(bodies.values()).reduce((sum, { text }) => sum + text.length, 0),
  });

  /** Secret values that messages must not contain, by UID of the Release and digest. Most renders have none. */
  readonly #hidden = new LRUCache<string, readonly string[]>(MANY);

  constructor(store: RenderStore, client: KubeClient, renderer: Renderer) {
    this.#client = client;
    this.#renderer = renderer;
    this.#store = store;
  }

  /** False with `--render-store none`. */
  get hasStore(): boolean {
    return this.#store.isOff !== true;
  }

  /** The store, if it is outside of the cluster. */
  get registry(): RenderStore | undefined {
    return this.#store.isOutside ? this.#store : undefined;
  }

  /** Version 0 has values that were read from the cluster, so it stays there. */
  #storeOf({ status }: Owner, renderRef: string): RenderStore {
    return this.#store.isOutside && renderRef === versionZeroOf(status)
      ? new SecretStore(this.#client)
      : this.#store;
  }

  /** Deletes one render from the Secrets. */
  async drop(owner: Owner, renderRef: string): Promise<void> {
    await new SecretStore(this.#client).remove(owner, renderRef);
    this.#held.get(owner.metadata.uid ?? '')?.delete(renderRef);
    this.#loaded.delete(idOf(owner, renderRef));
  }

  /** Stores a render unless it is already stored. @throws RenderTooLarge, or errors of the store */
  async keep(
    owner: Owner,
    { renderRef, packed }: Pick<PreparedRender, 'renderRef' | 'packed'>,
  ): Promise<void> {
    const { uid = '' } = owner.metadata;
    try {
      const held = await this.heldBy(owner);
      if (packed === undefined || held.has(renderRef)) return;
      await this.#storeOf(owner, renderRef).put(owner, { renderRef, packed });
      held.add(renderRef);
      this.#failures.delete(uid);
      this.#unstored.delete(idOf(owner, renderRef));
    } catch (error) {
      if (packed !== undefined) this.#unstored.set(idOf(owner, renderRef), { renderRef, packed });
      this.#failures.set(uid, (this.#failures.get(uid) ?? 0) + 1);
      throw error;
    }
  }

  /** A render that `keep` could not store, if this process still has it. */
  unstored(owner: Owner, renderRef: string): PackedRender | undefined {
    return this.#unstored.get(idOf(owner, renderRef));
  }

  /** Saves the list for a new Release. */
  assumeNone({ metadata: { uid = '' } }: RenderOwner): void {
    if (!this.#held.has(uid)) this.#held.set(uid, new Set());
  }

  /** How long to wait after `keep` has failed, in milliseconds. */
  retryMs({ metadata: { uid = '' } }: RenderOwner): number {
    return backoffDelay((this.#failures.get(uid) ?? 1) - 1, BACKOFF, Math.random);
  }

  /**
   * Loads a render so that it can be applied.
   * @throws RenderUnreadable
   */
  async load(cluster: TargetCluster, release: Release, renderRef: string): Promise<PreparedRender> {
    const id = idOf(release, renderRef);
    const loaded = this.#loaded.get(id);
    if (loaded !== undefined) return loaded;
    const rendered = await this.#storeOf(release, renderRef).get(release, renderRef, (packed) =>
      this.#renderer.restore(cluster, release, packed),
    );
    this.#hidden.set(id, rendered.secrets);
    // A render with unknown kinds is not cached: their CRDs may be installed soon.
    if (rendered.unknown.size === 0) this.#loaded.set(id, rendered);
    return rendered;
  }

  /**
   * Returns the Secret values in these renders, which messages must not contain. The current Secrets may have other values.
   * @throws ApiError, ConnectionError
   */
  async hidden(owner: Owner, renderRefs: ReadonlySet<string>): Promise<string[]> {
    const held = await this.heldBy(owner).catch(nothingHeld);
    const values = await Promise.all(
      [...renderRefs].filter((ref) => held.has(ref)).map((ref) => this.#hiddenIn(owner, ref)),
    );
    return values.flat();
  }

  async #hiddenIn(owner: Owner, renderRef: string): Promise<readonly string[]> {
    const id = idOf(owner, renderRef);
    const known = this.#hidden.get(id);
    if (known !== undefined) return known;
    try {
      const hidden = await this.#storeOf(owner, renderRef).get(owner, renderRef, (packed) =>
        this.#renderer.hiddenIn(owner, packed),
      );
      this.#hidden.set(id, hidden);
      return hidden;
    } catch (error) {
      // An unreadable render is not applied, so no message can quote it.
      if (error instanceof RenderUnreadable || error instanceof RegistryError) return [];
      throw error;
    }
  }

  /** Digests of the stored renders, read from the store. */
  async held(owner: Owner): Promise<string[]> {
    const stores = new Set([this.#store, this.#storeOf(owner, versionZeroOf(owner.status) ?? '')]);
    return (await Promise.all([...stores].map((store) => store.held(owner)))).flat();
  }

  /** Deletes the stored renders except `keep`. Sends no request if there are none to delete. */
  async collect(owner: Owner, keep: ReadonlySet<string>): Promise<void> {
    const held = await this.heldBy(owner);
    const going = [...held].filter((renderRef) => !keep.has(renderRef));
    if (going.length === 0 || this.#isRefused(owner, going)) return;
    try {
      for (const store of new Set(going.map((ref) => this.#storeOf(owner, ref))))
        await store.collect(owner, keep);
    } catch (error) {
      this.#refused.set(owner.metadata.uid ?? '', going.join());
      throw error;
    }
    for (const renderRef of going) held.delete(renderRef);
  }

  /** True if the registry rejected the same deletion a short time ago. */
  #isRefused({ metadata }: RenderOwner, going: readonly string[]): boolean {
    return this.#refused.get(metadata.uid ?? '') === going.join();
  }

  /**
   * Deletes all renders of a Release that is being deleted. A registry that fails does not block the deletion.
   * @returns why renders are left in the registry; undefined if all are deleted
   */
  async clear(owner: Owner): Promise<string | undefined> {
    this.#held.delete(owner.metadata.uid ?? '');
    await clearRenders(this.#client, owner);
    if (!this.#store.isOutside) return undefined;
    try {
      await this.#store.collect(owner, new Set());
      return undefined;
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error;
      return error.message;
    }
  }

  async close(): Promise<void> {
    await this.#store.close();
  }

  /** Like `held`, but read only once. */
  async heldBy(owner: Owner): Promise<Set<string>> {
    const { uid = '' } = owner.metadata;
    const held = this.#held.get(uid) ?? new Set(await this.held(owner));
    this.#held.set(uid, held);
    return held;
  }
}

/** Without the right to read the store, the controller has not stored anything. */
function nothingHeld(error: unknown): ReadonlySet<string> {
  if (isForbidden(error) || error instanceof RegistryError) return new Set();
  throw error;
}

function idOf({ metadata }: RenderOwner, renderRef: string): string {
  return `${metadata.uid ?? ''} ${renderRef}`;
}
