// Approvals cut the waves into segments, and an account stays in its segment while versions replace each other.
import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetWave } from '../../../../api/fleet/wave.ts';
import { HOUR, MINUTE, World } from './world.ts';

const APPROVAL = { approval: 'Required' } as const;
const gate: NonNullable<FleetSpec['gate']> = {
  signals: [{ name: 'errors', member: '0', max: 1, onBreach: 'Pause' }],
};
const waitsFor = (world: World) => world.rollout.status?.waiting?.for;

/** @param breaks the members that have errors with 1.1.0 */
function fleetOf(waves: NonNullable<FleetSpec['waves']>, { own = 1, breaks = [] as string[] } = {}) {
  return World.running('1.0.0', {
    ...{ own, spec: { waves, gate } },
    behaviour: ({ name }, version) => ({
      values: { errors: version === '1.1.0' && breaks.includes(name) ? 9 : 0 },
    }),
  });
}

/** The customers that get a version until its rollout stops. */
function reachedBy(world: World, version: string, expedite = false): string[] {
  world.act('SetVersion', { version, expedite });
  world.run(MINUTE);
  world.run(3 * HOUR, () => waitsFor(world) === 'Approval' || /Paused|Completed/.test(world.state));
  world.run(10 * MINUTE);
  return world.updated(version).filter((name) => name !== 'own-0');
}

const member = (world: World, name: string) => world.members.get(name) ?? expect.unreachable(name);

test.for<[string, (world: World, round: number) => void]>([
  ['nothing changes', () => undefined],
  ['usage changes', (world, round) => (member(world, 'a0001-0').usage = 100 * round)],
  [
    'customers sign up',
    (world, round) => {
      for (let number = 0; number < 10; number += 1) world.add(`new${round}x${number}`, { version: '1.0.0' });
    },
  ],
  ['customers leave', (world, round) => [10, 7].map((one) => world.members.delete(`a000${one - round}-0`))],
  ['each version is aborted', (world) => world.act('Abort')],
])('The same accounts wait for the approval of each version, if %s', ([, change]) => {
  const world = fleetOf([{ percent: 10 }, { percent: 20 }, APPROVAL]);
  for (const round of [1, 2, 3]) {
    expect(reachedBy(world, `1.${round}.0`)).toEqual(['a0001-0', 'a0002-0', 'a0003-0']);
    change(world, round);
    world.run(MINUTE);
  }
});

test('A completed version, or another percent, places the accounts anew', () => {
  const world = fleetOf([{ percent: 10 }, APPROVAL]);
  reachedBy(world, '1.1.0');
  member(world, 'a0001-0').usage = 100;
  world.edit({ waves: [{ percent: 20 }, APPROVAL] });
  expect(reachedBy(world, '1.2.0')).toEqual(['a0001-0', 'a0002-0']);
  world.act('Approve');
  world.run(HOUR);
  expect(reachedBy(world, '1.3.0')).toEqual(['a0002-0', 'a0003-0']);
});

test('An approval that is added during a rollout cuts its waves too', () => {
  const world = fleetOf([{ percent: 20 }, {}], { breaks: ['a0001-0'] });
  reachedBy(world, '1.1.0');
  world.edit({ waves: [{ percent: 20 }, APPROVAL] });
  expect(reachedBy(world, '1.2.0')).toEqual(['a0001-0', 'a0002-0']);
});

test.for([false, true])('A fix waits for the only approval (expedited: %s)', (expedite) => {
  const world = fleetOf([{ percent: 10, ...APPROVAL }, { percent: 20 }, {}], { breaks: ['a0009-0'] });
  reachedBy(world, '1.1.0');
  world.act('Approve');
  world.run(HOUR);
  expect([world.state, reachedBy(world, '1.2.0', expedite)]).toEqual(['Paused', []]);

  world.act('Approve');
  world.run(MINUTE);
  expect(world.updated('1.2.0')).toEqual(expedite ? [...world.members.keys()] : ['own-0', 'a0009-0']);
});

