// Examples for how production follows staging (docs/reference/sets.md, "Rollouts"). week.ts mixes them.
import { describe, expect, test } from 'vitest';
import { HOUR, MINUTE, START } from '../fleet/server.ts';
import { FLEET, WITH_APPROVAL } from './addOns.ts';
import { images, running } from './running.ts';

const PRODUCTION = ['eu', 'us'];
const PATIENT = { ...FLEET, pace: { waveDeadline: '1h' } };
const ONE_BY_ONE = [{ percent: 1, soak: '10m' }, { soak: '10s' }];

describe('A change of production', () => {
  test('waits while staging is down, and then needs no resume', async () => {
    const set = await running();
    set.restart('web.staging', { isSick: true });
    await set.push(images('2', PRODUCTION));
    expect([set.has('web'), set.row('web')?.message]).toEqual([
      '1 1 1',
      expect.stringContaining('web.staging is down'),
    ]);
    set.restart('web.staging');
    set.world.run(5 * MINUTE);
    expect(set.has('web')).toBe('1 2 2');
  });

  test('keeps its approval while staging restarts', async () => {
    const set = await running({ fleet: { ...WITH_APPROVAL.fleet, pace: PATIENT.pace } });
    await set.push(images('2', PRODUCTION));
    set.pods.startMs = 2 * MINUTE;
    set.restart('web.staging');
    expect([set.act('Approve', {}, MINUTE), set.has('web')]).toEqual(['Done', '1 1 1']);
    set.world.run(10 * MINUTE);
    expect(set.has('web')).toBe('1 2 2');
  });

  test('waits while staging is missing, until it returns or is no own account any more', async () => {
    for (const returns of [true, false]) {
      const set = await running();
      set.repository.hasStaging = false;
      await set.push({});
      await set.push({ 'web/image': '2' });
      expect([set.has('web'), set.row('web')?.message]).toEqual([
        '1 1',
        expect.stringContaining('has left the set'),
      ]);
      set.repository.hasStaging = returns;
      if (!returns)
        set.world.set = {
          ...set.world.set,
          spec: { ...set.world.set.spec, fleet: { ...FLEET, ownAccounts: [] } },
        };
      await set.push({});
      expect(set.has('web')).toBe(returns ? '2 2 2' : '2 2');
    }
  });

  test('begins no further wave while staging is down with what it has proven', async () => {
    const set = await running({ fleet: { ...FLEET, waves: ONE_BY_ONE } });
    await set.push(images('2', PRODUCTION), MINUTE);
    const behind = set.has('web') === '1 2 1' ? 'us' : 'eu';
    set.restart('web.staging', { isSick: true });
    set.world.run(MINUTE);
    const before = set.has('web');
    set.world.run(HOUR);
    expect([set.row('web')?.state, set.has('web')]).toEqual(['Waiting', before]);
    await set.push(images('3', [behind]), HOUR);
    expect(set.has('web')).not.toContain('3');
  });

  test('is not proven by a staging that returns with a build that crashes', async () => {
    const set = await running();
    set.repository.hasStaging = false;
    await set.push(images('bad', ['staging']));
    set.repository.hasStaging = true;
    await set.push({});
    expect([set.has('web'), set.row('web')?.state, set.row('db')?.state]).toEqual([
      'bad 1 1',
      'Failed',
      'Proven',
    ]);
  });
});

test('A staging that crashes in the middle of a later wave soaks again before production goes on', async () => {
  const set = await running({
    fleet: { ...PATIENT, canary: { soak: '5m' }, pace: { waveDeadline: '1h', maxConcurrent: 1 } },
  });
  await set.push(images('2'), MINUTE);
  set.pods.startMs = 2 * MINUTE;
  set.world.run(5 * MINUTE);
  const before = set.has('web');
  expect(before).toMatch(/^2 (2 1|1 2)$/);
  set.pods.startMs = 0;
  set.restart('web.staging', { isSick: true });
  set.world.run(3 * MINUTE);
  set.restart('web.staging');
  expect(set.act('Resume', {}, 4 * MINUTE)).toBe('Done');
  expect([set.has('web'), set.row('web')?.message]).toEqual([
    before,
    expect.stringContaining('web.staging was down'),
  ]);
  set.world.run(10 * MINUTE);
  expect(set.has('web')).toBe('2 2 2');
});

test('In a freeze, a new staging is created, but gets its next commit only afterwards', async () => {
  const [from, to] = [1, 3].map((hours) => new Date(START + hours * HOUR).toISOString());
  const set = await running({ fleet: { ...FLEET, windows: [{ kind: 'Deny', from, to }] } });
  set.repository.hasStaging = false;
  await set.push(images('bad', ['staging']), HOUR);
  set.world.releases.delete('web.staging');
  set.repository.hasStaging = true;
  await set.push({});
  await set.push(images('1', ['staging']));
  expect([set.has('web'), set.row('web')?.message]).toEqual([
    'bad 1 1',
    expect.stringContaining('when the windows allow'),
  ]);
  set.world.run(2 * HOUR);
  expect([set.has('web'), set.row('web')?.state]).toEqual(['1 1 1', 'Proven']);
});

describe('When the next commit comes', () => {
  const slow = async (startMs: number, fleet: object = PATIENT) => {
    const set = await running({ fleet });
    set.pods.startMs = startMs;
    return set;
  };

  test('a Release that only starts makes it wait, however long that takes', async () => {
    const set = await slow(10 * MINUTE);
    await set.push(images('2'), MINUTE);
    await set.push(images('3'), 5 * MINUTE);
    expect([set.has('web'), set.row('web')?.state]).toEqual(['2 1 1', 'Waiting']);
    set.world.run(HOUR);
    expect([set.has('web'), set.row('web')?.state]).toEqual(['3 3 3', 'Proven']);
  });

  test.each([
    ['crashes already', 'bad', 0],
    ['crashes later', 'bad', 2 * MINUTE],
    ['takes longer than a wave may', '2', 2 * HOUR],
  ])('a Release that %s stops production, and staging takes the commit', async (_, image, startMs) => {
    const set = await slow(startMs);
    await set.push(images(image), MINUTE);
    await set.push({ ...images('3', ['staging']), 'web/note': 'a' }, Math.min(startMs, HOUR) + MINUTE);
    expect([set.has('web'), set.row('web')?.state]).toEqual(['3 1 1', 'Stopped']);
  });

  test('a user who names the revision need not wait for a Release that starts', async () => {
    const set = await slow(10 * MINUTE);
    await set.push(images('2'), MINUTE);
    await set.push(images('3'), MINUTE);
    expect(set.act('Expedite', {}, 20_000)).toBe('Refused');
    set.act('Expedite', { version: set.world.set.status?.generated ?? '' }, 20_000);
    expect(set.has('web')).toBe('3 1 1');
  });

  test.each([0, 2 * MINUTE])('staging takes it while production crashes after %i ms', async (startMs) => {
    const set = await slow(startMs, { ...PATIENT, waves: ONE_BY_ONE });
    await set.push(images('bad', PRODUCTION), MINUTE);
    await set.push(images('3', ['staging']), startMs + 20_000);
    expect([set.has('web'), set.row('web')?.state]).toEqual([
      expect.stringMatching(/^3 (bad 1|1 bad)$/),
      'Failed',
    ]);
  });

  test('a production that only starts is not stopped by a build for staging', async () => {
    const set = await slow(10 * MINUTE);
    await set.push(images('2', PRODUCTION), MINUTE);
    await set.push(images('3', ['staging']), HOUR);
    expect([set.has('web'), set.row('web')?.state]).toEqual(['3 2 2', 'Proven']);
  });
});
