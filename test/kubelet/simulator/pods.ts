import { KubeClient } from '../../../kube/client.ts';
import { PODS, resourcePath } from '../../../kube/resource.ts';
import type { Transport } from '../../../kube/transport/transport.ts';
import { Addresses } from './addresses.ts';
import type { Agenda } from './agenda.ts';
import type { Node } from './nodes.ts';
import { type Pod, testAnnotation } from './pod.ts';
import { nextStage } from './stages.ts';
import type { Status } from './statuses.ts';

interface Surroundings {
  transport: Transport;
  agenda: Agenda;
  nodeOf: (name: string) => Node | undefined;
  /** Namespace whose pods get their status from a Kubelet. */
  podsOf: string | undefined;
}

/** Takes the pods on existing nodes through their stages, and completes their deletion. */
export class SimulatedPods {
  readonly #around: Surroundings;
  readonly #client: KubeClient;
  readonly #addresses = new Addresses();

  constructor(around: Surroundings) {
    this.#around = around;
    this.#client = new KubeClient(around.transport);
  }

  /** Plans the next step of a pod. As in kwok, each change of the pod starts its delay again. */
  see(pod: Pod): void {
    const { agenda, nodeOf, podsOf } = this.#around;
    const { uid = '', namespace, deletionTimestamp } = pod.metadata;
    this.#addresses.reserve(pod);
    agenda.cancel(uid);
    const node = nodeOf(pod.spec.nodeName ?? '');
    if (node === undefined) return;
    if (deletionTimestamp !== undefined) {
      // Without a grace period, the pod only waits for its finalizers.
      if (pod.metadata.deletionGracePeriodSeconds !== 0) agenda.plan(uid, 0, () => this.#delete(pod));
      return;
    }
    const stage = namespace === podsOf ? undefined : nextStage(pod);
    if (stage !== undefined) agenda.plan(uid, stage.delayMs, () => this.#report(pod, node, stage.status));
  }

  forget(pod: Pod): void {
    this.#around.agenda.cancel(pod.metadata.uid ?? '');
    this.#addresses.release(pod);
  }

  async #report(pod: Pod, node: Node, statusOf: Status): Promise<void> {
    const { namespace = '', name, resourceVersion } = pod.metadata;
    const now = new Date().toISOString();
    const status = statusOf(pod, { now, addresses: () => this.#addressesOf(pod, node) });
    const patch = { metadata: { resourceVersion }, status };
    await this.#client.patch(
      PODS,
      { namespace, name },
      { type: 'strategic', patch },
      { subresource: 'status' },
    );
  }

  #addressesOf(pod: Pod, node: Node): object {
    const hostIP = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    const podIP =
      pod.status.podIP ??
      testAnnotation(pod, 'pod-ip') ??
      (pod.spec.hostNetwork === true ? hostIP : this.#addresses.next());
    return {
      ...(hostIP === undefined ? {} : { hostIP, hostIPs: [{ ip: hostIP }] }),
      ...(podIP === undefined ? {} : { podIP, podIPs: [{ ip: podIP }] }),
    };
  }

  /** Uses the transport, because the client cannot end a grace period. */
  async #delete({ metadata: { namespace, name, uid } }: Pod): Promise<void> {
    await this.#around.transport.request({
      method: 'DELETE',
      path: resourcePath(PODS, namespace, name),
      body: { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0, preconditions: { uid } },
    });
  }
}
