import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import { promotionOf } from '../../../../engine/fleet/members/promotion.ts';
import { type Behaviour, MINUTE, type SimulatedMember, World } from './world.ts';

const QUICK: Partial<FleetSpec> = {
  canary: { soak: '1m' },
  waves: [{ percent: 25, soak: '1m' }, { soak: '1m' }],
  pace: { waveDeadline: '8m' },
};

/** A small Fleet on 1.0.0 whose members behave in this way with other versions. */
function fleetWith(after: Behaviour, { own = 1, spec = {}, before = {} } = {}): World {
  const behaviour = (_: unknown, version: string) => ({
    updateMs: 10_000,
    ...(version === '1.0.0' ? before : after),
  });
  return World.running('1.0.0', { own, others: 3, spec: { ...QUICK, ...spec }, behaviour });
}

const member = (world: World, name: string) => world.members.get(name) as SimulatedMember;
const end = (world: World) => world.run(30 * MINUTE, () => !world.state.startsWith('Running'));
const pause = (world: World) => world.rollout.status?.pause;

test.for<[string, (world: World, name: string) => void]>([
  ['pinned', (world, name) => (member(world, name).pinned = '1.0.0')],
  ['suspended', (world, name) => (member(world, name).isSuspended = true)],
  ['deleted', (world, name) => world.members.delete(name)],
])('A canary that is %s before its soak ends proves nothing, with own accounts or without', ([, remove]) => {
  for (const [own, canary] of [
    [1, 'own-0'],
    [0, 'a0001-0'],
  ] as const)
    for (const step of ['Updating', 'Soaking']) {
      const world = fleetWith({}, { own });
      world.act('SetVersion', { version: '1.1.0', expedite: true });
      world.run(5 * MINUTE, () => world.state.endsWith(step) && world.updated('1.1.0').length > 0);
      remove(world, canary);
      end(world);
      expect(pause(world)?.signal).toBe('Inconclusive');
      expect(world.updated('1.1.0').filter((name) => name !== canary)).toEqual([]);
    }
});

test.for<[string, (world: World) => void]>([
  ['pinned', (world) => (member(world, 'own-0').pinned = '1.0.0')],
  ['suspended', (world) => (member(world, 'own-0').isSuspended = true)],
  ['deleted', (world) => world.members.delete('own-0')],
])('A hotfix pauses if its canary fails after its soak, and is then %s', ([, remove]) => {
  const world = fleetWith({}, { spec: { waves: [{ approval: 'Required' }] } });
  world.act('SetVersion', { version: '1.1.0', expedite: true });
  world.run(5 * MINUTE);
  world.behaviour = ({ name }) => ({ updateMs: 10_000, report: { serving: name !== 'own-0' } });
  world.run(MINUTE);
  remove(world);
  world.act('Approve', { wave: 1, version: '1.1.0' });
  end(world);
  expect(world.updated('1.1.0').filter((name) => name !== 'own-0')).toEqual([]);
  expect(pause(world)).toMatchObject({ signal: 'Inconclusive', member: 'own/own-0' });

  world.act('Resume');
  end(world);
  expect(world.state).toBe('Completed');
});

test('A resume sends the version on only if the canary was deleted, and then the next wave is the canary', () => {
  const world = fleetWith({ report: { serving: false } });
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  member(world, 'own-0').pinned = '1.0.0';
  for (const updated of [['own-0'], ['a0001-0']]) {
    end(world);
    world.act('Resume');
    world.run(20 * MINUTE);
    expect([world.state, world.updated('1.1.0')]).toEqual(['Paused', updated]);
    world.members.delete('own-0');
  }
});

test.for([
  ['bad', { report: { serving: false } }, 'Paused', 1],
  ['good', {}, 'Completed', 3],
] as const)(
  'A large wave that replaces a deleted canary tries a %s version on one member first',
  ([, after, state, count]) => {
    const world = fleetWith(after, { spec: { waves: [{ soak: '1m' }] } });
    world.edit({ version: '1.1.0' });
    world.run(30_000);
    world.members.delete('own-0');
    end(world);
    world.act('Resume');
    world.run(20 * MINUTE);
    expect([world.state, world.updated('1.1.0').length]).toEqual([state, count]);
  },
);

test('Two members that take turns do not add up to one soak', () => {
  const world = fleetWith({}, { own: 2, spec: { gate: { maxFailing: 1 } } });
  world.edit({ version: '1.1.0' });
  world.run(5 * MINUTE, () => world.state === 'Running 0 Soaking');
  world.behaviour = ({ name }) => ({
    report: { serving: name !== `own-${Math.floor(world.nowMs / 30_000) % 2}` },
  });
  end(world);
  expect([world.state, world.updated('1.1.0')]).toEqual(['Paused', ['own-0', 'own-1']]);
});

const QUEUE = { gate: { signals: [{ name: 'queue', member: '…', tolerance: { floor: 100 } }] } };

