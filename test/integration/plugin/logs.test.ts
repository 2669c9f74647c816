import { expect, test } from 'vitest';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { createCrashingPod, startLogServer } from './crashingPod.ts';
import { useConvoy } from './plugin.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);

test('release why --logs shows the last log lines of the failed run, without control characters', async () => {
  const { port, asked } = await startLogServer(
    cluster,
    'starting\n\u001b[31mpanic:\u001b[0m no\u0007 database\n',
  );
  await createCrashingPod(cluster.api, { namespace: namespace(), port });
  const { stdout, stderr, code } = await convoy(['release', 'why', 'shop', '-n', namespace(), '--logs']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toContain(
    [
      '  1 pod: CrashLoopBackOff, exit code 1, 3 restarts',
      '      back-off 40s restarting failed container=main',
      '  last lines of main in web:',
      '      starting',
      '      panic: no\ufffd database',
      `  kubectl -n ${namespace()} logs web -c main --previous`,
    ].join('\n'),
  );
  expect(asked).toHaveLength(1);
  expect(asked[0]?.pathname).toBe(`/containerLogs/${namespace()}/web/main`);
  expect(Object.fromEntries(asked[0]?.searchParams ?? [])).toMatchObject({
    previous: 'true',
    tailLines: '10',
  });
});

test('The log has no value of a Secret that the pod reads, whoever has made that', async () => {
  const { port } = await startLogServer(cluster, 'cannot log in with Xq7-handmade-91\n');
  await cluster.kubectl(
    '-n',
    namespace(),
    'create',
    'secret',
    'generic',
    'db',
    '--from-literal=password=Xq7-handmade-91',
  );
  await createCrashingPod(cluster.api, {
    namespace: namespace(),
    port,
    envFrom: [{ secretRef: { name: 'db' } }],
  });
  const { stdout } = await convoy(['release', 'why', 'shop', '-n', namespace(), '--logs']);
  expect(stdout).toContain('cannot log in with');
  expect(stdout).not.toContain('Xq7');
});
