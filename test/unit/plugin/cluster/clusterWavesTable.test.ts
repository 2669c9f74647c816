import { expect, test } from 'vitest';
import { plain } from '../../../../plugin/cli/paint.ts';
import { clusterWavesData, clusterWavesTable } from '../../../../plugin/cluster/wavesPage.ts';
import { rankReleases } from '../../../../client/lines/clusterWaves.ts';
import { conditionOf, releaseOf } from '../../engine/waves/clusterWaveSupport.ts';

const NOW = new Date('2026-05-01T10:01:00Z');
const RANKED = rankReleases(
  [
    releaseOf('front', {
      waveStrategy: { wave: 2, strategy: 'waitForHealthyWithTimeout', timeout: '5m' },
    }),
    releaseOf('database', {
      conditions: [
        conditionOf('Ready False Degraded'),
        conditionOf('Applied True Applied'),
        conditionOf('Healthy False Degraded'),
      ],
    }),
    releaseOf('cache', { waveStrategy: { wave: 1 } }),
  ],
  NOW,
);

test('cluster waves lists Releases by wave, each with the Releases that block it', () => {
  const lines = clusterWavesTable(RANKED, { now: NOW, paint: plain });
  expect(lines.map((line) => line.replace(/ {3,}/g, ' | ').trim())).toEqual([
    'WAVE | RELEASE | READY | REASON | NEEDS | WAITS FOR',
    expect.stringMatching(/^0 \| database \| .* \| applied \| -$/),
    expect.stringMatching(/^1 \| cache \| .* \| applied \| -$/),
    expect.stringMatching(/^2 \| front \| .* \| healthy within 5m \| database, cache: 4m left$/),
  ]);
});

test('cluster waves -o json contains exact times', () => {
  expect(RANKED.map(clusterWavesData)[2]).toMatchObject({
    name: 'front',
    wave: 2,
    failed: false,
    until: '2026-05-01T10:05:00.000Z',
    waitsFor: [
      { name: 'database', wave: 0, why: 'Degraded' },
      { name: 'cache', wave: 1, why: 'no status' },
    ],
  });
});
