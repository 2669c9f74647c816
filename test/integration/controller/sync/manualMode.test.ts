import { describe, expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { RefusingPolicy } from '../../../support/admissionPolicy.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, resultOfSync, rolloutIs, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const MANUAL: Omit<ReleaseSpec, 'source'> = { syncPolicy: { mode: 'Manual', prune: { orphaned: true } } };
const GATED = { wave: 1, strategy: 'waitForHealthy' } as const;

const waves = (fate: Fate): string =>
  sourceOf(deploymentIn({ wave: 0 }, 'store', fate), configMapIn(GATED, 'front'));

const isDrifted = (release: Release): boolean => readyMessage(release).startsWith('Drifted: ');
async function edit(color: string, manager = 'somebody'): Promise<void> {
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps/web?fieldManager=${manager}`;
  await releases.cluster.api.must('PATCH', path, { data: { color } });
}

async function colorOf(): Promise<string | undefined> {
  return ((await releases.find('configmaps/web'))?.['data'] as { color?: string } | undefined)?.color;
}

async function metric(): Promise<string | undefined> {
  const text = await (await fetch(`${await releases.controller.url}/metrics`)).text();
  return /^convoy_drifted_objects (\d+)$/m.exec(text)?.[1];
}

async function createApplied(spec: Partial<ReleaseSpec> = {}): Promise<void> {
  await releases.create({ source: { inline: configMapYaml('web', { color: 'green' }) }, ...MANUAL, ...spec });
  await releases.ready('WaitingForSync');
  expect(resultOfSync(await releases.requestSyncAndWait('first'), 'first')).toBe('Applied');
}

async function drifted(): Promise<Release> {
  await edit('red');
  return await releases.until(isDrifted);
}

describe('In manual mode, a render', () => {
  test('is applied when a sync is requested', async () => {
    await releases.create({ source: { inline: configMapYaml('web') }, ...MANUAL });
    const waiting = await releases.ready('WaitingForSync');
    expect(condition(waiting, 'Applied')).toMatchObject({ status: 'False', reason: 'WaitingForSync' });
    expect(readyMessage(waiting)).toContain(`kubectl convoy release sync app -n ${releases.namespace}`);
    expect(await releases.find('configmaps/web')).toBeUndefined();
    await releases.requestSyncAndWait('go');
    await releases.ready('Applied');
    expect(await releases.find('configmaps/web')).toBeDefined();
  });

  test('that is new changes and prunes nothing, and gets its dry run when a sync is requested', async () => {
    await createApplied();
    await releases.inline(configMapYaml('other'));
    await releases.ready('WaitingForSync');
    expect(await releases.find('configmaps/other')).toBeUndefined();
    await releases.inline(configMapYaml('other', { color: 'x' }).replace('\ndata:', '\ndada:'));
    await releases.ready('WaitingForSync');
    const refused = await releases.requestSyncAndWait('bad');
    expect(resultOfSync(refused, 'bad')).toMatch(/^DryRunFailed: /);
    const still = await releases.ready('DryRunFailed');
    expect(readyMessage(still)).toContain('nothing was applied');
    await releases.inline(configMapYaml('other'));
    await releases.ready('WaitingForSync');
    expect(await releases.find('configmaps/web')).toBeDefined();
    await releases.requestSyncAndWait('good');
    await releases.ready('Applied');
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });

  test('gets its dry run also if the sync of the render before it has failed', LONG_ONLY, async () => {
    await createApplied({ healthAssessment: {} });
    await edit('red');
    const { api } = releases.cluster;
    const path = `/api/v1/namespaces/${releases.namespace}/configmaps/web`;
    const policy = await RefusingPolicy.start(
      api,
      releases.namespace,
      { resource: 'configmaps', operation: 'UPDATE', allows: 'false' },
      () => api.request('PATCH', `${path}?dryRun=All`, { data: { color: 'blue' } }),
    );
    const failed = await releases.requestSyncAndWait('fix');
    expect(resultOfSync(failed, 'fix')).toContain('ApplyFailed');
    await policy.end();
    await releases.inline(configMapYaml('other', { color: 'x' }).replace('\ndata:', '\ndada:'));
    await releases.ready('WaitingForSync');
    expect(resultOfSync(await releases.requestSyncAndWait('bad'), 'bad')).toMatch(/^DryRunFailed: /);
  });

  test('that was requested continues through its waves, also after a restart of the controller', async () => {
    await releases.create({
      source: { inline: waves({ fail: 'unready' }) },
      healthAssessment: {},
      ...MANUAL,
    });
    await releases.ready('WaitingForSync');
    await releases.requestSync('go');
    await releases.ready('WaitingForWaveHealth');
    await releases.restartController();
    await releases.healPod();
    const done = await releases.ready('Applied');
    expect(resultOfSync(done, 'go')).toBe('Applied');
    expect(done.status?.attempt?.request).toBeUndefined();
  });

  test('starts a rollout while it waits, with a deadline that counts from its first apply', async () => {
    await createApplied({
      healthAssessment: { deadline: '2s' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
    });
    await releases.until(rolloutIs('Succeeded'));
    await releases.inline(waves({ delay: '100ms' }));
    const open = await releases.until(rolloutIs('Progressing'));
    expect(condition(open, 'RolloutSucceeded')).toMatchObject({ status: 'Unknown' });
    // Meanwhile, another Release starts and fails at the same deadline.
    const policy = { healthAssessment: { deadline: '3s' }, failurePolicy: { rollback: 'Never' } } as const;
    await releases.create({ source: { inline: waves({ fail: 'crash' }) }, ...policy }, { name: 'later' });
    await releases.until(rolloutIs('Failed'), 'later');
    expect((await releases.get()).status?.rollout).toEqual(open.status?.rollout);
    await releases.deleteAndWait('later');
    await releases.patch({ spec: { healthAssessment: { deadline: '10m' } } });
    await releases.requestSyncAndWait('go');
    const done = await releases.until(rolloutIs('Succeeded'));
    expect(Date.parse(done.status?.rollout?.startedAt ?? '')).toBeGreaterThan(
      Date.parse(open.status?.rollout?.startedAt ?? '') + 2_000,
    );
  });

  test(
    'that fails is rolled back without a request, also after a restart of the controller',
    LONG_ONLY,
    async () => {
      await createApplied({
        healthAssessment: { deadline: '4s' },
        failurePolicy: { rollback: 'OnReleaseFailure' },
      });
      await releases.until(rolloutIs('Succeeded'));
      await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'store', { fail: 'crash' })));
      await releases.ready('WaitingForSync');
      await releases.requestSyncAndWait('go');
      await releases.restartController();
      const back = await releases.until(rolloutIs('RolledBack'));
      expect(condition(back, 'Applied')).toMatchObject({ status: 'True', reason: 'RolledBack' });
      expect(await colorOf()).toBe('green');
      expect(await releases.find('deployments/store', '/apis/apps/v1')).toBeUndefined();
    },
  );
});

describe('In manual mode, drift', () => {
  test('is reported, and corrected when a sync is requested', async () => {
    await createApplied();
    const reported = await drifted();
    expect(condition(reported, 'Applied')).toMatchObject({ status: 'True', reason: 'Applied' });
    expect(readyMessage(reported)).toMatch(
      /^Drifted: ConfigMap web in \S+ \(changed by somebody\) – a sync request corrects this\n1 object in 1 wave applied$/,
    );
    expect(condition(reported, 'Ready')?.message).toMatch(/^Objects have drifted/);
    await releases.event('Warning', 'Drifted', 'ConfigMap web in');
    await expect.poll(metric).toBe('1');
    expect(await colorOf()).toBe('red');
    await releases.requestSyncAndWait('fix');
    const fixed = await releases.until((release) => !isDrifted(release));
    expect(condition(fixed, 'Ready')?.message).not.toContain('drifted');
    expect(readyMessage(fixed)).toBe('1 object in 1 wave applied');
    expect(await colorOf()).toBe('green');
    await expect.poll(metric).toBe('0');
  });

  test('is no longer reported when a user reverts it', async () => {
    await createApplied();
    await drifted();
    await edit('green', 'another');
    await releases.until((release) => !isDrifted(release));
  });

  test('is reported for a deleted object', async () => {
    await createApplied();
    const path = `/api/v1/namespaces/${releases.namespace}/configmaps`;
    await releases.cluster.api.must('DELETE', `${path}/web`);
    expect(readyMessage(await releases.until(isDrifted))).toContain('(it does not exist)');
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });

  test('is reported by a controller that was just started, which applies nothing', LONG_ONLY, async () => {
    await createApplied();
    const before = await releases.find('configmaps/web');
    await releases.controller.stop();
    await releases.startController();
    await expect.poll(metric).toBe('0');
    expect(await releases.find('configmaps/web')).toEqual(before);
    await releases.controller.stop();
    await edit('red');
    await releases.startController();
    await releases.until(isDrifted);
    expect(await colorOf()).toBe('red');
    await edit('green');
    await releases.until((release) => !isDrifted(release));
  });

  test('is reported while a new render waits', async () => {
    await createApplied();
    await releases.inline(configMapYaml('web', { color: 'blue' }));
    await releases.ready('WaitingForSync');
    const reported = await drifted();
    expect(condition(reported, 'Applied')).toMatchObject({ status: 'False', reason: 'WaitingForSync' });
    await releases.requestSyncAndWait('go');
    await releases.ready('Applied');
    expect(await colorOf()).toBe('blue');
  });
});

describe('A Release in manual mode', () => {
  test('applies the waiting render and corrects drift after a change to Automatic, and stops after a change to Manual', async () => {
    await createApplied();
    await drifted();
    await releases.patch({ spec: { syncPolicy: { mode: 'Automatic' } } });
    await releases.until((release) => !isDrifted(release));
    expect(await colorOf()).toBe('green');
    await releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } });
    await releases.until(({ metadata, status }) => status?.observedGeneration === metadata.generation);
    await drifted();
    expect(await colorOf()).toBe('red');
  });

  test('can be deleted without a request', async () => {
    await createApplied();
    await releases.inline(configMapYaml('other'));
    await releases.ready('WaitingForSync');
    await releases.deleteAndWait();
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });
});
