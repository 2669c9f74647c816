import { expect, test } from 'vitest';
import { HOUR, MINUTE, type SimulatedMember, World } from './world.ts';
import { LONG_ONLY } from '../../../support/size.ts';

// Members, Clusters and versions that come back, go away or were there before.

const LONG_AGO = '2025-01-01T00:00:00Z';
const toEnd = (world: World): void => {
  world.run(MINUTE);
  world.run(9 * HOUR, () => !world.state.startsWith('Running'));
};
const memberOf = (world: World, name: string): SimulatedMember =>
  world.members.get(name) ?? expect.fail(name);

test.each(
  (['unreachable', 'suspended', 'failed'] as const).flatMap((how) => [
    [how, 'a0001-0', 1] as const,
    [how, 'a0010-0', 3] as const,
  ]),
)('A member that was %s, and fails the gate on its return, ends the soak (%s)', (how, name, wave) => {
  let fails = how === 'failed';
  const world = World.running('1.0.0', {
    spec: { pace: { maxUnreachable: 1, maxFailed: 1 }, waves: [{ percent: 20 }, { percent: 20 }] },
    behaviour: (member, version) =>
      member.name === name && version === '1.1.0'
        ? { report: { ready: false }, ...(fails && { fails: 'ApplyFailed' }) }
        : {},
  });
  const member = memberOf(world, name);
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => member.version === '1.1.0');
  world.run(MINUTE);
  Object.assign(member, { isReachable: how !== 'unreachable', isSuspended: how === 'suspended' });
  world.run(HOUR, () => world.state === `Running ${wave} Soaking`);
  world.run(MINUTE);
  fails = false;
  Object.assign(member, { isReachable: true, isSuspended: false, failure: undefined });
  toEnd(world);
  expect(world.rollout.status?.pause).toMatchObject({ wave, signal: 'ready' });
});

test('A version that takes Clusters down stops at maxConcurrent', () => {
  const world = World.running('1.0.0', { others: 100, spec: { pace: { maxConcurrent: 5 } } });
  const members = [...world.members.values()];
  world.onTick = () => {
    for (const member of members)
      if (member.usage > 30 && member.version === '1.1.0' && world.nowMs - member.writtenAt >= MINUTE)
        member.isReachable = false;
  };
  world.edit({ version: '1.1.0' });
  toEnd(world);
  expect(world.state).toBe('Paused');
  expect(members.filter(({ isReachable }) => !isReachable).length).toBeLessThanOrEqual(5);
});

test('An approved wave does not begin while too many updated Clusters do not answer', () => {
  const world = World.running('1.0.0', { spec: { waves: [{ percent: 5 }, { approval: 'Required' }] } });
  world.edit({ version: '1.1.0' });
  world.run(2 * HOUR);
  const updated = [...world.members.values()].filter(({ version }) => version === '1.1.0');
  for (const member of updated) member.isReachable = false;
  world.act('Approve', { wave: 2 });
  world.run(30 * MINUTE);
  expect(world.rollout.status?.waiting?.message).toContain('of 2 updated members do not answer');
  expect(world.updated('1.1.0')).toHaveLength(2);
  for (const member of updated) member.isReachable = true;
  toEnd(world);
  expect(world.state).toBe('Completed');
});

test('A signal of the whole Fleet has no control group', () => {
  const prometheus = { server: 'main', query: 'errors', scope: 'Fleet' } as const;
  const signals = [{ name: 'errors', prometheus, tolerance: { floor: 0.01 } }];
  const world = World.running('1.0.0', {
    others: 30,
    spec: { gate: { baseline: { against: 'BeforeAndControl' }, signals } },
    behaviour: (_, __, { members }) => ({
      values: { errors: members.get('own-0')?.running === '1.1.0' ? 0.5 : 0 },
    }),
  });
  world.edit({ version: '1.1.0' });
  toEnd(world);
  expect(world.rollout.status?.pause).toMatchObject({ wave: 0, signal: 'errors' });
});

test('A stopped version that is wanted again gets no further while its members fail', LONG_ONLY, () => {
  let isBroken = false;
  const world = World.running('1.0.0', {
    others: 100,
    spec: { pace: { maxConcurrent: 10 } },
    behaviour: ({ usage }, version) =>
      isBroken && version === '1.1.0' && usage === 31 ? { report: { ready: false } } : {},
  });
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, () => world.updated('1.1.0').length > 41);
  isBroken = true;
  toEnd(world);
  const reached = world.updated('1.1.0').length;
  world.act('Abort');
  world.run(MINUTE);
  world.act('SetVersion', { version: '1.1.0' });
  toEnd(world);
  expect([world.state, world.updated('1.1.0').length]).toEqual(['Paused', reached]);
  expect(JSON.stringify(world.rollout.status?.pause)).toContain('a0031-0');
  isBroken = false;
  world.act('Resume');
  toEnd(world);
  expect(world.state).toBe('Completed');
});

test('The resume of another pause is no consent to a downgrade', () => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(2 * MINUTE);
  world.act('Pause');
  world.run(MINUTE);
  const member = Object.assign(world.add('big', { version: '3.0.0' }), { creationTimestamp: LONG_AGO });
  world.run(5 * MINUTE);
  world.act('Resume');
  toEnd(world);
  expect([world.rollout.status?.pause?.signal, member.version]).toEqual(['Downgrade', '3.0.0']);
  world.act('Resume');
  toEnd(world);
  expect([world.state, member.version]).toEqual(['Completed', '1.1.0']);
});

test('One member that was always sick does not keep a new Fleet from its next version', () => {
  const world = World.running('1.0.0', {
    behaviour: ({ name }) => ({ report: { outboxDepth: 500, ready: name !== 'a0010-0' } }),
  });
  toEnd(world);
  expect(world.rollout.status?.pause).toMatchObject({ wave: 3, signal: 'ready' });
  world.edit({ version: '1.1.0' });
  toEnd(world);
  expect(world.state).toBe('Completed');
});

test('A member whose update has failed gets no rollouts of its own', () => {
  const world = World.running('1.0.0', {
    spec: { pace: { maxFailed: 1 } },
    behaviour: ({ name }, version) =>
      name === 'a0005-0' && version === '1.1.0' ? { fails: 'WaveFailed' } : {},
  });
  world.edit({ version: '1.1.0' });
  toEnd(world);
  const { name } = world.rollout.metadata;
  Object.assign(memberOf(world, 'a0005-0'), { version: '1.0.0', creationTimestamp: LONG_AGO });
  world.run(HOUR);
  expect([world.rollout.metadata.name, world.state]).toEqual([name, 'Completed']);
});

test('set-version --expedite of the wanted version expires like expedite', () => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(6 * MINUTE);
  const action = world.act('SetVersion', { version: '1.1.0', expedite: true, skipCanary: true });
  world.sleep(6 * HOUR);
  world.run(MINUTE);
  expect([world.action(action).status?.result, world.updated('1.1.0').length]).toEqual(['Refused', 1]);
});

test.each([
  ['set-version', '1.0.0'],
  ['edit', '1.2.0'],
])('Without a controller, the later decision holds: %s', (later, wanted) => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(30 * MINUTE);
  const decisions = [
    () => world.edit({ version: '1.2.0' }),
    () => world.act('SetVersion', { version: '1.0.0', expedite: true }),
  ];
  for (const decide of later === 'edit' ? decisions.toReversed() : decisions) {
    decide();
    world.sleep(5 * MINUTE);
  }
  toEnd(world);
  expect(world.updated(wanted)).toHaveLength(11);
});
