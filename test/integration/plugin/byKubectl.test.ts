import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { API_VERSION, RESOURCES } from '../../../api/group.ts';
import { resourcePath } from '../../../kube/resource.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { createHandmade } from './handmade.ts';
import { useConvoy } from './plugin.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);

const kubectl = (...args: string[]) =>
  promisify(execFile)(join(cluster.binDir, 'kubectl'), args, { env: convoy.environment() });

/** The completions that kubectl offers to a shell for a command line. */
async function offered(...args: string[]): Promise<string[]> {
  const { stdout } = await kubectl('__complete', 'convoy', ...args);
  return stdout.trimEnd().split('\n');
}

it('kubectl runs the plugin and returns its exit code', async () => {
  expect((await kubectl('convoy', 'version', '--client')).stdout).toMatch(/^Client Version: v\d/);
  await expect(kubectl('convoy', 'release', 'status', 'nobody', '-n', namespace())).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining('nobody') as string,
  });
});

it('kubectl completes commands and the names of the kind that a command is about', async () => {
  await createHandmade(cluster.api, { namespace: namespace(), name: 'shop' });
  await createHandmade(cluster.api, { namespace: namespace(), name: 'web' });
  expect(await offered('release', 'his')).toEqual(['history', ':4']);
  expect(await offered('release', 'status', '-n', namespace(), '')).toEqual(['shop', 'web', ':4']);
  expect(await offered('release', 'get', '-n', namespace(), 'w')).toEqual(['web', ':4']);
  await cluster.api.must('POST', resourcePath(RESOURCES.Cluster, namespace()), {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'prod' },
  });
  expect(await offered('cluster', 'waves', '-n', namespace(), '')).toEqual(['prod', ':4']);
  await cluster.api.must('POST', resourcePath(RESOURCES.Fleet, namespace()), {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: { name: 'kura' },
    spec: {
      members: { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'kura' } } },
    },
  });
  expect(await offered('fleet', 'pause', '-n', namespace(), '')).toEqual(['kura', ':4']);
  expect(await offered('set', 'status', '-n', namespace(), '')).toEqual([':4']);
  expect(await offered('release', 'status', '--as', 'nobody', '-n', namespace(), '')).toEqual([':4']);
});
