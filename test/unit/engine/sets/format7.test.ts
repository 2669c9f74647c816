// Format 7 could hold a part of production. These records have the fields that it stored.
import { expect, test } from 'vitest';
import { digestOf, written } from '../../../../engine/revisions/revision.ts';
import type { StoredChange } from '../../../../engine/sets/record.ts';
import { omit } from '../../../../engine/objects/value.ts';
import { HOUR } from '../fleet/server.ts';
import { images, running } from './running.ts';
import { migratedRecord } from '../../../../engine/migrate/migrate.ts';

/** `web` has gone back from 2, and its source has 3. Staging and eu have got that, and us has not. */
async function upgraded(ofEu: object, ofUs: object) {
  const set = await running();
  const { world } = set;
  const version = world.set.status?.revision ?? '';
  await set.push(images('2'));
  set.act('SetVersion', { version, expedite: true, application: 'web' });
  await set.push(images('3'));
  set.act('Resume', { application: 'web' });
  const wantedBy = (name: string) => [[name, digestOf(world.latest?.releases.get(name))]];
  const eu = world.latest?.releases.get('web.eu');
  if (eu === undefined || world.record === undefined) throw new Error('the set has not begun');
  world.put(written(world.releases.get('web.eu'), eu, world.set.status?.generated ?? ''));
  const change = { name: 'web', kind: 'Content' };
  const changes = [
    { ...change, wanted: wantedBy('web.eu'), ...ofEu },
    { ...change, state: 'Stopped', wanted: wantedBy('web.us'), held: wantedBy('web.us'), ...ofUs },
  ];
  world.record = migratedRecord({ ...omit(world.record, 'staging'), changes: changes as StoredChange[] }, '');
  const writes: string[] = [];
  world.watcher.onWrite = (_, { metadata }) => writes.push(metadata.name);
  world.run(HOUR);
  return { ...set, writes };
}

const GONE_BACK = { why: 'set to 0', goesBack: true, isOvertaken: true };
const PARTLY_FIXED = { why: 'the fix of web.eu proves nothing for web.us' };

test.each([
  ['is partly resumed', { state: 'Open', joined: ['web.eu'] }, GONE_BACK],
  ['has failed after a partial resume', { state: 'Failed', held: [], failed: [], why: 'late' }, GONE_BACK],
  ['is partly fixed', { state: 'Open', hasDeferred: true }, PARTLY_FIXED],
  ['is partly fixed during a pause', { state: 'Open' }, { ...PARTLY_FIXED, keepsPause: true }],
])('A production that %s stays as it is, until a resume names the revision', async (_, ofEu, ofUs) => {
  const set = await upgraded(ofEu, ofUs);
  expect([set.writes, set.has('web'), set.row('web')?.state]).toEqual([[], '3 3 1', 'Stopped']);
  expect(JSON.stringify(set.world.record)).not.toMatch(
    /"(held|failed|joined|hasDeferred|isOvertaken|keepsPause)"/,
  );
  expect([set.act('Resume', { application: 'web' }), set.has('web')]).toEqual(['Refused', '3 3 1']);
  set.resume('web');
  expect([set.has('web'), set.row('web')?.state]).toEqual(['3 3 3', 'Proven']);
});

test('A pause that only a partial fix has kept lasts until a resume', async () => {
  const set = await upgraded({ state: 'Open' }, { ...PARTLY_FIXED, keepsPause: true });
  await set.push({ 'db/image': '2' });
  expect(set.has('db')).toBe('1 1 1');
  set.act('Resume');
  expect([set.has('web'), set.has('db')]).toEqual(['3 3 1', '2 2 2']);
});
