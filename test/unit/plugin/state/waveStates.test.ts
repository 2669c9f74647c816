import { describe, expect, it } from 'vitest';
import type { InventoryEntry } from '../../../../api/inventory.ts';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import { currentRender, waveStates } from '../../../../client/state/waveStates.ts';
import { applied, before, condition, digest, entry, health, NOW, release } from '../release.ts';
import { stateText, waveLine } from '../../../../plugin/waves/page.ts';

const ATTEMPT = { renderRef: digest('a'), at: before(200) };

function assessed(status: ReleaseStatus): Release {
  return release(
    { lastAttempted: ATTEMPT, ...status },
    { spec: { source: { inline: 'x' }, healthAssessment: {} } },
  );
}

function states(of: Release, entries: readonly InventoryEntry[]): string[] {
  return waveStates(of, entries, NOW).map((wave) => `${wave.number} ${stateText(wave, NOW)}`);
}

const healthy = health('Healthy');
const slow = health('Progressing');
const unlimited = { strategy: 'waitForHealthy' } as const;
const limited = (timeout: string) => ({ strategy: 'waitForHealthyWithTimeout', timeout }) as const;

describe('waveStates', () => {
  it('shows all waves of a healthy Release as done, although its inventory is not written yet', () => {
    const conditions = [condition('Ready', 'True', 'Applied'), condition('Healthy', 'True', 'AllHealthy')];
    const entries = [entry({ health: slow }), entry({ wave: 1, ...unlimited })];
    expect(states(assessed({ conditions, waves: [applied(0), applied(1)] }), entries)).toEqual([
      '0 done',
      '1 done',
    ]);
  });

  it.each<[string, InventoryEntry[], number[], string[]]>([
    [
      'waves that are all healthy',
      [entry({ health: healthy }), entry({ wave: 1, health: healthy })],
      [0, 1],
      ['0 done', '1 done'],
    ],
    [
      'an unhealthy wave without a gate behind it',
      [entry({ health: slow }), entry({ wave: 1, health: healthy })],
      [0, 1],
      ['0 applied, not all healthy', '1 done'],
    ],
    [
      'a closed gate without a time limit',
      [entry({ health: slow }), entry({ wave: 3, ...unlimited })],
      [0],
      ['0 applied, not all healthy', '3 waiting for wave 0'],
    ],
    [
      'a closed gate with a time limit',
      [entry({ health: slow }), entry({ wave: 1, ...limited('2m0s') }), entry({ wave: 7 })],
      [0],
      ['0 applied, not all healthy', '1 waiting for wave 0: 20s left', '7 pending, after wave 1'],
    ],
    [
      'the longest time limit of a wave',
      [
        entry({ health: slow }),
        entry({ name: 'a', wave: 1, ...limited('1m') }),
        entry({ name: 'b', wave: 1, ...limited('5m') }),
      ],
      [0],
      ['0 applied, not all healthy', '1 waiting for wave 0: 3m20s left'],
    ],
    [
      'a time limit that has passed',
      [entry({ health: slow }), entry({ wave: 1, ...limited('40s') })],
      [0],
      ['0 applied, not all healthy', '1 failed 60s ago: wave 0 is not healthy'],
    ],
    [
      'health that was assessed for another render',
      [entry({ health: { ...healthy, renderRef: digest('b') } }), entry({ wave: 1, ...unlimited })],
      [0],
      ['0 applied, not all healthy', '1 waiting for wave 0'],
    ],
    [
      'a wave that becomes unhealthy after its gate was open',
      [
        entry({ health: health('Degraded', { seconds: 30 }) }),
        entry({ wave: 1, ...limited('60s'), health: healthy }),
      ],
      [0, 1],
      ['0 applied, not all healthy', '1 waiting for wave 0: 30s left'],
    ],
    [
      'a purged object as healthy',
      [entry({ purged: true }), entry({ wave: 1, ...unlimited })],
      [0],
      ['0 done', '1 next'],
    ],
    [
      'a gate that depends only on the previous wave',
      [
        entry({ health: slow }),
        entry({ wave: 1, health: healthy }),
        entry({ wave: 2, ...unlimited, health: healthy }),
      ],
      [0, 1, 2],
      ['0 applied, not all healthy', '1 done', '2 done'],
    ],
    [
      'only the objects of the current render',
      [entry({ health: healthy }), entry({ wave: 9, renderRef: digest('b') })],
      [0],
      ['0 done'],
    ],
    [
      'waves that are not applied yet',
      [entry(), entry({ wave: 1 })],
      [],
      ['0 next', '1 pending, after wave 0'],
    ],
  ])('shows %s', (_, entries, waves, expected) => {
    expect(states(assessed({ waves: waves.map((number) => applied(number)) }), entries)).toEqual(expected);
  });

  it('shows health, but no gates, with healthAssessment.wait: false', () => {
    const gated = release({ lastAttempted: ATTEMPT, waves: [applied(0), applied(1)] });
    const of = { ...gated, spec: { ...gated.spec, healthAssessment: { wait: false } } };
    const waves = waveStates(of, [entry(), entry({ wave: 1, ...unlimited })], NOW);
    expect(waves.map(({ progress, gate, healthy: number }) => [progress.phase, gate, number])).toEqual([
      ['applied', undefined, 0],
      ['applied', undefined, 0],
    ]);
  });

  it('shows the reason that stopped a wave with an open gate', () => {
    const of = assessed({
      conditions: [condition('Ready', 'False', 'ApplyFailed')],
      waves: [applied(0)],
    });
    const entries = [entry({ health: healthy }), entry({ wave: 1, ...unlimited })];
    expect(states(of, entries)).toEqual(['0 done', '1 stopped: ApplyFailed']);
  });

  it('uses the status if there is no inventory', () => {
    const of = assessed({
      waves: [
        { ...applied(0, { resources: 4 }), healthy: true },
        { ...applied(5), healthy: false },
      ],
    });
    expect(waveStates(of, [], NOW)).toMatchObject([
      { number: 0, objects: 4, applied: 4, healthy: 4, after: undefined, progress: { phase: 'done' } },
      { number: 5, objects: 1, healthy: undefined, after: 0, progress: { phase: 'applied' } },
    ]);
  });

  it('is not done by the status alone before it is applied and judged', () => {
    const begun = { number: 5, resources: 3, applied: 0, startedAt: before(1) };
    const attempt = {
      kind: 'Sync' as const,
      renderRef: digest('a'),
      startedAt: before(1),
      dryRunPassed: true,
      waves: [begun],
    };
    const waves = waveStates(assessed({ waves: [applied(0)], attempt }), [], NOW);
    expect(waves.map(waveLine)).toEqual(['1 applied', '0 applied, being applied']);
  });

  it('is empty without status', () => {
    expect(waveStates(release(undefined), [entry()], NOW)).toEqual([]);
  });
});

it('the current render is the last healthy one after a rollback', () => {
  const status: ReleaseStatus = {
    lastAttempted: ATTEMPT,
    lastHealthy: { renderRef: digest('c'), revision: 'r', at: before(900) },
  };
  expect(currentRender(release(status))).toBe(digest('a'));
  const rolledBack = { ...status, conditions: [condition('Applied', 'True', 'RolledBack')] };
  expect(currentRender(release(rolledBack))).toBe(digest('c'));
});
