import { expect, onTestFinished, test } from 'vitest';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { FaultyProxy } from '../../../support/faultyProxy.ts';
import { configMapYaml, createRelease, waitForReady } from '../../../support/releases.ts';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { readCredentials } from '../../../controlplane/kubeconfig.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);

const start = (): Promise<ControllerProcess> =>
  ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller']);

async function page(controller: ControllerProcess, path: string): Promise<{ status: number; text: string }> {
  const response = await fetch(`${await controller.url}${path}`);
  return { status: response.status, text: await response.text() };
}

test('The controller serves health and metrics, and exits with code 0 on SIGTERM', async () => {
  const controller = await start();
  const release = { namespace: namespace(), name: 'app' };
  await createRelease(cluster.api, { ...release, spec: { source: { inline: configMapYaml('web') } } });
  await waitForReady(cluster.api, release, 'Applied');

  expect(await page(controller, '/healthz')).toEqual({ status: 200, text: 'ok\n' });
  expect(await page(controller, '/readyz?verbose')).toEqual({ status: 200, text: 'ok\n' });
  expect((await page(controller, '/else')).status).toBe(404);
  const { status, text } = await page(controller, '/metrics');
  expect(status).toBe(200);
  expect(text).toMatch(/^convoy_reconciles_total\{result="done"\} [1-9]/m);
  expect(text).toMatch(/^convoy_applied_objects_total\{result="created"\} [1-9]/m);
  expect(text).toMatch(/^convoy_releases [1-9]/m);

  expect(await controller.stop()).toBe(0);
  expect(controller.log.at(-1)?.msg).toBe('stopped');

  await cluster.kubectl('delete', 'release', 'app', '-n', namespace(), '--wait=false');
  const next = await start();
  await cluster.kubectl('wait', '--for=delete', 'release/app', '-n', namespace());
  expect(await next.stop()).toBe(0);
});

test('A controller that is stopped before its first lists are complete exits with code 0', async () => {
  const { url } = await readCredentials(cluster.kubeconfigPath);
  const proxy = await FaultyProxy.start(Number(new URL(url).port));
  onTestFinished(() => proxy.close());
  proxy.refusing = true;
  const controller = await ControllerProcess.start(await proxy.kubeconfig(cluster.kubeconfigPath));
  await controller.logged('a list or watch failed');
  expect(await controller.stop(), controller.tail()).toBe(0);
  expect(controller.log.at(-1)?.msg).toBe('stopped');
});

test('With --metrics-listen, the metrics are only at that address, without the other endpoints', async () => {
  const controller = await ControllerProcess.start(cluster.kubeconfigPath, [
    '--metrics-listen',
    '127.0.0.1:0',
  ]);
  expect(await controller.metrics()).toMatch(/^convoy_leader 1$/m);
  expect(await page(controller, '/metrics')).toEqual({
    status: 404,
    text: 'not found; valid paths: /healthz, /readyz, /sync/NAMESPACE/NAME\n',
  });
  const elsewhere = await fetch(`${controller.metricsUrl}/sync/apps/shop`, { method: 'POST' });
  expect(elsewhere.status).toBe(404);
  expect(await elsewhere.text()).toBe('not found; valid paths: /healthz, /metrics\n');
  expect(await controller.stop()).toBe(0);
});

test('A controller that is stopped while it applies leaves nothing to clean up, and the next one continues', async () => {
  const names = Array.from({ length: 300 }, (_, index) => `web-${index}`);
  const spec = { source: { inline: names.map((name) => configMapYaml(name)).join('---\n') } };
  const release = { namespace: namespace(), name: 'app' };
  const controller = await start();
  await createRelease(cluster.api, { ...release, spec });
  await cluster.api.waitFor(`/api/v1/namespaces/${namespace()}/configmaps`, ({ metadata }) =>
    metadata.name.startsWith('web-'),
  );
  expect(await controller.stop()).toBe(0);

  const next = await start();
  const { status } = await waitForReady(cluster.api, release, 'Applied');
  expect(status?.inventory?.entries).toBe(300);
  expect(await next.stop()).toBe(0);
});

test.each([
  [['--concurrency', 'many'], '--concurrency many: it takes a whole number'],
  [['--listen', 'nowhere'], '--listen nowhere: it takes HOST:PORT'],
  [['--metrics-listen', '9090'], '--metrics-listen 9090: it takes HOST:PORT'],
  [['--interval', '5m'], "Unknown option '--interval'"],
])('An invalid command line (%s) is rejected with the reason', async (flags, message) => {
  await expect(ControllerProcess.start(cluster.kubeconfigPath, flags)).rejects.toThrow(message);
});
