import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import { HOUR, MINUTE, type SimulatedMember, World } from './world.ts';

const SAMPLE_MS = 10_000;
const WEEK = 7 * 24 * HOUR;

/** A Fleet with one wave, besides that of one own member. */
function withRest(others: number, pace: NonNullable<FleetSpec['pace']>): World {
  const world = World.running('1.0.0', { others, spec: { canary: { soak: '1s' }, waves: [], pace } });
  world.runningTickMs = SAMPLE_MS;
  return world;
}

test('at no time do more than `maxConcurrent` members wait to converge, and a wave of 7,000 is not paused by its deadline', () => {
  const maxConcurrent = 1_000;
  const world = withRest(7_000, { maxConcurrent, waveDeadline: '5m' });
  world.behaviour = () => ({ updateMs: MINUTE });
  world.edit({ version: '1.1.0' });
  const from = world.nowMs;
  let most = 0;
  world.run(6 * HOUR, () => {
    const isWaiting = ({ attempt, running }: SimulatedMember): boolean =>
      attempt !== undefined && running !== '1.1.0';
    most = Math.max(most, [...world.members.values()].filter(isWaiting).length);
    return world.state === 'Completed' || world.state === 'Paused';
  });
  expect(world.state).toBe('Completed');
  expect(most).toBe(maxConcurrent);
  expect((world.nowMs - from) / MINUTE).toBeGreaterThan(8);
});

test('10,000 updated members with one failing sample a week each, and `maxFailing: 1%`, end a 5m soak within 6 minutes', () => {
  const world = withRest(10_000, { maxConcurrent: 10_000 });
  world.edit({ version: '1.1.0', gate: { maxFailing: '1%' } });
  let failures = 0;
  world.behaviour = ({ usage }) => {
    const isFailing = (world.nowMs + (usage * WEEK) / 10_000) % WEEK < SAMPLE_MS;
    if (isFailing && world.state === 'Running 1 Soaking') failures += 1;
    return { updateMs: MINUTE, report: { serving: !isFailing } };
  };
  world.run(HOUR, () => world.state === 'Running 1 Soaking');
  const from = world.nowMs;
  world.run(HOUR, () => world.state === 'Completed');
  expect(failures).toBeGreaterThan(0);
  expect((world.nowMs - from) / MINUTE).toBeLessThan(6);
});
