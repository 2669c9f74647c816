import { expect, test } from 'vitest';
import { type Behaviour, HOUR, MINUTE, World } from './world.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const only = (version: string, behaviour: Behaviour): ConstructorParameters<typeof World>[0] => ({
  behaviour: (_, running) => (running === version ? behaviour : {}),
});

test('a version that stays Ready while its outbox grows past baseline + max(10 %, 100) never leaves wave 0', () => {
  const world = World.running('1.0.0', only('1.1.0', { report: { outboxDepth: 101 } }));
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR);
  expect(world.state).toBe('Paused');
  expect(world.rollout.status?.pause).toMatchObject({
    wave: 0,
    member: 'own/own-0',
    signal: 'outboxDepth',
    value: 101,
    baseline: 0,
  });
  expect(world.updated('1.1.0')).toEqual(['own-0']);
});

test('an outbox that grows by 100 messages, or by 10 %, passes', () => {
  const world = World.running('1.0.0', {
    behaviour: (_, version) => ({ report: { outboxDepth: version === '1.1.0' ? 2200 : 2000 } }),
  });
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR);
  expect(world.state).toBe('Completed');
});

test('a regression in wave 0 that shows only during wave 2 stops wave 2 from scheduling', () => {
  const world = World.running('1.0.0', { others: 40, spec: { pace: { maxConcurrent: 2 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.rollout.status?.wave === 2);
  world.behaviour = ({ account }) => (account === 'own' ? { report: { serving: false } } : {});
  const before = world.updated('1.1.0').length;
  world.run(3 * HOUR);
  expect(world.updated('1.1.0').length).toBeLessThanOrEqual(before + 2);
  expect(world.rollout.status?.pause).toMatchObject({ wave: 2, member: 'own/own-0', signal: 'serving' });
});

test('a member that was unhealthy before gets the version, must converge, and does not hold up the soak', () => {
  const world = World.running('1.0.0', {
    behaviour: ({ name }) => (name === 'a0003-0' ? { report: { ready: false } } : {}),
  });
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.state === 'Completed');
  expect(world.state).toBe('Completed');
  expect(world.updated('1.1.0')).toContain('a0003-0');
  expect(world.rollout.status?.waves?.map(({ exempt }) => exempt)).toEqual([0, 0, 1, 0]);
});

test('in a broken fleet the fix reaches the last wave', () => {
  const world = World.running('1.0.0', only('1.0.0', { healthy: false }));
  world.edit({ version: '1.0.1' });
  world.run(3 * HOUR, () => world.state === 'Completed');
  expect(world.state).toBe('Completed');
  expect(world.updated('1.0.1')).toHaveLength(11);
});

test('with polling off, or with no measured member in a wave, nothing is scheduled and the rollout pauses as `Inconclusive`', () => {
  const world = World.running('1.0.0');
  for (const member of world.members.values()) member.reports = false;
  world.edit({ version: '1.1.0' });
  world.run(2 * HOUR);
  expect(world.state).toBe('Paused');
  expect(world.rollout.status?.pause).toMatchObject({ wave: 0, signal: 'Inconclusive' });
  expect(world.updated('1.1.0')).toEqual([]);
});

test('a failing tick starts the soak over; soaks last 15m in wave 0 and 5m later', () => {
  const world = World.running('1.0.0', { others: 3 });
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => world.state === 'Running 0 Soaking');
  const soaking = world.nowMs;
  world.run(14 * MINUTE);
  world.behaviour = () => ({ report: { bootstrapInFlight: 1 } });
  world.run(MINUTE / 2);
  expect(world.rollout.status?.healthySince).toBeUndefined();
  world.behaviour = () => ({});
  world.run(HOUR, () => world.rollout.status?.wave === 1);
  expect((world.nowMs - soaking) / MINUTE).toBeCloseTo(14 + 0.5 + 15, 0);
  world.run(HOUR, () => world.state === 'Running 1 Soaking');
  const next = world.nowMs;
  world.run(HOUR, () => world.rollout.status?.wave === 2);
  expect((world.nowMs - next) / MINUTE).toBeCloseTo(5, 0);
});

test('a healthy four-wave rollout whose members take 4 to 10 minutes ends after 45 to 75', () => {
  const world = World.running('1.0.0', {
    others: 100,
    behaviour: ({ usage }) => ({ updateMs: (4 + (usage % 7)) * MINUTE }),
  });
  world.edit({ version: '1.1.0' });
  const from = world.nowMs;
  world.run(3 * HOUR, () => world.state === 'Completed');
  expect((world.nowMs - from) / MINUTE).toBeGreaterThan(45);
  expect((world.nowMs - from) / MINUTE).toBeLessThan(75);
});

test.for<[string, Behaviour, string]>([
  ['a terminal failure (whatever the baseline)', { fails: 'WaveFailed' }, 'WaveFailed'],
  ['critical memory pressure', { report: { memoryPressure: 'critical' } }, 'memoryPressure'],
  ['a converged member that fails', { healthy: false }, 'Degraded'],
])('%s pauses the rollout', ([, behaviour, signal]) => {
  const world = World.running('1.0.0');
  world.behaviour = (_, version) => (version === '1.1.0' ? behaviour : {});
  world.edit({ version: '1.1.0' });
  world.run(10 * MINUTE);
  expect(world.state).toBe('Paused');
  expect(world.rollout.status?.pause).toMatchObject({ by: 'Gate', wave: 0, member: 'own/own-0', signal });
});

test(
  'a wave that neither fails nor passes pauses after 60m. A paused rollout schedules nothing for a simulated week',
  LONG_ONLY,
  () => {
    const world = World.running('1.0.0');
    world.behaviour = (_, version) => (version === '1.1.0' ? { updateMs: Infinity } : {});
    world.edit({ version: '1.1.0' });
    const from = world.nowMs;
    world.run(3 * HOUR, () => world.state === 'Paused');
    expect((world.nowMs - from) / MINUTE).toBeCloseTo(60, 0);
    expect(world.rollout.status?.pause?.message).toBe(
      'the update of own/own-0 failed: it did not run 1.1.0 within 60m',
    );
    const { writes } = world;
    world.behaviour = () => ({});
    world.run(7 * 24 * HOUR);
    expect(world.updated('1.1.0')).toEqual(['own-0']);
    expect(world.writes - writes).toBeLessThan(5);
  },
);

test('the status names a member with a failing signal before those that only report nothing', () => {
  const world = World.running('1.0.0', { others: 60 });
  world.edit({ version: '1.1.0' });
  world.run(12 * HOUR, () => world.updated('1.1.0').length > 30);
  const last = world.updated('1.1.0').at(25);
  world.behaviour = ({ name }) =>
    name === last ? { report: { outboxDepth: 5000 } } : { report: { outboxDepth: undefined as never } };
  world.run(HOUR, () => (world.rollout.status?.failing?.length ?? 0) === 20);
  expect(world.rollout.status?.failing).toHaveLength(20);
  expect(world.rollout.status?.failing?.[0]).toMatchObject({
    member: expect.stringContaining(last ?? '') as unknown,
    value: 5000,
  });
});
