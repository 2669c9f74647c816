import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import pMap from 'p-map';
import { expect, test } from 'vitest';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';

const MIRROR = new URL('../../support/mirrorConfigMaps.ts', import.meta.url).pathname;
const COUNT = 60;
/** Much more than one page may take, and much less than all objects take. */
const MOST_MIB = 200;

const cluster = useCluster();
const namespace = useNamespace(cluster);

test('a reflector mirrors large objects with little memory', async () => {
  const data = { text: 'x'.repeat(1_000_000) };
  await pMap(
    Array.from({ length: COUNT }, (_, index) => ({ name: `large-${index}`, labels: { mine: 'yes' } })),
    (metadata) =>
      cluster.api.must('POST', `/api/v1/namespaces/${namespace()}/configmaps`, { metadata, data }),
    { concurrency: 4 },
  );
  const args = ['--max-old-space-size=100', MIRROR, cluster.kubeconfigPath, namespace(), 'mine=yes'];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  const { objects, grownByMiB } = JSON.parse(stdout) as { objects: number; grownByMiB: number };
  expect(objects).toBe(COUNT);
  expect(grownByMiB).toBeLessThan(MOST_MIB);
});
