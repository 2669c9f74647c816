import type { KubeObject } from '../api/object.ts';
import { type ListResult, type PageOptions, readPages } from './pages.ts';
import { type ApiResource, PODS, resourceApiVersion, resourcePath } from './resource.ts';
import type { Impersonation } from './transport/connection.ts';
import { isRecord, ProtocolError, statusError, textOf } from './transport/errors.ts';
import { type ApiRequest, type ApiResponse, describeRequest, type Transport } from './transport/transport.ts';
import { warningsOf } from './warnings.ts';

export interface ObjectName {
  namespace?: string;
  name: string;
}

export interface ApplyOptions extends CreateOptions, PatchOptions {
  fieldManager: string;
  /** Take ownership of conflicting fields from other field managers. */
  force?: boolean;
  /**
   * Reject duplicate fields (default: true). Unknown fields are always rejected. The strict check costs the
   * API server about 50 ms per 500 kB, because it parses the text a second time.
   */
  strict?: boolean;
}

interface WriteOptions {
  fieldManager?: string;
  dryRun?: boolean;
  signal?: AbortSignal | undefined;
}

export interface CreateOptions extends WriteOptions {
  /** JSON text to send instead of the object: keeps integers above 2^53 intact and saves serialising the object. */
  body?: string;
}

export interface PatchOptions extends WriteOptions {
  subresource?: 'status';
}

export interface GetOptions {
  signal?: AbortSignal | undefined;
}

/** Restricts a list or a watch; default: all objects of the kind. */
export interface WatchScope {
  namespace?: string;
  labelSelector?: string;
  fieldSelector?: string;
  /** Only the metadata of the objects (PartialObjectMetadata). */
  metadataOnly?: boolean;
}

export type ListOptions = WatchScope & PageOptions & GetOptions;

/** Accept headers for PartialObjectMetadata, which leaves spec and status out of the response. */
const METADATA_ONLY = {
  list: 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1',
  watch: 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1',
};

export interface WatchOptions extends WatchScope, GetOptions {
  resourceVersion?: string;
  allowWatchBookmarks?: boolean;
  /** The server ends the watch after this many seconds. */
  timeoutSeconds?: number;
}

export interface WatchEvent<T> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  object: T;
}

export interface Patch {
  type: 'merge' | 'json' | 'strategic';
  patch: unknown;
}

export interface DeleteOptions {
  /** Precondition: delete only the object with this UID, not a new one of the same name (otherwise 409). */
  uid?: string | undefined;
  /** Precondition: delete only if the object has this resourceVersion (otherwise 409). */
  resourceVersion?: string;
  propagationPolicy?: 'Foreground' | 'Background' | 'Orphan';
  dryRun?: boolean;
  signal?: AbortSignal | undefined;
}

/** A port of a pod, and a path there. */
export interface PodPort extends ObjectName {
  port: number;
  path: string;
}

export interface KubeClientOptions {
  /**
   * Called for each warning of the API server (deprecated version, duplicate field…) with the request that
   * caused it.
   */
  onWarning?: (warning: string, request: string) => void;
  /** User to impersonate in all requests; default: the identity of the transport. */
  as?: Impersonation;
  /** Called before each request; if it rejects, the request is not sent. */
  check?: () => Promise<void>;
  /** Default namespace for lists and watches of namespaced kinds; if not set, they cover all namespaces. */
  namespace?: string | undefined;
  /** Replaces each object that the API server sends. */
  open?: (object: KubeObject) => KubeObject;
  /** See ApiRequest.maxValues. */
  maxValues?: number;
}

const PATCH_TYPES: Readonly<Record<Patch['type'], string>> = {
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};

/**
 * Kubernetes API verbs on plain JSON. Objects are sent and returned unchanged, so fields that our types do
 * not know are kept. Throws the errors of Transport.
 */
export class KubeClient {
  readonly #transport: Transport;
  readonly #options: KubeClientOptions;

  constructor(transport: Transport, options: KubeClientOptions = {}) {
    this.#transport = transport;
    this.#options = options;
  }

