// What a version that was never healthy leaves behind must not harm the next one.
import { expect, test } from 'vitest';
import { FIELD_MANAGER } from '../../../../api/group.ts';
import { timestamp } from '../../../../engine/status/conditions.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { useClient } from '../../kube/clientFixture.ts';
import { documents, rolloutIs, useReleases } from '../fixture.ts';
import { hookYaml } from '../hookObjects.ts';

const releases = useReleases();
const admin = useClient(releases.cluster);

function database(fate: Fate = {}): object {
  const { spec } = deploymentIn({ wave: 0 }, 'db', fate) as { spec: object };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec };
}

const gated = (fate?: Fate) =>
  sourceOf(database(fate), configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'front'));
const web = (fate?: Fate) => deploymentIn({ wave: 0 }, 'web', fate);
const ignored = (name: string) => ({
  ...claimOf(name),
  metadata: { name, annotations: { 'convoy.kumodo.io/health': 'ignore' } },
});
const BROKEN = { fail: 'image-pull' } as const;

async function untilBroken(): Promise<void> {
  await releases.ready('WaitingForWaveHealth');
  await expect.poll(async () => JSON.stringify(await releases.find('pods/db-0'))).toContain('image-pull');
}

test('A fix replaces the pod of a StatefulSet whose first version never ran', async () => {
  await releases.create({ source: { inline: gated(BROKEN) }, healthAssessment: {} });
  await untilBroken();
  await releases.inline(gated());
  await releases.ready('Applied');
  await releases.event('Normal', 'PodReplaced', 'db-0');
});

