import type { KubeObject } from '../../api/object.ts';
import type { KubeClient, ObjectName } from '../client.ts';
import { NAMESPACES } from '../resource.ts';
import { isAlreadyExists, isNotFound, unless, unlessGone } from '../transport/errors.ts';
import { type Lease, type LeaseRecord, LEASES } from './record.ts';

/** Reads and writes one Lease. All methods throw the errors of KubeClient. */
export class LeaseClient {
  readonly #client: KubeClient;
  readonly #at: ObjectName & { namespace: string };

  constructor(client: KubeClient, at: ObjectName & { namespace: string }) {
    this.#client = client;
    this.#at = at;
  }

  /** `namespace/name`. */
  get name(): string {
    return `${this.#at.namespace}/${this.#at.name}`;
  }

  /** @returns undefined if the Lease does not exist */
  async get(signal: AbortSignal): Promise<Lease | undefined> {
    return await this.#client.get<Lease>(LEASES, this.#at, { signal }).catch(unlessGone);
  }

  /**
   * Creates the Lease, and its namespace if necessary.
   * @throws ApiError 409 if another process created the Lease first
   */
  async create(spec: LeaseRecord, signal: AbortSignal): Promise<Lease> {
    const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: this.#at, spec };
    try {
      return await this.#client.create<Lease>(LEASES, lease, { signal });
    } catch (error) {
      if (!isNotFound(error)) throw error;
      await this.#createNamespace(signal);
      return await this.#client.create<Lease>(LEASES, lease, { signal });
    }
  }

  /**
   * Replaces the spec.
   * @throws ApiError 409 if the Lease has changed since it was read
   */
  async replace({ metadata }: Lease, spec: LeaseRecord, signal: AbortSignal): Promise<Lease> {
    const { uid, resourceVersion } = metadata;
    const patch = { metadata: { uid, resourceVersion }, spec };
    return await this.#client.patch<Lease>(LEASES, this.#at, { type: 'merge', patch }, { signal });
  }

  /** Yields the states after `since` (undefined: deleted) until the server ends the watch. */
  async *changes(since: Lease, signal: AbortSignal): AsyncGenerator<Lease | undefined, void, undefined> {
    const { name, namespace } = this.#at;
    const { resourceVersion } = since.metadata;
    const scope = { namespace, fieldSelector: `metadata.name=${name}` };
    const from = resourceVersion === undefined ? {} : { resourceVersion };
    for await (const { type, object } of this.#client.watch<Lease>(LEASES, { ...scope, ...from, signal }))
      if (type !== 'BOOKMARK') yield type === 'DELETED' ? undefined : object;
  }

  async #createNamespace(signal: AbortSignal): Promise<void> {
    const { namespace: name } = this.#at;
    const namespace: KubeObject = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
    await this.#client.create(NAMESPACES, namespace, { signal }).catch(unless(isAlreadyExists));
  }
}
