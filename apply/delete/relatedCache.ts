import pMap from 'p-map';
import { groupOf, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { CLAIM } from '../../engine/plan/successors.ts';
import type { Claim } from '../../engine/prune/snapshot.ts';
import type { Owners } from '../../engine/prune/users.ts';
import { isForbidden, isNotFound, isUnserved, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY, type TargetCluster, withEitherIdentity } from '../cluster/cluster.ts';
import { readLive } from '../live/ownership.ts';

type Type = Pick<ObjectKey, 'group' | 'kind'>;

/** How many owners of owners are read. It also ends a cycle. */
const DEPTH = 5;

/**
 * Reads the objects near those that are about to be deleted, each at most once. A ServiceAccount needs no right to list, so Convoy's own
 * identity stands in if it has none.
 */
export class RelatedCache {
  readonly #cluster: TargetCluster;
  readonly #signal: AbortSignal;
  readonly #lists = new Map<string, Promise<KubeObject[] | undefined>>();
  readonly #claims = new Map<string, Promise<Claim[] | undefined>>();
  readonly #hidden = new Set<KubeObject>();
  /** By UID. */
  readonly #objects = new Map<string, Promise<KubeObject | 'unknown' | undefined>>();

  constructor(cluster: TargetCluster, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#signal = signal;
  }

  /**
   * @param namespace '' for all
   * @returns undefined if they may not be listed
   */
  list({ group, kind }: Type, namespace: string): Promise<KubeObject[] | undefined> {
    const read = async ({ client, discovery }: TargetCluster): Promise<KubeObject[]> => {
      const resource = await discovery.resourceFor(group, kind);
      const options = {
        ...(namespace !== '' && { namespace }),
        metadataOnly: [CLAIM.kind, 'Secret'].includes(kind),
      };
      const all = resource && client.listAll(resource, { ...options, signal: this.#signal });
      const { items = [] } = (await all?.catch(unless(isNotFound))) ?? {};
      for (const item of items) this.#objects.set(item.metadata.uid ?? '', Promise.resolve(item));
      if (client !== this.#cluster.client) for (const item of items) this.#hidden.add(item);
      return items;
    };
    return this.#lists.getOrInsertComputed(keyString({ group, kind, namespace, name: '' }), () =>
      withEitherIdentity(this.#cluster, read).catch(unless(isForbidden)),
    );
  }

  /** Whether only Convoy may list an object, so that no message may name it. */
  isHidden(object: KubeObject): boolean {
    return this.#hidden.has(object);
  }

  /** The claims that are not being deleted. Those of a pod's ephemeral volumes are left out. */
  claimsIn(namespace: string): Promise<Claim[] | undefined> {
    return this.#claims.getOrInsertComputed(namespace, () => this.#readClaims(namespace));
  }

  async #readClaims(namespace: string): Promise<Claim[] | undefined> {
    const persistent = (await this.list(CLAIM, namespace))?.filter(
      ({ metadata: { deletionTimestamp, ownerReferences = [] } }) =>
        deletionTimestamp === undefined && !ownerReferences.some(({ kind }) => kind === 'Pod'),
    );
    const describe = async (claim: KubeObject): Promise<Claim> => ({
      key: keyOf(claim),
      owners: (await this.ownersOf(claim)).uids,
    });
    return persistent && (await pMap(persistent, describe, { concurrency: CONCURRENCY }));
  }

  /** The Secrets that have one of these owners directly, without their data. */
  async secretsOwnedBy(namespace: string, uids: ReadonlySet<string | undefined>): Promise<KubeObject[]> {
    const secrets = uids.size === 0 ? [] : await this.list({ group: '', kind: 'Secret' }, namespace);
    return (secrets ?? []).filter(({ metadata }) =>
      metadata.ownerReferences?.some(({ uid }) => uids.has(uid)),
    );
  }

  async ownersOf(object: KubeObject, depth = DEPTH): Promise<Owners> {
    const { namespace = '', ownerReferences = [] } = object.metadata;
    const [live, uids]: [KubeObject[], string[]] = [[], []];
    let isOrphaned = ownerReferences.length > 0;
    for (const { apiVersion, kind, name, uid } of ownerReferences) {
      const key = { group: groupOf(apiVersion), kind, namespace, name };
      const owner = depth === 0 ? 'unknown' : await this.#read(key, uid);
      const above = typeof owner === 'object' ? await this.ownersOf(owner, depth - 1) : undefined;
      live.push(...(typeof owner === 'object' ? [owner] : []), ...(above?.live ?? []));
      uids.push(uid, ...(above?.uids ?? []));
      if (owner !== undefined && above?.isOrphaned !== true) isOrphaned = false;
    }
    return { live, uids, isOrphaned };
  }

  #read(key: ObjectKey, uid: string): Promise<KubeObject | 'unknown' | undefined> {
    return this.#objects.getOrInsertComputed(uid, async () => {
      try {
        const live = await withEitherIdentity(this.#cluster, (cluster) => readLive(cluster, key));
        return live?.metadata.uid === uid ? live : undefined;
      } catch (error) {
        if (isForbidden(error) || isUnserved(error)) return 'unknown';
        throw error;
      }
    });
  }
}
