import { describe, expect, test } from 'vitest';
import { clusterWaveMessage } from '../../../../engine/waves/clusterWave.ts';
import { waveStatus } from './clusterWaveSupport.ts';

const START = Date.parse('2026-05-01T10:00:00.400Z');
const APPLIED = { wave: 2, strategy: 'waitForApplied' } as const;
const TIMED = { wave: 2, strategy: 'waitForHealthyWithTimeout', limitMs: 300_000 } as const;
const DATABASE = waveStatus('database', { why: 'Progressing' });
const CACHE = waveStatus('cache', { wave: 1, why: 'no status' });

describe('The message about a waiting Release', () => {
  test('lists the Releases that it waits for, with their wave and reason', () => {
    const verdict = { gate: 'hold', failing: [DATABASE, CACHE], since: START } as const;
    expect(clusterWaveMessage(verdict, APPLIED)).toBe(
      'cluster wave 2 waits for Releases of lower waves to be applied: ' +
        'database (wave 0, Progressing), cache (wave 1, no status); without limit',
    );
  });

  test('contains the start and the end of the timeout', () => {
    const verdict = { gate: 'hold', failing: [DATABASE], since: START, until: START + 300_000 } as const;
    expect(clusterWaveMessage(verdict, TIMED)).toBe(
      'cluster wave 2 waits for Releases of lower waves to be healthy: database (wave 0, Progressing); ' +
        'since 2026-05-01T10:00:00Z, until 2026-05-01T10:05:00Z (5m0s)',
    );
  });

  test('says after a timeout that the Release is not applied', () => {
    const verdict = { gate: 'failed', failing: [DATABASE], since: START, until: START + 300_000 } as const;
    expect(clusterWaveMessage(verdict, TIMED)).toBe(
      'Releases of lower waves were not healthy within 5m0s, so cluster wave 2 is not applied: ' +
        'database (wave 0, Progressing); since 2026-05-01T10:00:00Z, over at 2026-05-01T10:05:00Z',
    );
  });

  test.each([
    [5, 'r4 (wave 0, no status); without limit'],
    [6, 'r4 (wave 0, no status), and 1 more; without limit'],
    [300, 'r4 (wave 0, no status), and 295 more; without limit'],
  ])('lists at most five of %d Releases', (number, end) => {
    const failing = Array.from({ length: number }, (_, i) => waveStatus(`r${i}`, { why: 'no status' }));
    const message = clusterWaveMessage({ gate: 'hold', failing, since: START }, APPLIED);
    expect(message.endsWith(end)).toBe(true);
    expect(message.match(/r\d/g)).toHaveLength(5);
  });
});
