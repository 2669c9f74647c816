import { expect, test } from 'vitest';
import { KubeClient } from '../../../../kube/client.ts';
import { Election } from '../../../../kube/lease/election.ts';
import { LeaseClient } from '../../../../kube/lease/leaseClient.ts';
import { HttpServer, sendJson } from '../httpServer.ts';
import { transportTo } from '../transport/transportFixture.ts';

test('a released Lease that is deleted between the read and the write is created again', async () => {
  const metadata = { namespace: 'ops', name: 'convoy' };
  const server = await HttpServer.start(({ method }, response) => {
    const holderIdentity = method === 'GET' ? '' : 'me';
    if (server.received.length === 2) sendJson(response, 404, { kind: 'Status', reason: 'NotFound' });
    else sendJson(response, 200, { metadata, spec: { holderIdentity } });
  });
  const over = new AbortController();
  const faults: unknown[] = [];
  const election = new Election({
    lease: new LeaseClient(new KubeClient(transportTo(server.url)), metadata),
    identity: 'me',
    times: { leaseDurationMs: 20_000, renewDeadlineMs: 15_000, retryPeriodMs: 3_000 },
    now: () => new Date(),
    onFault: (error) => over.abort(faults.push(error)),
    onHolder: () => undefined,
  });
  await election.run(() => {
    over.abort();
    return Promise.resolve();
  }, over.signal);
  expect(faults).toEqual([]);
  expect(server.received.map(({ method }) => method)).toEqual(['GET', 'PATCH', 'POST', 'PATCH']);
});
