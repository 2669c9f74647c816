import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetWindow } from '../../../../api/fleet/window.ts';
import { planWaves } from '../../../../engine/fleet/members/waves.ts';
import { closureAt, windowProblem } from '../../../../engine/time/windows.ts';
import { HOUR, MINUTE, START, World } from './world.ts';

const QUICK = {
  canary: { soak: '1m' },
  waves: [{ percent: 25, soak: '1m' }, { soak: '1m' }],
  pace: { waveDeadline: '5m' },
};

function fleetWith(spec: Partial<FleetSpec>, others = 3): World {
  return World.running('1.0.0', {
    others,
    spec: { ...QUICK, ...spec },
    behaviour: () => ({ updateMs: 10_000 }),
  });
}
const waiting = (world: World) => world.rollout.status?.waiting;
const at = (ms: number) => new Date(START + ms).toISOString().replace('.000', '');

test('A missing approval schedules nothing and uses up no deadline, also if the rollout is expedited', () => {
  const world = fleetWith({
    waves: [
      { percent: 25, soak: '1m' },
      { soak: '1m', approval: 'Required' },
    ],
  });
  world.edit({ version: '1.1.0' });
  world.run(20 * MINUTE);
  world.act('Expedite');
  const wrong = world.act('Approve', { wave: 1 });
  world.run(10 * MINUTE);
  expect([waiting(world)?.for, world.updated('1.1.0')]).toEqual(['Approval', ['own-0', 'a0001-0']]);
  expect(world.action(wrong).status?.message).toBe('wave 1 does not wait for an approval; these waves do: 2');
  world.act('Approve', { wave: 2 });
  world.run(2 * MINUTE);
  expect(world.state).toBe('Completed');
  expect(world.events.filter((event) => event.startsWith('RolloutAwaitsApproval'))).toEqual([
    expect.stringContaining('--wave 2'),
  ]);
  world.act('SetVersion', { version: '1.0.0', expedite: true });
  world.settle();
  expect(world.updated('1.0.0'), 'going back needs none').toHaveLength(4);
});

test('A closed window schedules nothing and uses up no deadline, and the rollout goes on when it opens', () => {
  const windows: FleetWindow[] = [{ name: 'freeze', kind: 'Deny', from: at(100_000), to: at(HOUR / 2) }];
  const world = fleetWith({ windows });
  world.edit({ version: '1.1.0' });
  world.run(20 * MINUTE);
  expect(waiting(world)).toMatchObject({
    for: 'Window',
    message: 'the window freeze denies updates',
    until: at(HOUR / 2),
  });
  expect(world.updated('1.1.0')).toEqual(['own-0']);
  world.run(15 * MINUTE);
  expect(world.state).toBe('Completed');
});

test('Expediting in a closed window needs the right to bypass it', () => {
  const world = fleetWith({ windows: [{ kind: 'Allow', schedule: '0 22 * * *', duration: '1h' }] });
  const wish = { version: '1.1.0', expedite: true };
  const refused = world.act('SetVersion', wish);
  world.settle();
  expect(world.action(refused).status?.message).toContain('ana needs the verb bypass');
  world.act('SetVersion', { ...wish, mayBypass: true });
  world.run(5 * MINUTE);
  expect([world.state, world.updated('1.1.0').length]).toEqual(['Completed', 4]);
});

const office: FleetWindow = {
  kind: 'Allow',
  schedule: '0 9 * * *',
  duration: '7h',
  timeZone: 'Europe/Berlin',
};
const night: FleetWindow = { ...office, schedule: '30 2 * * *', duration: '1h' };
const weekend: FleetWindow = {
  kind: 'Deny',
  schedule: '0 0 * * 6',
  duration: '48h',
  timeZone: 'Europe/Berlin',
};

test.for<[string, FleetWindow[], string, string | undefined]>([
  ['before summer time', [office], '2026-03-28T07:30:00Z', '2026-03-28T08:00:00.000Z'],
  ['its last second before summer time', [office], '2026-03-28T14:59:59Z', undefined],
  ['the night of the change', [office], '2026-03-28T15:00:00Z', '2026-03-29T07:00:00.000Z'],
  ['its first second in summer time', [office], '2026-03-29T07:00:00Z', undefined],
  ['the night of the change back', [office], '2026-10-24T14:00:00Z', '2026-10-25T08:00:00.000Z'],
  ['a start in the hour that is skipped', [night], '2026-03-29T00:00:00Z', '2026-03-29T01:00:00.000Z'],
  ['a start in the hour that is repeated', [night], '2026-10-24T23:00:00Z', '2026-10-25T00:30:00.000Z'],
  ['after that hour', [night], '2026-10-25T03:00:00Z', '2026-10-26T01:30:00.000Z'],
  [
    'a Deny window over an Allow window',
    [office, weekend],
    '2026-03-28T10:00:00Z',
    '2026-03-30T07:00:00.000Z',
  ],
])('Windows are right for %s', ([, windows, time, opens]) => {
  const closure = closureAt(windows, Date.parse(time));
  expect(closure && new Date(closure.until ?? NaN).toISOString()).toBe(opens);
});

