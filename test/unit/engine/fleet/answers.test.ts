import { expect, test } from 'vitest';
import { MINUTE, World } from './world.ts';

const EVERY_MS = 30_000;
const prometheus = { server: 'main', query: '…', join: { name: 'metadata.name' } };
const signals = [{ name: 'errors', prometheus, max: 0.05, onBreach: 'Pause' as const }];

/** A Fleet whose members update within seconds, and whose errors are those of the last answer. Only 2.0.0 has any. */
function queriedWorld(spec: object) {
  const answer = new Map<string, number>();
  const world = World.running('1.0.0', {
    spec: { gate: { signals }, ...spec },
    behaviour: ({ name }) => ({ updateMs: 1000, values: { errors: answer.get(name) ?? 0 } }),
  });
  let answeredMs = world.nowMs;
  Object.defineProperty(world, 'answersAgeMs', { get: () => world.nowMs - answeredMs });
  const ask = (): boolean => {
    if (world.answersAgeMs < EVERY_MS) return false;
    answeredMs = world.nowMs;
    for (const { name, running } of world.members.values()) answer.set(name, Number(running === '2.0.0'));
    return false;
  };
  const run = (ms: number): void => world.run(ms, ask);
  return { world, run };
}

test('An answer from before its update lets no member pass', () => {
  const { world, run } = queriedWorld({
    ownAccounts: [],
    waves: [{ soak: '1m' }],
    pace: { maxConcurrent: 1 },
  });
  world.edit({ version: '2.0.0' });
  run(15_000);
  expect(world.rollout.status?.waiting?.message).toContain('waits for the next answer of Prometheus');
  run(2 * MINUTE);
  expect([world.state, world.updated('2.0.0').length]).toEqual(['Paused', 1]);
});

test('An answer about the bad version does not pause its fix', () => {
  const { world, run } = queriedWorld({ canary: { soak: '1m' }, waves: [{ soak: '1m' }] });
  world.edit({ version: '2.0.0' });
  run(MINUTE);
  expect(world.state).toBe('Paused');
  world.edit({ version: '2.0.1' });
  run(10 * MINUTE);
  expect(world.state).toBe('Completed');
});

test('A counter with only a percentage may not grow', () => {
  const counter = {
    name: 'errors',
    member: '…',
    type: 'Counter',
    tolerance: { percent: 10 },
    onBreach: 'Pause',
  } as const;
  const world = World.running('1.0.0', {
    spec: { gate: { signals: [counter] } },
    behaviour: (_, version, { nowMs }) => ({ values: { errors: version === '2.0.0' ? nowMs : 0 } }),
  });
  world.edit({ version: '2.0.0' });
  world.run(10 * MINUTE);
  expect(world.rollout.status?.pause?.signal).toBe('errors');
});
