import { type Selector, selects } from '../../engine/mutations/target.ts';
import type { KubeClient } from '../../kube/client.ts';
import { PODS } from '../../kube/resource.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';
import { type PodFacts, podFactsOf } from './podFacts.ts';

/** Somebody who wants to know about some pods of a namespace. */
export interface PodFollower {
  selector: Selector;
  onPod: (pod: PodFacts) => void;
  onGone: (pod: PodFacts) => void;
  /** Called when all pods are known. */
  onSynced: () => void;
  onFault: (fault: ReflectorFault) => void;
}

/** What identifies a watch: Releases that act as the same user see the same pods. */
export interface PodScope {
  transport: Transport;
  client: KubeClient;
  /** Whom the client acts as; undefined for the controller. */
  user: string | undefined;
  namespace: string;
}

/** Watches the pods of each namespace once for each user, however many Releases are interested in them. */
export class PodWatches {
  readonly #byCluster = new WeakMap<Transport, Map<string, PodWatch>>();

  /** @returns ends it */
  follow({ transport, client, user = '', namespace }: PodScope, follower: PodFollower): () => void {
    const watches = this.#byCluster.getOrInsertComputed(transport, () => new Map<string, PodWatch>());
    const id = `${user} ${namespace}`;
    const watch = watches.getOrInsertComputed(id, () => new PodWatch(client, namespace));
    watch.add(follower);
    return () => {
      if (watch.remove(follower)) watches.delete(id);
    };
  }
}

class PodWatch {
  readonly #pods: Reflector<PodFacts>;
  readonly #end = new AbortController();
  /** By one of the labels that they want, so that a change of a pod does not concern everybody. */
  readonly #followers = new Map<string, Set<PodFollower>>();

  constructor(client: KubeClient, namespace: string) {
    this.#pods = reflectorOf<PodFacts>(client, PODS, {
      scope: { namespace },
      onFault: (fault) => {
        for (const followers of this.#followers.values()) for (const one of followers) one.onFault(fault);
      },
      transform: podFactsOf,
    });
    this.#pods.addHandler({
      onAdd: (pod) => this.#tell(pod),
      onUpdate: (pod, before) => {
        this.#tell(pod);
        for (const one of this.#interestedIn(before)) if (!selects(one.selector, pod.labels)) one.onGone(pod);
      },
      onDelete: (pod) => {
        for (const one of this.#interestedIn(pod)) one.onGone(pod);
      },
    });
    void this.#pods.run(this.#end.signal);
  }

  add(follower: PodFollower): void {
    this.#followers.getOrInsertComputed(labelOf(follower.selector), () => new Set()).add(follower);
    for (const pod of this.#pods.list()) if (selects(follower.selector, pod.labels)) follower.onPod(pod);
    void this.#pods.synced.then(follower.onSynced, () => undefined);
  }

  /** @returns true if nobody is left, so that the watch has ended */
  remove(follower: PodFollower): boolean {
    const label = labelOf(follower.selector);
    const same = this.#followers.get(label);
    same?.delete(follower);
    if (same?.size === 0) this.#followers.delete(label);
    if (this.#followers.size > 0) return false;
    this.#end.abort();
    return true;
  }

  #tell(pod: PodFacts): void {
    for (const one of this.#interestedIn(pod)) one.onPod(pod);
  }

  #interestedIn({ labels }: PodFacts): PodFollower[] {
    const keys = [ANY, ...Object.entries(labels).map(([name, value]) => `${name}=${value}`)];
    return keys
      .flatMap((key) => [...(this.#followers.get(key) ?? [])])
      .filter(({ selector }) => selects(selector, labels));
  }
}

/** For selectors without a fixed label. */
const ANY = '';

function labelOf({ matchLabels = {} }: Selector): string {
  const [first] = Object.entries(matchLabels);
  return first === undefined ? ANY : first.join('=');
}
