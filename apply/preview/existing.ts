// Finds out which objects of a render exist, with few requests.
import pMap from 'p-map';
import { keyString, type KubeObject, versionOf } from '../../api/object.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { PlannedObject } from '../../engine/plan/plan.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive, labelSelectorText } from '../../kube/find.ts';
import { type ApiResource, NameError } from '../../kube/resource.ts';
import { ApiError, isUnserved, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY, type TargetCluster } from '../cluster/cluster.ts';

/** By keyString: the live object, or why it cannot be read. An object that does not exist has no entry. */
export type Existing = ReadonlyMap<string, KubeObject | ApiError>;

/** Up to this many objects of one type and namespace are read one by one. */
const FEW = 8;
/** A list of metadata is cheaper than a request for each object, unless it has this many others for each. */
const OTHERS_FOR_EACH = 20;

/** What one list has found. */
interface Listed {
  items: readonly KubeObject[];
  /** Whether an object that it lacks does not exist. */
  isWhole: boolean;
}

type Lister = (resource: ApiResource, namespace: string, wanted: number) => Promise<Listed | undefined>;

/** Reads objects that the Release has applied: one list for each type and namespace, by its labels. @throws ConnectionError */
export async function readApplied(
  target: TargetCluster,
  release: Release,
  objects: readonly PlannedObject[],
): Promise<Existing> {
  const labelSelector = labelSelectorText({ matchLabels: ownerLabels(release) });
  return await readAll(target, objects, async (resource, namespace) => {
    const { items } = await target.client.listAll(resource, { ...scopeOf(namespace), labelSelector });
    return { items, isWhole: false };
  });
}

/** Looks for objects that the Release has not applied. Those that exist may only have their metadata. @throws ConnectionError */
export async function readUnapplied(
  target: TargetCluster,
  objects: readonly PlannedObject[],
): Promise<Existing> {
  return await readAll(target, objects, async (resource, namespace, wanted) => {
    if (wanted <= FEW) return undefined;
    const scope = { ...scopeOf(namespace), metadataOnly: true, limit: wanted * OTHERS_FOR_EACH };
    const page = await target.client.list(resource, scope);
    return { items: page.items, isWhole: (page.continue ?? '') === '' };
  });
}

async function readAll(
  { client, discovery }: TargetCluster,
  objects: readonly PlannedObject[],
  list: Lister,
): Promise<Existing> {
  const found = new Map<string, KubeObject | ApiError>();
  const unlisted: { planned: PlannedObject; resource: ApiResource }[] = [];
  const listGroup = async (group: readonly PlannedObject[]): Promise<void> => {
    const [first] = group;
    if (first === undefined) return;
    const { key, object } = first;
    const resource = await discovery.resourceFor(key.group, key.kind, versionOf(object.apiVersion));
    if (resource === undefined) return;
    // The right to get objects may be all that the user has.
    const listed = await list(resource, key.namespace, group.length).catch(unless(isOfServer));
    const byName = new Map(listed?.items.map((item) => [item.metadata.name, item]));
    for (const planned of group) {
      const live = byName.get(planned.key.name);
      if (live !== undefined) found.set(keyString(planned.key), live);
      else if (listed?.isWhole !== true) unlisted.push({ planned, resource });
    }
  };
  const groups = Map.groupBy(
    objects,
    ({ key, object }) => `${object.apiVersion} ${key.kind} ${key.namespace}`,
  );
  await pMap(groups.values(), listGroup, { concurrency: CONCURRENCY });
  const readOne = async ({ planned, resource }: (typeof unlisted)[number]): Promise<void> => {
    const live = await liveOrError(client, resource, planned);
    if (live !== undefined) found.set(keyString(planned.key), live);
  };
  await pMap(unlisted, readOne, { concurrency: CONCURRENCY });
  return found;
}

async function liveOrError(
  client: KubeClient,
  resource: ApiResource,
  { object }: PlannedObject,
): Promise<KubeObject | ApiError | undefined> {
  try {
    return await findLive(client, resource, object.metadata);
  } catch (error) {
    // The dry run rejects a name that no object can have.
    if (isUnserved(error) || error instanceof NameError) return undefined;
    if (error instanceof ApiError) return error;
    throw error;
  }
}

function isOfServer(error: unknown): boolean {
  return error instanceof ApiError;
}

function scopeOf(namespace: string): { namespace?: string } {
  return namespace === '' ? {} : { namespace };
}