  /**
   * Returns a client for the same API server that impersonates another user and shares the connections.
   * @param check see KubeClientOptions
   */
  as(user: Impersonation, check?: () => Promise<void>): KubeClient {
    const { check: _, ...options } = this.#options;
    return new KubeClient(this.#transport, { ...options, as: user, ...(check && { check }) });
  }

  /** Returns the same client, which rejects larger answers with more JSON values. */
  limitedTo(maxValues: number): KubeClient {
    return new KubeClient(this.#transport, { ...this.#options, maxValues });
  }

  /** Returns the same client, which answers a repeated read from memory. It is for one short piece of work. */
  readingOnce(): KubeClient {
    const real = this.#transport;
    const answers = new Map<string, ReturnType<Transport['request']>>();
    const request: Transport['request'] = (one) =>
      one.method === 'GET'
        ? answers.getOrInsertComputed(JSON.stringify([one.path, one.query, one.headers]), () =>
            real.request(one),
          )
        : real.request(one);
    return new KubeClient(
      { request, stream: (one) => real.stream(one), close: () => real.close() },
      this.#options,
    );
  }

  /** Server-side apply. `created` is true if the object did not exist before (also in a dry run). */
  async apply<T extends KubeObject>(
    resource: ApiResource,
    object: T,
    options: ApplyOptions,
  ): Promise<{ object: T; created: boolean }> {
    const { name, namespace } = object.metadata;
    const response = await this.#send({
      method: 'PATCH',
      path: resourcePath(resource, namespace, name, options.subresource),
      query: {
        fieldManager: options.fieldManager,
        fieldValidation: options.strict === false ? 'Ignore' : 'Strict',
        force: flag(options.force),
        dryRun: dryRun(options.dryRun),
      },
      body: options.body ?? object,
      contentType: 'application/apply-patch+yaml',
      signal: options.signal,
    });
    return { object: this.#opened(response.body as T), created: response.status === 201 };
  }

  /** @throws ApiError 409 AlreadyExists if the name is taken */
  async create<T extends KubeObject>(
    resource: ApiResource,
    object: T,
    options: CreateOptions & { subresource?: 'token' } = {},
  ): Promise<T> {
    const [{ namespace, name }, { subresource }] = [object.metadata, options];
    const response = await this.#send({
      method: 'POST',
      path: resourcePath(resource, namespace, subresource && name, subresource),
      query: {
        fieldManager: options.fieldManager,
        fieldValidation: 'Strict',
        dryRun: dryRun(options.dryRun),
      },
      body: options.body ?? object,
      signal: options.signal,
    });
    return this.#opened(response.body as T);
  }

  /** @throws ApiError 404 if the object does not exist */
  async get<T extends KubeObject = KubeObject>(
    resource: ApiResource,
    at: ObjectName,
    options: GetOptions = {},
  ): Promise<T> {
    const path = resourcePath(resource, at.namespace, at.name);
    const response = await this.#send({ method: 'GET', path, signal: options.signal });
    return this.#opened(response.body as T);
  }

  /**
   * Returns one page, or everything if no limit is set. Adds apiVersion and kind to the items, which the
   * server omits in lists.
   */
  async list<T extends KubeObject = KubeObject>(
    resource: ApiResource,
    options: ListOptions = {},
  ): Promise<ListResult<T>> {
    const request: ApiRequest = {
      method: 'GET',
      path: this.#collectionPath(resource, options),
      query: {
        labelSelector: options.labelSelector,
        fieldSelector: options.fieldSelector,
        limit: options.limit?.toString(),
        continue: options.continue,
      },
      ...(options.metadataOnly === true ? { accept: METADATA_ONLY.list } : {}),
      signal: options.signal,
    };
    const list = listResult<T>(await this.#send(request), resource, describeRequest(request));
    return { ...list, items: list.items.map((item) => this.#opened(item)) };
  }

  /** Reads all pages of `limit` items, or of fewer if they are large (pages.ts). */
  async listAll<T extends KubeObject = KubeObject>(
    resource: ApiResource,
    { limit, ...options }: Omit<ListOptions, 'continue'> = {},
  ): Promise<ListResult<T>> {
    return await readPages((page) => this.list<T>(resource, { ...options, ...page }), { pageSize: limit });
  }

  /**
   * Yields events until the server ends the watch.
   * @throws ApiError for an ERROR event (410: the resourceVersion is too old)
   */
  async *watch<T extends KubeObject = KubeObject>(
    resource: ApiResource,
    options: WatchOptions = {},
  ): AsyncGenerator<WatchEvent<T>, void, undefined> {
    const request: ApiRequest = {
      method: 'GET',
      path: this.#collectionPath(resource, options),
      query: {
        watch: 'true',
        labelSelector: options.labelSelector,
        fieldSelector: options.fieldSelector,
        resourceVersion: options.resourceVersion,

        allowWatchBookmarks: flag(options.allowWatchBookmarks),
        timeoutSeconds: options.timeoutSeconds?.toString(),
      },
      ...(options.metadataOnly === true ? { accept: METADATA_ONLY.watch } : {}),
      signal: options.signal,
    };
    await this.#options.check?.();
    for await (const line of await this.#transport.stream({ ...request, as: this.#options.as })) {
      const { type, object } = watchEvent<T>(line, resource, `watch ${request.path}`);
      yield { type, object: this.#opened(object) };
    }
  }

  async patch<T extends KubeObject = KubeObject>(
    resource: ApiResource,
    at: ObjectName,
    { type, patch }: Patch,
    options: PatchOptions = {},
  ): Promise<T> {
    const response = await this.#send({
      method: 'PATCH',
      path: resourcePath(resource, at.namespace, at.name, options.subresource),
      query: {
        fieldManager: options.fieldManager,
        fieldValidation: 'Strict',
        dryRun: dryRun(options.dryRun),
      },
      body: patch,
      contentType: PATCH_TYPES[type],
      signal: options.signal,
    });
    return this.#opened(response.body as T);
  }

  /**
   * @returns the object if it still exists (finalizers, foreground deletion), undefined if it is gone
   * @throws ApiError 404 if the object does not exist, 409 if a precondition does not match
   */
  async delete(
    resource: ApiResource,
    at: ObjectName,
    options: DeleteOptions = {},
  ): Promise<KubeObject | undefined> {
    const { uid, resourceVersion, propagationPolicy } = options;
    const response = await this.#send({
      method: 'DELETE',
      path: resourcePath(resource, at.namespace, at.name),
      // The API server ignores query parameters if there is a body, so a dry run requested in the query would
      // really delete.
      body: {
        apiVersion: 'v1',
        kind: 'DeleteOptions',
        ...(options.dryRun === true ? { dryRun: ['All'] } : {}),
        propagationPolicy,
        ...(uid === undefined && resourceVersion === undefined
          ? {}
          : { preconditions: { uid, resourceVersion } }),
      },
      signal: options.signal,
    });
    const body = response.body as KubeObject;
    return body.kind === 'Status' && body.apiVersion === 'v1' ? undefined : body;
  }

  /**
   * Asks a pod through the API server, which needs the right to get `pods/proxy`.
   * @returns the JSON that the pod answers
   */
  async askPod(
    { name, namespace, port, path }: PodPort,
    options: Pick<ApiRequest, 'timeoutMs' | 'maxValues'> & { signal: AbortSignal },
  ): Promise<unknown> {
    const pod = resourcePath(PODS, namespace, `${name}:${port}`, 'proxy');
    const { as, check } = this.#options;
    await check?.();
    // A pod need not say that its answer is JSON.
    const { body } = await this.#transport.request({ method: 'GET', path: pod + path, as, ...options });
    return typeof body === 'string' ? (JSON.parse(body) as unknown) : body;
  }

  #opened<T extends KubeObject>(object: T): T {
    return (this.#options.open?.(object) ?? object) as T;
  }

  #collectionPath(resource: ApiResource, { namespace = this.#options.namespace }: ListOptions): string {
    return resourcePath(resource, resource.namespaced ? namespace : undefined);
  }

  async #send(request: ApiRequest): Promise<ApiResponse> {
    const { as, onWarning, check, maxValues } = this.#options;
    if (check !== undefined) await check();
    const response = await this.#transport.request({ ...request, as, maxValues });
    if (onWarning !== undefined) {
      for (const warning of warningsOf(response.headers)) onWarning(warning, describeRequest(request));
    }
    if (!isRecord(response.body))
      throw new ProtocolError(`${describeRequest(request)}: the answer is not a JSON object`);
    return response;
  }
}