test.each([
  ['fix', { spec: { source: { inline: gated({ delay: '1ms' }) } } }, 'Applied'],
  ['pin', { spec: { pin: { history: 1 } } }, 'Pinned'],
])('A %s replaces the pod of a bad version, also before a gate', async (_, patch, reason) => {
  await releases.create({ source: { inline: gated() }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.inline(gated(BROKEN));
  await untilBroken();
  await releases.patch(patch);
  await releases.ready(reason);
  expect(JSON.stringify(await releases.find('pods/db-0'))).not.toContain('image-pull');
});

test('Going back by hand leaves a claim that a later version has only adopted', async () => {
  const claims = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
  const { metadata } = await releases.cluster.api.must('POST', claims, claimOf('by-hand'));
  const web = configMapIn({ wave: 0 }, 'web');
  await releases.create({ source: { inline: sourceOf(web) }, syncPolicy: { prune: { orphaned: true } } });
  await releases.ready('Applied');
  await expect.poll(() => timestamp(new Date())).not.toBe(metadata.creationTimestamp);
  await releases.inline(sourceOf(web, claimOf('by-hand')));
  await releases.ready('Applied');

  await releases.patch({ spec: { pin: { history: 1 } } });

  await releases.ready('Pinned');
  expect((await releases.findAt(`${claims}/by-hand`))?.metadata.uid).toBe(metadata.uid);
  await releases.event('Warning', 'LeftBehind', 'by-hand');
});

test('A revert leaves a claim that only a bad version has adopted, but not one that a healthy version has', async () => {
  const claims = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
  // One that was made by hand would stay in any case.
  const ofHelm = (name: string) => ({
    ...claimOf(name),
    metadata: { name, annotations: { 'meta.helm.sh/release-name': 'db' } },
  });
  await releases.cluster.api.must('POST', claims, ofHelm('of-good'));
  const { metadata } = await releases.cluster.api.must('POST', claims, ofHelm('of-bad'));
  const spec = { healthAssessment: {}, syncPolicy: { prune: { orphaned: true, grace: '0s' } } };
  await releases.create({ source: { inline: sourceOf(web()) }, ...spec });
  await releases.ready('Applied');
  await expect.poll(() => timestamp(new Date())).not.toBe(metadata.creationTimestamp);
  await releases.inline(sourceOf(web(), ignored('of-good')));
  await releases.ready('Applied');
  await releases.inline(sourceOf(web(BROKEN), ignored('of-good'), ignored('of-bad')));
  await expect.poll(async () => (await releases.findAt(`${claims}/of-bad`))?.metadata.labels).toBeDefined();

  await releases.inline(sourceOf(web()));

  await releases.ready('Applied');
  await releases.event('Warning', 'LeftBehind', 'of-bad');
  const left = (await releases.findAt(`${claims}/of-bad`))?.metadata;
  expect([left?.uid, left?.['deletionTimestamp']]).toEqual([metadata.uid, undefined]);
  await expect.poll(() => releases.findAt(`${claims}/of-good`)).toBeUndefined();
});

test('A fix leaves the unready pod of a StatefulSet that is older than the Release', async () => {
  const sets = `/apis/apps/v1/namespaces/${releases.namespace}/statefulsets`;
  const { metadata } = await releases.cluster.api.must('POST', sets, database(BROKEN));
  await expect.poll(() => timestamp(new Date())).not.toBe(metadata.creationTimestamp);
  await releases.create({ source: { inline: gated(BROKEN) }, healthAssessment: {} });
  await untilBroken();
  const before = await releases.find('pods/db-0');

  await releases.inline(gated({ fail: 'unready' }));
  await releases.ready('WaitingForWaveHealth');
  const generation = (await releases.findAt(`${sets}/db`))?.metadata['generation'];
  const observed = async () => (await releases.findAt(`${sets}/db`))?.['status'];
  await expect.poll(observed).toMatchObject({ observedGeneration: generation });
  // Another generation, so that a whole reconcile has seen that status.
  await releases.patch({ spec: { interval: '11m' } });
  await releases.ready('WaitingForWaveHealth');

  const after = (await releases.find('pods/db-0'))?.metadata;
  expect([after?.uid, after?.['deletionTimestamp']]).toEqual([before?.metadata.uid, undefined]);
});

test.each(['hook fails', 'pods crash'])(
  'A revert leaves an adopted claim if the version looked healthy, but then its %s',
  LONG_ONLY,
  async (failure) => {
    const claims = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
    const { metadata } = await releases.cluster.api.must('POST', claims, claimOf('data'));
    const isHook = failure === 'hook fails';
    await releases.create({
      source: { inline: sourceOf(web()) },
      healthAssessment: { deadline: '10m' },
      failurePolicy: { rollback: isHook ? 'Never' : 'OnReleaseFailure', postSync: 'FailRollout' },
      syncPolicy: { prune: { orphaned: true } },
    });
    await releases.ready('Applied');
    await expect.poll(() => timestamp(new Date())).not.toBe(metadata.creationTimestamp);
    if (isHook) {
      await releases.inline(
        documents(sourceOf(web(), ignored('data')), hookYaml('check', 'postSync', { fail: 'exit' })),
      );
      await releases.until(rolloutIs('Failed'));
    } else {
      await releases.inline(sourceOf(web({ fail: 'crash-later' }), ignored('data')));
      await expect
        .poll(async () => JSON.stringify(await releases.find('pods')))
        .toMatch(/"restartCount":[2-9]/);
    }

    await releases.inline(sourceOf(web()));

    await releases.ready('Applied');
    await releases.until(({ status }) => status?.inventory?.entries === 1);
    expect((await releases.findAt(`${claims}/data`))?.metadata.uid).toBe(metadata.uid);
  },
);

test(
  'A revert leaves an adopted claim although the answer to its apply never arrived',
  LONG_ONLY,
  async () => {
    const { namespace, cluster } = releases;
    const claims = `/api/v1/namespaces/${namespace}/persistentvolumeclaims`;
    const { metadata } = await cluster.api.must('POST', claims, claimOf('data'));
    const spec = { healthAssessment: {}, syncPolicy: { prune: { orphaned: true } } };
    await releases.create({ source: { inline: sourceOf(web()) }, ...spec });
    await releases.ready('Applied');
    await expect.poll(() => timestamp(new Date())).not.toBe(metadata.creationTimestamp);
    const later = configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'data') as { metadata: object };
    await releases.inline(sourceOf(web(BROKEN), { ...claimOf('data'), metadata: later.metadata }));
    await releases.ready('WaitingForWaveHealth');
    // The gate holds the claim back, so the test can apply it as an interrupted reconcile would have.
    const labels = (await releases.find('deployments/web', '/apis/apps/v1'))?.metadata['labels'] as Record<
      string,
      string
    >;
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data', namespace, labels },
    };
    await admin().client.apply(await admin().resource('', claim.kind), claim, {
      fieldManager: FIELD_MANAGER,
    });

    await releases.inline(sourceOf(web()));

    await releases.until(({ status }) => status?.inventory?.entries === 1);
    expect((await releases.findAt(`${claims}/data`))?.metadata.uid).toBe(metadata.uid);
  },
);
