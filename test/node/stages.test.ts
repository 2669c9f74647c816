import { test } from 'vitest';
import { clusterWithCrds } from '../controlplane/fixture.ts';
import { CRASHING, playWeek, useOffice, VERSIONS } from '../e2e/teamWeek.ts';
import { useNode } from './fixture.ts';
import { VOLUME } from './shop.ts';

const commandOf = (version: number) => (CRASHING.includes(version) ? ['false'] : ['httpd', '-f', '-p', '80']);
const node = useNode(Object.fromEntries(VERSIONS.map((version) => [`web:${version}`, commandOf(version)])));
const office = await useOffice(clusterWithCrds(() => node().plane));

test('A week with three stages loses no data, and production runs only what has passed and was approved', async () => {
  for (const name of ['dev', 'staging', 'production', 'preview'])
    await office.cluster.api.must('POST', '/api/v1/persistentvolumes', { ...VOLUME, metadata: { name } });
  await playWeek(office);
});