test('A broken account does not cross an approval', () => {
  const world = fleetOf([{ percent: 10 }, APPROVAL], { breaks: ['a0009-0'] });
  reachedBy(world, '1.1.0');
  world.act('Approve');
  world.run(HOUR);
  expect([world.state, reachedBy(world, '1.2.0')]).toEqual(['Paused', ['a0001-0']]);
});

test('A canary that is left out is replaced from its segment', () => {
  const world = fleetOf([{ percent: 20 }, { percent: 30 }, APPROVAL], { own: 0, breaks: ['a0001-0'] });
  for (const name of reachedBy(world, '1.1.0')) member(world, name).isSuspended = true;
  expect(reachedBy(world, '1.2.0')).toEqual(['a0003-0', 'a0004-0', 'a0005-0']);
});

test('A canary is replaced from behind the approval only after an approval, and by one account', () => {
  const world = fleetOf([{ percent: 20 }, APPROVAL], { own: 0, breaks: ['a0001-0'] });
  for (const name of reachedBy(world, '1.1.0')) member(world, name).isSuspended = true;
  expect([reachedBy(world, '1.2.0'), waitsFor(world)]).toEqual([[], 'Approval']);
  world.act('Approve');
  world.run(3 * HOUR);
  expect([world.updated('1.2.0'), waitsFor(world)]).toEqual([['a0003-0'], 'Approval']);
});

test('A small wave before an approval that selects all customers takes its share, after an approval of its own', () => {
  const world = fleetOf([
    { percent: 20 },
    { selector: { matchExpressions: [{ key: 'none', operator: 'DoesNotExist' }] }, ...APPROVAL },
  ]);
  expect([reachedBy(world, '1.1.0'), waitsFor(world)]).toEqual([[], 'Approval']);
  world.act('Approve');
  world.run(3 * HOUR);
  expect([world.updated('1.1.0'), waitsFor(world)]).toEqual([['own-0', 'a0001-0', 'a0002-0'], 'Approval']);
});

test('A rollout of format 6 completes, also if it has updated an account out of turn', () => {
  const world = fleetOf([{ percent: 10 }, APPROVAL]);
  reachedBy(world, '1.1.0');
  const [first, second] = world.list<FleetWave>('FleetWave').at(-1)?.spec.members ?? [];
  Object.assign(first ?? {}, { early: { hasFailed: true }, state: 'Scheduled', attempt: 1, clock: 0 });
  Object.assign(second ?? {}, { early: { approval: 'the rest' } });
  for (const [id, object] of world.objects) world.objects.set(id, structuredClone(object));
  world.restart();
  world.run(30 * MINUTE);
  expect([waitsFor(world), world.updated('1.1.0')]).toEqual(['Approval', ['own-0', 'a0001-0', 'a0002-0']]);

  world.act('Approve');
  world.run(HOUR);
  expect([world.state, world.updated('1.1.0').length]).toEqual(['Completed', 11]);
});

test('A revert needs no approval for an account that needed none for the bad version', () => {
  const world = fleetOf([{ percent: 20 }, APPROVAL]);
  reachedBy(world, '1.1.0');
  member(world, 'a0002-0').usage = 100;
  expect([reachedBy(world, '1.0.0').length, world.state]).toEqual([10, 'Completed']);
});

test('An account that the abandoned version did not know waits behind the approval', () => {
  const world = fleetOf([{ percent: 20 }, APPROVAL]);
  reachedBy(world, '1.1.0');
  world.act('Abort');
  world.run(MINUTE);
  world.add('large', { version: '1.0.0', usage: 9000 });
  expect(reachedBy(world, '1.2.0')).toEqual(['a0001-0', 'a0002-0']);
});

test('Before an approval too, the accounts on the oldest version come first', () => {
  const world = fleetOf([{ percent: 20 }, { percent: 20 }, APPROVAL]);
  reachedBy(world, '1.1.0');
  const firstOf = (version: string): string[] => {
    world.act('SetVersion', { version });
    world.run(HOUR, () => world.rollout.spec.version === version && world.state === 'Running 1 Soaking');
    return world.updated(version);
  };
  expect([firstOf('1.2.0'), firstOf('1.3.0')]).toEqual([
    ['own-0', 'a0001-0', 'a0002-0'],
    ['own-0', 'a0003-0', 'a0004-0'],
  ]);
});
