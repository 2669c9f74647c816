import { expect, test } from 'vitest';
import { SYNC } from '../../../../api/annotations.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, NAME, resultOfSync, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const GATE = { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '3s' } as const;

test('A sync request is handled once, and its result is reported under its id', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const synced = await releases.requestSyncAndWait('one');
  expect(synced.status?.sync?.recent).toEqual([
    { id: 'one', force: false, at: expect.stringMatching(/Z$/) as string, result: 'Applied' },
  ]);
  expect(synced.status?.attempt?.request).toBeUndefined();
  await releases.patch({ metadata: { annotations: { touched: 'again' } } });
  await releases.requestSyncAndWait('two');
  const { status } = await releases.get();
  expect(status?.sync?.recent?.map(({ id }) => id)).toEqual(['two', 'one']);
});

test('A sync request that fails before the render reports why', async () => {
  await releases.create({ source: { configMap: { name: 'absent' } } });
  await releases.ready('SourceFailed');
  const failed = await releases.requestSyncAndWait('one');
  expect(resultOfSync(failed, 'one')).toMatch(/^SourceFailed: .*absent/);
});

test('A sync request for a suspended Release reports that it is suspended', async () => {
  await releases.create({ source: { inline: configMapYaml('web') }, suspend: true });
  await releases.ready('Suspended');
  expect(resultOfSync(await releases.requestSyncAndWait('one'), 'one')).toBe(
    'Suspended: suspended by spec.suspend',
  );
});

test('A sync request stays in progress while a wave waits, and is superseded by a later one', async () => {
  const source = sourceOf(
    deploymentIn({ wave: 0 }, 'store', { fail: 'unready' }),
    configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'front'),
  );
  await releases.create({ source: { inline: source }, healthAssessment: {} });
  await releases.ready('WaitingForWaveHealth');
  await releases.requestSync('one');
  const held = await releases.until(({ status }) => status?.attempt?.request?.id === 'one');
  expect(held.status?.attempt?.renderRef).toBe(held.status?.lastAttempted?.renderRef);
  expect(resultOfSync(held, 'one')).toBeUndefined();
  await releases.requestSync('two', { supersedes: ['zero'] });
  const later = await releases.until(({ status }) => status?.attempt?.request?.id === 'two');
  expect(resultOfSync(later, 'one')).toBe('Superseded by two');
  expect(later.status?.sync?.recent?.[0]).toMatchObject({ id: 'two', supersedes: ['zero'] });
  await releases.inline(configMapYaml('web'));
  const replaced = await releases.ready('Applied');
  expect(resultOfSync(replaced, 'two')).toMatch(/^Superseded by sha256:/);
});

test('A forced sync restarts the timeouts of the waves', LONG_ONLY, async () => {
  const source = sourceOf(
    deploymentIn({ wave: 0 }, 'store', { fail: 'unready' }),
    configMapIn(GATE, 'front'),
  );
  await releases.create({ source: { inline: source }, healthAssessment: {} });
  const failed = await releases.ready('WaveFailed');
  await releases.requestSync('again', { force: true });
  const started = await releases.until(
    (release) =>
      release.status?.attempt?.request?.id === 'again' &&
      condition(release, 'Ready')?.reason === 'WaitingForWaveHealth',
  );
  const [before, after] = [failed, started].map(({ status }) => status?.waves?.[0]?.startedAt ?? '');
  expect(Date.parse(after ?? '')).toBeGreaterThan(Date.parse(before ?? '') + 2_999);
  const ended = await releases.until((release) => resultOfSync(release, 'again') !== undefined);
  expect(resultOfSync(ended, 'again')).toMatch(/^WaveFailed: wave 0 did not become healthy within 3s/);
});

test('An invalid sync request is ignored, and an event reports the error', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  await releases.patch({ metadata: { annotations: { [SYNC]: '{"id": 7}' } } });
  await releases.event('Warning', 'SyncRequestInvalid', 'id is not a string');
  expect((await releases.get(NAME)).status?.sync).toBeUndefined();
});
