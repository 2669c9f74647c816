// The part of `bench-steady` with workloads: the requests of their install, and those while only their statuses change, as in a real cluster.
import { setTimeout as elapse } from 'node:timers/promises';
import { createNamespace } from '../controlplane/fixture.ts';
import type { ControllerProcess } from '../support/controllerProcess.ts';
import { createRelease, waitForReady } from '../support/releases.ts';
import type { BenchCluster } from './benchCluster.ts';
import { say } from './installation.ts';
import { requestsBetween, untilIdle } from './manyReleases.ts';

const WORKLOADS = 10;
const PAUSE_MS = 200;

export interface ChangingStatuses {
  /** Of one Deployment until it is ready, if its type is watched already. */
  installRequests: number;
  updates: number;
  requests: number;
}

/** It has no pods, since the cluster has no node. */
function deployment(name: string): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'shop' }] } };
  const spec = { replicas: 0, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec };
}

function autoscaler(name: string): object {
  const spec = { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name }, maxReplicas: 3 };
  return { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name }, spec };
}

export async function withChangingStatuses(
  { cluster }: BenchCluster,
  controller: ControllerProcess,
  seconds: number,
): Promise<ChangingStatuses> {
  const { api } = cluster;
  const namespace = await createNamespace(api, 'changing');
  const install = async (name: string, objects: readonly object[]): Promise<void> => {
    const inline = objects.map((one) => `---\n${JSON.stringify(one)}\n`).join('');
    const spec = { source: { inline }, interval: '24h', healthAssessment: { stableFor: '0s' } };
    await createRelease(api, { namespace, name, spec });
    await waitForReady(api, { namespace, name }, 'Applied');
  };
  const requestsOf = async (work: () => Promise<void>): Promise<number> => {
    await untilIdle(controller);
    const from = Date.now() / 1000;
    await work();
    await untilIdle(controller);
    const requests = requestsBetween(await cluster.audit.events(), from, Infinity);
    say(
      `requests: ${requests
        .slice(0, 20)
        .map(({ verb, objectRef }) => `${verb} ${objectRef?.resource ?? ''}`)
        .join(', ')}`,
    );
    return requests.length;
  };
  const names = Array.from({ length: WORKLOADS }, (_, index) => `web-${index}`);
  for (const name of names) await install(name, [deployment(name), autoscaler(name)]);
  const installRequests = await requestsOf(() => install('one', [deployment('one')]));

  let updates = 0;
  const update = async (name: string): Promise<void> => {
    const place = `namespaces/${namespace}`;
    const current = { averageUtilization: (updates += 2) };
    await api.must('PATCH', `/apis/autoscaling/v2/${place}/horizontalpodautoscalers/${name}/status`, {
      status: {
        desiredReplicas: 0,
        currentMetrics: [{ type: 'Resource', resource: { name: 'cpu', current } }],
      },
    });
    await api.must('PATCH', `/apis/apps/v1/${place}/deployments/${name}/status`, {
      status: { terminatingReplicas: 0, collisionCount: updates },
    });
  };
  const requests = await requestsOf(async () => {
    const end = Date.now() + seconds * 1000;
    while (Date.now() < end) {
      for (const name of names) await update(name);
      await elapse(PAUSE_MS);
    }
  });
  return { installRequests, updates, requests };
}
