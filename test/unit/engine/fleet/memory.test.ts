// What a Fleet remembers: through a wait, from one version to the next, and from before an update.
import { describe, expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import { stateOf } from '../../../../client/fleet/read.ts';
import { textOf } from '../../../../client/lines/text.ts';
import { whyPage } from '../../../../plugin/fleet/whyPage.ts';
import { type Behaviour, HOUR, MINUTE, START, World } from './world.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { Estate, FIRST } from './truth/estate.ts';
import { KINDS } from './truth/instance.ts';
import { FLEET_ATTEMPT } from '../../../../api/annotations.ts';
import { bringsItsVersion } from '../../../../engine/fleet/members/member.ts';
import { markFor } from '../../../../engine/members/field.ts';

const query = { server: 'main', query: 'q', join: { a: 'b' }, traffic: { query: 't', atLeast: 1 } };
const gateWith = (limit: object) => ({ signals: [{ name: 'errors', prometheus: query, ...limit }] });
const APPROVED = [{ soak: '5m', approval: 'Required' as const }];
const FINE = { values: { errors: 0 } };
const BAD = { values: { errors: 9 } };
const IDLE = { idle: ['errors'] };
const waitsFor = (world: World) => world.rollout.status?.waiting?.for;
const untilStopped = (world: World) => world.run(5 * HOUR, () => /Paused|Completed/.test(world.state));

function why(world: World): string {
  const state = stateOf(world.fleet, world.rollouts, world.list('FleetWave'));
  const page = {
    now: new Date(START + world.nowMs),
    width: Infinity,
    paint: plain,
  };
  return textOf(whyPage({ ...state, causes: new Map() }, page));
}

/** The canary has passed, and wave 1 waits for its approval. */
function waiting(spec: Partial<FleetSpec> = {}) {
  let now: Behaviour = FINE;
  const world = World.running('1.0.0', {
    others: 2,
    spec: { waves: APPROVED, gate: gateWith({ max: 1 }), ...spec },
    behaviour: (_, version) => (version === '1.0.0' ? FINE : now),
  });
  world.edit({ version: '1.1.0' });
  world.run(HOUR, () => waitsFor(world) === 'Approval');
  const play = (behaviour: Behaviour, minutes: number): string => {
    now = behaviour;
    world.run(minutes * MINUTE);
    return world.state;
  };
  return { world, play };
}

describe('During a wait', () => {
  test('a failure starts the soak again, and the approver is told', () => {
    const { world, play } = waiting();
    play(BAD, 30);
    play(FINE, 1);
    expect(why(world)).toContain('own/own-0: it passes now, but has failed errors');
    world.act('Approve');
    expect([play(FINE, 13), play(FINE, 2)]).toEqual(['Running 1 Waiting', 'Running 1 Updating']);
  });

  test('a failure pauses if it lasts for the deadline, and a resume soaks again', () => {
    const { world, play } = waiting();
    expect([play(BAD, 50), play(FINE, 1), play(BAD, 59)]).not.toContain('Paused');
    expect(play(BAD, 2)).toBe('Paused');
    expect(world.rollout.status?.pause).toMatchObject({ member: 'own/own-0', signal: 'errors' });
    world.act('Approve');
    world.act('Resume');
    expect([play(FINE, 14), play(FINE, 2)]).toEqual(['Running 1 Waiting', 'Running 1 Updating']);
  });

  test('missing traffic pauses only when the wait has ended, and a resume passes it', () => {
    const { world, play } = waiting();
    expect(play(IDLE, 300)).toBe('Running 1 Waiting');
    world.act('Approve');
    expect([play(IDLE, 59), play(IDLE, 2)]).toEqual(['Running 1 Waiting', 'Paused']);
    expect(world.rollout.status?.pause?.signal).toBe('Inconclusive');
    world.act('Resume');
    expect(play(IDLE, 16)).toBe('Running 1 Updating');
  });

  test.for([
    ['15m', 'Paused'],
    ['2h', 'Running 1 Waiting'],
  ])('a soak of %s that began late is %s at the deadline', ([soak = '', state]) => {
    const { world, play } = waiting({ canary: { soak } });
    world.run(3 * HOUR, () => waitsFor(world) === 'Approval');
    world.act('Pause');
    world.act('Approve');
    world.act('Resume');
    play(BAD, 50);
    expect(play(FINE, 12)).toBe(state);
  });

  test('the only canary does not fail within gate.maxFailing', () => {
    const { play } = waiting({ gate: { ...gateWith({ max: 1 }), maxFailing: 1 } });
    expect(play(BAD, 61)).toBe('Paused');
  });

  test.for(['has failed', 'fails and is suspended'])(
    'the only canary is no proof within the budgets if it %s',
    (how) => {
      const { world, play } = waiting({
        gate: { ...gateWith({ max: 1 }), maxFailing: 1 },
        pace: { maxFailed: 1 },
      });
      play(how === 'has failed' ? { ...FINE, fails: 'WaveFailed' } : BAD, 5);
      Object.assign(world.members.get('own-0') ?? {}, { isSuspended: how !== 'has failed' });
      world.act('Approve');
      expect([play(FINE, 61), world.updated('1.1.0')]).toEqual(['Paused', ['own-0']]);
      expect(world.rollout.status?.pause?.message).toContain('own/own-0 has failed');
    },
  );

  test('an excuse for missing traffic ends when the traffic returns', () => {
    const { world, play } = waiting();
    Object.assign(world.rollout.status ?? {}, { idleWave: 0 });
    play(FINE, 1);
    play(IDLE, 1);
    world.act('Approve');
    expect(play(IDLE, 5)).toBe('Running 1 Waiting');
  });

  test('a resume tries a failed canary again before the approval', () => {
    const { world, play } = waiting();
    expect(play({ ...FINE, fails: 'WaveFailed' }, 1)).toBe('Paused');
    world.act('Resume');
    play(FINE, 30);
    expect(world.members.get('own-0')?.attempt).toBe('kura-2/2');
    world.act('Approve');
    expect(play(FINE, 1)).toBe('Running 1 Updating');
  });

  test.for(['a failure', 'missing traffic', 'a pause'])(
    '%s in the middle of a wave holds its other members for a soak',
    (what) => {
      const { world, play } = waiting({ pace: { maxConcurrent: 1 } });
      world.act('Approve');
      play(FINE, 1);
      world.edit({ windows: [{ kind: 'Deny', from: '2020-01-01T00:00:00Z', to: '2099-01-01T00:00:00Z' }] });
      play(FINE, 10);
      if (what === 'a pause') world.act('Pause');
      play(what === 'missing traffic' ? IDLE : BAD, 10);
      if (what === 'a pause') world.act('Resume');
      world.edit({ windows: [] });
      play(FINE, 14);
      expect(world.updated('1.1.0')).toHaveLength(2);
      expect(play(FINE, 20)).toBe('Completed');
    },
  );
});

describe('After a bad version', () => {
  const behaviour = ({ account }: { account: string }, version: string) =>
    version.startsWith('1.1') && account !== 'own' ? BAD : FINE;
  const gate = gateWith({ max: 1, onBreach: 'Pause' });
  function paused(spec: Partial<FleetSpec>, own = 1): World {
    const world = World.running('1.0.0', { own, others: 4, spec: { gate, ...spec }, behaviour });
    world.edit({ version: '1.1.0' });
    untilStopped(world);
    expect(world.updated('1.1.0')).toContain('a0001-0');
    return world;
  }

  test('the canary stays, also if a smaller account joins, until the user changes the waves', () => {
    const world = paused({ waves: [{ percent: 25 }, {}] }, 0);
    world.add('small', { version: '1.0.0' });
    world.edit({ version: '1.1.1' });
    world.run(MINUTE);
    expect(world.updated('1.1.1')).toEqual(['a0001-0']);
    world.edit({ version: '1.1.2', waves: [{ percent: 40 }, {}] });
    world.run(MINUTE);
    expect(world.updated('1.1.2')).toEqual(['a0001-0', 'small-0']);
  });

  test('a canary that is left out does not make all others the canary', () => {
    const world = paused({ waves: [{ percent: 25 }, {}] }, 0);
    Object.assign(world.members.get('a0001-0') ?? {}, { isSuspended: true });
    world.edit({ version: '1.1.1' });
    world.run(MINUTE);
    expect(world.updated('1.1.1')).toHaveLength(1);
  });

  test.for([
    [9, 'Running 0 Updating'],
    [9.5, 'Running 0 Updating'],
    [12, 'Paused'],
  ] as const)('a rate that was 9 before the fix and is %d now leaves it %s', ([errors, state]) => {
    const world = World.running('1.0.0', {
      spec: { gate },
      behaviour: (_, version) => ({ '1.0.0': FINE, '1.1.0': BAD })[version] ?? { values: { errors } },
    });
    world.edit({ version: '1.1.0' });
    untilStopped(world);
    world.edit({ version: '1.1.1' });
    world.run(30 * MINUTE);
    expect(world.state).toBe(state);
    world.run(31 * MINUTE);
    expect(world.rollout.status?.pause).toMatchObject({ signal: 'errors' });
  });
});

describe('An approval that selects production', () => {
  const waves = [
    { percent: 50 },
    { selector: { matchLabels: { env: 'prod' } }, percent: 50, ...APPROVED[0] },
  ];
  function inRollout(prepare: (world: World) => void): World {
    const world = World.running('1.0.0', { others: 2, spec: { waves } });
    prepare(world);
    world.edit({ version: '1.1.0' });
    world.run(3 * HOUR);
    return world;
  }
  const addProd = (world: World, account: string) =>
    Object.assign(world.add(account, { name: `${account}-prod`, version: '1.0.0' }), {
      ...{ labels: { env: 'prod' }, creationTimestamp: '2020-01-01T00:00:00Z' },
    });

  test('guards a mixed account, which the status names', () => {
    const world = inRollout((one) => addProd(one, 'a0001'));
    expect([waitsFor(world), world.updated('1.1.0')]).toEqual(['Approval', ['own-0', 'a0002-0']]);
    expect(world.fleet.status?.mixedAccounts).toEqual(['a0001']);
  });

  test('guards the rest, also if its own wave is left out', () => {
    const world = inRollout((one) => {
      addProd(one, 'b').isSuspended = true;
      addProd(one, 'c');
    });
    expect([waitsFor(world), world.members.get('c-prod')?.version]).toEqual(['Approval', '1.0.0']);
  });

  test('guards a member that joins an account which has the version', () => {
    const world = inRollout((one) => addProd(one, 'b'));
    world.act('Pause');
    addProd(world, 'a0001');
    world.run(MINUTE);
    const second = world.list('FleetWave').find(({ metadata }) => metadata.name === 'kura-2-2-0');
    expect(JSON.stringify(second)).toContain('a0001-prod');
  });
});

test('No wave begins while the new pods of the only canary have not started, and they fail after 10 minutes', () => {
  const spec = {
    version: FIRST,
    members: KINDS.Workload,
    ownAccounts: ['own'],
    canary: { soak: '1m' },
    waves: APPROVED,
  };
  const estate = new Estate(spec, {
    ...({ kind: 'Workload', strategy: 'Recreate' } as const),
    symptomOf: ({ readyMs }) => (readyMs === undefined ? undefined : 'crash'),
  });
  const canary = estate.addRunning('own-0', FIRST);
  estate.addRunning('a-0', FIRST);
  estate.run(MINUTE);
  estate.edit({ version: '1.1.0' });
  estate.run(5 * MINUTE);
  canary.replicas = 4;
  estate.act('Approve');
  estate.run(9 * MINUTE);
  expect([estate.state, estate.rollout.status?.failing]).toEqual(['Running 1 Waiting', undefined]);
  estate.run(2 * MINUTE);
  expect(estate.rollout.status?.failing).toMatchObject([{ member: 'fleets/own-0' }]);
});

test('A new Fleet does not downgrade its members before a resume', () => {
  const world = World.running('2.0.0', { others: 1 });
  world.createFleet({ ...world.fleet.spec, version: '1.0.0' });
  world.run(HOUR);
  expect([world.rollout.status?.pause?.signal, world.updated('1.0.0')]).toEqual(['Downgrade', []]);
  expect(why(world)).toMatch(/Keep +kubectl convoy fleet set-version kura 2.0.0/);
  world.edit({ version: '1.0.1' });
  world.run(HOUR);
  expect(world.rollout.status?.pause?.signal, 'the next commit is no decision').toBe('Downgrade');
  world.act('Resume');
  world.run(2 * HOUR);
  expect(world.state).toBe('Completed');
});

describe('fleet why', () => {
  function ahead(behaviour: (version: string) => Behaviour): World {
    const world = World.running('1.0.0', { others: 1, behaviour: (_, version) => behaviour(version) });
    world.act('SetVersion', { version: '1.1.0' });
    world.run(MINUTE);
    return world;
  }

  test('names an abort, and both of its commands work', () => {
    for (const [version, expedite] of [
      ['1.1.0', false],
      ['1.0.0', true],
    ] as const) {
      const world = ahead(() => ({}));
      world.act('Abort');
      world.run(MINUTE);
      expect(why(world)).toMatch(
        /is Aborted[^]*Go on +.* kura 1.1.0 -n[^]*Go back +.* kura 1.0.0 --expedite/,
      );
      world.act('SetVersion', { version, expedite });
      world.run(2 * HOUR);
      expect([world.state, world.updated(version).length]).toEqual(['Completed', 2]);
    }
  });

  test('does not offer the bad version after going back from it', () => {
    let healthy = true;
    const world = World.running('sha-good', { others: 1, behaviour: () => ({ healthy }) });
    for (const version of ['sha-bad', 'sha-good']) {
      world.act('SetVersion', { version });
      world.run(2 * HOUR);
    }
    healthy = false;
    world.run(2 * MINUTE);
    expect(why(world)).toContain('2 members are not ready');
    expect(why(world)).not.toContain('Go back');
  });

  test.for<[Behaviour, 'Zero' | undefined, RegExp]>([
    [{}, undefined, /no data for errors. If no series means 0, set absent: Zero/],
    [{}, 'Zero', /no data for errors\n/],
    [IDLE, undefined, /enough traffic: send traffic to one, and resume/],
  ])('advises on a canary that reports %j, with absent: %s', ([behaviour, absent, advice]) => {
    const signals = [{ name: 'errors', prometheus: { ...query, ...(absent && { absent }) }, max: 1 }];
    const world = World.running('1.0.0', {
      spec: { gate: { signals } },
      behaviour: (_, version) => (version === '1.0.0' ? FINE : behaviour),
    });
    world.edit({ version: '1.1.0' });
    untilStopped(world);
    expect(why(world)).toMatch(advice);
  });

  test('offers no downgrade after a good rollout, and the way back if members are down', () => {
    let healthy = true;
    const world = ahead((version) => ({ healthy: healthy || version === '1.0.0' }));
    untilStopped(world);
    expect(why(world)).toMatch(/waits for nothing/);
    expect(why(world)).not.toContain('kubectl');
    healthy = false;
    world.run(2 * MINUTE);
    expect(why(world)).toMatch(/2 members are not ready\n.*own\/own-0[^]*Go back +.* kura 1.0.0 --expedite/);
  });
});

test('A new Fleet does not take back a commit that a former Fleet has written', () => {
  const world = World.running('4e8d206', { others: 1 });
  world.edit({ version: 'b1946ac' });
  world.run(3 * HOUR);
  world.createFleet({ ...world.fleet.spec, version: '4e8d206' });
  world.run(HOUR);
  expect([world.rollout.status?.pause?.signal, world.updated('4e8d206')]).toEqual(['Downgrade', []]);
});

test.for([
  ['a restored member', {}, true],
  ['a copy under another name', { name: 'globex' }, false],
  ['a copy in another namespace', { namespace: 'globex' }, false],
] as const)('Whether %s keeps its version', ([, other, keeps]) => {
  const member = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'shop', namespace: 'acme' } };
  const annotations = { [FLEET_ATTEMPT]: markFor(member, 'kura-2/1') };
  expect(bringsItsVersion({ ...member, metadata: { ...member.metadata, ...other, annotations } })).toBe(
    keeps,
  );
});
