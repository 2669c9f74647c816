import type { KubeObject } from '../../../api/object.ts';
import type { KubeClient } from '../../../kube/client.ts';
import type { ApiResource } from '../../../kube/resource.ts';
import type { ChangeHandler } from '../../../kube/watch/store.ts';
import { isTrue } from '../../controlplane/conditions.ts';
import type { Agenda } from './agenda.ts';

export interface Node extends KubeObject {
  status?: { addresses?: { type: string; address: string }[]; allocatable?: object; capacity?: object };
}

export const NODES: ApiResource = {
  group: '',
  version: 'v1',
  kind: 'Node',
  plural: 'nodes',
  namespaced: false,
  verbs: [],
};

const LEASES: ApiResource = {
  group: 'coordination.k8s.io',
  version: 'v1',
  kind: 'Lease',
  plural: 'leases',
  namespaced: true,
  verbs: [],
};

const LEASE_SECONDS = 40;
const RENEW_MS = 10_000;
const ROOM = { cpu: '1k', memory: '1Ti', pods: '1M', 'ephemeral-storage': '4Ti' };

const CONDITIONS = [
  ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'],
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
  ['NetworkUnavailable', 'False', 'RouteCreated', 'RouteController created a route'],
] as const;

/** Makes each node Ready, and renews its lease, without which it would become NotReady again. */
export function simulateNodes(client: KubeClient, agenda: Agenda): ChangeHandler<Node> {
  const renewals = new Map<string, NodeJS.Timeout>();
  const see = (node: Node): void => {
    const { name, resourceVersion } = node.metadata;
    agenda.cancel(name);
    if (isTrue(node, 'Ready')) return;
    const patch = { metadata: { resourceVersion }, status: readyStatus(node) };
    agenda.plan(name, 0, () =>
      client.patch(NODES, { name }, { type: 'strategic', patch }, { subresource: 'status' }),
    );
  };
  return {
    onAdd: (node) => {
      const { name } = node.metadata;
      const renew = (): void => agenda.plan(`${name}/lease`, 0, () => renewLease(client, node));
      renewals.set(name, setInterval(renew, RENEW_MS));
      renew();
      see(node);
    },
    onUpdate: see,
    onDelete: ({ metadata: { name } }) => {
      clearInterval(renewals.get(name));
      renewals.delete(name);
      for (const key of [name, `${name}/lease`]) agenda.cancel(key);
    },
  };
}

function readyStatus({ metadata, status }: Node): object {
  const now = new Date().toISOString();
  const times = { lastHeartbeatTime: now, lastTransitionTime: metadata.creationTimestamp ?? now };
  return {
    phase: 'Running',
    conditions: CONDITIONS.map(([type, status, reason, message]) => ({
      type,
      status,
      reason,
      message,
      ...times,
    })),
    allocatable: status?.allocatable ?? ROOM,
    capacity: status?.capacity ?? ROOM,
    nodeInfo: { architecture: 'amd64', operatingSystem: 'linux', kubeletVersion: 'simulated' },
  };
}

async function renewLease(client: KubeClient, { metadata: { name, uid = '' } }: Node): Promise<void> {
  const lease = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: {
      name,
      namespace: 'kube-node-lease',
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }],
    },
    spec: {
      holderIdentity: name,
      leaseDurationSeconds: LEASE_SECONDS,
      // The API server accepts only microseconds here.
      renewTime: new Date().toISOString().replace('Z', '000Z'),
    },
  };
  await client.apply(LEASES, lease, { fieldManager: 'simulator', force: true });
}
