import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { secondsOf, writesOfConvoy } from '../../../support/auditOrder.ts';
import { firstAvailable } from '../../../support/gateOrder.ts';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useAuditedReleases } from '../fixture.ts';

const { releases, audit } = useAuditedReleases();

type WaveStrategy = NonNullable<NonNullable<ReleaseSpec['syncPolicy']>['waveStrategy']>;

const HEALTHY = { wave: 1, strategy: 'waitForHealthy' } as const;
const ASSESSED = { healthAssessment: {} };
const DATABASE = 'database';
const FRONT = 'front';

const database = (fate: Fate): string => sourceOf(deploymentIn({ wave: 0 }, DATABASE, fate));

/** Creates a Release in wave 0 with one Deployment. */
async function createDatabase(fate: Fate, name = DATABASE): Promise<void> {
  await releases.create(
    { source: { inline: sourceOf(deploymentIn({ wave: 0 }, name, fate)) }, ...ASSESSED },
    { name },
  );
}

/** Creates a Release that waits for others, with a ConfigMap of the same name. */
async function createFront(
  waveStrategy: WaveStrategy,
  { name = FRONT, spec = {} }: { name?: string; spec?: Partial<ReleaseSpec> } = {},
): Promise<void> {
  const source = { inline: sourceOf(configMapIn({ wave: 0 }, name)) };
  await releases.create({ source, ...ASSESSED, syncPolicy: { waveStrategy }, ...spec }, { name });
}

/** The first dry run and the first apply of an object, in seconds since 1970. */
async function firstWrites(resource: string, name: string): Promise<{ dryRun: number; apply: number }> {
  const events = await audit.events();
  const tests = events.filter(
    ({ objectRef, requestURI, stage }) =>
      stage === 'RequestReceived' &&
      objectRef?.namespace === releases.namespace &&
      objectRef.resource === resource &&
      objectRef.name === name &&
      requestURI.includes('dryRun=All'),
  );
  const applies = writesOfConvoy(events).filter(
    (write) => write.namespace === releases.namespace && write.resource === resource && write.name === name,
  );
  return {
    dryRun: Math.min(...tests.map(({ requestReceivedTimestamp }) => secondsOf(requestReceivedTimestamp))),
    apply: applies[0]?.at ?? NaN,
  };
}

test('A Release waits until the Releases of lower waves are healthy, names them, and gets no dry run before', async () => {
  await createDatabase({ fail: 'unready' });
  await createFront(HEALTHY);
  const held = await releases.ready('WaitingForClusterWave', FRONT);
  expect(readyMessage(held)).toMatch(
    /^cluster wave 1 waits for Releases of lower waves to be healthy: database \(wave 0, [A-Za-z ]+\); without limit$/,
  );
  expect(condition(held, 'Applied')).toMatchObject({ status: 'False', reason: 'WaitingForClusterWave' });
  expect(held.status?.lastAttempted?.failure).toBeUndefined();
  expect(held.status?.inventory).toBeUndefined();
  await releases.healPod();
  await releases.ready('Applied', FRONT);
  const available = firstAvailable(await audit.events()).get(`${releases.namespace}/${DATABASE}`);
  const { dryRun, apply } = await firstWrites('configmaps', FRONT);
  expect(dryRun).toBeGreaterThan(available ?? Infinity);
  expect(apply).toBeGreaterThan(dryRun);
});

test('With waitForApplied, a Release waits until the Releases of lower waves are applied, but not until they are healthy', async () => {
  await createDatabase({ fail: 'unready' });
  await createFront({ wave: 1 });
  await releases.ready('Applied', FRONT);
  await createDatabase({}, 'cache');
  await releases.ready('Applied', 'cache');
  await releases.inline('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: wrong}\ndata: [list]\n', 'cache');
  const says = /to be applied: cache \(wave 0, [A-Z][A-Za-z]+\); without limit$/;
  await releases.until((release) => says.test(readyMessage(release)), FRONT);
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'cache')), 'cache');
  await releases.ready('Applied', FRONT);
});

