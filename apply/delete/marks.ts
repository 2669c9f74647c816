import pMap from 'p-map';
import { EXISTED_BEFORE, KEPT_FOR_CLAIMS, RELEASE_LABEL } from '../../api/annotations.ts';
import { KEEP_MANAGER } from '../../api/group.ts';
import { keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { keptForClaimsOf, type Password } from '../../engine/prune/passwords.ts';
import { isForbidden, unless, unlessGone } from '../../kube/transport/errors.ts';
import { CONCURRENCY, type TargetCluster } from '../cluster/cluster.ts';
import { readLive } from '../live/ownership.ts';

// The reasons to keep an object that are written on the object, so that they hold for any Release that has it later.

/** Call it before the first apply, which adds the labels of Convoy. @throws ApiError, ConnectionError */
export async function markExistedBefore(cluster: TargetCluster, live: KubeObject): Promise<void> {
  await annotate(cluster, live, { [EXISTED_BEFORE]: 'true' });
}

/**
 * Only Secrets that a Release or an owner could delete need the mark. One that this Release may not write is of another team, whose Release has to keep it.
 * @throws ApiError, ConnectionError
 */
export async function markPasswords(
  cluster: TargetCluster,
  passwords: readonly Password[],
  isOwn: (secret: ObjectKey) => boolean,
): Promise<void> {
  const mark = async ({ secret, claims, at }: Password): Promise<void> => {
    const live = await readLive(cluster, secret);
    if (
      live === undefined ||
      (live.metadata.labels?.[RELEASE_LABEL] ?? live.metadata.ownerReferences) === undefined
    )
      return;
    const all = new Set([...(keptForClaimsOf(live)?.claims ?? []), ...claims]);
    await annotate(cluster, live, { [KEPT_FOR_CLAIMS]: JSON.stringify({ claims: [...all], at }) });
  };
  const markOwn = (one: Password): Promise<void> =>
    mark(one).catch(unless((error) => isForbidden(error) && !isOwn(one.secret)));
  await pMap(passwords, markOwn, { concurrency: CONCURRENCY });
}

async function annotate(
  { client, discovery }: TargetCluster,
  live: KubeObject,
  annotations: Record<string, string>,
): Promise<void> {
  const key = keyOf(live);
  const resource = await discovery.resourceFor(key.group, key.kind);
  const patch = { metadata: { annotations } };
  if (resource !== undefined)
    await client
      .patch(resource, key, { type: 'merge', patch }, { fieldManager: KEEP_MANAGER })
      .catch(unlessGone);
}
