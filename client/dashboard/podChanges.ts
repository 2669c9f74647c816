import type { KubeObject } from '../../api/object.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { PODS } from '../../kube/resource.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import { versionReflector } from '../../kube/watch/versionWatch.ts';
import type { Stream } from './tab.ts';

/** Pods change in bursts, and each look at them takes several requests. */
const PAUSE_MS = 1_000;
/** Kubernetes keeps this many characters of the name of a workload in the names of its pods. */
const NAME_PREFIX = 50;

/** Notices changes of the pods on a page. A pod that starts to crash often changes nothing in its Release. */
export class PodChanges {
  readonly #client: KubeClient;
  readonly #stream: Stream;
  /** By namespace. */
  readonly #watches = new Map<string, AbortController>();
  #workloads: readonly Required<ObjectName>[] = [];
  #isDue = false;
  count = 0;

  constructor(client: KubeClient, stream: Stream) {
    this.#client = client;
    this.#stream = stream;
  }

  /** Replaces the workloads whose pods are watched. */
  follow(workloads: readonly Required<ObjectName>[]): void {
    this.#workloads = workloads;
    const namespaces = new Set(workloads.map(({ namespace }) => namespace));
    for (const [namespace, watch] of this.#watches) {
      if (namespaces.has(namespace)) continue;
      watch.abort();
      this.#watches.delete(namespace);
    }
    for (const namespace of namespaces)
      if (!this.#watches.has(namespace)) this.#watches.set(namespace, this.#watch(namespace));
  }

  #watch(namespace: string): AbortController {
    const stop = new AbortController();
    // The page names a missing right in the place of the pods, and an outage in its bar.
    const onFault = ({ error }: { error: unknown }): void => {
      if (isForbidden(error)) stop.abort();
    };
    const pods = versionReflector(this.#client, PODS, { namespace }, { onFault });
    pods.onChange(this.#seen);
    void pods.run(AbortSignal.any([stop.signal, this.#stream.signal]));
    return stop;
  }

  readonly #seen = ({ metadata: pod }: KubeObject): void => {
    const owns = ({ namespace, name }: Required<ObjectName>): boolean =>
      pod.namespace === namespace && pod.name.startsWith(name.slice(0, NAME_PREFIX));
    if (this.#isDue || !this.#workloads.some(owns)) return;
    this.#isDue = true;
    setTimeout(() => {
      this.#isDue = false;
      this.count += 1;
      this.#stream.ring();
    }, PAUSE_MS).unref();
  };
}