test.for<[Partial<FleetWindow>, string]>([
  [{ schedule: '0 25 * * *' }, 'schedule: use five fields'],
  [{ schedule: '0 0 9 * * *' }, 'schedule: use five fields'],
  [{ schedule: '2026-01-01T09:00:00' }, 'schedule: use five fields'],
  [{ schedule: '0 9 30 2 *' }, 'schedule: this date does not exist'],
  [{ timeZone: 'Berlin' }, 'timeZone: "Berlin" is not a time zone'],
])('The window %j is refused', ([change, problem]) => {
  expect(windowProblem({ ...office, ...change })).toContain(problem);
});

test('`requires` holds wave 0 until the other Fleet has completed the version for long enough', () => {
  const canary = fleetWith({ mode: 'Expedited' });
  const world = fleetWith({ requires: [{ fleet: 'canary', completedFor: '20m' }] });
  world.surroundings = { others: new Map([['canary', canary]]) };
  world.edit({ version: '1.1.0' });
  world.run(10 * MINUTE);
  expect(waiting(world)?.message).toBe(
    'Fleet canary must have completed 1.1.0: no rollout of 1.1.0 is recorded',
  );
  canary.edit({ version: '1.1.0' });
  canary.run(MINUTE);
  world.run(5 * MINUTE);
  expect([waiting(world)?.message, world.updated('1.1.0')]).toEqual([
    'Fleet canary must have completed 1.1.0 for 20m',
    [],
  ]);
  world.run(15 * MINUTE);
  expect(world.state).toBe('Completed');
});

test.for(['Progressive', 'Expedited'] as const)(
  'With mode %s, `--skip-canary` releases a rollout that `requires` holds',
  (mode) => {
    const world = fleetWith({ mode, requires: [{ fleet: 'staging' }] });
    world.edit({ version: '1.1.0' });
    world.run(MINUTE);
    expect(world.updated('1.1.0')).toEqual([]);
    world.act('Expedite', { skipCanary: true });
    world.run(5 * MINUTE);
    expect(world.state).toBe('Completed');
  },
);

/** Staging has just completed 1.1.0, and production wants it after 20 minutes there. */
function promoted(): { staging: World; world: World; run: (ms: number) => void } {
  const staging = fleetWith({ mode: 'Expedited' });
  const world = fleetWith({ requires: [{ fleet: 'staging', completedFor: '20m' }] });
  world.surroundings = { others: new Map([['staging', staging]]) };
  const run = (ms: number): void => {
    for (const end = world.nowMs + ms; world.nowMs < end;) {
      staging.run(MINUTE);
      world.run(staging.nowMs - world.nowMs);
    }
  };
  staging.edit({ version: '1.1.0' });
  run(MINUTE);
  return { staging, world, run };
}

test('`requires` starts its time again when the other Fleet has been down', () => {
  const { staging, world, run } = promoted();
  world.edit({ version: '1.1.0' });
  run(10 * MINUTE);
  staging.behaviour = () => ({ healthy: false });
  run(30 * MINUTE);
  staging.behaviour = () => ({});
  run(15 * MINUTE);
  expect(world.updated('1.1.0')).toEqual([]);
  run(15 * MINUTE);
  expect(world.state).toBe('Completed');
});

test.for<[string, (staging: World) => void, string]>([
  ['recovers', (staging) => (staging.behaviour = () => ({})), 'Completed'],
  ['moves on to a newer version', (staging) => staging.edit({ version: '1.2.0' }), 'Paused'],
  ['goes back', (staging) => staging.edit({ version: '1.0.0' }), 'Paused'],
])('No wave begins while the required Fleet is down with the version, which then %s', ([, next, state]) => {
  const { staging, world, run } = promoted();
  run(25 * MINUTE);
  world.edit({ version: '1.1.0' });
  world.run(MINUTE, () => world.updated('1.1.0').length > 0);
  staging.behaviour = (_, version) => ({ healthy: version !== '1.1.0' });
  run(30 * MINUTE);
  expect([world.updated('1.1.0'), waiting(world)?.message]).toEqual([
    ['own-0'],
    expect.stringContaining('staging is down'),
  ]);
  next(staging);
  run(15 * MINUTE);
  expect(world.state).toBe(state);
});

test('A completed Fleet is not converged while its members are down', () => {
  const world = fleetWith({});
  const reasonAfter = (healthy: boolean) => {
    world.behaviour = () => ({ healthy });
    world.run(5 * MINUTE);
    return world.fleet.status?.conditions?.find(({ type }) => type === 'Converged')?.reason;
  };
  expect([true, false, true].map(reasonAfter)).toEqual(['Completed', 'MembersDown', 'Completed']);
});

test.for([
  [30, '1.2.0', 'Completed', undefined],
  [5, '1.2.0', 'Paused', 'of 20m with all members ready'],
  [30, '1.0.0', 'Paused', 'by going back'],
] as const)(
  'If the required Fleet goes on after %i minutes to %s, the rollout is %s',
  ([minutes, version, state, why]) => {
    const { staging, world, run } = promoted();
    run(minutes * MINUTE);
    staging.edit({ version });
    run(MINUTE);
    world.edit({ version: '1.1.0' });
    run(10 * MINUTE);
    expect([world.state, world.rollout.status?.pause?.message]).toEqual([
      state,
      why && expect.stringContaining(why),
    ]);
  },
);

