import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetSignal } from '../../../../api/fleet/signal.ts';
import { failingText } from '../../../../client/lines/fleetWhy.ts';
import { type Behaviour, HOUR, World } from './world.ts';

/** A Fleet with signals of its own, whose members behave differently with 1.1.0. */
function rollOut(
  signals: FleetSignal[],
  [before, after]: [Behaviour, Behaviour],
  gate: FleetSpec['gate'] = {},
): World {
  const world = World.running('1.0.0', { spec: { gate: { signals, ...gate } }, behaviour: () => before });
  world.behaviour = (_, version) => (version === '1.1.0' ? after : before);
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.state === 'Completed' || world.state === 'Paused');
  return world;
}

const lag = (limits: Partial<FleetSignal>): FleetSignal[] => [{ name: 'lag', member: '…', ...limits }];
const values = (number: number): Behaviour => ({ values: { lag: number } });

test.for<[string, Partial<FleetSignal>, number, number, string]>([
  ['above max', { max: 300 }, 10, 301, 'Paused'],
  ['up to max', { max: 300 }, 10, 300, 'Completed'],
  ['below min', { min: 5 }, 10, 4, 'Paused'],
  [
    'more than the tolerance above the value before',
    { tolerance: { percent: 10, floor: 5 } },
    100,
    111,
    'Paused',
  ],
  ['within the larger tolerance', { tolerance: { percent: 10, floor: 50 } }, 100, 150, 'Completed'],
  ['lower than before, if that is worse', { tolerance: { percent: 10 }, worse: 'Lower' }, 100, 89, 'Paused'],
  ['lower than before, if that is better', { tolerance: { percent: 10 } }, 100, 0, 'Completed'],
  ['above max, but only observed', { max: 300, onBreach: 'Observe' }, 10, 301, 'Completed'],
])('a signal that is %s', ([, limits, before, after, state]) => {
  const world = rollOut(lag(limits), [values(before), values(after)]);
  expect(world.state).toBe(state);
  if (state === 'Paused')
    expect(world.rollout.status?.pause).toMatchObject({ wave: 0, signal: 'lag', value: after });
});

test('a signal with `onBreach: Pause` pauses the rollout at once', () => {
  const world = rollOut(lag({ max: 300, onBreach: 'Pause' }), [values(10), values(301)]);
  expect(world.rollout.status?.pause?.message).toBe(
    'lag of own/own-0 is 301 since its update: it must be at most 300',
  );
});

test('a signal without data after the update never passes', () => {
  const world = rollOut(lag({ max: 300 }), [{}, {}]);
  expect(world.rollout.status?.pause).toMatchObject({ wave: 0, signal: 'lag', member: 'own/own-0' });
  expect(world.updated('1.1.0')).toEqual(['own-0']);
});

test('a signal replaces the standard one with the same name, and `preset: None` all of them', () => {
  const growing: [Behaviour, Behaviour] = [
    {},
    { report: { outboxDepth: 900 }, values: { lag: 1, outboxDepth: 1 } },
  ];
  const outboxDepth: FleetSignal[] = [{ name: 'outboxDepth', member: '…', max: 5 }];
  expect(rollOut(lag({ max: 5 }), growing).state).toBe('Paused');
  expect(rollOut(outboxDepth, growing).state).toBe('Completed');
  expect(rollOut(lag({ max: 5 }), [values(1), growing[1]], { preset: 'None' }).state).toBe('Completed');
});

test('members with too little traffic are not checked, and a wave with only such members proves nothing', () => {
  const query = { server: 'main', query: '…', join: {}, traffic: { query: '…', atLeast: 100 } };
  const signals: FleetSignal[] = [{ name: 'errors', prometheus: query, max: 1 }];
  const world = World.running('1.0.0', { spec: { gate: { signals } } });
  world.add('own', { name: 'own-1', version: '1.0.0' });
  world.behaviour = ({ name }) =>
    name === 'own-1' || name === 'a0001-0' ? { idle: ['errors'] } : { values: { errors: 0 } };
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.state === 'Paused');
  expect(world.rollout.status?.pause).toMatchObject({
    wave: 1,
    message: 'Inconclusive: no member of wave 1 has enough traffic',
  });
});

test('a version that has completed before needs no traffic', () => {
  const query = { server: 'main', query: '…', join: {}, traffic: { query: '…', atLeast: 100 } };
  const world = rollOut([{ name: 'lag', prometheus: query, max: 1 }], [values(0), values(0)]);
  world.behaviour = () => ({ idle: ['lag'] });
  world.edit({ version: '1.0.0' });
  world.run(3 * HOUR);
  expect(world.rollout).toMatchObject({ spec: { version: '1.0.0' }, status: { state: 'Completed' } });
});

test('a member without a value before the update is not said to have no data', () => {
  const world = rollOut(lag({ tolerance: { percent: 10 }, worse: 'Lower' }), [{}, values(5)]);
  expect(world.rollout.status?.failing?.map((one) => failingText(one, []))).toEqual([
    'own/own-0: had no lag before the update: resume with --accept-levels if it is normal',
  ]);
});

const WITH_TRAFFIC: FleetSignal[] = [
  {
    name: 'lag',
    prometheus: { server: 'main', query: '…', join: {}, traffic: { query: '…', atLeast: 100 } },
    max: 1,
  },
];
const IDLE: Behaviour = { idle: ['lag'] };

test.for<[string, Behaviour, Behaviour, string]>([
  ['loses its traffic after it has failed the signal', values(5), IDLE, 'Paused'],
  ['recovers with traffic', values(5), values(0), 'Completed'],
  ['has no traffic, and is unhealthy for a while', { ...IDLE, healthy: false }, IDLE, 'Completed'],
])('a member that %s', ([, first, then, state]) => {
  const world = World.running('1.0.0', {
    spec: { gate: { signals: WITH_TRAFFIC } },
    behaviour: () => values(0),
  });
  world.add('own', { name: 'own-1', version: '1.0.0' });
  let now = first;
  world.behaviour = ({ name }, version) => (name === 'own-1' && version === '1.1.0' ? now : values(0));
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => world.rollout.status?.failing?.[0]?.value !== undefined);
  now = then;
  world.restart();
  world.run(3 * HOUR);
  expect(world.state).toBe(state);
  if (state !== 'Paused') return;
  expect(world.rollout.status?.failing?.map((one) => failingText(one, []))).toEqual([
    expect.stringContaining('has had too little traffic since it failed lag'),
  ]);
  world.act('Resume');
  world.run(3 * HOUR);
  expect(world.state).toBe('Completed');
});

test.for([
  ['a0001-0', 'Completed'],
  ['own-0', 'Paused'],
])('a resume passes a wave without traffic, unless it is the canary: %s', ([dormant, state]) => {
  const world = World.running('1.0.0', { spec: { gate: { signals: WITH_TRAFFIC } } });
  world.behaviour = ({ name }) => (name === dormant ? IDLE : values(0));
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.state === 'Paused');
  expect(world.rollout.status?.pause?.signal).toBe('Inconclusive');
  world.act('Resume');
  world.run(3 * HOUR);
  expect(world.state).toBe(state);
});
