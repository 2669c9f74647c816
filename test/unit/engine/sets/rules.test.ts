// One example for each rule of docs/reference/sets.md, "Rollouts". truth.test.ts mixes them.
import { describe, expect, test } from 'vitest';
import { HOUR, START } from '../fleet/server.ts';
import { AddOns, FLEET, WITH_APPROVAL } from './addOns.ts';

const WHILE_SOAKING = 30_000;
const WITHOUT_CANARY = { where: "app.name != 'web' || cluster.name != 'staging'" };

describe('A held change', () => {
  test('stays in its first wave while another application rolls out, also after a restore', async () => {
    const set = await AddOns.running();
    await set.push({ web: 'bad', db: '2' });
    set.world.restore();
    await set.push({ db: '3' });
    expect([set.has('web'), set.has('db'), set.reason]).toEqual(['bad 1 1', '3 3 3', 'RolloutStopped']);
    expect(set.row('web')).toMatchObject({ state: 'Failed', release: 'web.staging', updated: 1 });
  });

  test('that was aborted goes on only by a decision about it', async () => {
    const set = await AddOns.running();
    await set.push({ web: '2' }, WHILE_SOAKING);
    set.act('Abort');
    await set.push({ db: '2' });
    expect([set.has('web'), set.has('db')]).toEqual(['2 1 1', '2 2 2']);
    set.act('Resume', { application: 'web' });
    expect([set.has('web'), set.reason]).toEqual(['2 2 2', 'ReleasesReady']);
  });

  test('holds an application that depends on it', async () => {
    const set = new AddOns();
    set.template = {
      syncPolicy: { dependsOn: "<< app.name == 'web' ? [{'name': 'db.' + cluster.name}] : null >>" },
    };
    await set.push({ web: '1', db: '1' });
    await set.push({ db: 'bad' });
    await set.push({ web: '2' });
    expect([set.has('web'), set.row('web')?.message]).toEqual(['1 1 1', 'it depends on db']);
  });

  test('holds an application that may be its later stage', async () => {
    const set = await AddOns.running({ where: "(app.name == 'web') == (cluster.name == 'staging')" });
    await set.push({ web: 'bad' });
    await set.push({ db: '2' });
    expect(set.has('db')).toBe('- 1 1');
    expect(set.row('db')?.message).toContain('a later stage of web');
  });

  test('holds all Releases with the same spec.application', async () => {
    const set = await AddOns.running({ application: "'shop'" });
    await set.push({ web: 'bad', db: '2' });
    expect([set.has('db'), set.row('shop')?.state]).toEqual(['2 1 1', 'Failed']);
  });

  test('does not reach a new cluster or a deleted Release', async () => {
    const set = await AddOns.running();
    await set.push({ web: 'bad' });
    set.clusters.push('asia');
    set.world.delete('web.eu');
    await set.push({});
    expect(set.has('web')).toBe('bad 1 1 1');
  });

  test('does not keep the good content from a cluster that returns', async () => {
    const set = await AddOns.running();
    await set.push({ web: 'bad' });
    set.clusters.pop();
    await set.push({});
    set.clusters.push('us');
    await set.push({});
    expect([set.has('web'), set.row('web')?.state]).toEqual(['bad 1 1', 'Failed']);
  });

  test('goes back alone, by the revision in its row', async () => {
    const set = await AddOns.running();
    await set.push({ web: 'bad', db: '2' });
    set.act('SetVersion', { application: 'web', version: set.row('web')?.lastGood ?? '', expedite: true });
    expect([set.has('web'), set.has('db'), set.reason]).toEqual(['1 1 1', '2 2 2', 'RolloutStopped']);
  });

  test('does not spread when the set is created again', async () => {
    const set = await AddOns.running(WITH_APPROVAL);
    await set.push({ web: '2' });
    set.world.recreate();
    set.wait();
    expect(set.has('web')).toBe('2 1 1');
  });
});

test.each([10_000, HOUR / 6])(
  'If the canary is taken out after %i ms, no other wave becomes the first',
  async (ms) => {
    const set = await AddOns.running();
    await set.push({ web: 'bad' }, ms);
    set.change(WITHOUT_CANARY);
    await set.push({});
    expect([set.has('web'), set.row('web')?.state]).toEqual(['- 1 1', ms > 60_000 ? 'Failed' : 'Stopped']);
  },
);

test('The canary of one application proves nothing about another', async () => {
  const set = await AddOns.running({
    ...WITHOUT_CANARY,
    fleet: { ...FLEET, waves: [{ percent: 1, soak: '10s' }, { soak: '10s' }] },
  });
  await set.push({ web: 'bad', db: '2' });
  expect(set.has('web').match(/bad/g)).toHaveLength(1);
  expect(set.has('db')).toBe('2 2 2');
});

