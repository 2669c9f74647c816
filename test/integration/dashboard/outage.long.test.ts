import { expect, test } from 'vitest';
import { useOwnCluster } from '../../controlplane/fixture.ts';
import { configMapYaml, createRelease, waitForReady } from '../../support/releases.ts';
import { useOwnController } from '../../support/useController.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { usePages } from './browser.ts';
import { expectWithin } from '../../support/timeLimits.ts';
import { sized } from '../../support/size.ts';

const OUTAGE_MS = sized({ short: 1_000, long: 30_000 });
const cluster = useOwnCluster({ kwok: false });
const controller = useOwnController(cluster, ['--leader-elect', '--act-as-controller']);
const pages = usePages(useConvoy(cluster));
const at = { namespace: 'default', name: 'app' };

test('If the API server or the controller stops, the page says so, and is live again without a reload', async () => {
  await createRelease(cluster.api, { ...at, spec: { source: { inline: configMapYaml('web') } } });
  await waitForReady(cluster.api, at, 'Applied');
  // As an installation allows it to everybody: the Lease only by its name.
  const grant = async (name: string, ...rule: string[]) => {
    await cluster.kubectl('create', 'clusterrole', name, '--verb=get,list,watch', ...rule);
    await cluster.kubectl('create', 'clusterrolebinding', name, `--clusterrole=${name}`, '--user=viewer');
  };
  await grant('lease', '--resource=leases', '--resource-name=convoy-controller');
  await grant('releases', '--resource=releases.core.convoy.kumodo.io');
  const kubeconfig = await cluster.kubeconfigFor('viewer');
  const page = await pages.open((await pages.start([], { kubeconfig })).url);
  await page.getByText('● live').waitFor();

  const shows = async (text: string, limitMs: number): Promise<void> => {
    const since = performance.now();
    await page.getByText(text).waitFor();
    expectWithin(`until the page shows "${text}" (ms)`, performance.now() - since, limitMs);
  };

  await cluster.plane.stopApiServer('SIGKILL');
  await shows('The API server does not answer.', 5_000);
  expect(await page.getByText('○ not live').count()).toBe(1);
  await page.waitForTimeout(OUTAGE_MS);
  await cluster.plane.startApiServer();
  await shows('● live', 5_000);

  await controller.process.kill();
  await shows('The controller has not reported for', 35_000);
  await page.getByText('no controller runs').first().waitFor();
  await controller.start();
  await page.getByText('The controller has not reported for').waitFor({ state: 'detached' });
  await page.getByText('no controller runs').waitFor({ state: 'detached' });
});
