import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import { stateOf } from '../../../../client/fleet/read.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { whyPage } from '../../../../plugin/fleet/whyPage.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { type Behaviour, HOUR, MINUTE, type SimulatedMember, World } from './world.ts';

// Members that a completed rollout has left behind.

const LONG_AGO = '2025-01-01T00:00:00Z';
const FAULTS = {
  'cannot be applied': { fails: 'WaveFailed' },
  'is Degraded': { healthy: false },
  'is unreachable': { updateMs: Infinity },
} satisfies Record<string, Behaviour>;
type Fault = keyof typeof FAULTS;
const ALL = Object.keys(FAULTS) as Fault[];

function toEnd(world: World): void {
  world.run(MINUTE);
  world.run(9 * HOUR, () => !world.state.startsWith('Running'));
  expect(world.state, world.rollout.status?.pause?.message).toBe('Completed');
}

function completedWith(fault: Fault, spec: Partial<FleetSpec> = {}): [World, SimulatedMember] {
  const world = World.running('1.0.0', { spec: { pace: { maxFailed: 1, maxUnreachable: 1 }, ...spec } });
  const member = world.members.get('a0003-0') ?? expect.fail();
  member.isReachable = fault !== 'is unreachable';
  world.behaviour = (one, version) => (one === member && version === '1.1.0' ? FAULTS[fault] : {});
  world.edit({ version: '1.1.0' });
  toEnd(world);
  return [world, member];
}

function join(world: World, account: string): void {
  world.add(account, { version: '1.0.0' }).creationTimestamp = LONG_AGO;
  world.run(MINUTE);
  for (const verb of ['Pause', 'Resume'] as const) {
    world.act(verb);
    world.run(MINUTE);
  }
  toEnd(world);
  expect(world.updated('1.1.0')).toContain(`${account}-0`);
}

const converged = (world: World) => conditionOf(world.fleet.status?.conditions, 'Converged');
const recorded = (world: World): string[] =>
  stateOf(world.fleet, world.rollouts, world.list('FleetWave')).members.flatMap(({ name, state }) =>
    state === 'Failed' || state === 'Unreachable' ? name : [],
  );

test.each(ALL)('A member that %s stays named while others join, and set-version tries it again', (fault) => {
  const pace = { maxFailed: '10%', maxUnreachable: '10%' };
  const [world, member] = completedWith(fault, { pace, rolloutHistoryLimit: 1 });
  world.maxWrites = 1;
  for (const account of ['x', 'y', 'z']) {
    join(world, account);
    expect(recorded(world)).toEqual([member.name]);
    expect(converged(world)?.message).toMatch(/except for 1 whose .*a0003-0/);
    expect(world.rollout.status?.conditions?.[0]?.message).toContain('except for 1 whose');
  }
  expect(member.history).toHaveLength(1);
  world.maxWrites = Infinity;
  world.act('SetVersion', { version: '1.1.0' });
  toEnd(world);
  expect(member.history).toHaveLength(2);
});

test.each(ALL)('A member that %s stays named if set-version does not help', (fault) => {
  const [world, member] = completedWith(fault);
  for (const expedite of [false, true]) {
    world.act('SetVersion', { version: '1.1.0', expedite });
    toEnd(world);
    expect(recorded(world)).toEqual([member.name]);
  }
});

test('set-version tries a member again that has failed with healthy pods of the version', () => {
  const [world, member] = completedWith('cannot be applied');
  member.running = '1.1.0';
  world.behaviour = () => ({});
  world.act('SetVersion', { version: '1.1.0' });
  toEnd(world);
  expect([member.failure, recorded(world)]).toEqual([undefined, []]);
  expect(member.history.map(({ isForced }) => isForced)).toEqual([undefined, true]);
});

test('A failed member that was set back is not updated because another one joins', () => {
  const [world, member] = completedWith('cannot be applied');
  Object.assign(member, { version: '1.0.0', creationTimestamp: LONG_AGO });
  join(world, 'x');
  expect([member.version, recorded(world)]).toEqual(['1.0.0', [member.name]]);
});

test.each(['recovered', 'deleted'])('A member that is %s is no exception any more', (how) => {
  const [world, member] = completedWith('is unreachable');
  world.behaviour = () => ({});
  member.isReachable = true;
  if (how === 'deleted') world.members.delete(member.name);
  world.run(MINUTE);
  expect(converged(world)?.message).toBe('All members run 1.1.0.');
  join(world, 'x');
  expect(recorded(world)).toEqual([]);
});

test('A member that fails when its Cluster answers again is said to have failed', () => {
  const [world, member] = completedWith('is unreachable');
  world.behaviour = (one) => (one === member ? { fails: 'WaveFailed' } : {});
  member.isReachable = true;
  world.run(MINUTE);
  expect(converged(world)?.message).toContain('1 whose update failed: a0003/a0003-0');
});

test('fleet why names a member that was left behind, while it exists', () => {
  const [world, { name }] = completedWith('cannot be applied');
  const page = () => {
    const state = stateOf(world.fleet, world.rollouts, world.list('FleetWave'));
    return whyPage(
      { ...state, causes: new Map() },
      { now: new Date(), width: Infinity, paint: plain },
    ).join();
  };
  expect(page()).toContain(name);
  world.members.delete(name);
  world.run(MINUTE);
  expect(page()).not.toContain(name);
});

test('set-version does not skip the dry run that has rejected a member', () => {
  const world = World.running('1.0.0', { spec: { pace: { maxFailed: 1 } } });
  world.behaviour = ({ name }) => (name === 'a0003-0' ? { fails: 'DryRunFailed' } : {});
  world.edit({ version: '1.1.0' });
  toEnd(world);
  world.act('SetVersion', { version: '1.1.0' });
  toEnd(world);
  expect(world.members.get('a0003-0')?.history.map(({ isForced }) => isForced)).toEqual([
    undefined,
    undefined,
  ]);
});

test('A new member that cannot apply the completed version is not said to run it', () => {
  const world = World.running('1.0.0');
  world.behaviour = ({ account }) => (account === 'x' ? { fails: 'WaveFailed', healthy: false } : {});
  Object.assign(world.add('x'), { version: '1.0.0', creationTimestamp: LONG_AGO });
  world.run(5 * MINUTE);
  expect(converged(world)?.message).toContain('1 member does not run 1.0.0: x/x-0');
});

test('A member that rolls a completed version back by itself is announced once', () => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.state === 'Completed');
  world.behaviour = ({ name }) =>
    name === 'own-0' ? { fails: 'RolledBack', report: { version: '1.0.0' } } : {};
  world.run(HOUR);
  expect(world.events.filter((event) => event.startsWith('RolloutUndone'))).toEqual([
    expect.stringContaining('own/own-0'),
  ]);
  world.behaviour = () => ({});
  world.members.delete('own-0');
  world.run(HOUR);
  expect(world.events.slice(-2)).toEqual([
    expect.stringMatching(/^RolloutUndone/),
    expect.stringMatching(/^RolloutCompleted/),
  ]);
});
