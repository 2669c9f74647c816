// What a newer Convoy has stored is refused, and stays as it is (docs/operation/compatibility.md, "Stored data").
import { expect, test } from 'vitest';
import { FORMAT } from '../../../api/format.ts';
import { configMapYaml, releasesPath } from '../../support/releases.ts';
import { NAME, useReleases } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

test('A Release of a later format is neither applied nor written, and the commands say why', async () => {
  await releases.create({ source: { inline: configMapYaml('web', { color: 'blue' }) } });
  await releases.ready('Applied');
  const [shard] = await releases.inventory();
  expect(shard?.['spec']).toMatchObject({ format: FORMAT });
  const setFormat = (format: number) =>
    releases.cluster.api.must('PATCH', `${releasesPath(releases.namespace)}/${NAME}/status`, {
      status: { format },
    });
  await setFormat(FORMAT + 1);
  const edited = await releases.inline(configMapYaml('web', { color: 'red' }));
  await releases.event('Warning', 'UnexpectedError', `is stored in format ${FORMAT + 1}`);
  const { code, stderr } = await convoy(['release', 'suspend', NAME, '-n', releases.namespace]);
  expect([code, stderr.replaceAll(/\s+/g, ' ')]).toEqual([
    1,
    expect.stringContaining('use the newer Convoy'),
  ]);
  expect(await releases.get()).toEqual(edited);
  expect(await releases.dataOf('web')).toEqual({ color: 'blue' });

  await setFormat(FORMAT);
  await releases.sync();
  expect(await releases.dataOf('web')).toEqual({ color: 'red' });
});