const flag = (value: boolean | undefined): string | undefined => (value === true ? 'true' : undefined);
const dryRun = (value: boolean | undefined): string | undefined => (value === true ? 'All' : undefined);

function listResult<T extends KubeObject>(
  { body }: ApiResponse,
  resource: ApiResource,
  request: string,
): ListResult<T> {
  const { metadata, items } = isRecord(body) ? body : {};
  if (!isRecord(metadata) || !(Array.isArray(items) || items === null)) {
    throw new ProtocolError(`${request}: the answer is not a list`);
  }
  const apiVersion = resourceApiVersion(resource);
  const objects = (items ?? []) as KubeObject[];
  for (const object of objects) {
    object.apiVersion = apiVersion;
    object.kind = resource.kind;
  }
  const more = textOf(metadata['continue']);
  return {
    items: objects as T[],
    resourceVersion: textOf(metadata['resourceVersion']),
    ...(more === '' ? {} : { continue: more }),
  };
}

const EVENT_TYPES: ReadonlySet<unknown> = new Set(['ADDED', 'MODIFIED', 'DELETED', 'BOOKMARK']);

/** Sets apiVersion and kind like `listResult`, so that a server cannot send an object without them. */
function watchEvent<T>(line: unknown, resource: ApiResource, request: string): WatchEvent<T> {
  const { type, object } = isRecord(line) ? line : {};
  if (type === 'ERROR') throw statusError(request, 0, object);
  if (!EVENT_TYPES.has(type) || !isRecord(object))
    throw new ProtocolError(`${request}: a line is not a watch event`);
  object['apiVersion'] = resourceApiVersion(resource);
  object['kind'] = resource.kind;
  return line as WatchEvent<T>;
}
