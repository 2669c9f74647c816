import { expect, test } from 'vitest';
import { randomFrom } from '../../../support/random.ts';
import { SEED, sized } from '../../../support/size.ts';
import { type Behaviour, MINUTE, type SimulatedMember, World } from './world.ts';

const MEMBERS = sized({ short: 100, long: 500 });
const VERSIONS = ['1.1.0', '1.2.0', '1.3.0', '1.4.0'];
const GOOD = '2.0.0';
const MAX_CONCURRENT = sized({ short: 15, long: 60 });
const ROUNDS = 40;

/** One version in four is bad for some members, in one of several ways. */
const FAULTS: readonly Behaviour[] = [
  { report: { outboxDepth: 900 } },
  { report: { serving: false } },
  { fails: 'WaveFailed' },
  { report: { memoryPressure: 'critical' } },
  { updateMs: Infinity },
  { healthy: false },
];

/** What holds at every moment, whatever happens. */
function check(world: World): void {
  const { metadata, status = {}, spec } = world.rollout;
  const members = [...world.members.values()];
  const attempts = (member: SimulatedMember): string[] =>
    member.history.flatMap(({ attempt }) => attempt ?? []);
  for (const member of members) {
    const ids = attempts(member);
    expect(new Set(ids).size, `${member.name} is updated once in an attempt`).toBe(ids.length);
  }
  if (status.mode !== 'Progressive') return;
  const updating = members.filter(
    (member) => member.attempt?.startsWith(`${metadata.name}/`) === true && member.running !== spec.version,
  );
  expect(updating.length, 'members that are being updated').toBeLessThanOrEqual(MAX_CONCURRENT);
  if (status.wave === 0 && status.attempt === 1) {
    const others = members.filter(
      ({ account, attempt }) => account !== 'own' && attempt?.startsWith(`${metadata.name}/`) === true,
    );
    expect(others, 'members that are updated before wave 0 has completed').toEqual([]);
  }
}

/** How many members a paused rollout has updated; undefined if it is not paused. */
function pausedWith(world: World): { is: string; updated: number } | undefined {
  const { metadata, status = {} } = world.rollout;
  if (status.state !== 'Paused') return undefined;
  const members = [...world.members.values()];
  return {
    is: `${metadata.name} ${status.lastAction ?? ''} ${status.pause?.at ?? ''}`,
    updated: members.filter(({ attempt }) => attempt?.startsWith(`${metadata.name}/`) === true).length,
  };
}

test(`${MEMBERS} members with random failures, a controller that dies after every write, and operators who act at random`, () => {
  const random = randomFrom(SEED);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
  const faults = new Map(VERSIONS.map((version) => [version, random() < 0.5 ? pick(FAULTS) : {}]));
  const world = World.running('1.0.0', {
    own: 5,
    others: MEMBERS - 5,
    spec: { pace: { maxConcurrent: MAX_CONCURRENT } },
    behaviour: ({ usage }, version) => ({
      updateMs: (1 + (usage % 5)) * MINUTE,
      ...(usage % 7 === 0 ? faults.get(version) : {}),
    }),
  });
  world.maxWrites = 25;
  // Fewer ticks, so that more can happen.
  world.runningTickMs = 10_000;
  const acts: readonly (() => void)[] = [
    () => world.edit({ version: pick(VERSIONS) }),
    () => world.act('SetVersion', { version: pick(VERSIONS), expedite: random() < 0.2 }),
    () => world.act('Pause'),
    () => world.act('Resume'),
    () => world.act('Resume'),
    () => world.act('Expedite'),
    () => world.act('Abort'),
    () => world.act('ClearHold'),
    () => world.members.delete(pick([...world.members.keys()])),
    () => world.add(`new${world.nowMs}`, { version: '1.0.0' }),
    () => {
      const member = world.members.get(pick([...world.members.keys()]));
      if (member !== undefined) member.isSuspended = !member.isSuspended;
    },
  ];
  for (let round = 0; round < ROUNDS; round += 1) {
    const before = pausedWith(world);
    world.run(Math.ceil(random() * 10) * MINUTE);
    check(world);
    const after = pausedWith(world);
    if (before?.is === after?.is)
      expect(after?.updated, 'a paused rollout updates nobody').toBe(before?.updated);
    pick(acts)();
  }
  world.settle();
  expect(world.list('FleetAction').every(({ status }) => status !== undefined)).toBe(true);
  world.act('SetVersion', { version: GOOD });
  // Until the action is carried out, the state is that of the rollout before, which may have completed.
  world.settle();
  for (const member of world.members.values()) member.isSuspended = false;
  for (let tries = 0; tries < 20 && world.state !== 'Completed'; tries += 1) {
    world.run(90 * MINUTE, () => world.state === 'Completed' || world.state === 'Paused');
    if (world.state === 'Paused') world.act('Resume');
  }
  expect(world.state).toBe('Completed');
  expect(world.updated(GOOD)).toHaveLength(world.members.size);
});
