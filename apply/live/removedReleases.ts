import { RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { InventoryEntry, ReleaseInventory } from '../../api/inventory.ts';
import { storeKey } from '../../api/object.ts';
import { labelledOwner } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { keptBy } from '../../engine/objects/helmAnnotations.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';

/** The Release that has applied another one, and its record of that. */
interface Parent {
  release: Release;
  entry: Pick<InventoryEntry, 'kept' | 'handedOver' | 'leaving'>;
}

/**
 * Finds out which Releases a prune is going to delete. They hold no object against the others, since that prune may be waiting for the
 * Release that takes it (docs/reference/deletion.md, "Moving objects to another Release"). Answers are kept, so use it for one check.
 */
export class RemovedReleases {
  readonly #home: KubeClient;
  readonly #answers = new Map<string, Promise<boolean>>();

  constructor(home: KubeClient) {
    this.#home = home;
  }

  /** A Release that may not be read counts as staying. */
  has(metadata: Pick<Release['metadata'], 'namespace' | 'name'>): Promise<boolean> {
    const find = async (): Promise<boolean> =>
      await this.#isRemoved(await this.#home.get<Release>(RESOURCES.Release, metadata));
    return this.#answers.getOrInsertComputed(
      storeKey({ metadata }),
      async () => (await find().catch(unless(isNotFound, isForbidden))) ?? false,
    );
  }

  /** Whether it has left the render of its parent, or will be deleted with a parent that has. */
  async #isRemoved(release: Release): Promise<boolean> {
    // A Release may be in its own source.
    const line = new Map([[release.metadata.uid ?? '', release]]);
    for (const [uid, child] of line) {
      const parent = await this.#parentOf(child);
      if (parent === undefined) return false;
      const { kept, handedOver, leaving } = parent.entry;
      const { metadata, spec, status } = parent.release;
      if ((kept ?? handedOver ?? keptBy(child)) !== undefined) return false;
      if (leaving !== undefined || status?.removedReleases?.includes(uid) === true) return true;
      if (spec.syncPolicy?.deletionPolicy === 'Orphan') return false;
      line.set(metadata.uid ?? '', parent.release);
    }
    return false;
  }

  /** The label of a long name is shortened, so the name comes from the inventory. */
  async #parentOf(child: Release): Promise<Parent | undefined> {
    const [namespace = '', label] = labelledOwner(child).split('/');
    if (label === undefined) return undefined;
    const { items } = await this.#home.listAll<ReleaseInventory>(RESOURCES.ReleaseInventory, {
      namespace,
      labelSelector: `${RELEASE_LABEL}=${label}`,
    });
    for (const { metadata, spec } of items) {
      const entry = spec.entries.find(({ uid }) => uid === child.metadata.uid);
      const name = metadata.ownerReferences?.[0]?.name;
      if (entry !== undefined && name !== undefined)
        return { entry, release: await this.#home.get<Release>(RESOURCES.Release, { namespace, name }) };
    }
    return undefined;
  }
}
