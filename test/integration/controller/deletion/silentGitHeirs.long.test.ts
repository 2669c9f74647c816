// One commit moves a claim into the chart of a suspended Release, which names the repository in another way.
import { expect, test } from 'vitest';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { claimOf, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);

const CLAIM = sourceOf(claimOf('data'));
const claim = async () => (await releases.find('persistentvolumeclaims/data'))?.metadata;

test('Older files that another Release keeps do not count, and random values are stored when the chart is applied', async () => {
  const repository = await Repository.create();
  await repository.commit({
    'old/all.yaml': CLAIM,
    'other/all.yaml': configMapYaml('other'),
    'heir/Chart.yaml': 'apiVersion: v2\nname: heir\nversion: 1.0.0\n',
    'heir/templates/random.yaml': configMapYaml('random', { value: '{{ randAlpha 20 }}' }),
  });
  const { git } = await serveRepository(releases, repository);
  for (const [name, branch] of Object.entries({ old: 'main', heir: 'HEAD', other: 'HEAD' })) {
    const content = { path: name, type: 'auto' } as const;
    await releases.create(
      {
        source: { git: { ...git, branch } },
        content,
        syncPolicy: { prune: { orphaned: true, grace: '0s' } },
      },
      { name },
    );
    await releases.ready('Applied', name);
  }
  const before = await claim();
  await releases.suspend('heir');

  await repository.commit({ 'old/all.yaml': configMapYaml('old'), 'heir/templates/claim.yaml': CLAIM });
  await releases.requestSyncAndWait('move', {}, 'old');
  expect(await claim()).toEqual(before);

  await releases.patch({ spec: { suspend: null } }, 'heir');
  await expect
    .poll(claim)
    .toMatchObject({ uid: before?.uid, labels: { 'convoy.kumodo.io/release': 'heir' } });
  await releases.ready('Applied', 'heir');
  const random = await releases.dataOf('random');
  await releases.restartController();
  await releases.requestSyncAndWait('again', {}, 'heir');
  expect(await releases.dataOf('random')).toEqual(random);
});