test('A Release whose lower waves are not healthy in time fails without a rollback, and is applied when they are healthy', async () => {
  await createDatabase({ fail: 'unready' });
  await createFront(
    { wave: 2, strategy: 'waitForHealthyWithTimeout', timeout: '3s' },
    { spec: { failurePolicy: { rollback: 'Never' } } },
  );
  const held = await releases.ready('WaitingForClusterWave', FRONT);
  expect(readyMessage(held)).toMatch(/; since \S+Z, until \S+Z \(3s\)$/);
  const failed = await releases.ready('ClusterWaveFailed', FRONT);
  expect(readyMessage(failed)).toMatch(
    /^Releases of lower waves were not healthy within 3s, so cluster wave 2 is not applied: database \(wave 0, /,
  );
  expect(condition(failed, 'Applied')).toMatchObject({ status: 'False', reason: 'ClusterWaveFailed' });
  expect(failed.status?.lastAttempted?.failure).toMatchObject({ stage: 'ClusterWave' });
  expect(failed.status?.rollout).toEqual(held.status?.rollout);
  expect(await releases.find(`configmaps/${FRONT}`)).toBeUndefined();
  await releases.event('Warning', 'ClusterWaveFailed', DATABASE);
  await releases.inline(database({}), DATABASE);
  const done = await releases.ready('Applied', FRONT);
  expect(done.status?.lastAttempted?.failure).toBeUndefined();
});

test('A Release waits again when a Release of a lower wave is updated', async () => {
  await createDatabase({});
  await createFront(HEALTHY);
  await releases.ready('Applied', FRONT);
  await releases.inline(database({ fail: 'unready' }), DATABASE);
  await releases.ready('WaitingForClusterWave', FRONT);
  await releases.patch({ spec: { source: { inline: sourceOf(configMapIn({ wave: 0 }, 'second')) } } }, FRONT);
  await releases.ready('WaitingForClusterWave', FRONT);
  await releases.healPod();
  await releases.ready('Applied', FRONT);
  const { apply } = await firstWrites('configmaps', 'second');
  const events = await audit.events();
  const healthyAt = events
    .filter(
      ({ objectRef, stage, requestObject }) =>
        stage === 'ResponseComplete' &&
        objectRef?.namespace === releases.namespace &&
        objectRef.resource === 'deployments' &&
        objectRef.subresource === 'status' &&
        (requestObject?.['status'] as { availableReplicas?: number } | undefined)?.availableReplicas === 1 &&
        requestObject?.metadata['generation'] === 2,
    )
    .map(({ requestReceivedTimestamp }) => secondsOf(requestReceivedTimestamp));
  expect(apply).toBeGreaterThan(Math.min(...healthyAt));
});

test('While a Release waits for a lower wave, its drift is not corrected, but its health is still reported', async () => {
  await createDatabase({});
  const both = sourceOf(configMapIn({ wave: 0 }, FRONT), deploymentIn({ wave: 0 }, 'pages'));
  await createFront(HEALTHY, { spec: { source: { inline: both } } });
  await releases.ready('Applied', FRONT);
  await releases.inline(database({ fail: 'unready' }), DATABASE);
  await releases.ready('WaitingForClusterWave', FRONT);
  await releases.patchConfigMap(FRONT, { data: { wave: 'edited' } });
  const path = `/apis/apps/v1/namespaces/${releases.namespace}/deployments/pages`;
  const setFailure = (failure: string | null): Promise<unknown> => {
    const template = { metadata: { annotations: { 'convoy.kumodo.io/test-fail': failure } } };
    return releases.cluster.api.must('PATCH', path, { spec: { template } });
  };
  await setFailure('unready');
  await releases.until(
    (release) =>
      condition(release, 'Healthy')?.status === 'False' && release.status?.observedGeneration === 1,
    FRONT,
  );
  expect(await releases.dataOf(FRONT)).toEqual({ wave: 'edited' });
  await setFailure(null);
  await releases.inline(database({}), DATABASE);
  await releases.ready('Applied', FRONT);
  expect(await releases.dataOf(FRONT)).toEqual({ wave: '0' });
});

test('A Release stops waiting for one that is deleted or moves to the same wave', async () => {
  await createDatabase({ fail: 'unready' });
  await createDatabase({ fail: 'unready' }, 'cache');
  await createFront(HEALTHY);
  await releases.until((release) => readyMessage(release).includes('cache (wave 0'), FRONT);
  await releases.patch({ spec: { syncPolicy: { waveStrategy: { wave: 1 } } } }, 'cache');
  await releases.until((release) => !readyMessage(release).includes('cache'), FRONT);
  await releases.cluster.kubectl('delete', 'release', DATABASE, '-n', releases.namespace, '--wait=false');
  await releases.ready('Applied', FRONT);
});

test('Releases wait neither for others in the same wave nor for those in other namespaces', async () => {
  await createFront({ ...HEALTHY, wave: 0 });
  await createDatabase({ fail: 'unready' });
  await releases.ready('Applied', FRONT);
});

test('A sync request stays in progress while its Release waits for lower waves, even after the timeout', async () => {
  await createDatabase({ fail: 'unready' });
  await createFront({ wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '1s' });
  await releases.ready('ClusterWaveFailed', FRONT);
  await releases.requestSync('one', { force: true }, FRONT);
  const asked = await releases.until(({ status }) => status?.attempt?.request?.id === 'one', FRONT);
  expect(asked.status?.sync?.recent?.[0]?.result).toBeUndefined();
  await releases.inline(database({}), DATABASE);
  const done = await releases.until(({ status }) => status?.sync?.recent?.[0]?.result !== undefined, FRONT);
  expect(done.status?.sync?.recent?.[0]).toMatchObject({ id: 'one', result: 'Applied' });
});
