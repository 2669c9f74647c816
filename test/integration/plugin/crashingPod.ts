import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import type { ApiAccess } from '../../controlplane/apiAccess.ts';
import type { Cluster } from '../../controlplane/cluster.ts';
import { applied, condition, digest, entry, health } from '../../unit/plugin/release.ts';
import { createHandmade } from './handmade.ts';
import type { Content } from '../../../api/release.ts';

export const NODE = 'with-logs';

/**
 * Simulates the log endpoint of a kubelet.
 * @returns its port and the received requests
 */
export async function startLogServer(
  cluster: Pick<Cluster, 'authority'>,
  text: string,
): Promise<{ port: number; asked: URL[] }> {
  const authority = await cluster.authority();
  const asked: URL[] = [];
  const server = createServer(await authority.issueServer([], ['127.0.0.1']), (request, response) => {
    asked.push(new URL(request.url ?? '', 'https://kubelet'));
    response.setHeader('content-type', 'text/plain');
    response.end(text);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { port: (server.address() as AddressInfo).port, asked };
}

export async function createNodeWithLogs(api: ApiAccess, port: number): Promise<void> {
  await api.must('POST', '/api/v1/nodes', {
    metadata: { name: NODE },
    spec: { unschedulable: true },
    status: {
      // kwok initializes only nodes that are not ready, with addresses and a port of its own.
      conditions: [{ type: 'Ready', status: 'True' }],
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
      daemonEndpoints: { kubeletEndpoint: { Port: port } },
    },
  });
  onTestFinished(() => api.must('DELETE', `/api/v1/nodes/${NODE}`).then(() => undefined));
}

/** Creates a node with the simulated kubelet, a crashing pod on it, and a Release that has applied the pod. */
export async function createCrashingPod(
  api: ApiAccess,
  {
    namespace,
    port,
    content = {},
    envFrom = [],
  }: { namespace: string; port: number; content?: Content; envFrom?: object[] },
): Promise<void> {
  await createNodeWithLogs(api, port);
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  await api.must('POST', pods, {
    metadata: { name: 'web', annotations: { 'convoy.kumodo.io/test-fail': 'crash' } },
    spec: { nodeName: NODE, containers: [{ name: 'main', image: 'x', envFrom }] },
  });
  await api.waitForNamed(pods, 'web', ({ status }) => JSON.stringify(status).includes('CrashLoopBackOff'));
  await createHandmade(api, {
    ...{ namespace, name: 'shop', spec: { healthAssessment: {}, content } },
    status: {
      conditions: [condition('Ready', 'False', 'Degraded', 'Pod web is Degraded')],
      lastAttempted: { renderRef: digest('a'), at: new Date().toISOString() },
      waves: [{ ...applied(0), healthy: false }],
      inventory: { entries: 1, shards: 1 },
    },
    entries: [entry({ kind: 'Pod', name: 'web', namespace, health: health('Degraded') })],
  });
}