test.for<[string, Behaviour]>([
  ['a level', { values: { queue: 4000 } }],
  ['memory pressure', { values: { queue: 12 }, report: { memoryPressure: 'critical' } }],
])('Hotfixes that leave %s as the bad version made it do not pass, and one that fixes it does', ([, bad]) => {
  const before = { values: { queue: 12 } };
  const world = fleetWith(bad, { spec: QUEUE, before });
  for (const version of ['1.1.0', '1.1.1', '1.1.2']) {
    world.act('SetVersion', { version, expedite: true });
    world.run(20 * MINUTE);
    expect([world.state, world.updated(version)]).toEqual(['Paused', ['own-0']]);
  }
  world.act('Abort');
  world.act('SetVersion', { version: '1.1.2' });
  world.run(20 * MINUTE);
  expect([world.state, world.updated('1.1.2')]).toEqual(['Paused', ['own-0']]);
  world.behaviour = (_, version) => ({ updateMs: 10_000, ...(version === '1.1.2' ? bad : before) });
  world.act('SetVersion', { version: '1.1.3', expedite: true });
  world.settle();
  expect(world.updated('1.1.3'), 'the fix does not wait').toEqual(['own-0']);
  end(world);
  expect(world.rollout.status).toMatchObject({ state: 'Completed', canary: { provenBy: 'own/own-0' } });
});

test('A canary that was sick before has to recover before healthy members follow; sick ones do not wait', () => {
  const world = fleetWith({});
  world.behaviour = ({ name }) => ({
    updateMs: 10_000,
    report: { serving: name !== 'own-0' && name !== 'a0003-0' },
  });
  world.run(6 * MINUTE);
  world.edit({ version: '1.1.0' });
  end(world);
  expect(world.updated('1.1.0')).toEqual(['own-0', 'a0003-0']);
  expect(pause(world)?.message).toContain(
    'must recover before healthy ones follow; own/own-0: it is not ready',
  );
  world.behaviour = () => ({ updateMs: 10_000 });
  world.act('Resume');
  world.run(10 * MINUTE);
  expect(world.state).toBe('Completed');
});

test('A version that was written but never completed is not adopted as the one to go back to', () => {
  const world = new World({ version: 'bad', spec: QUICK, behaviour: () => ({ healthy: false }) });
  world.add('a');
  world.run(20 * MINUTE);
  world.edit({ version: 'worse' });
  world.settle();
  expect(world.fleet.status?.completedVersions).toBeUndefined();
});

test('An infinite value fails, also against a lower limit', () => {
  const spec = { gate: { signals: [{ name: 'rate', member: '…', min: 1 }] } };
  const world = fleetWith({ values: { rate: Infinity } }, { spec, before: { values: { rate: 2 } } });
  world.edit({ version: '1.1.0' });
  end(world);
  expect(pause(world)).toMatchObject({ signal: 'rate', value: Number.MAX_VALUE });
});

test('No member is updated while a query has no answer, and the wait says why', () => {
  const world = fleetWith({});
  world.surroundings = { unanswered: 'errors: parse error' };
  world.edit({ version: '1.1.0' });
  end(world);
  expect([pause(world)?.message, world.updated('1.1.0')]).toEqual([
    'Inconclusive: within 8m, errors: parse error',
    [],
  ]);
});

test('A failure that keeps coming back pauses the rollout at its first return after the deadline', () => {
  const world = fleetWith({});
  const from = world.nowMs;
  world.behaviour = () => ({
    updateMs: 10_000,
    report: { peerConnectionFailures: Math.floor(world.nowMs / 50_000) },
  });
  world.edit({ version: '1.1.0' });
  end(world);
  expect(pause(world)).toMatchObject({ member: 'own/own-0', signal: 'peerConnectionFailures' });
  expect(world.nowMs - from).toBeLessThanOrEqual(9 * MINUTE);
});

test('A wait names its member and its end', () => {
  const world = fleetWith({ updateMs: Infinity });
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  const { waiting, waveStartedAt = '' } = world.rollout.status ?? {};
  expect(waiting?.message).toContain('own/own-0 does not run 1.1.0 yet, but 1.0.0');
  expect(Date.parse(waiting?.until ?? '') - Date.parse(waveStartedAt)).toBe(8 * MINUTE);
});

test('A controller that has just started does not write only because the end of a wait has moved', () => {
  const world = fleetWith({ updateMs: Infinity });
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  const before = world.rollout.status?.waiting?.until ?? '';
  world.nowMs += MINUTE;
  world.restart();
  world.settle();
  expect(world.rollout.status?.waiting?.until).toBe(before);
  world.run(2 * MINUTE);
  expect(Date.parse(world.rollout.status?.waiting?.until ?? '')).toBeGreaterThan(Date.parse(before));
});

test('Members that are left out are counted and named, and a version that was replaced does not pass', () => {
  const world = fleetWith({});
  member(world, 'a0002-0').isSuspended = true;
  world.edit({ version: '1.1.0' });
  world.run(10 * MINUTE);
  expect(world.fleet.status?.conditions?.find(({ type }) => type === 'Converged')?.message).toBe(
    'All members run 1.1.0, except for 1 left out: a0002/a0002-0 (suspended).',
  );
  expect(promotionOf(world, '1.1.0').is).toBe('passed');
  world.act('SetVersion', { version: '1.0.0', expedite: true });
  world.run(MINUTE);
  expect(promotionOf(world, '1.1.0')).toMatchObject({ is: 'failed', why: '1.1.0 is replaced by 1.0.0' });
});

test.for<[string, (one: SimulatedMember) => void]>([
  ['pinned', (one) => (one.pinned = '1.0.0')],
  ['suspended', (one) => (one.isSuspended = true)],
])('A revert to a completed version needs no canary, so it goes on if that is %s', ([, leaveOut]) => {
  const world = fleetWith({});
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  end(world);
  leaveOut(member(world, 'own-0'));
  world.edit({ version: '1.0.0' });
  world.run(MINUTE);
  end(world);
  expect(world.rollout).toMatchObject({ spec: { version: '1.0.0' }, status: { state: 'Completed' } });
});
