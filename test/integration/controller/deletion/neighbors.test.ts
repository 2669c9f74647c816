// Neighbors that look as if they could not answer, and what asking them costs.
import { expect, test } from 'vitest';
import { SET_LABEL } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';
import { DATA, filler, LOGIN, NONE, objectsOf, prunes } from './database.ts';

const releases = useReleases(['--allow-loopback-sources']);
const set = useSet(releases);
const { uids, release, waits } = objectsOf(releases);

const FILES = {
  'app/own.yaml': sourceOf(filler('app')),
  'app/db.yaml': sourceOf(LOGIN, DATA),
  'apps/web/own.yaml': sourceOf(filler('web')),
};

async function served() {
  const repository = await Repository.create();
  await repository.commit(FILES);
  const { git } = await serveRepository(releases, repository);
  const specOf = (path: string, branch = 'main') => ({
    source: { git: { ...git, branch } },
    content: { path },
    syncPolicy: prunes(),
  });
  const install = async (name: string, spec = specOf(name)) => {
    await releases.create(spec, { name });
    await releases.ready('Applied', name);
  };
  const push = async (files: Record<string, string>) => await releases.sync(await repository.commit(files));
  return { repository, specOf, install, push };
}

test('An application moves between two sets, although the second one has a conflict', LONG_ONLY, async () => {
  const { specOf } = await served();
  const listOf = (...paths: string[]) => [
    { as: 'app', list: paths.map((path) => ({ path, name: path.split('/').at(-1) })) },
  ];
  const template = { metadata: { name: '<< app.name >>' }, spec: specOf('<< app.path >>') };
  await set.create({ generators: listOf('app', 'apps/web'), template, prune: { orphaned: true } });
  await set.until('ReleasesReady');
  const before = await uids();
  const second = { ...{ apiVersion: API_VERSION, kind: 'ReleaseSet' }, metadata: { name: 'second' } };
  await releases.cluster.api.must('POST', set.path('releasesets'), {
    ...second,
    spec: { generators: listOf('app'), template },
  });

  await set.edit({ generators: listOf('apps/web') });

  await expect.poll(async () => (await release('app'))?.labels?.[SET_LABEL]).toBe('second');
  await releases.ready('Applied');
  expect(await uids()).toEqual(before);
});

test.for([
  ['does not hold a removal', {}, {}],
  [
    'keeps what moves to it',
    { 'apps/web/db.yaml': FILES['app/db.yaml'] },
    { PersistentVolumeClaim: 'Handover', Secret: 'Handover' },
  ],
] as const)('A suspended set with an unread commit %s', LONG_ONLY, async ([, moved, expected]) => {
  const { specOf, install, push } = await served();
  const generators = [{ as: 'app', folders: { source: specOf('').source, include: ['apps/*'] } }];
  await set.create({
    generators,
    template: { metadata: { name: '<< app.name >>' }, spec: specOf('<< app.path >>') },
  });
  await set.until('ReleasesReady');
  await install('app');
  await set.edit({ suspend: true });
  await set.until('Suspended');
  await push({ 'apps/web/more.yaml': sourceOf(filler('more')) });

  await push({ 'app/db.yaml': '', ...moved });

  await expect.poll(() => waits()).toEqual(expected);
});

test('A Release whose branch is gone does not hold the deletion of another one', LONG_ONLY, async () => {
  const { repository, specOf, install } = await served();
  for (const branch of ['one', 'two']) await repository.git('branch', branch);
  await install('app', specOf('app', 'one'));
  await install('other', specOf('apps/web', 'two'));
  await repository.git('branch', '-D', 'one', 'two');
  await releases.requestSyncAndWait('look', {}, 'other');

  await releases.deleteAndWait();

  expect(await uids()).toEqual(NONE);
});

test(
  'A claim stays if it moves on from its heir to a member that the own set has not seen',
  LONG_ONLY,
  async () => {
    const { repository, specOf, install } = await served();
    await repository.commit({ 'app/db.yaml': '', 'apps/web/db.yaml': sourceOf(DATA) });
    const generators = [{ as: 'app', folders: { source: specOf('').source, include: ['apps/*'] } }];
    await set.create({
      generators,
      template: { metadata: { name: '<< app.name >>' }, spec: specOf('<< app.path >>') },
    });
    await set.until('ReleasesReady');
    await install('app');
    await releases.suspend();
    await repository.commit({ 'apps/web/db.yaml': '', 'app/db.yaml': sourceOf(DATA) });
    await set.edit({ interval: '1s' });
    await releases.untilPruneWaits('handed over to the Release app', 'web');
    await set.edit({ suspend: true });
    await set.until('Suspended');

    await repository.commit({ 'app/db.yaml': '', 'apps/new/db.yaml': sourceOf(DATA) });
    await releases.sync('look', 'web');

    await releases.untilPruneWaits('handed over to the Release new', 'web');
  },
);
