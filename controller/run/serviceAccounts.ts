import { type KubeObject, storeKey } from '../../api/object.ts';
import type { KubeClient } from '../../kube/client.ts';
import { UnknownUser } from '../../kube/refusal.ts';
import { SERVICE_ACCOUNTS } from '../../kube/resource.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { versionReflector } from '../../kube/watch/versionWatch.ts';
import { Uses } from '../base/uses.ts';
import type { ReleaseCallbacks } from '../base/wakeups.ts';

/** A ServiceAccount, and the Release that acts as it. */
export interface Actor {
  namespace: string;
  name: string;
  /** Key of the Release. */
  release: string;
}

/**
 * Knows which ServiceAccounts of a cluster exist. The API server also lets Convoy act as one that does not exist, with all rights that
 * RoleBindings still grant to its name.
 */
export class ServiceAccounts {
  readonly #client: KubeClient;
  readonly #known: Reflector<KubeObject>;

  readonly #stop = new AbortController();
  /** The Releases that need a ServiceAccount which the watch has not reported, by its `namespace/name`, each with its own request. */
  readonly #waiting = new Map<string, Map<string, Promise<unknown>>>();
  /** The ServiceAccounts that log in, by `namespace/name`, and the Releases that use each. */
  readonly #whole = new Map<string, KubeObject>();
  readonly #readers = new Uses();
  /** Resolves when the first list is complete or has failed. */
  #started: Promise<unknown> | undefined;

  constructor(client: KubeClient, on: ReleaseCallbacks) {
    this.#client = client;

    this.#known = versionReflector(client, SERVICE_ACCOUNTS, {}, { onFault: on.fault });
    this.#known.addHandler({
      onAdd: ({ metadata: { namespace = '', name } }) => {
        const id = `${namespace}/${name}`;
        for (const release of this.#waiting.get(id)?.keys() ?? []) on.wake(release);
        this.#waiting.delete(id);
      },
    });
    this.#known.onChange((account) => {
      const id = storeKey(account);
      this.#whole.delete(id);
      for (const release of Array.from(this.#readers.usersOf(id))) {
        this.#readers.remove(release, id);
        on.wake(release);
      }
    });
  }

  /** A ServiceAccount with its annotations, which the watch does not keep. The Release is woken when it changes. @throws like `require` */
  async read(actor: Actor): Promise<KubeObject> {
    const id = `${actor.namespace}/${actor.name}`;
    await this.require(actor);
    this.#readers.add(actor.release, id);
    const known = this.#whole.get(id);
    const version = this.#known.isFollowing ? this.#known.get(id)?.metadata.resourceVersion : undefined;
    if (known !== undefined && known.metadata.resourceVersion === version) return known;
    const live = await this.#read(actor.namespace, actor.name);
    this.#whole.set(id, live);
    return live;
  }

  forget(release: string): void {
    for (const id of this.#readers.forget(release))
      if (this.#readers.usersOf(id).size === 0) this.#whole.delete(id);
  }

  /**
   * Call before each request as the ServiceAccount. If it does not exist, the Release is woken when somebody creates it.
   * @throws UnknownUser; ApiError if Convoy may not read ServiceAccounts
   */
  async require({ namespace, name, release }: Actor): Promise<void> {
    await (this.#started ??= this.#start());
    const id = `${namespace}/${name}`;
    if (this.#known.isFollowing && this.#known.get(id) !== undefined) return;
    const waiting = this.#waiting.getOrInsertComputed(id, () => new Map<string, Promise<unknown>>());
    // A ServiceAccount that does not exist is asked for once: the watch reports it when somebody creates it.
    const answer =
      (this.#known.isFollowing ? waiting.get(release) : undefined) ?? this.#read(namespace, name);
    waiting.set(release, answer);
    try {
      await answer;
      waiting.delete(release);
    } catch (error) {
      if (!(error instanceof UnknownUser)) waiting.delete(release);
      throw error;
    }
  }

  /** A client that acts as the ServiceAccount of a Fleet or a set. @param byDefault undefined for the identity of the controller */
  clientFor(
    object: KubeObject & { spec: { serviceAccountName?: string } },
    byDefault: string | undefined,
  ): KubeClient {
    const { namespace = '' } = object.metadata;
    const name = object.spec.serviceAccountName ?? byDefault;
    if (name === undefined) return this.#client;
    const user = `system:serviceaccount:${namespace}:${name}`;
    return this.#client.as({ user }, () => this.require({ namespace, name, release: storeKey(object) }));
  }

  /** The watch may report a new ServiceAccount later than the API server knows it. */
  async #read(namespace: string, name: string): Promise<KubeObject> {
    const found = await this.#client.get(SERVICE_ACCOUNTS, { namespace, name }).catch(unlessGone);
    if (found === undefined) throw missing(namespace, name);
    return found;
  }

  stop(): void {
    this.#stop.abort();
  }

  #start(): Promise<unknown> {
    void this.#known.run(this.#stop.signal);
    return Promise.allSettled([this.#known.first]);
  }
}

function missing(namespace: string, name: string): UnknownUser {
  return new UnknownUser(`ServiceAccount ${name} does not exist in namespace ${namespace}`);
}
