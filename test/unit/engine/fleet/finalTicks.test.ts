import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import { tick } from '../../../../engine/fleet/tick.ts';
import { MINUTE, World } from './world.ts';

/** `finals` gets the number of members with the new version at each tick that asks for a fresh view. */
function watched(spec: Partial<FleetSpec>) {
  const world = World.running('1.0.0', {
    others: 8,
    spec: { canary: { soak: '1m' }, waves: [{ soak: '1m' }], ...spec },
  });
  const finals: number[] = [];
  const observe = world.observe.bind(world);
  world.observe = () => {
    const observation = observe();
    if (tick(observation).isFinal === true) finals.push(world.updated('1.1.0').length);
    return observation;
  };
  world.edit({ version: '1.1.0' });
  world.run(20 * MINUTE);
  return { world, finals };
}

test.each<[Partial<FleetSpec>, number[]]>([
  [{}, [0, 1, 1, 9]],
  [{ mode: 'Expedited' }, [0, 9]],
])('A rollout with %j needs a fresh view when a wave begins or ends, and not at rest', (spec, expected) => {
  expect(watched(spec).finals).toEqual(expected);
});

test('A wave that was approved late needs it again', () => {
  const { world, finals } = watched({ waves: [{ soak: '1m', approval: 'Required' }] });
  finals.length = 0;
  world.act('Approve', { wave: 1 });
  world.run(20 * MINUTE);
  expect(finals).toEqual([1, 9]);
});

test('The way back waits for it only at its end', () => {
  const { world, finals } = watched({});
  finals.length = 0;
  world.edit({ version: '1.0.0' });
  world.run(20 * MINUTE);
  expect(finals).toEqual([0]);
});
