import { expect, test } from 'vitest';
import type { FleetWave } from '../../../../api/fleet/wave.ts';
import { HOUR, MINUTE, type SimulatedMember, World } from './world.ts';

const failing = (version: string, signal = 'WaveFailed') => ({
  behaviour: (_: unknown, wanted: string) => (wanted === version ? { fails: signal } : {}),
});

function pausedOn(version: string): World {
  const world = World.running('1.0.0', failing(version));
  world.edit({ version });
  world.run(HOUR, () => world.state === 'Paused');
  return world;
}

test('after `set-version OLD`, 100 syncs of the declared version start nothing; a sync of another version starts a rollout', () => {
  const world = pausedOn('1.1.0');
  const action = world.act('SetVersion', { version: '1.0.0', expedite: true });
  world.run(HOUR);
  expect(world.action(action).status).toMatchObject({
    result: 'Done',
    targetVersion: '1.0.0',
    completedBefore: true,
  });
  expect(world.fleet.status?.hold).toMatchObject({ declared: '1.1.0', version: '1.0.0', action });
  const count = world.rollouts.length;
  for (let sync = 0; sync < 100; sync += 1) {
    world.edit({ version: '1.1.0' });
    world.run(MINUTE);
  }
  expect(world.rollouts).toHaveLength(count);
  expect(world.updated('1.0.0')).toHaveLength(11);
  world.edit({ version: '1.2.0' });
  world.settle();
  expect(world.fleet.status?.hold).toBeUndefined();
  expect(world.rollout.spec).toMatchObject({ version: '1.2.0', sourceVersion: '1.0.0' });
});

test('clear-hold rolls the declared version out', () => {
  const world = pausedOn('1.1.0');
  world.act('SetVersion', { version: '1.0.0', expedite: true });
  world.run(HOUR);
  world.act('ClearHold');
  world.settle();
  expect(world.rollout.spec.version).toBe('1.1.0');
  expect(world.fleet.status?.hold).toBeUndefined();
});

test('after a cause outside the version is removed, `resume` deploys the same version again to every failed member, and the rollout completes', () => {
  const world = pausedOn('1.1.0');
  world.behaviour = () => ({});
  world.run(10 * MINUTE);
  expect(world.state).toBe('Paused');
  world.act('Resume');
  world.run(3 * HOUR, () => world.state === 'Completed');
  expect(world.state).toBe('Completed');
  expect(world.members.get('own-0')?.history.map(({ attempt }) => attempt)).toEqual(['kura-2/1', 'kura-2/2']);
});

test('`resume` on a version that is really bad does not pass: no member becomes exempt, and no regressed level becomes a baseline', () => {
  const world = World.running('1.0.0', {
    behaviour: (_, version) => (version === '1.1.0' ? { report: { outboxDepth: 500 } } : {}),
  });
  world.edit({ version: '1.1.0' });
  for (let round = 1; round <= 3; round += 1) {
    world.run(3 * HOUR, () => world.state === 'Paused');
    expect(world.rollout.status).toMatchObject({
      attempt: round,
      wave: 0,
      pause: { signal: 'outboxDepth', baseline: 0 },
    });
    expect(world.rollout.status?.waves?.[0]).toMatchObject({ exempt: 0 });
    world.act('Resume');
    world.settle();
  }
  expect(world.updated('1.1.0')).toEqual(['own-0']);
});

test('the same version set or applied again leaves a running and a paused rollout unchanged', () => {
  const world = pausedOn('1.1.0');
  const paused = world.rollout;
  const action = world.act('SetVersion', { version: '1.1.0' });
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  expect(world.action(action).status?.result).toBe('Done');
  expect(world.rollout).toEqual(paused);
  world.behaviour = () => ({});
  world.edit({ version: '1.2.0' });
  world.run(MINUTE);
  const running = world.rollout;
  world.act('SetVersion', { version: '1.2.0' });
  world.settle();
  expect(world.rollout).toEqual(running);
});

test('`--expedite` sends a version that completed before to all members at once', () => {
  const world = World.running('1.0.0', { others: 30 });
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.state === 'Completed');
  world.act('SetVersion', { version: '1.0.0', expedite: true });
  world.settle();
  expect(world.updated('1.0.0')).toHaveLength(31);
  expect(new Set([...world.members.values()].map(({ history }) => history.at(-1)?.at)).size).toBe(1);
  world.run(HOUR, () => world.state === 'Completed');
  expect(world.state).toBe('Completed');
});

test('`--expedite` with a new version soaks in wave 0 first; only `--skip-canary` avoids that', () => {
  const world = World.running('1.0.0', { others: 30 });
  world.act('SetVersion', { version: '1.1.0', expedite: true });
  world.run(15 * MINUTE);
  expect(world.updated('1.1.0')).toEqual(['own-0']);
  world.run(10 * MINUTE);
  expect(world.updated('1.1.0')).toHaveLength(31);
  world.act('SetVersion', { version: '1.2.0', expedite: true, skipCanary: true });
  world.settle();
  expect(world.updated('1.2.0')).toHaveLength(31);
});

test('expedite is refused while wave 0 itself is paused, unless it skips the canary', () => {
  const world = pausedOn('1.1.0');
  const refused = world.act('Expedite');
  world.run(MINUTE);
  expect(world.action(refused).status).toMatchObject({ result: 'Refused' });
  expect(world.action(refused).status?.message).toContain('--skip-canary');
  expect(world.state).toBe('Paused');
  world.behaviour = () => ({});
  world.act('Expedite', { skipCanary: true });
  world.run(HOUR);
  expect(world.state).toBe('Completed');
});