test('A change does not wait for the pinned canary of another application', async () => {
  const set = await AddOns.running(WITHOUT_CANARY);
  set.edit('db.staging', { pin: { history: 1 } });
  await set.push({ web: '2', db: '2' });
  expect([set.row('web')?.state, set.has('db')]).toEqual(['Proven', '1 1 1']);
});

test('A pause holds all applications, until it is resumed', async () => {
  const set = await AddOns.running();
  await set.push({ web: '2' }, WHILE_SOAKING);
  set.act('Pause');
  await set.push({ db: '2' });
  expect([set.has('web'), set.has('db')]).toEqual(['2 1 1', '1 1 1']);
  set.act('Resume');
  expect([set.has('web'), set.has('db')]).toEqual(['2 2 2', '2 2 2']);
});

test('A suspended set holds its rollout', async () => {
  const set = await AddOns.running();
  await set.push({ web: '2' }, WHILE_SOAKING);
  set.change({ suspend: true });
  set.world.latest = undefined;
  set.wait();
  expect(set.has('web')).toBe('2 1 1');
});

test('A suspended set does not create a deleted Release again', async () => {
  const set = await AddOns.running();
  set.change({ suspend: true });
  set.world.latest = undefined;
  set.world.delete('web.eu');
  set.wait();
  expect(set.has('web')).toBe('1 - 1');
});

test('Going back leaves a pinned Release as it is', async () => {
  const set = await AddOns.running();
  const version = set.world.set.status?.revision ?? '';
  await set.push({ web: '2' });
  set.edit('web.eu', { pin: { history: 1 } });
  set.act('SetVersion', { version, expedite: true });
  expect(set.has('web')).toBe('1 2 1');
});

test('Going back takes along a cluster that was added since', async () => {
  const set = await AddOns.running();
  const version = set.world.set.status?.revision ?? '';
  await set.push({ web: '2' });
  set.clusters.push('asia');
  await set.push({});
  set.act('SetVersion', { version, expedite: true });
  expect(set.has('web')).toBe('1 1 1 1');
});

test('A new set needs no approval, but each application has to be ready in its first wave', async () => {
  const set = new AddOns(WITH_APPROVAL);
  set.world.stale.add('cache.staging');
  await set.push({ web: 'bad', db: '1', cache: '1' });
  expect([set.has('web'), set.has('db'), set.has('cache')]).toEqual(['bad - -', '1 1 1', '1 - -']);
});

test('A new cluster gets the proven content while a change is under way', async () => {
  const set = await AddOns.running(WITH_APPROVAL);
  await set.push({ web: '2' });
  set.clusters.push('asia');
  await set.push({});
  expect([set.has('web'), set.has('db')]).toEqual(['2 1 1 1', '1 1 1 1']);
  // The approval is for the Releases of its rollout, so the new cluster gets one of its own.
  set.act('Approve');
  expect(set.has('web')).toBe('2 2 2 1');
  set.act('Approve');
  expect(set.has('web')).toBe('2 2 2 2');
});

describe('A deletion', () => {
  test('passes the waves and their approval, like the creation that renames it', async () => {
    const set = await AddOns.running(WITH_APPROVAL);
    await set.push({ db: undefined, store: '1' });
    expect([set.has('db'), set.has('store')]).toEqual(['- 1 1', '1 - -']);
    set.act('Approve');
    expect([set.has('db'), set.has('store')]).toEqual(['- - -', '1 1 1']);
  });

  test('that was aborted stays so', async () => {
    const set = await AddOns.running();
    await set.push({ db: undefined }, WHILE_SOAKING);
    set.act('Abort');
    await set.push({ web: '2' });
    expect(set.has('db')).toBe('- 1 1');
  });

  test.each([
    ['db.staging', '1 1 1'],
    ['db.us', '- - 1'],
  ])('with a pin on %s leaves %s', async (name, left) => {
    const set = await AddOns.running();
    set.edit(name, { pin: { history: 1 } });
    await set.push({ db: undefined });
    expect(set.has('db')).toBe(left);
  });

  const windows = [
    { kind: 'Deny', from: new Date(START).toISOString(), to: new Date(START + HOUR).toISOString() },
  ];
  test.each([
    ['without prune.orphaned', { prune: {}, fleet: undefined }],
    ['beyond prune.max', { prune: { orphaned: true, max: 2 } }],
    ['beyond prune.max, without a Fleet', { prune: { orphaned: true, max: 2 }, fleet: undefined }],
    ['during a freeze', { fleet: { ...FLEET, windows } }],
  ])('is not made %s', async (_, spec) => {
    const set = await AddOns.running(spec);
    set.world.applyAll();
    await set.push({ db: undefined });
    expect(set.has('db')).toBe('1 1 1');
  });

  test('needs an approval if a generator cannot read all paths', async () => {
    const set = await AddOns.running();
    await set.push({ db: undefined }, 0);
    set.world.latest &&= { ...set.world.latest, unread: ['apps'] };
    set.wait();
    expect([set.has('db'), set.reason]).toEqual(['1 1 1', 'WaitingForApproval']);
  });
});
