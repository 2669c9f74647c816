import pMap from 'p-map';
import { FLEET_ATTEMPT, SYNC } from '../../api/annotations.ts';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { type ControllerShard, holdsCluster } from '../../engine/shards/shard.ts';
import type { KubeClient } from '../../kube/client.ts';
import { listWatchOf } from '../../kube/watch/listWatch.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import type { ApiAccess } from '../controlplane/apiAccess.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import type { FleetSpec } from '../../api/fleet/fleet.ts';
import { groupOf, type KubeObject } from '../../api/object.ts';
import { textAt, valueAt } from '../../engine/objects/pointer.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { INSTANCES, installInstances, instanceStatus } from '../support/instances.ts';

export const APP = 'kura';
const AT_ONCE = 16;

/** Creates namespaces whose Releases belong to another shard than this one. */
export async function namespacesOutside(
  shard: ControllerShard,
  api: ApiAccess,
  count: number,
): Promise<string[]> {
  const found: string[] = [];
  while (found.length < count) {
    const namespace = await createNamespace(api, 'fleet');
    if (!holdsCluster(shard, `${namespace}/`)) found.push(namespace);
  }
  return found;
}

/** A kind of members, and what their controller says about them. */
export interface BenchKind {
  resource: ApiResource;
  members: Omit<FleetSpec['members'], 'selector'>;
  specOf: (version: string) => object;
  statusOf: (member: KubeObject) => object;
  install?: (api: ApiAccess) => Promise<void>;
}

export const RELEASE_MEMBERS: BenchKind = {
  resource: RESOURCES.Release,
  members: { apiVersion: API_VERSION, kind: 'Release' },
  specOf: (version) => ({
    source: { inline: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "${version}"}\n' },
    content: { variables: { version } },
    healthAssessment: { report: { podSelector: {}, port: 80 } },
  }),
  statusOf: (member) => statusOf(member.metadata, (member as Release).spec),
};

export const INSTANCE_MEMBERS: BenchKind = {
  resource: {
    ...RESOURCES.Release,
    group: groupOf(INSTANCES.apiVersion),
    version: 'v1',
    kind: 'Instance',
    plural: 'instances',
  },
  members: INSTANCES,
  specOf: (version) => ({ version }),
  statusOf: (member) => instanceStatus(textAt(member, INSTANCES.versionPath), member.metadata.generation),
  install: installInstances,
};

/** Creates objects that are members of a Fleet, all with this version. */
export async function createMembers(
  client: KubeClient,
  {
    kind = RELEASE_MEMBERS,
    namespaces,
    members,
    version,
  }: { kind?: BenchKind; namespaces: readonly string[]; members: number; version: string },
): Promise<void> {
  await pMap(
    Array.from({ length: members }, (_, index) => index),
    (index) =>
      client.create(kind.resource, {
        apiVersion: kind.members.apiVersion,
        kind: kind.members.kind,
        metadata: {
          name: `m-${index}`,
          namespace: namespaces[index % namespaces.length] ?? '',
          labels: { app: APP, 'convoy.kumodo.io/account': index === 0 ? 'own' : `a-${index}` },
          annotations: { 'convoy.kumodo.io/usage': String(index) },
        },
        spec: kind.specOf(version),
      }),
    { concurrency: AT_ONCE },
  );
}

/** Stands for the controllers of the other shards, or for an operator: reports each change of a member as applied and healthy. */
export class MemberController {
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;

  constructor(
    client: KubeClient,
    { resource, statusOf: statusFor }: BenchKind,
    onError: (error: unknown) => void,
  ) {
    const members = new Reflector(listWatchOf(client, resource), { onFault: ({ error }) => onError(error) });
    const options = { fieldManager: 'bench', subresource: 'status' } as const;
    const changed = (member: KubeObject): void => {
      if (valueAt(member, '/status/observedGeneration') === member.metadata.generation) return;
      client
        .patch(resource, member.metadata, { type: 'merge', patch: { status: statusFor(member) } }, options)
        .catch(onError);
    };
    members.addHandler({ onAdd: changed, onUpdate: changed });
    this.#running = members.run(this.#stop.signal);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }
}

function statusOf(
  { generation = 1, annotations = {} }: Release['metadata'],
  { content, suspend = false }: Release['spec'],
): ReleaseStatus {
  const version = content?.variables?.['version'] ?? '';
  const at = new Date().toISOString();
  const condition = {
    status: 'True',
    message: '',
    lastTransitionTime: at,
    observedGeneration: generation,
  } as const;
  const ready = suspend
    ? ({ status: 'False', reason: 'Suspended', message: 'Nothing is applied until it is resumed.' } as const)
    : ({ status: 'True', reason: 'Applied', message: 'Its object is healthy.' } as const);
  const id = annotations[SYNC] === undefined ? undefined : annotations[FLEET_ATTEMPT]?.split('@')[0];
  return {
    observedGeneration: generation,
    conditions: [
      { ...condition, type: 'Applied', reason: 'Applied' },
      { ...condition, type: 'Healthy', reason: 'AllHealthy' },
      { ...condition, type: 'Ready', ...ready },
    ],
    ...(id !== undefined && { sync: { recent: [{ id, force: false, at, result: 'Applied' }] } }),
    report: {
      ...{ ready: true, serving: true, version, bootstrapInFlight: 0, outboxDepth: 12 },
      ...{ fdWaitTimeouts: 0, peerConnectionFailures: 0, memoryPressure: 'none' },
      ...{ sampledAt: at, stale: false, pods: 1, reporting: 1 },
    },
  };
}