test('A canary that has proven the version by recovering stops it if it fails again', () => {
  const world = fleetWith({ waves: [{ percent: 25, soak: '10m' }, { soak: '1m' }] });
  const sick = new Set(['1.0.0']);
  world.behaviour = ({ account }, version) => ({
    updateMs: 10_000,
    healthy: account !== 'own' || !sick.has(version),
  });
  world.run(10 * MINUTE);
  world.edit({ version: '1.1.0' });
  world.run(20 * MINUTE, () => world.state === 'Running 1 Soaking');
  sick.add('1.1.0');
  world.run(30 * MINUTE);
  expect([world.state, world.updated('1.1.0')]).toEqual(['Paused', ['own-0', 'a0001-0']]);
});

test('An approval for another version than the one that is rolled out is refused', () => {
  const world = fleetWith({ canary: { soak: '1m', approval: 'Required' } });
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  expect(waiting(world)?.message).toContain('approve kura --version 1.1.0 --wave 0');
  world.edit({ version: '1.2.0' });
  world.run(MINUTE);
  const stale = world.act('Approve', { wave: 0, version: '1.1.0' });
  world.run(MINUTE);
  expect([world.action(stale).status?.result, world.updated('1.2.0')]).toEqual(['Refused', []]);
});

test('A member that joins with a later version is downgraded only after a resume', () => {
  const world = fleetWith({});
  world.add('late', { version: '3.0.0' }).creationTimestamp = at(-HOUR);
  world.run(10 * MINUTE);
  expect([world.rollout.status?.pause?.signal, world.updated('3.0.0')]).toEqual(['Downgrade', ['late-0']]);
  world.act('Resume');
  world.run(10 * MINUTE);
  expect([world.state, world.updated('3.0.0')]).toEqual(['Completed', []]);
});

test('A wave with a selector takes its share of the accounts whose members all match', () => {
  const members = [
    ['a', 'eu'],
    ['b', 'eu'],
    ['b', 'us'],
    ['c', 'eu'],
    ['d', 'us'],
  ].map(([account = '', region = ''], usage) => ({
    ...{ key: String(usage), account, usage, labels: { region } },
  }));
  const selector = { matchLabels: { region: 'eu' } };
  const spec = {
    waves: [
      { selector, percent: 50 },
      { name: 'Europe', selector },
    ],
  } as unknown as FleetSpec;
  const waves = planWaves(spec, members, () => false).map(
    ({ name, accounts }) => `${name}: ${accounts.map((one) => one.name).join()}`,
  );
  expect(waves).toEqual(['own accounts: ', '50 % of eu: a', 'Europe: c', 'the rest: b,d']);
});

test('`perGroup` limits the members of one group that are updated at a time', () => {
  const world = new World({
    spec: { ...QUICK, waves: [{ soak: '1m' }], pace: { perGroup: { label: 'zone', maxConcurrent: 2 } } },
  });
  world.addAccounts(6, '1.0.0');
  for (const member of world.members.values()) member.labels = { zone: member.usage < 6 ? 'a' : 'b' };
  world.run(MINUTE);
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  expect(world.updated('1.1.0')).toEqual(['a0001-0', 'a0002-0', 'a0006-0']);
});

test.for([
  ['all members', 'Soaking'],
  ['the updated ones only', 'Paused'],
] as const)('With a control group, an outbox that rises on %s ends as %s', ([where, state]) => {
  const world = fleetWith(
    { canary: { soak: '10m' }, gate: { baseline: { against: 'BeforeAndControl' } } },
    20,
  );
  world.edit({ version: '1.1.0' });
  world.run(MINUTE);
  world.behaviour = (_, version) => ({
    report: { outboxDepth: where === 'all members' || version === '1.1.0' ? 900 : 0 },
  });
  world.run(6 * MINUTE);
  expect(world.state).toContain(state);
});

test.for([
  [{}, 'Completed'],
  [{ window: '10m' }, 'Paused'],
] as const)(
  'With the baseline %j, a version that stays at the level of a spike before its update is %s',
  ([baseline, state]) => {
    const world = fleetWith({ gate: { baseline } });
    world.run(10 * MINUTE);
    world.behaviour = () => ({ updateMs: 10_000, report: { outboxDepth: 900 } });
    world.run(MINUTE);
    world.edit({ version: '1.1.0' });
    world.run(10 * MINUTE);
    expect(world.state).toBe(state);
  },
);

test('A step in a schedule may begin at a number, as in a CronJob', () => {
  const windows = [{ kind: 'Allow', schedule: '5/20 1,10/6 * * *', duration: '1m' }] as const;
  expect(closureAt(windows, Date.parse('2026-01-01T16:10Z'))?.until).toBe(Date.parse('2026-01-01T16:25Z'));
});
