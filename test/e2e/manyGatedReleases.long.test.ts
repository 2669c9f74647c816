import { expect, test } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';
import { createNamespace, useAuditedCluster } from '../controlplane/fixture.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { writesOfConvoy } from '../support/auditOrder.ts';
import { firstAvailable } from '../support/gateOrder.ts';
import { PodFixer } from '../support/podFixer.ts';
import { createRelease } from '../support/releases.ts';
import { SEED, sized } from '../support/size.ts';
import {
  manifestsOf,
  nameInWave,
  type TroubledRelease,
  troubledReleases,
} from '../support/troubledReleases.ts';
import { useController } from '../support/useController.ts';

const SHAPE = sized({ short: { releases: 12, waves: 6 }, long: { releases: 50, waves: 10 } });
const NAMESPACES = 5;
const LIMIT_MS = 2 * WAIT_LIMIT_MS;

const cluster = useAuditedCluster();
const controller = useController(cluster);

test('Many gated Releases whose pods fail and are fixed become healthy, each wave after the one before it', async () => {
  const { api } = cluster;
  const namespaces = await Promise.all(
    Array.from({ length: NAMESPACES }, () => createNamespace(api, 'many')),
  );
  const releases = await troubledReleases(SEED, { namespaces, ...SHAPE });
  const fixer = new PodFixer(api, releases);
  const stop = new AbortController();
  const fixing = fixer.run(stop.signal);
  console.info(`CONVOY_TEST_SEED=${SEED}: ${fixer.waiting.length} Deployments are to fail`);

  const startedAt = performance.now();
  await Promise.all(releases.map((release) => create(api, release)));
  await Promise.race([fixing, inTime(fixer.done, () => `not fixed: ${fixer.waiting.join(', ')}`)]);
  await allHealthy(api, releases);
  console.info(`all are healthy after ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
  stop.abort();
  await fixing;

  await expectOrder(releases);
  expect(controller.process.log.filter(({ level }) => level === 'error')).toEqual([]);
});

async function create(api: ApiAccess, release: TroubledRelease): Promise<void> {
  const { namespace, name } = release;
  const spec = { source: { inline: manifestsOf(release) }, healthAssessment: {} };
  await createRelease(api, { namespace, name, spec });
}

/** @throws Error with the remaining work if the time limit is exceeded */
async function inTime(work: Promise<unknown>, left: () => string): Promise<void> {
  const limit = AbortSignal.timeout(LIMIT_MS);
  const passed = Promise.withResolvers<never>();
  limit.addEventListener('abort', () => passed.reject(new Error(`after ${LIMIT_MS} ms: ${left()}`)));
  await Promise.race([work, passed.promise]);
}

/** Waits until all Releases are applied and healthy at the same time. */
async function allHealthy(api: ApiAccess, releases: readonly TroubledRelease[]): Promise<void> {
  const left = new Map(releases.map(({ namespace, name }) => [`${namespace}/${name}`, 'no status']));
  // Releases of an earlier test may still exist.
  const own = new Set(left.keys());
  const see = (object: ApiObject): boolean => {
    const { metadata, status } = object as unknown as Release;
    const id = `${metadata.namespace ?? ''}/${metadata.name}`;
    const [ready, healthy] = (['Ready', 'Healthy'] as const).map((type) =>
      conditionOf(status?.conditions, type),
    );
    if (ready?.status === 'True' && healthy?.reason === 'AllHealthy') left.delete(id);
    else if (own.has(id)) left.set(id, ready?.message ?? '');
    return left.size === 0;
  };
  const path = `/apis/${API_VERSION}/releases`;
  await inTime(api.waitFor(path, see, { timeoutMs: 2 * LIMIT_MS }), () => JSON.stringify([...left], null, 1));
}

/** Expects from the audit log that no wave was written before the Deployment of the previous one was available. */
async function expectOrder(releases: readonly TroubledRelease[]): Promise<void> {
  const events = await cluster.audit.events();
  const available = firstAvailable(events);
  const begun = new Map<string, number>();
  for (const { at, resource, namespace, name } of writesOfConvoy(events)) {
    const id = `${namespace}/${name}`;
    if (['deployments', 'configmaps'].includes(resource) && !begun.has(id)) begun.set(id, at);
  }
  const gaps = releases.flatMap((release) =>
    Array.from({ length: SHAPE.waves - 1 }, (_, wave) => {
      const [before, after] = [wave, wave + 1].map((of) => `${release.namespace}/${nameInWave(release, of)}`);
      const gap = (begun.get(after ?? '') ?? NaN) - (available.get(before ?? '') ?? NaN);
      const isSteady = release.waves.slice(0, wave + 1).every(({ fail }) => fail !== 'crash-later');
      return { wave: after, gap, isSteady };
    }),
  );
  expect(gaps).toHaveLength(SHAPE.releases * (SHAPE.waves - 1));
  expect(gaps.filter(({ gap }) => !(gap > 0))).toEqual([]);
  // A wave that becomes unhealthy again blocks the next one, although it was available before.
  const steady = gaps.filter(({ isSteady }) => isSteady);
  const sorted = steady.map(({ gap }) => gap).sort((a, b) => a - b);
  const at = (part: number): string => (sorted[Math.ceil(part * sorted.length) - 1] ?? NaN).toFixed(3);
  console.info(`from available to the next wave: median ${at(0.5)} s, 95% ${at(0.95)} s, most ${at(1)} s`);
}
