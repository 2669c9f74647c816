// Examples for what ends a hold, and for who shares a rollout (docs/reference/sets.md, "Rollouts"). week.ts mixes them.
import { describe, expect, test } from 'vitest';
import { omit } from '../../../../engine/objects/value.ts';
import { HOUR, MINUTE, START } from '../fleet/server.ts';
import { FLEET, WITH_APPROVAL } from './addOns.ts';
import { type Files, Repository } from './repository.ts';
import { images, running, WHILE_SOAKING } from './running.ts';
import { migratedRecord } from '../../../../engine/migrate/migrate.ts';

describe.each([
  ['after the deadline', 5 * MINUTE],
  ['before the deadline', WHILE_SOAKING],
])('An image crashes in staging, and %s', (_, ms) => {
  test.each([
    ['staging is reverted', images(undefined, ['staging']), '1 1 1', 'Stopped'],
    ['staging is fixed', images('2', ['staging']), '2 1 1', 'Stopped'],
    ['two of three are fixed', images('2', ['staging', 'eu']), '2 1 1', 'Stopped'],
    [
      'staging is fixed, and the base edited',
      { ...images('2', ['staging']), 'web/note': 'a' },
      '2 1 1',
      'Stopped',
    ],
    ['production is fixed', images('2', ['eu', 'us']), 'bad 1 1', 'Failed'],
    ['all are fixed', images('2'), '2 1 1', 'Stopped'],
    ['all are reverted', images(undefined), '1 1 1', 'Proven'],
  ])('%s', async (__, files, expected, state) => {
    const set = await running();
    await set.push(images('bad'), ms);
    await set.push(files);
    await set.push({ shared: 'a' });
    expect([set.has('web'), set.row('web')?.state]).toEqual([expected, state]);
  });
});

test('No commit spreads what has failed in production, also after the rollout of another application', async () => {
  const set = await running({ fleet: { ...FLEET, waves: [{ percent: 1, soak: '10s' }, { soak: '10s' }] } });
  await set.push({ ...images('bad'), 'web.staging/image': '2' });
  await set.push({ 'db/image': '2' });
  await set.push({ 'web/note': 'a' });
  expect([set.has('web').match(/bad/g)?.length, set.row('web')?.isHeld]).toEqual([1, true]);
});

test('A revert needs no approval, and waits for the windows', async () => {
  const [from, to] = [START + HOUR, START + 2 * HOUR].map((ms) => new Date(ms).toISOString());
  const set = await running({ fleet: { ...WITH_APPROVAL.fleet, windows: [{ kind: 'Deny', from, to }] } });
  await set.push(images('bad', ['eu']));
  set.act('Approve', {}, HOUR);
  await set.push(images(undefined));
  expect([set.has('web'), set.row('web')?.state]).toEqual(['1 bad 1', 'Waiting']);
  set.world.run(HOUR);
  expect([set.has('web'), set.row('web')?.state]).toEqual(['1 1 1', 'Proven']);
});

describe('After going back', () => {
  const stopped = async () => {
    const set = await running();
    const version = set.world.set.status?.revision ?? '';
    await set.push({ 'web/image': '2' });
    set.act('SetVersion', { version, expedite: true, application: 'web' });
    return set;
  };

  test.each<[string, Files]>([
    ['a shared file', { shared: 'a' }],
    ['a note in its base', { 'web/note': 'a' }],
    ['a commit to two applications', { 'web/note': 'a', 'db/note': 'a' }],
  ])('%s waits for a command', async (_, files) => {
    const set = await stopped();
    await set.push(files);
    expect([set.has('web'), set.row('web')]).toMatchObject(['1 1 1', { state: 'Stopped', hasNewer: true }]);
    set.resume('web');
    expect(set.has('web')).toBe('2 2 2');
  });

  test('a label of all Clusters waits', async () => {
    const set = await stopped();
    Object.assign(set.repository.values, { staging: 'b', eu: 'b', us: 'b' });
    await set.push({});
    expect(set.has('web')).toBe('1 1 1');
  });

  test('a return to the stopped content waits', async () => {
    const set = await stopped();
    await set.push({ 'web/note': 'a', 'db/note': 'a' });
    await set.push({ 'web/note': undefined });
    expect(set.has('web')).toBe('1 1 1');
  });

  test.each([
    ['5', { clusters: undefined }, ['since']],
    ['6', { clusters: 'a digest', expeditedBy: 'kura-1' }, []],
  ] as const)(
    'a stop of format %s lasts until a resume, or a full revert',
    async (format, fields, lacking) => {
      for (const image of ['3', '1']) {
        const set = await stopped();
        const { record } = set.world;
        set.world.record =
          record &&
          migratedRecord(
            {
              ...omit(record, 'waysBack', ...(format === '5' ? (['returning', 'orphans'] as const) : [])),
              ...fields,
              changes: record.changes.map((change) => omit(change, ...lacking)),
            },
            '',
          );
        await set.push({ 'web/image': image });
        expect([set.has('web'), set.row('web')?.state]).toEqual([
          '1 1 1',
          image === '1' ? 'Proven' : 'Stopped',
        ]);
        set.resume('web');
        expect(set.has('web')).toBe(`${image} ${image} ${image}`);
        expect(set.world.record).not.toHaveProperty('expeditedBy');
      }
    },
  );
});

