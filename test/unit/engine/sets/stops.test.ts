// When production stops or waits, and when it goes on without a person (docs/reference/sets.md, "Rollouts").
import { expect, test } from 'vitest';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { expand, type Generated } from '../../../../engine/sets/expand.ts';
import { MINUTE } from '../fleet/server.ts';
import { AddOns, FLEET, WITH_APPROVAL } from './addOns.ts';
import { Repository } from './repository.ts';
import { images, running, WHILE_SOAKING } from './running.ts';

const inOneFolder = () => running({}, Object.assign(new Repository(), { isOneFolder: true }));

test('With one folder, the fix of a typo reaches production', async () => {
  const set = await inOneFolder();
  await set.push({ 'web/image': 'bad' });
  expect(set.row('web')?.state).toBe('Failed');
  await set.push({ 'web/image': '2' });
  expect([set.has('web'), set.row('web')?.state]).toEqual(['2 2 2', 'Proven']);
});

test('With one folder, a fix of the variables of staging alone stops production', async () => {
  const set = await inOneFolder();
  await set.push(images('bad'));
  await set.push(images('2', ['staging']));
  expect([set.has('web'), set.row('web')?.state]).toEqual(['2 1 1', 'Stopped']);
});

test('A misspelled own account holds each change', async () => {
  const set = await running({ fleet: { ...FLEET, ownAccounts: ['stagign'] } });
  await set.push({ 'web/image': '2' });
  expect([set.has('web'), set.row('web')?.message]).toEqual(['1 1 1', expect.stringContaining('stagign')]);
});

test('A staging that was down has to stay ready for its soak', async () => {
  const set = await running();
  set.restart('web.staging', { isSick: true });
  await set.push(images('2', ['eu', 'us']));
  set.restart('web.staging');
  set.world.run(WHILE_SOAKING);
  expect([set.has('web'), set.row('web')?.message]).toEqual(['1 1 1', expect.stringContaining('was down')]);
  set.world.run(5 * MINUTE);
  expect(set.has('web')).toBe('1 2 2');
});

test('The Fleet is not converged while a Release outside of its last rollout is down', async () => {
  const set = await running();
  await set.push(images('2', ['staging']));
  set.restart('db.eu', { isSick: true });
  set.world.run(MINUTE);
  expect(conditionOf(set.world.server?.fleet.status?.conditions, 'Converged')).toMatchObject({
    status: 'False',
    reason: 'SetNotReady',
  });
});

test('On a busy branch, the status says since when production waits', async () => {
  const set = await running();
  for (const image of ['2', '3', '4', '5']) await set.push({ 'web/image': image }, WHILE_SOAKING);
  expect(set.row('web')?.message).toMatch(/^production waits since \d{4}-.*promoteFrom/);
});

test('A hurried application stays hurried through an approval, and no other change joins it', async () => {
  const waves = [{ percent: 50, soak: '3m' }, { approval: 'Required' }];
  const set = await running({ fleet: { ...FLEET, waves } });
  await set.push({ 'web/image': '2', 'db/image': '2' }, 10_000);
  set.act('Expedite', { application: 'web' });
  expect([set.has('web'), set.has('db').slice(2)]).toEqual(['2 2 1', '1 1']);
  set.act('Approve', {}, 20_000);
  expect([set.has('web'), set.has('db').slice(2)]).toEqual(['2 2 2', '1 1']);
});

test('An abort of one application lets the others go on', async () => {
  const set = await running();
  await set.push({ 'web/image': '2', 'db/image': '2' }, WHILE_SOAKING);
  expect(set.act('Abort', { application: 'web' })).toBe('Done');
  expect([set.has('web'), set.row('web')?.state, set.has('db')]).toEqual(['2 1 1', 'Stopped', '2 2 2']);
  expect(set.act('Abort', { application: 'db' })).toBe('Refused');
});

test('A pause between two rollouts holds later changes until a resume', async () => {
  const set = await running();
  expect([set.act('Pause'), set.act('Pause')]).toEqual(['Done', 'Refused']);
  expect(set.world.set.status?.conditions?.[0]?.message).toContain('fleet resume');
  await set.push({ 'web/image': '2' });
  expect(set.has('web')).toBe('1 1 1');
  set.act('Resume');
  expect(set.has('web')).toBe('2 2 2');
});

test.each([
  ['another application', { 'db/image': '2' }, 'Done'],
  ['the same application', images('3'), 'Refused'],
])('After a commit to %s, a resume at the revision before is %s', async (_, files, result) => {
  const set = await running();
  await set.push(images('bad'));
  await set.push(images('2'));
  const version = set.world.set.status?.generated ?? '';
  await set.push(files);
  expect(set.act('Resume', { application: 'web', version })).toBe(result);
});

test('A rollout has the name of the revision of its commit', async () => {
  const set = await running();
  await set.push({ 'web/image': '2' });
  const { generated, revision } = set.world.set.status ?? {};
  expect([revision, set.world.server?.fleet.status?.currentVersion]).toEqual([generated, generated]);
});

test('Other digests for the same commit start no rollout', async () => {
  const set = await AddOns.running(WITH_APPROVAL);
  const before = structuredClone([...set.world.releases.values()]);
  set.world.latest = await pinned(expand(set.world.set).next([]).value as Generated[], {
    fetch: () => Promise.resolve({ revision: 'main@sha1:0', files: [], archives: [] }),
    survey: (_, { reads }) => Promise.resolve(reads.map(() => 'counted in another way')),
  });
  set.wait();
  expect([[...set.world.releases.values()], set.reason]).toEqual([before, 'ReleasesReady']);
});
