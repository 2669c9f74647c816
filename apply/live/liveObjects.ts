// Reads the live objects of inventory entries, and tells an object that is gone from one that cannot be read.
//
// Example: an entry names a Widget of `example.com/v1beta1`, and the CRD now serves only `v1`. The Widget is read in `v1`, and still exists.
import type { InventoryEntry } from '../../api/inventory.ts';
import { type KubeObject, type ObjectKey, metadataWith } from '../../api/object.ts';
import { isDefinition } from '../../engine/objects/types.ts';
import { findLive } from '../../kube/find.ts';
import { type ApiResource, NameError, NAMESPACES } from '../../kube/resource.ts';
import { isForbidden, isNotFound, isUnserved, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { entryKey } from '../stored/inventory.ts';

export interface LiveObject {
  resource: ApiResource;
  live: KubeObject;
}

/** A live object that may be deleted. */
export interface Deletable extends LiveObject {
  key: ObjectKey;
}

export class LiveObjects {
  readonly #cluster: TargetCluster;
  readonly #signal: AbortSignal;
  readonly #refreshed = new Set<string>();

  constructor(cluster: TargetCluster, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#signal = signal;
  }

  /**
   * @returns undefined if the object or its type does not exist
   * @throws ApiError, ConnectionError, DiscoveryIncomplete: an object that cannot be read is never taken for absent
   */
  async find(entry: InventoryEntry): Promise<LiveObject | undefined> {
    try {
      const found = await this.#look(entry);
      if (found !== 'no type') return found;
    } catch (error) {
      if (!isUnserved(error)) throw error;
    }
    // The cached list of types may be out of date, so it is read again before the type counts as gone.
    this.#refresh(entry.group);
    const found = await this.#look(entry);
    return found === 'no type' ? undefined : found;
  }

  async #look(entry: InventoryEntry): Promise<LiveObject | 'no type' | undefined> {
    const resource = await this.#cluster.discovery.resourceFor(entry.group, entry.kind);
    if (resource === undefined) return 'no type';
    const { namespace, name } = entryKey(entry);
    const found = findLive(this.#cluster.client, resource, { namespace, name }, { signal: this.#signal });
    // The type had another scope when it was rendered, or a user has edited the entry. Then only the UID shows that the object is meant.
    const isMisplaced = !resource.namespaced && namespace !== '';
    // No object can have a name that is invalid, or lie in a Namespace that is gone.
    const live = await found
      .catch(unless((error) => error instanceof NameError || (isMisplaced && isForbidden(error))))
      .catch(unlessNamespaceGone(this.#cluster, namespace));
    return live === undefined || (isMisplaced && live.metadata.uid !== entry.uid)
      ? undefined
      : { resource, live };
  }

  /** Asks discovery again, once for each group, however many entries have a type that is gone. */
  #refresh(group: string): void {
    if (this.#refreshed.has(group)) return;
    this.#refreshed.add(group);
    this.#cluster.discovery.invalidate(group);
  }
}

/** Deleting a Namespace deletes its RoleBindings, so reading an object that was in it gives 403, not 404. */
export async function isOfGoneNamespace(
  error: unknown,
  { watcher }: TargetCluster,
  name: string,
): Promise<boolean> {
  // If Convoy cannot read the Namespace either, the missing right is what to report.
  return (
    name !== '' &&
    isForbidden(error) &&
    (await watcher.get(NAMESPACES, { name }).then(() => false, isNotFound))
  );
}

/** For `catch`: such an object does not exist. */
export function unlessNamespaceGone(
  cluster: TargetCluster,
  name: string,
): (error: unknown) => Promise<undefined> {
  return async (error) => {
    if (!(await isOfGoneNamespace(error, cluster, name))) throw error;
  };
}

const OUTLINE = ['namespace', 'uid', 'resourceVersion', 'deletionTimestamp', 'finalizers'] as const;

/**
 * Reduces an object to what a deletion needs: its identity and what blocks it. Thousands of whole objects would fill the memory. A
 * CustomResourceDefinition stays whole, since it says where its instances are, and so does a volume, which names its claim.
 */
export function outlineOf(object: KubeObject): KubeObject {
  if (isDefinition(object) || object.kind === 'PersistentVolume') return object;
  const { apiVersion, kind, metadata } = object;

  const { conditions } = (object['status'] ?? {}) as { conditions?: unknown };
  return {
    apiVersion,
    kind,
    metadata: metadataWith(metadata, OUTLINE),
    ...(conditions === undefined ? {} : { status: { conditions } }),
  };
}