describe('A build for staging', () => {
  test.each(['3', 'bad'])('with the image %s does not restart or stop a promotion', async (image) => {
    const set = await running();
    await set.push(images('2', ['staging']));
    await set.push(images('2', ['eu', 'us']), 10_000);
    const { revision } = set.world.set.status ?? {};
    await set.push(images(image, ['staging']), 0);
    expect(set.world.set.status?.revision).toBe(revision);
    set.world.run(5 * MINUTE);
    expect(set.has('web')).toBe(`${image} 2 2`);
  });

  test('waits until the canary has proven the change of all', async () => {
    const set = await running();
    await set.push(images('2'), 10_000);
    await set.push(images('3', ['staging']), 10_000);
    expect(set.has('web')).toBe('2 1 1');
    set.world.run(5 * MINUTE);
    expect(set.has('web')).toBe('3 2 2');
  });
});

describe('During a pause', () => {
  const paused = async (image: string) => {
    const set = await running();
    await set.push(images(image), WHILE_SOAKING);
    set.act('Pause', {}, 10_000);
    return set;
  };

  test.each([
    ['2', ['eu', 'us'], '2 1 1'],
    ['bad', ['staging'], '1 1 1'],
  ])(
    'the image %s is reverted in %j, and a resume does not bring it back',
    async (image, clusters, expected) => {
      const set = await paused(image);
      await set.push(images(undefined, clusters));
      set.act('Resume', {}, 0);
      for (let step = 0; step < 30; step += 1) {
        set.world.run(10_000);
        expect(set.has('web')).toBe(expected);
      }
    },
  );

  test('a change of another application is expedited alone', async () => {
    const set = await paused('2');
    await set.push({ 'db/image': '2' });
    set.act('Expedite', { skipCanary: true }, 20_000);
    expect([set.has('web'), set.has('db'), set.row('web')?.state]).toEqual(['2 1 1', '2 2 2', 'Stopped']);
  });
});

describe('A later change', () => {
  test('waits for a rollout that is moving', async () => {
    const set = await running();
    await set.push({ 'web/image': '2' }, WHILE_SOAKING);
    await set.push({ 'db/image': '2' }, 10_000);
    expect([set.has('db'), set.row('db')?.message]).toEqual([
      '1 1 1',
      expect.stringContaining('next rollout'),
    ]);
  });

  test('is not expedited with the one before it', async () => {
    const set = await running();
    await set.push({ 'db/image': '2' }, 10_000);
    set.act('Expedite', { skipCanary: true }, 20_000);
    await set.push({ 'db/image': '3' }, 20_000);
    expect(set.has('db')).toBe('3 2 2');
  });

  test('joins one that waits for an approval, and the next one leaves time to approve', async () => {
    const set = await running(WITH_APPROVAL);
    await set.push({ 'web/image': '2' });
    await set.push({ 'db/image': '2' }, 80_000);
    await set.push({ 'db/image': '3' }, 10_000);
    expect(set.has('db')).toBe('2 1 1');
    set.world.run(MINUTE);
    expect(set.has('db')).toBe('3 1 1');
  });
});

test('Nobody can go back to a revision that an application has left', async () => {
  const set = await running();
  await set.push({ 'web/image': '2', 'db/image': 'bad' }, 20_000);
  const version = set.world.set.status?.revision ?? '';
  await set.push({ 'db/image': '1' });
  expect([set.has('web'), set.has('db')]).toEqual(['2 2 2', '1 1 1']);
  expect(set.world.server?.fleet.status?.completedVersions).not.toContain(version);
});

describe('A rollout that has paused for a cluster', () => {
  const paused = async () => {
    const set = await running();
    set.down.add('web.eu');
    await set.push({ 'web/image': '2' });
    expect(set.row('web')).toMatchObject({
      state: 'Waiting',
      message: expect.stringContaining('web.eu') as string,
    });
    return set;
  };

  test('resumes by itself, also after a restore', async () => {
    const set = await paused();
    set.world.restore();
    set.world.run(MINUTE);
    set.down.clear();
    set.world.run(5 * MINUTE);
    expect([set.has('web'), set.row('web')?.state]).toEqual(['2 2 2', 'Proven']);
  });

  test('stays paused if a user says so', async () => {
    const set = await paused();
    expect(set.act('Pause')).toBe('Done');
    set.down.clear();
    set.world.run(5 * MINUTE);
    expect([set.has('web'), set.row('web')?.state]).toEqual(['2 1 2', 'Stopped']);
  });
});

test.each([
  ['with a Fleet', {}],
  ['without a Fleet', { fleet: undefined }],
])('A Release is deleted before the one that it depends on, %s', async (_, spec) => {
  const repository = new Repository();
  repository.needs['db'] = 'web';
  const set = await running(spec, repository);
  await set.push({ 'dns/image': '1' });
  set.world.applyAll();
  await set.push({ 'web/image': undefined, 'db/image': undefined });
  expect(set.deleted.filter((name) => name.endsWith('.eu'))).toEqual(['db.eu', 'web.eu']);
});
