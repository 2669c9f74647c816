// A reconcile stores what it does before it starts, so that the next one can continue it (docs/reference/api.md, "Release status").
import { describe, expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, rolloutIs, useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';

const releases = useReleases();

const HOLD = 'example.com/hold';
const PRUNE = { prune: { orphaned: true } };

const maps = (): string => `/api/v1/namespaces/${releases.namespace}/configmaps`;
const accounts = (): string => `/api/v1/namespaces/${releases.namespace}/serviceaccounts`;

/** `only-N` is only in version N: a finalizer on it blocks its prune and keeps the reconcile open. */
function version(number: number, fate: Fate = {}): string {
  const only = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: `only-${number}` } };
  return sourceOf(deploymentIn({ wave: 0 }, 'store', fate), only);
}

async function hold(name: string): Promise<void> {
  await releases.cluster.api.must('PATCH', `${accounts()}/${name}`, { metadata: { finalizers: [HOLD] } });
}

async function removeFinalizer(name: string): Promise<void> {
  await releases.cluster.api.must('PATCH', `${accounts()}/${name}`, { metadata: { finalizers: null } });
}

async function isPruned(name: string): Promise<void> {
  await releases.cluster.api.waitForNamed(
    accounts(),
    name,
    ({ metadata }) => metadata['deletionTimestamp'] !== undefined,
  );
}

/** Each of them interrupts a reconcile before its last write. */
const INTERRUPTIONS = [
  ['After a label is set on the Release', () => releases.patch({ metadata: { labels: { touched: 'yes' } } })],
  ['After the controller is killed', () => releases.restartController()],
] as const;

async function deployment(): Promise<ApiObject> {
  const found = await releases.find('deployments/store', '/apis/apps/v1');
  if (found === undefined) throw new Error('there is no Deployment store');
  return found;
}

const ASSESSED: Omit<ReleaseSpec, 'source'> = {
  healthAssessment: { deadline: '5s' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
  syncPolicy: PRUNE,
};

describe.each(INTERRUPTIONS)('%s', (_, interrupt) => {
  test('during a rollback, the failed render is not applied again', async () => {
    await releases.create({ ...ASSESSED, source: { inline: version(1) } });
    await releases.until(rolloutIs('Succeeded'));
    await releases.inline(version(2, { fail: 'crash' }));
    await releases.cluster.api.waitForNamed(accounts(), 'only-2', () => true);
    await hold('only-2');
    await isPruned('only-2');
    const [{ status }, { metadata }] = await Promise.all([releases.get(), deployment()]);
    expect(status?.attempt).toMatchObject({ kind: 'Rollback', renderRef: status?.lastHealthy?.renderRef });
    expect(status?.rollout?.state).toBe('Progressing');

    await interrupt();
    await removeFinalizer('only-2');
    const done = await releases.until(rolloutIs('RolledBack'));
    expect((await deployment()).metadata['generation']).toBe(metadata['generation']);
    expect(done.status?.attempt).toBeUndefined();
    expect(done.status?.rollout?.startedAt).toBe(status?.rollout?.startedAt);
    expect(done.status?.rollout?.message).toMatch(/did not become healthy within 5s; rolled back to/);
  });

  test('during the first apply after a hook, the render still has its full deadline', async () => {
    await releases.create({ ...ASSESSED, source: { inline: version(1) } });
    await releases.until(rolloutIs('Succeeded'));
    await hold('only-1');
    await releases.patch({
      spec: {
        source: { inline: version(2, { delay: '3s' }) },
        lifecycleHooks: { preSync: [hook('migrate', { delay: '6s' })] },
      },
    });
    await isPruned('only-1');
    await interrupt();
    await removeFinalizer('only-1');
    const done = await releases.until(
      (release) => rolloutIs('Succeeded')(release) || rolloutIs('RolledBack')(release),
    );
    expect(done.status?.rollout?.message).toBe('all objects became healthy');
  });

  test('during a sync in manual mode, the request still gets its result', async () => {
    await releases.create({
      source: { inline: version(1) },
      syncPolicy: { ...PRUNE, mode: 'Manual' },
    });
    await releases.ready('WaitingForSync');
    await releases.sync('one');
    await hold('only-1');
    await releases.inline(version(2));
    await releases.ready('WaitingForSync');
    await releases.requestSync('two');
    await isPruned('only-1');
    await interrupt();
    await removeFinalizer('only-1');
    const done = await releases.until(({ status }) => {
      const [request] = status?.sync?.recent ?? [];
      return request?.id === 'two' && request.result === 'Applied';
    });
    expect(done.status?.attempt).toBeUndefined();
    expect(done.status?.sync?.recent).toHaveLength(2);
  });
});

test('After the controller is killed during a large rollback, the failed render gets no new deadline', async () => {
  const many = (number: number, fate: Fate = {}): string =>
    sourceOf(
      deploymentIn({ wave: 0 }, 'store', fate),
      ...Array.from({ length: 200 }, (_, index) => ({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: `map-${index}` },
        data: { version: String(number) },
      })),
    );
  const isOf = (number: number) => (object: ApiObject) =>
    JSON.stringify(object['data']) === JSON.stringify({ version: String(number) });
  await releases.create({ ...ASSESSED, source: { inline: many(1) } });
  await releases.until(rolloutIs('Succeeded'));
  await releases.inline(many(2, { fail: 'crash' }));
  await releases.cluster.api.waitForNamed(maps(), 'map-199', isOf(2));
  const { status } = await releases.until(rolloutIs('Progressing'));
  // Some ConfigMaps are already rolled back.
  await releases.cluster.api.waitForNamed(maps(), 'map-9', isOf(1));
  await releases.restartController();
  const done = await releases.until(rolloutIs('RolledBack'));
  expect(done.status?.rollout?.startedAt).toBe(status?.rollout?.startedAt);
  expect(await releases.dataOf('map-199')).toEqual({ version: '1' });
});

test('Healthy does not stay True if a broken source interrupts the apply of a bad version', async () => {
  await releases.create({ healthAssessment: {}, syncPolicy: PRUNE, source: { inline: version(1) } });
  await releases.ready('Applied');
  await hold('only-1');
  await releases.inline(version(2, { fail: 'crash' }));
  await isPruned('only-1');

  await releases.inline('kind: [');

  const stuck = await releases.ready('RenderFailed');
  await removeFinalizer('only-1');
  expect(condition(stuck, 'Healthy')?.status).not.toBe('True');
  expect(stuck.status?.health?.healthy).toBeLessThan(2);
});
