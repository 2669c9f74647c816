import type { ApiResource } from '../resource.ts';
import { ApiError, isRecord, KubeError, listOf, textOf } from '../transport/errors.ts';
import type { ApiResponse, Transport } from '../transport/transport.ts';

/** The resources of one version of an API group. */
export interface ServedVersion {
  version: string;
  /** Without subresources. */
  resources: ApiResource[];
  /** The aggregated API server was unavailable, so `resources` may be incomplete. */
  stale: boolean;
}

/** Versions by group, the preferred one first. */
export type ServedGroups = Map<string, ServedVersion[]>;

/** The last documents by their path, with the tag that the API server gave them. */
export type Tagged = Map<string, { etag: string; groups: ServedGroups }>;

/** Aggregated discovery exists since Kubernetes 1.26; older servers answer with a different kind. */
function isAggregated(body: unknown): boolean {
  return isRecord(body) && body['kind'] === 'APIGroupDiscoveryList';
}

/** Parses an APIGroupDiscoveryList (apidiscovery.k8s.io); v2 and v2beta1 do not differ in these fields. */
function readAggregated(body: unknown): ServedGroups {
  const groups: ServedGroups = new Map();
  for (const item of recordsIn(body, 'items')) {
    const group = isRecord(item['metadata']) ? textOf(item['metadata']['name']) : '';
    groups.set(
      group,
      recordsIn(item, 'versions').map((version) => readAggregatedVersion(group, version)),
    );
  }
  return groups;
}

function readAggregatedVersion(group: string, served: Record<string, unknown>): ServedVersion {
  const version = textOf(served['version']);
  const resources = recordsIn(served, 'resources').map((resource) => ({
    group,
    version,
    kind: responseKindOf(resource),
    plural: textOf(resource['resource']),
    namespaced: resource['scope'] === 'Namespaced',
    verbs: verbsOf(resource),
    ...subresourcesOf(resource),
  }));
  return { version, resources: resources.filter(isUsable), stale: served['freshness'] === 'Stale' };
}

function responseKindOf({ responseKind }: Record<string, unknown>): string {
  return isRecord(responseKind) ? textOf(responseKind['kind']) : '';
}

function subresourcesOf(resource: Record<string, unknown>): Pick<ApiResource, 'subresourceKinds'> {
  const subresourceKinds = recordsIn(resource, 'subresources')
    .map(responseKindOf)
    .filter((kind) => kind !== '' && kind !== responseKindOf(resource));
  return subresourceKinds.length === 0 ? {} : { subresourceKinds };
}

/** Parses an APIResourceList, which also contains subresources such as `pods/log`. */
function readResourceList(group: string, version: string, body: unknown): ServedVersion {
  const resources = recordsIn(body, 'resources').map((resource) => ({
    group,
    version,
    kind: textOf(resource['kind']),
    plural: textOf(resource['name']),
    namespaced: resource['namespaced'] === true,
    verbs: verbsOf(resource),
  }));
  return { version, resources: resources.filter(isUsable), stale: false };
}

/** Parses APIVersions or APIGroupList into versions by group, preferred first. */
function readGroupVersions(body: unknown): Map<string, string[]> {
  if (isRecord(body) && body['kind'] === 'APIVersions')
    return new Map([['', listOf(body['versions']).map(textOf)]]);
  return new Map(recordsIn(body, 'groups').map((group) => [textOf(group['name']), orderedVersions(group)]));
}

function orderedVersions(group: Record<string, unknown>): string[] {
  const preferred = isRecord(group['preferredVersion']) ? textOf(group['preferredVersion']['version']) : '';
  const all = recordsIn(group, 'versions').map((version) => textOf(version['version']));
  return all.sort((a, b) => Number(b === preferred) - Number(a === preferred));
}

/** Excludes subresources and entries without a kind, which can be neither applied nor watched. */
function isUsable({ kind, plural }: ApiResource): boolean {
  return kind !== '' && plural !== '' && !plural.includes('/');
}

function verbsOf(resource: Record<string, unknown>): string[] {
  return listOf(resource['verbs']).map(textOf);
}

function recordsIn(body: unknown, field: string): Record<string, unknown>[] {
  return isRecord(body) ? listOf(body[field]).filter(isRecord) : [];
}

const AGGREGATED = [
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList',
  'application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList',
  'application/json',
].join(',');

/**
 * Fetches everything that an API server serves: two requests, plus one per group version if the server has no
 * aggregated discovery. A group version that cannot be fetched is marked as stale.
 * @param tagged is updated, so that a document that has not changed is neither sent nor parsed again
 * @throws if the list of groups cannot be fetched
 */
export async function fetchServedGroups(transport: Transport, tagged: Tagged): Promise<ServedGroups> {
  const [core, named] = await Promise.all([
    fetchUnder(transport, '/api', tagged),
    fetchUnder(transport, '/apis', tagged),
  ]);
  return new Map([...core, ...named]);
}

async function fetchUnder(
  transport: Transport,
  root: '/api' | '/apis',
  tagged: Tagged,
): Promise<ServedGroups> {
  const known = tagged.get(root);
  let answer: ApiResponse;
  try {
    const headers = known === undefined ? {} : { 'if-none-match': known.etag };
    answer = await transport.request({ method: 'GET', path: root, accept: AGGREGATED, headers });
  } catch (error) {
    if (known !== undefined && error instanceof ApiError && error.status === 304) return known.groups;
    throw error;
  }
  const { body } = answer;
  const { etag } = answer.headers;
  if (isAggregated(body)) {
    const groups = readAggregated(body);
    if (typeof etag === 'string') tagged.set(root, { etag, groups });
    return groups;
  }
  const groups = await Promise.all(
    Array.from(readGroupVersions(body), async ([group, versions]) => {
      const served = await Promise.all(
        versions.map((version) => fetchVersion(transport, root, group, version)),
      );
      return [group, served] as const;
    }),
  );
  return new Map(groups);
}

async function fetchVersion(
  transport: Transport,
  root: string,
  group: string,
  version: string,
): Promise<ServedVersion> {
  const path = group === '' ? `${root}/${version}` : `${root}/${group}/${version}`;
  try {
    const { body } = await transport.request({ method: 'GET', path });
    return readResourceList(group, version, body);
  } catch (error) {
    // An unavailable aggregated server leaves its resources unknown, but the core API is part of the API
    // server itself.
    if (error instanceof ApiError && group !== '') return { version, resources: [], stale: true };
    throw error instanceof KubeError ? error : new KubeError(`GET ${path} failed`, { cause: error });
  }
}
