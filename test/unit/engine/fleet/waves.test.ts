import { expect, test } from 'vitest';
import type { FleetWave } from '../../../../api/fleet/wave.ts';
import { HOUR, MINUTE, World } from './world.ts';

/** Names of the members in the order of the waves. */
function wavesOf(world: World): string[][] {
  const { metadata, spec } = world.rollout;
  return spec.waves.map(({ number }) =>
    world
      .list<FleetWave>('FleetWave')
      .filter(({ metadata: { name } }) => name.startsWith(`${metadata.name}-${number}-`))
      .flatMap((part) => part.spec.members.map(({ name }) => name)),
  );
}

test('wave 0 has exactly the members of ownAccounts; no other member changes its version before wave 0 has completed', () => {
  const world = World.running('1.0.0', { own: 3 });
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => {
    const isWave0 = world.rollout.status?.wave === 0;
    if (isWave0) expect(world.updated('1.1.0')).toEqual(['own-0', 'own-1', 'own-2']);
    return !isWave0;
  });
  expect(world.rollout.status?.wave).toBe(1);
  expect(wavesOf(world)[0]).toEqual(['own-0', 'own-1', 'own-2']);
});

test.for([
  [100, [5, 25, 70]],
  [10, [1, 3, 6]],
] as const)(
  '%i other accounts make waves of %j; the busiest account is last; the same input gives the same plan',
  ([accounts, sizes]) => {
    const plan = (): string[][] => {
      const world = World.running('1.0.0', { own: 0, others: accounts });
      world.edit({ version: '1.1.0' });
      world.settle();
      return wavesOf(world);
    };
    const [own, ...others] = plan();
    expect(own).toEqual([]);
    expect(others.map((members) => members.length)).toEqual(sizes);
    expect(others.at(-1)?.at(-1)).toBe(`a${String(accounts).padStart(4, '0')}-0`);
    expect(plan()).toEqual([own, ...others]);
  },
);

test('an empty wave completes at once', () => {
  const world = World.running('1.0.0', { own: 0 });
  world.edit({ version: '1.1.0' });
  world.settle();
  expect(world.state).toBe('Running 1 Updating');
});

test('all members of an account change within one wave. A member created before that wave has completed starts on the old version, one created later on the target, also while paused', () => {
  const world = World.running('1.0.0', { others: 4 });
  for (const name of ['b-1', 'b-2', 'b-3']) world.add('b', { name, version: '1.0.0' });
  world.run(MINUTE);
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  const early = world.add('own', { name: 'own-early', version: '1.1.0' });
  const busy = world.add('b', { name: 'b-early', version: '1.1.0' });
  world.run(MINUTE);
  expect([early.version, busy.version]).toEqual(['1.0.0', '1.0.0']);
  world.run(HOUR, () => world.rollout.status?.wave === 1);
  world.act('Pause');
  world.run(MINUTE);
  const late = world.add('own', { name: 'own-late', version: '1.0.0' });
  const stranger = world.add('c', { version: '1.1.0' });
  world.run(MINUTE);
  expect([late.version, early.version, stranger.version]).toEqual(['1.1.0', '1.1.0', '1.0.0']);
  world.act('Resume');
  world.run(3 * HOUR, () => world.state === 'Completed');
  const times = ['b-1', 'b-2', 'b-3', 'b-early'].map((name) => world.members.get(name)?.history.at(-1)?.at);
  expect(new Set(times).size).toBe(1);
  expect(world.updated('1.1.0')).toHaveLength(world.members.size);
});

test('a new version supersedes: unreached deployments are cancelled, wave 0 comes first, then the accounts on the oldest version, and one that was starting keeps its wave', () => {
  const world = World.running('1.0.0', { others: 10, spec: { pace: { maxConcurrent: 1 } } });
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.rollout.status?.wave === 2 && world.updated('1.1.0').length === 3);
  const updated = world.updated('1.1.0').filter((name) => name !== 'own-0');
  const former = world.rollout.metadata.name;
  world.edit({ version: '1.2.0' });
  world.run(MINUTE);
  expect(world.rollouts.find(({ metadata }) => metadata.name === former)?.status?.state).toBe('Superseded');
  expect(world.updated('1.2.0')).toEqual(['own-0']);
  const order = wavesOf(world).flat();
  expect(order[0]).toBe('own-0');
  const [passed, starting] = updated;
  expect([order.at(-1), wavesOf(world)[2]?.[0]]).toEqual([passed, starting]);
});
