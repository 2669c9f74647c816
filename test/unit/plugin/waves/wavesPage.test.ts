import { describe, expect, it } from 'vitest';
import { plain } from '../../../../plugin/cli/paint.ts';
import type { InventoryView } from '../../../../client/session/inventory.ts';
import { wavesData, wavesPage, type WavesPageOptions } from '../../../../plugin/waves/page.ts';
import { condition, NOW, release, waiting } from '../release.ts';

const { release: held, entries } = waiting();

function page(inventory: InventoryView = entries, options: Partial<WavesPageOptions> = {}): string[] {
  return wavesPage([held], () => inventory, {
    ...{ now: NOW, width: 80, paint: plain, headers: true, wide: false },
    ...options,
  });
}

describe('waves status', () => {
  it('has a row for each wave with its gate and the remaining time', () => {
    expect(page()).toEqual([
      'Release podinfo in apps: not ready (WaitingForWaveHealth, for 2m10s)',
      'WAVE   HEALTHY   STARTED    GATE                STATE',
      '0      1/2       100s ago   -                   applied, not all healthy',
      '1      0/1       -          healthy within 2m   waiting for wave 0: 20s left',
      '2      0/1       -          healthy             pending, after wave 1',
    ]);
  });

  it('shows all columns on a wider terminal', () => {
    expect(page(entries, { width: 120 })).toEqual([
      'Release podinfo in apps: not ready (WaitingForWaveHealth, for 2m10s)',
      'WAVE   OBJECTS   APPLIED   HEALTHY   STARTED    GATE                STATE',
      '0      2         2         1/2       100s ago   -                   applied, not all healthy',
      '1      1         0         0/1       -          healthy within 2m   waiting for wave 0: 20s left',
      '2      1         0         0/1       -          healthy             pending, after wave 1',
    ]);
  });

  it('shows in one line why there are no waves', () => {
    const none = [
      release({
        conditions: [
          condition('Ready', 'False', 'SourceFailed', 'The source cannot be read.\nno ConfigMap\nshop'),
        ],
      }),
      release(undefined, { metadata: { name: 'new', namespace: 'apps' } }),
    ];
    expect(
      wavesPage(none, () => [], { now: NOW, width: 80, paint: plain, headers: true, wide: false }),
    ).toEqual([
      'Release podinfo in apps: no wave applied: SourceFailed: no ConfigMap; shop',
      '',
      'Release new in apps: no wave applied: no status yet: the controller has not',
      '  reconciled this Release',
    ]);
  });

  it('shows the waves from the status if the inventory cannot be read', () => {
    expect(page({ unreadable: 'forbidden' })).toEqual([
      'Release podinfo in apps: not ready (WaitingForWaveHealth, for 2m10s)',
      'WAVE   OBJECTS   APPLIED   HEALTHY   STARTED    GATE   STATE',
      '0      2         2         no        100s ago   -      applied, not all healthy',
      '  cannot read gates and objects: forbidden',
    ]);
  });
});

it('waves status -o json contains exact times and the objects that block a wave', () => {
  expect(JSON.parse(JSON.stringify(wavesData(held, entries, NOW)))).toMatchObject({
    namespace: 'apps',
    name: 'podinfo',
    ready: { status: 'False', reason: 'WaitingForWaveHealth' },
    waves: [
      { number: 0, objects: 2, applied: 2, healthyObjects: 1, healthy: false, state: 'applied' },
      {
        number: 1,
        gate: { afterWave: 0, limit: '2m0s' },
        state: 'waits',
        since: '2026-03-01T11:58:20.000Z',
        until: '2026-03-01T12:00:20.000Z',
        unhealthy: [{ group: 'apps', kind: 'Deployment', name: 'web', state: 'Progressing' }],
      },
      { number: 2, gate: { afterWave: 1 }, state: 'behind' },
    ],
  });
});
