import type { IncomingMessage } from 'node:http';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { useAuditedCluster } from '../../../controlplane/fixture.ts';
import { writesOfConvoy } from '../../../support/auditOrder.ts';
import { StormyProxy } from '../../../support/stormyProxy.ts';
import { configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { releasesOn } from '../fixture.ts';

const cluster = useAuditedCluster();
let through: Awaited<ReturnType<typeof StormyProxy.start>>;
beforeAll(async () => (through = await StormyProxy.start(cluster.kubeconfigPath)));
const releases = releasesOn(cluster, ['--kubeconfig', () => through.kubeconfig]);
beforeEach(async () => {
  through.proxy.rejected.length = 0;
  await releases.startController();
});
afterAll(() => through.proxy.close());

const NAMES = Array.from({ length: 40 }, (_, index) => `web-${index}`);
const SOURCE = { inline: sourceOf(...NAMES.map((name, index) => configMapIn({ wave: index % 2 }, name))) };

/** Whether the request applies an object of the Release, and is no dry run. */
function isApply({ method, url = '' }: Pick<IncomingMessage, 'method' | 'url'>): boolean {
  return method === 'PATCH' && url.includes('/configmaps/web-') && !url.includes('dryRun=All');
}

/** Names of the objects in the order in which the API server got them, without dry runs. */
async function applied(): Promise<string[]> {
  return writesOfConvoy(await cluster.audit.events())
    .filter(({ resource, namespace }) => resource === 'configmaps' && namespace === releases.namespace)
    .map(({ name }) => name);
}

test('If the API server rejects most requests before anything is applied, everything is applied once afterwards', async () => {
  const { proxy } = through;
  proxy.storm();
  await releases.create({ source: SOURCE });
  await expect.poll(() => proxy.rejected.length).toBeGreaterThan(NAMES.length);
  expect(await releases.controller.metrics()).toMatch(/^convoy_api_requests_total\{.*code="429"\} [1-9]/m);
  proxy.calm();
  await releases.ready('Applied');
  expect((await applied()).sort()).toEqual([...NAMES].sort());
});

test('If the API server rejects most applies of a Release, each object is still applied, and none twice', async () => {
  const { proxy } = through;
  proxy.stormsFrom = isApply;
  await releases.create({ source: SOURCE });
  await expect.poll(() => proxy.rejected.filter(isApply).length).toBeGreaterThan(10);
  proxy.calm();
  const { status } = await releases.ready('Applied');
  expect(status?.inventory?.entries).toBe(NAMES.length);
  expect((await applied()).sort()).toEqual([...NAMES].sort());
});

test('A controller that is stopped while most applies are rejected ends normally, and the next one applies the rest', async () => {
  const { proxy } = through;
  proxy.stormsFrom = isApply;
  await releases.create({ source: SOURCE });
  await expect.poll(() => proxy.rejected.filter(isApply).length).toBeGreaterThan(10);
  expect(await releases.controller.stop()).toBe(0);
  proxy.calm();
  await releases.startController();
  const { status } = await releases.ready('Applied');
  expect(status?.inventory?.entries).toBe(NAMES.length);
  expect([...new Set(await applied())].sort()).toEqual([...NAMES].sort());
});
