import { type KubeObject, storeKey } from '../../api/object.ts';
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
  readonly #stream: Pick<Stream, 'ring' | 'signal'>;
  /** By namespace. */
  readonly #watches = new Map<string, AbortController>();
  #workloads: readonly Required<ObjectName>[] = [];
  /** The workloads whose pods have changed during the pause. */
  readonly #due = new Set<string>();
  /** By workload. */
  #versions = new Map<string, number>();
  #lastVersion = 0;
  /** Grows with each change. */
  count = 0;

  constructor(client: KubeClient, stream: Pick<Stream, 'ring' | 'signal'>) {
    this.#client = client;
    this.#stream = stream;
  }

  /** Replaces the workloads whose pods are watched. */
  follow(workloads: readonly Required<ObjectName>[]): void {
    this.#workloads = workloads;
    // The pods of a new one may have changed while nobody was looking.
    this.#versions = new Map(
      workloads.map(storeKey).map((key) => [key, this.#versions.get(key) ?? ++this.#lastVersion]),
    );
    const namespaces = new Set(workloads.map(({ namespace }) => namespace));
    for (const [namespace, watch] of this.#watches) {
      if (namespaces.has(namespace)) continue;
      watch.abort();
      this.#watches.delete(namespace);
    }
    for (const namespace of namespaces)
      if (!this.#watches.has(namespace)) this.#watches.set(namespace, this.#watch(namespace));
  }

  /** Changes when the pods of a workload do. */
  versionOf(workload: Required<ObjectName>): number {
    return this.#versions.get(storeKey(workload)) ?? 0;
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
    const isPausing = this.#due.size > 0;
    for (const workload of this.#workloads.filter(owns)) this.#due.add(storeKey(workload));
    if (isPausing || this.#due.size === 0) return;
    setTimeout(() => {
      for (const key of this.#due) this.#versions.set(key, ++this.#lastVersion);
      this.#due.clear();
      this.count += 1;
      this.#stream.ring();
    }, PAUSE_MS).unref();
  };
}
