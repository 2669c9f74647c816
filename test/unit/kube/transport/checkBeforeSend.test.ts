import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { CertificateAuthority } from '../../../controlplane/certificates.ts';
import type { ServerThreadData, ServerThreadUrls } from './serverThread.ts';
import { transportTo } from './transportFixture.ts';

/** The test fails after this time. If the request was sent, it ends at once. */
const LIMIT_MS = 30_000;

test.each([
  ['directly', false],
  ['through a proxy', true],
])(
  'A write that passed its check is sent even if the process is then frozen, not when it resumes (%s)',
  async (_, isProxied) => {
    const arrived = new Int32Array(new SharedArrayBuffer(4));
    const { server, proxy, caPem } = await startServer(arrived);
    const transport = transportTo(
      server,
      { caPem, ...(isProxied ? { proxyUrl: proxy } : {}) },
      { connections: 1 },
    );
    const outcomes: string[] = [];
    const freeze = (): void => void outcomes.push(Atomics.wait(arrived, 0, outcomes.length, LIMIT_MS));
    for (const path of ['/on-a-new-connection', '/on-the-same-connection']) {
      await transport.request({
        method: 'PATCH',
        path,
        body: {},
        checkBeforeSend: () => process.nextTick(freeze),
      });
    }
    expect(outcomes).not.toContain('timed-out');
    expect(outcomes).toHaveLength(2);
  },
);

async function startServer(arrived: Int32Array): Promise<ServerThreadUrls & { caPem: string }> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-ca-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const authority = await CertificateAuthority.create(folder);
  const workerData: ServerThreadData = {
    ...(await authority.issueServer(['localhost'], ['127.0.0.1'])),
    arrived,
  };
  const thread = new Worker(new URL('serverThread.ts', import.meta.url), { workerData });
  onTestFinished(async () => {
    await thread.terminate();
  });
  const [urls] = (await once(thread, 'message')) as [ServerThreadUrls];
  return { ...urls, caPem: authority.pem };
}
