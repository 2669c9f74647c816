import { describe, expect, test } from 'vitest';
import { sized } from '../../../support/size.ts';
import { HOUR, MINUTE, World } from './world.ts';

/** Longer than a whole rollout takes. */
const WAIT_MS = sized({ short: 2, long: 12 }) * HOUR;

function inCanary(): World {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(2 * MINUTE);
  expect(world.updated('1.1.0')).toEqual(['own-0']);
  return world;
}

describe.each([false, true])('A Fleet that is restored (with its records: %s)', (withRecords) => {
  test.each([
    ['Pause', 'Paused', 'Resume'],
    ['Abort', 'Aborted', 'SetVersion'],
  ] as const)('stays stopped after %s, until somebody decides', (verb, state, again) => {
    const world = inCanary();
    world.act(verb);
    world.run(MINUTE);
    for (const _ of ['once', 'twice']) {
      world.restoreFleet(withRecords);
      world.run(WAIT_MS);
      expect([world.state, world.updated('1.1.0')]).toEqual([state, ['own-0']]);
      expect(world.rollout.status?.pause?.by).toBe(verb === 'Pause' ? 'Operator' : undefined);
    }
    world.act(again, again === 'SetVersion' ? { version: '1.1.0' } : {});
    world.run(2 * WAIT_MS);
    expect([world.state, world.updated('1.1.0').length]).toEqual(['Completed', world.members.size]);
  });

  test('stays paused for a version that has failed its gate', () => {
    const world = World.running('1.0.0', {
      behaviour: (_, version) => (version === '1.1.0' ? { report: { memoryPressure: 'critical' } } : {}),
    });
    world.edit({ version: '1.1.0' });
    world.run(12 * HOUR, () => world.state === 'Paused');
    const why = world.rollout.status?.pause?.message ?? 'no pause';
    world.restoreFleet(withRecords);
    world.run(WAIT_MS);
    expect([world.state, world.updated('1.1.0')]).toEqual(['Paused', ['own-0']]);
    expect(world.rollout.status?.pause).toMatchObject({
      by: 'Gate',
      message: expect.stringContaining(why.slice(1)) as unknown,
    });
    world.act('SetVersion', { version: '1.0.0', expedite: true });
    world.run(HOUR);
    expect([world.state, world.updated('1.1.0')]).toEqual(['Completed', []]);
  });

  test('completes a rollout that was running, and updates no member twice', () => {
    const world = inCanary();
    world.restoreFleet(withRecords);
    world.run(2 * WAIT_MS);
    expect([world.state, world.updated('1.1.0').length]).toEqual(['Completed', world.members.size]);
    expect(world.members.get('a0001-0')?.history).toHaveLength(1);
  });

  test('writes no member if its rollout had completed', () => {
    const world = inCanary();
    world.run(2 * WAIT_MS);
    world.onUpdate = ({ name }) => expect.fail(`${name} was written`);
    world.restoreFleet(withRecords);
    world.run(HOUR);
    expect(world.state).toBe('Completed');
  });
});

describe('A Fleet that is created again', () => {
  /** 1.1.0 has completed, and 1.2.0 has reached all but the last accounts. */
  function inLastWave(): World {
    const waves = [{ percent: 70 }, { approval: 'Required' as const }];
    const world = World.running('1.0.0', { spec: { waves } });
    const waits = () => world.rollout.status?.waiting?.for === 'Approval';
    world.edit({ version: '1.1.0' });
    world.run(12 * HOUR, waits);
    world.act('Approve', { version: '1.1.0' });
    world.run(12 * HOUR, () => world.state === 'Completed');
    world.edit({ version: '1.2.0' });
    world.run(12 * HOUR, waits);
    expect(world.updated('1.2.0')).toHaveLength(8);
    return world;
  }

  test.each([
    ['1.1.0', undefined],
    ['1.2.0', ['1.1.0']],
    ['1.3.0', ['1.1.0']],
  ])('with %s does not count a version as completed that has stopped half-way', (version, completed) => {
    const world = inLastWave();
    world.createFleet({ ...world.fleet.spec, version });
    world.run(MINUTE);
    expect(world.fleet.status?.completedVersions).toEqual(completed);
  });

  test('is not misled by a member that was created during the rollout, or one that is left out', () => {
    const world = inLastWave();
    world.add('own', { name: 'own-new', version: '1.2.0' });
    world.add('suspended', { version: '1.0.0' }).isSuspended = true;
    world.createFleet(world.fleet.spec);
    world.run(MINUTE);
    expect(world.fleet.status?.completedVersions).toEqual(['1.1.0']);
  });
});
