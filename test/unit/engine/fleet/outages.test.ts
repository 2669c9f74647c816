import { expect, test } from 'vitest';
import { HOUR, MINUTE, type SimulatedMember, World } from './world.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const ended = (world: World) => (): boolean => world.state === 'Completed' || world.state === 'Paused';
const member = (world: World, name: string): SimulatedMember => world.members.get(name) as SimulatedMember;

test('a query that is never answered, for a signal that is only observed, stops the rollout for ever without a pause', () => {
  const world = World.running('1.0.0', {
    spec: {
      gate: {
        signals: [
          {
            name: 'errors',
            prometheus: { server: 'main', query: '…', scope: 'Fleet' },
            max: 1,
            onBreach: 'Observe',
          },
        ],
      },
    },
  });
  world.answersAgeMs = Infinity;
  world.edit({ version: '1.1.0' });
  world.run(24 * HOUR, ended(world));
  expect(world.state).not.toBe('Running 0 Soaking');
});

test('an unreachable wave within maxUnreachable does not stop the rollout', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxUnreachable: 1 } } });
  member(world, 'a0001-0').isReachable = false;
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, ended(world));
  expect([world.state, world.rollout.status?.pause?.message]).toEqual(['Completed', undefined]);
});

test('members of a Cluster that comes back are updated at most maxConcurrent at a time', () => {
  const world = World.running('1.0.0', { others: 40, spec: { pace: { maxConcurrent: 2 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 3 Updating');
  const away = [...world.members.values()].filter(({ version }) => version === '1.0.0').slice(0, 20);
  for (const one of away) Object.assign(one, { isReachable: false, reports: false });
  world.run(10 * MINUTE);
  const written = away.filter(({ version }) => version === '1.1.0').length;
  for (const one of away) Object.assign(one, { isReachable: true, reports: true });
  world.run(5000);
  const waves = world.rollout.status?.waves?.[3];
  expect(written).toBeLessThanOrEqual(2);
  expect(waves?.exempt).toBe(0);
});

test('one blip late in a long soak costs one soak, not the rollout', () => {
  const world = World.running('1.0.0', { spec: { canary: { soak: '2h' } } });
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => world.state === 'Running 0 Soaking');
  world.run(70 * MINUTE);
  expect(world.state).toBe('Running 0 Soaking');
  const from = world.nowMs;
  world.behaviour = ({ name }) =>
    name === 'own-0' && world.nowMs < from + 10_000 ? { report: { serving: false } } : {};
  world.run(10 * HOUR, ended(world));
  expect([world.state, world.rollout.status?.pause]).toEqual(['Completed', undefined]);
});

test('a signal that is only observed does not pause the rollout, whatever the traffic', () => {
  const query = { server: 'main', query: '…', join: {}, traffic: { query: '…', atLeast: 100 } };
  const world = World.running('1.0.0', {
    spec: { gate: { signals: [{ name: 'errors', prometheus: query, max: 1, onBreach: 'Observe' }] } },
  });
  world.behaviour = () => ({ idle: ['errors'] });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, ended(world));
  expect([world.state, world.rollout.status?.pause?.message]).toEqual(['Completed', undefined]);
});

test('a member that converged is not updated again because its Cluster was away after a resume', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxUnreachable: 5 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 1 Updating');
  world.act('Pause');
  world.run(MINUTE);
  world.act('Resume');
  world.run(MINUTE);
  const own = member(world, 'own-0');
  own.isReachable = false;
  world.run(MINUTE);
  own.isReachable = true;
  world.run(5 * HOUR, ended(world));
  expect(own.history.filter(({ version }) => version === '1.1.0').map(({ attempt }) => attempt)).toHaveLength(
    1,
  );
});

test('a member that converged is not updated again because its Cluster was away after accept-levels', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxUnreachable: 5 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 1 Updating');
  world.act('Pause');
  world.run(MINUTE);
  world.act('Resume', { acceptLevels: true });
  world.run(MINUTE);
  member(world, 'own-0').isReachable = false;
  world.run(MINUTE);
  expect(member(world, 'own-0').history.map(({ attempt }) => attempt)).toEqual(['kura-2/1']);
});

test('a rollout does not complete while a member that came back is being updated', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxUnreachable: 1 } } });
  const late = member(world, 'a0010-0');
  late.isReachable = false;
  world.behaviour = ({ name }) => (name === 'a0010-0' ? { updateMs: Infinity } : {});
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 3 Soaking');
  late.isReachable = true;
  world.run(5 * HOUR, ended(world));
  // It never runs the version, and nothing says so.
  expect([world.state, world.rollout.status?.conditions?.[0]?.message]).not.toEqual([
    'Completed',
    'All members run 1.1.0.',
  ]);
});

test('a paused rollout writes nothing while the Cluster of a member that ran the version before is away', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxUnreachable: 5 } } });
  const own = member(world, 'own-0');
  Object.assign(own, { version: '1.1.0', running: '1.1.0' });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 1 Updating');
  own.isReachable = false;
  world.run(MINUTE);
  world.act('Pause');
  const writes: number[] = [];
  for (let ticks = 0; ticks < 20; ticks += 1) writes.push(world.tick());
  expect({ last: writes.slice(-6), fleet: world.fleet.status?.conditions?.[0]?.reason }).toEqual({
    last: [0, 0, 0, 0, 0, 0],
    fleet: 'Paused',
  });
});

test('the same after a rollback, for a member that the bad version had not reached', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxUnreachable: 5 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 1 Updating');
  world.act('SetVersion', { version: '1.0.0', expedite: true });
  world.run(10_000);
  world.act('Pause');
  world.run(10_000);
  member(world, 'a0005-0').isReachable = false;
  const writes = Array.from({ length: 20 }, () => world.tick());
  expect([world.state, writes.slice(-6)]).toEqual(['Paused', [0, 0, 0, 0, 0, 0]]);
});

test('a counter of a member in another shard that grew once passes later', () => {
  // The controller of another shard stores a report only if a number in it changes.
  const world = World.running('1.0.0');
  let grownAt = Infinity;
  world.behaviour = (_, version) => {
    const hasGrown = version === '1.1.0' && world.nowMs >= grownAt;
    const at = hasGrown ? grownAt : 0;
    return {
      report: {
        fdWaitTimeouts: hasGrown ? 1 : 0,
        sampledAt: new Date(Date.parse('2026-01-05T08:00:00Z') + at).toISOString(),
      },
    };
  };
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => world.state === 'Running 0 Soaking');
  grownAt = world.nowMs + MINUTE;
  world.run(5 * HOUR, ended(world));
  expect([world.state, world.rollout.status?.pause]).toEqual(['Completed', undefined]);
});

test('the status of a large paused rollout follows its members', LONG_ONLY, () => {
  const world = World.running('1.0.0', { others: 600, spec: { waves: [], pace: { maxConcurrent: 1000 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Running 1 Updating');
  world.run(MINUTE);
  world.act('Pause');
  world.run(HOUR);
  expect([...world.members.values()].filter(({ running }) => running === '1.1.0')).toHaveLength(601);
  expect(world.rollout.status?.waves?.[1]).toMatchObject({ converged: 600 });
});
