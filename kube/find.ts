import type { KubeObject, ObjectKey } from '../api/object.ts';
import type { V1LabelSelector, Wire } from '../api/wire.ts';
import type { GetOptions, KubeClient, ObjectName } from './client.ts';
import { type ApiResource, builtIn, NamespaceMissing } from './resource.ts';
import { isNotFound, isUnserved } from './transport/errors.ts';

/**
 * Returns the object from the cluster, or undefined if it does not exist.
 * @throws ApiError, ConnectionError; also if the type is not served
 */
export async function findLive<T extends KubeObject = KubeObject>(
  client: KubeClient,
  resource: ApiResource,
  at: ObjectName,
  options: GetOptions = {},
): Promise<T | undefined> {
  try {
    return await client.get<T>(resource, at, options);
  } catch (error) {
    if ((isNotFound(error) && !isUnserved(error)) || error instanceof NamespaceMissing) return undefined;
    throw error;
  }
}

/** Selects objects of one namespace by name or by labels. */
export interface ObjectSelector {
  namespace: string;
  name?: string | undefined;
  /** Used if no name is given. An empty selector matches all objects. */
  selector?: LabelSelector | undefined;
  /** Maximum number of objects to read. */
  limit: number;
}

/** Objects sorted by name. */
export interface FoundObjects<T> {
  items: T[];
  /** Whether there are more objects than the limit. */
  more: boolean;
}

/**
 * Reads the selected objects; `items` is empty if there are none.
 * @throws ApiError, ConnectionError; TypeError for an invalid selector operator
 */
export async function findObjects<T extends KubeObject>(
  client: KubeClient,
  resource: ApiResource,
  { namespace, name, selector = {}, limit }: ObjectSelector,
): Promise<FoundObjects<T>> {
  if (name !== undefined) {
    const found = await findLive<T>(client, resource, { namespace, name });
    return { items: found === undefined ? [] : [found], more: false };
  }
  const labelSelector = labelSelectorText(selector);
  const page = await client.list<T>(resource, { namespace, labelSelector, limit });
  const items = page.items.sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  return { items, more: page.continue !== undefined };
}

/**
 * Kinds with a selector for their pods, by `group/kind`. CronJob is missing because its pods belong to Jobs
 * that come and go.
 */
const WORKLOADS: Readonly<Record<string, ApiResource>> = {
  'apps/Deployment': builtIn('apps', 'Deployment', 'deployments'),
  'apps/StatefulSet': builtIn('apps', 'StatefulSet', 'statefulsets'),
  'apps/DaemonSet': builtIn('apps', 'DaemonSet', 'daemonsets'),
  'apps/ReplicaSet': builtIn('apps', 'ReplicaSet', 'replicasets'),
  'batch/Job': builtIn('batch', 'Job', 'jobs'),
};

export function hasPods({ group, kind }: ObjectKey): boolean {
  return Object.hasOwn(WORKLOADS, `${group}/${kind}`);
}

/** The resource of a kind that has a selector for its pods. */
export function workloadOf({ group, kind }: ObjectKey): ApiResource | undefined {
  return WORKLOADS[`${group}/${kind}`];
}

export type LabelSelector = Wire<V1LabelSelector>;

const EXPRESSIONS: Readonly<Record<string, (key: string, values: string) => string>> = {
  In: (key, values) => `${key} in (${values})`,
  NotIn: (key, values) => `${key} notin (${values})`,
  Exists: (key) => key,
  DoesNotExist: (key) => `!${key}`,
};

/**
 * Formats a LabelSelector for the `labelSelector` parameter. An empty selector gives '', which selects
 * everything.
 * @throws TypeError for an invalid operator
 */
export function labelSelectorText(selector: LabelSelector): string {
  const labels = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => `${key}=${value}`);
  const expressions = (selector.matchExpressions ?? []).map(({ key, operator, values = [] }) => {
    const write = EXPRESSIONS[operator];
    if (write === undefined) {
      throw new TypeError(
        `label selector on "${key}": operator "${operator}" is not one of ${Object.keys(EXPRESSIONS).join(', ')}`,
      );
    }
    return write(key, values.join(','));
  });
  return [...labels, ...expressions].join(',');
}
