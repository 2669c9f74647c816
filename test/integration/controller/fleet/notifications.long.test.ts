import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { useFleet } from './fixture.ts';

const fleet = useFleet();
let receiver: Server;
const connections = new Set<Socket>();

beforeAll(async () => {
  receiver = createServer((socket) => connections.add(socket));
  receiver.listen(0, '127.0.0.1');
  await once(receiver, 'listening');
});
afterAll(() => {
  for (const socket of connections) socket.destroy();
  receiver.close();
});

test('a Slack endpoint that hangs delays no tick', async () => {
  const { cluster, namespace, controller } = fleet.releases;
  const { port } = receiver.address() as AddressInfo;
  await cluster.api.must('POST', `/api/v1/namespaces/${namespace}/secrets`, {
    metadata: { name: 'slack' },
    stringData: { url: `https://127.0.0.1:${port}/services/T0/B0/secret` },
  });
  await fleet.edit({ notifications: [{ format: 'Slack', secretRef: { name: 'slack' } }], version: '1.1.0' });
  await fleet.rollout('1.1.0', 'Completed');
  expect(connections.size).toBeGreaterThan(0);
  const metrics = await controller.metrics();
  const slow = /^convoy_fleet_tick_duration_seconds_bucket\{le="1"\} (\d+)$/m.exec(metrics)?.[1];
  const all = /^convoy_fleet_tick_duration_seconds_count (\d+)$/m.exec(metrics)?.[1];
  expect(Number(all)).toBeGreaterThan(0);
  expect(slow).toBe(all);
  expect(metrics).toContain('convoy_fleet_notifications_failed_total 0');
});
