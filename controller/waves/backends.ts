import { describe, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { V1Endpoint, Wire } from '../../api/wire.ts';
import type { KubeClient } from '../../kube/client.ts';
import { ENDPOINT_SLICES } from '../../kube/resource.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';
import { reflectorOf, type ReflectorFault } from '../../kube/watch/reflector.ts';

interface Slice {
  endpoints?: Wire<V1Endpoint>[] | null;
}

interface Watched {
  isReady: boolean;
  becomesReady: PromiseWithResolvers<undefined>;
}

/** Tracks whether Services have a ready endpoint. Each is watched from the first query on. */
export class Backends {
  readonly #client: KubeClient;
  readonly #onFault: (fault: ReflectorFault) => void;
  readonly #watched = new Map<string, Watched>();
  readonly #stop = new AbortController();

  constructor(client: KubeClient, onFault: (fault: ReflectorFault) => void) {
    this.#client = client;
    this.#onFault = onFault;
  }

  /** Ends the watches. */
  close(): void {
    this.#stop.abort();
  }

  /** Resolves when each Service has a ready endpoint; rejects when the signal aborts. */
  async ready(services: readonly ObjectKey[], signal: AbortSignal): Promise<void> {
    const ready = services.map((service) => this.#watch(service).becomesReady.promise);
    await unlessAborted(Promise.all(ready), signal);
  }

  /** Names the Services that have no ready endpoint. */
  explain(services: readonly ObjectKey[]): string[] {
    return services
      .filter((service) => !this.#watch(service).isReady)
      .map((service) => `${describe(service)} has no ready endpoint`);
  }

  #watch(service: ObjectKey): Watched {
    const id = keyString(service);
    const known = this.#watched.get(id);
    if (known !== undefined) return known;
    const watched: Watched = { isReady: false, becomesReady: Promise.withResolvers<undefined>() };
    this.#watched.set(id, watched);
    const { namespace, name } = service;
    const scope = { namespace, labelSelector: `kubernetes.io/service-name=${name}` };
    const reflector = reflectorOf(this.#client, ENDPOINT_SLICES, { scope, onFault: this.#onFault });
    const look = (): void => {
      watched.isReady = reflector.list().some(hasReadyEndpoint);
      if (watched.isReady) watched.becomesReady.resolve(undefined);
    };
    reflector.onChange(look);
    void reflector.run(this.#stop.signal);
    return watched;
  }
}

/** An endpoint that does not say whether it is ready is (discovery.k8s.io/v1). */
function hasReadyEndpoint(slice: KubeObject): boolean {
  const { endpoints } = slice as Slice;
  return (endpoints ?? []).some(({ conditions }) => conditions?.ready !== false);
}
