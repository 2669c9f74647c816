import { expect, test } from 'vitest';
import { decideRollout } from '../../../../engine/rollout/decide.ts';
import type { Rollout } from '../../../../engine/rollout/rollout.ts';

type Seen = readonly [now: number, paused: number, progressing: number];

function stateAfter(steps: readonly Seen[]): string | undefined {
  let before: Rollout | undefined;
  for (const [now, unknown, progressing] of steps) {
    const counts = { healthy: 0, progressing, degraded: 0, unknown };
    before = decideRollout({
      ...{ before, now, renderRef: 'a', rollback: 'Never', deadlineMs: 100, mode: 'Automatic' },
      ...{ isPinned: false, wasPinned: false, isForced: false, isAuthorised: false },
      ...{ lastHealthy: undefined, waveFailure: undefined, target: { none: '' } },
      health: { renderRef: 'a', counts, missing: 0, unhealthy: '', isPaused: unknown > 0 },
    }).rollout;
  }
  return before?.state;
}

const PAUSE: Seen[] = [
  [0, 0, 1],
  [40, 1, 0],
  [1_000, 0, 1],
];

test.each<[string, Seen[], string]>([
  ['has the rest of its time after a pause', [...PAUSE, [1_059, 0, 1]], 'Progressing'],
  ['fails when that is over', [...PAUSE, [1_060, 0, 1]], 'Failed'],
  [
    'fails if another object is unhealthy during the pause',
    [
      [0, 1, 1],
      [40, 1, 1],
      [100, 1, 1],
    ],
    'Failed',
  ],
])('A rollout %s', (_, steps, state) => {
  expect(stateAfter(steps)).toBe(state);
});
