import { expect, test } from 'vitest';
import { useOwnCluster } from '../../../controlplane/fixture.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { releasesOn } from '../fixture.ts';

// A cluster of its own, so that no other Release changes the metrics.
const releases = releasesOn(useOwnCluster(), ['--concurrency=4']);

/** The value of a series, which may follow the status of a Release a moment later, such as `convoy_objects{health="Healthy"}`. */
async function valueOf(series: string): Promise<number> {
  const lines = (await releases.controller.metrics()).split('\n');
  const line = lines.find((text) => text.startsWith(`${series} `));
  return Number(line?.slice(series.length) ?? '0');
}

const shop = (fate: Fate, timeout?: string): string =>
  sourceOf(
    deploymentIn({ wave: 1 }, 'store', fate),
    configMapIn(
      timeout === undefined
        ? { wave: 2, strategy: 'waitForHealthy' }
        : { wave: 2, strategy: 'waitForHealthyWithTimeout', timeout },
      'front',
    ),
  );

test('The metrics show that a wave waits, for how long it did, and the health of its objects', async () => {
  await releases.create({ source: { inline: shop({ fail: 'unready' }) }, healthAssessment: {} });
  await releases.ready('WaitingForWaveHealth');
  await expect.poll(() => valueOf('convoy_held_waves')).toBe(1);
  await expect.poll(() => valueOf('convoy_objects{health="Progressing"}')).toBe(1);
  expect(await valueOf('convoy_wave_hold_duration_seconds_count')).toBe(0);
  await expect.poll(() => valueOf('convoy_waves_total{outcome="Applied"}')).toBe(1);

  await releases.healPod();
  await releases.ready('Applied');
  await expect.poll(() => valueOf('convoy_held_waves')).toBe(0);
  await expect.poll(() => valueOf('convoy_waves_total{outcome="Applied"}')).toBe(2);
  await expect.poll(() => valueOf('convoy_objects{health="Healthy"}')).toBe(2);
  await expect.poll(() => valueOf('convoy_wave_hold_duration_seconds_count')).toBe(1);
  expect(await valueOf('convoy_wave_hold_duration_seconds_sum')).toBeGreaterThan(0);
});

test('A wave that fails is counted once', async () => {
  const source = { inline: shop({ fail: 'unready' }, '1s') };
  await releases.create({ source, healthAssessment: {} });
  await releases.ready('WaveFailed');
  await expect.poll(() => valueOf('convoy_waves_total{outcome="Failed"}')).toBe(1);
  const reconciles = await valueOf('convoy_reconciles_total{result="done"}');
  await releases.patch({ metadata: { annotations: { note: 'again' } } });
  await expect.poll(() => valueOf('convoy_reconciles_total{result="done"}')).toBeGreaterThan(reconciles);
  expect(await valueOf('convoy_waves_total{outcome="Failed"}')).toBe(1);
});

test('The metrics count corrected drift, renders, stored renders and requests to the API server', async () => {
  const series = [
    'convoy_drift_corrected_total',
    'convoy_render_duration_seconds_count',
    'convoy_render_store_duration_seconds_count{operation="put"}',
    'convoy_api_request_duration_seconds_count{verb="PATCH"}',
    'convoy_api_requests_total{verb="PATCH",code="201"}',
  ];
  const before = await Promise.all(series.map(valueOf));
  await releases.create({ source: { inline: sourceOf(configMapIn({ wave: 0 }, 'front')) } });
  await releases.ready('Applied');
  await releases.patchConfigMap('front', { data: { wave: 'edited' } });
  await releases.event('Normal', 'DriftCorrected', 'front');
  const after = await Promise.all(series.map(valueOf));
  for (const [index, name] of series.entries())
    expect(after[index], name).toBeGreaterThan(before[index] ?? Infinity);
});
