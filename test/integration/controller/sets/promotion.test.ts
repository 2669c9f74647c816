import { expect, test } from 'vitest';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from './fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);
const set = useSet(releases);
const fileOf = (stage: string, version: string) => ({
  [`${stage}/a.yaml`]: configMapYaml(stage, { version }),
});

test('The stages of a set without a Fleet promote from each other, also a commit to the last one alone', async () => {
  const repository = await Repository.create();
  await repository.commit({ ...fileOf('staging', '1'), ...fileOf('prod', '1') });
  const { git } = await serveRepository(releases, repository);
  const list = [
    { name: 'staging', from: [] },
    { name: 'prod', from: [{ name: 'staging' }] },
  ];
  await set.create({
    generators: [{ as: 'stage', list }],
    template: {
      metadata: { name: '<< stage.name >>' },
      spec: {
        source: { git },
        interval: '1s',
        content: { path: '<< stage.name >>' },
        syncPolicy: { promoteFrom: '<< stage.from >>' },
      },
    },
  });
  await set.until('ReleasesReady');

  await repository.commit(fileOf('prod', '2'));
  await expect.poll(() => releases.dataOf('prod')).toEqual({ version: '2' });

  const broken = await repository.commit({ 'staging/a.yaml': 'kind: [', ...fileOf('prod', '3') });
  await releases.until(({ status }) => status?.nextRevision?.revision.endsWith(broken) === true, 'prod');
  expect(await releases.dataOf('prod')).toEqual({ version: '2' });
});