test('no edit of a spec, label, name or message expedites a running rollout', () => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  world.edit({ mode: 'Expedited' });
  world.run(10 * MINUTE);
  expect(world.rollout.status?.mode).toBe('Progressive');
  expect(world.updated('1.1.0')).toEqual(['own-0']);
});

test('each edit leaves a FleetAction with reason, source, target and `completedBefore`', () => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.settle();
  expect(world.action('kura-edit-2')).toMatchObject({
    spec: { fleet: 'kura', verb: 'Edit', reason: 'edited', version: '1.1.0' },
    status: { result: 'Done', sourceVersion: '1.0.0', targetVersion: '1.1.0', completedBefore: false },
  });
});

test('an Expedited Fleet updates all at once and records its rollout', () => {
  const world = World.running('1.0.0', { others: 30, spec: { mode: 'Expedited' } });
  world.edit({ version: '1.1.0' });
  world.settle();
  expect(world.updated('1.1.0')).toHaveLength(31);
  world.run(HOUR, () => world.state === 'Completed');
  expect(world.rollout).toMatchObject({
    spec: { version: '1.1.0' },
    status: { state: 'Completed', mode: 'Expedited' },
  });
});

test('abort ends the rollout; members keep what they run', () => {
  const world = World.running('1.0.0');
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  world.act('Abort');
  world.run(2 * HOUR);
  expect(world.state).toBe('Aborted');
  expect(world.updated('1.1.0')).toEqual(['own-0']);
  const late = world.act('Resume', { rollout: world.rollout.metadata.name });
  world.settle();
  expect(world.action(late).status).toMatchObject({ result: 'Refused', message: 'kura-2 has ended' });
  world.act('SetVersion', { version: '1.1.0' });
  world.settle();
  expect(world.rollout.metadata.name).toBe('kura-3');
});

test('`resume --accept-levels` makes a regressed level the normal one, by name and on record', () => {
  const world = World.running('1.0.0');
  world.behaviour = (_, version) => (version === '1.1.0' ? { report: { outboxDepth: 900 } } : {});
  world.edit({ version: '1.1.0' });
  world.run(3 * HOUR, () => world.state === 'Paused');
  const action = world.act('Resume', { acceptLevels: true });
  world.run(3 * HOUR, () => world.state === 'Paused');
  expect(world.action(action)).toMatchObject({ spec: { acceptLevels: true }, status: { result: 'Done' } });
  // Only members that already ran the version have got new levels.
  expect(world.rollout.status?.pause).toMatchObject({ wave: 1, signal: 'outboxDepth' });
});

const ended = (world: World) => (): boolean => world.state === 'Completed' || world.state === 'Paused';
const member = (world: World, name: string): SimulatedMember => world.members.get(name) as SimulatedMember;

test('accept-levels also counts for a member that ran the version before', () => {
  const world = World.running('1.0.0');
  Object.assign(member(world, 'own-0'), { version: '1.1.0', running: '1.1.0' });
  world.behaviour = ({ name }) => (name === 'own-0' ? { report: { outboxDepth: 900 } } : {});
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, ended(world));
  const first = world.state;
  world.act('Resume', { acceptLevels: true });
  world.run(5 * HOUR, ended(world));
  expect([first, world.state, world.rollout.status?.pause?.signal]).toEqual([
    'Paused',
    'Completed',
    undefined,
  ]);
});

test('accept-levels waits for the report of a member', () => {
  const world = World.running('1.0.0');
  world.behaviour = (_, version) => (version === '1.1.0' ? { report: { outboxDepth: 900 } } : {});
  world.edit({ version: '1.1.0' });
  world.run(5 * HOUR, ended(world));
  expect(world.state).toBe('Paused');
  member(world, 'own-0').reports = false;
  world.act('Resume', { acceptLevels: true });
  world.run(MINUTE);
  member(world, 'own-0').reports = true;
  world.run(30 * MINUTE);
  const recordOf = (part: string) =>
    world.list<FleetWave>('FleetWave').find(({ metadata }) => metadata.name === part)?.spec.members[0];
  expect(recordOf('kura-2-0-0')?.baseline).toMatchObject({
    outboxDepth: 900,
  });
});

test('`resume` gives the free places of a wave to no further member until the failed one has recovered', () => {
  let isBroken = true;
  const world = World.running('1.0.0', {
    spec: { canary: { soak: '1m' }, waves: [{ soak: '1m' }], pace: { maxConcurrent: 2 } },
    behaviour: ({ name }, version) =>
      isBroken && name === 'a0001-0' && version === '1.1.0' ? { fails: 'WaveFailed' } : {},
  });
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => world.state === 'Paused');
  world.run(10 * MINUTE);
  const updated = world.updated('1.1.0');
  expect(updated.length).toBeLessThan(11);
  world.act('Resume');
  world.run(2 * HOUR);
  expect([world.state, world.updated('1.1.0')]).toEqual(['Paused', updated]);
  isBroken = false;
  world.act('Resume');
  world.run(3 * HOUR, () => world.state === 'Completed');
  expect(world.updated('1.1.0')).toHaveLength(11);
});
