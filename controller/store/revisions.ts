import { LRUCache } from 'lru-cache';
import type { ReleaseSet } from '../../api/set.ts';
import { packRender, RENDER_SECRET_TYPE, RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { revisionIn } from '../../apply/stored/setSecrets.ts';
import type { Revisions } from '../../engine/sets/input.ts';
import { isStoredAs, renderOf, type Revision } from '../../engine/revisions/revision.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Log } from '../../runtime/program/log.ts';
import { SecretStore } from './secrets.ts';

interface Stored {
  /** Digests in the store. */
  held: Set<string>;
  loaded: Map<string, Revision>;
  /** The renders of the namespace that have no owner, as after a restore. They are listed once. */
  restored?: Promise<{ uid: string; renderRef: string }[]>;
}

/** The revisions of sets, as Secrets that their set owns. Each is read once. */
export class SetRevisions {
  readonly #store: SecretStore;
  readonly #log: Log;
  /** By UID of the set. */
  readonly #stored = new Map<string, Promise<Stored>>();
  readonly #ofMembers = new LRUCache<string, Revision, { set: ReleaseSet; version: string }>({
    max: 8,
    ttl: 60_000,
    ttlAutopurge: true,
    ignoreFetchAbort: true,
    fetchMethod: async (_, __, { context: { set, version } }) =>
      await this.#read(set, { held: new Set(await this.#store.held(set)), loaded: new Map() }, version),
  });

  constructor(client: KubeClient, log: Log) {
    this.#store = new SecretStore(client, RENDER_SECRET_TYPE, false);
    this.#log = log;
  }

  /** Those of the versions that are stored and intact. */
  async load(set: ReleaseSet, versions: Iterable<string | undefined>): Promise<Revisions> {
    const stored = await this.#of(set);
    const found = new Map<string, Revision>();
    for (const version of new Set(versions)) {
      const revision =
        version === undefined
          ? undefined
          : (stored.loaded.get(version) ??
            (await this.#read(set, stored, version)) ??
            (await this.#adopt(set, stored, version)));
      if (revision !== undefined) found.set(revision.version, revision);
    }
    return found;
  }

  /** For the members of a set, whose revisions another shard may write. It stays in memory for a minute. */
  async forMember(set: ReleaseSet, version: string): Promise<Revision | undefined> {
    return await this.#ofMembers.fetch(`${set.metadata.uid ?? ''} ${version}`, { context: { set, version } });
  }

  async put(set: ReleaseSet, revision: Revision): Promise<void> {
    const { held, loaded } = await this.#of(set);
    const { renderRef, text } = renderOf(revision.releases);
    await this.#store.put(set, packRender(renderRef, { text, hidden: [] }));
    held.add(renderRef);
    loaded.set(revision.version, revision);
  }

  /** Deletes all others. Sends no request if there are none. */
  async keepOnly(set: ReleaseSet, versions: readonly string[]): Promise<void> {
    const stored = await this.#of(set);
    const kept = new Set(
      [...stored.held].filter((ref) => versions.some((version) => isStoredAs(version, ref))),
    );
    if (kept.size < stored.held.size) await this.#store.collect(set, kept);
    stored.held = kept;
    for (const version of stored.loaded.keys())
      if (!versions.includes(version)) stored.loaded.delete(version);
  }

  forget(uid: string): void {
    this.#stored.delete(uid);
  }

  #of(set: ReleaseSet): Promise<Stored> {
    const { uid = '' } = set.metadata;
    return this.#stored.getOrInsertComputed(uid, () =>
      this.#store.held(set).then(
        (held): Stored => ({ held: new Set(held), loaded: new Map() }),
        (error: unknown) => {
          this.forget(uid);
          throw error;
        },
      ),
    );
  }

  /** Takes a revision that a backup has brought back under an earlier UID. Its digest shows that it is the same. */
  async #adopt(set: ReleaseSet, stored: Stored, version: string): Promise<Revision | undefined> {
    stored.restored ??= this.#store.ownerless(set.metadata.namespace ?? '').catch((error: unknown) => {
      delete stored.restored;
      throw error;
    });
    const found = (await stored.restored).find(({ renderRef }) => isStoredAs(version, renderRef));
    if (found === undefined) return undefined;
    const old = { ...set, metadata: { ...set.metadata, uid: found.uid } };
    const revision = await this.#read(old, { held: new Set([found.renderRef]), loaded: new Map() }, version);
    if (revision === undefined) return undefined;
    await this.put(set, revision);
    await this.#store.remove(old, found.renderRef);
    return revision;
  }

  async #read(set: ReleaseSet, { held, loaded }: Stored, version: string): Promise<Revision | undefined> {
    const renderRef = [...held].find((ref) => isStoredAs(version, ref));
    if (renderRef === undefined) return undefined;
    try {
      const { text } = await this.#store.get(set, renderRef, (packed) => unpackRender(packed));
      const revision = revisionIn(version, text);
      loaded.set(version, revision);
      return revision;
    } catch (error) {
      if (!(error instanceof RenderUnreadable)) throw error;
      this.#log.warn({ releaseset: set.metadata.name, version }, `a revision cannot be read: ${error.why}`);
      held.delete(renderRef);
      return undefined;
    }
  }
}
