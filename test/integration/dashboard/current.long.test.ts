import { expect, test } from 'vitest';
import { RESOURCES } from '../../../api/group.ts';
import type { Release } from '../../../api/release.ts';
import { resourcePath } from '../../../kube/resource.ts';
import { useAuditedCluster, useNamespace } from '../../controlplane/fixture.ts';
import { patchRelease, releasesPath } from '../../support/releases.ts';
import { deploymentIn } from '../../support/wavedObjects.ts';
import { applied, condition, digest, entry, health } from '../../unit/plugin/release.ts';
import { createHandmade } from '../plugin/handmade.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { dashboardOf } from './address.ts';
import { usePages } from './browser.ts';

// No controller runs, so a Release changes only if a test changes it.

const cluster = useAuditedCluster();
const namespace = useNamespace(cluster);
const pages = usePages(useConvoy(cluster));

/** A Release whose Deployment `web` is not ready. */
async function progressing(name = 'shop', spec = {}): Promise<Release> {
  const web = { group: 'apps', kind: 'Deployment', name: 'web', namespace: namespace() };
  return await createHandmade(cluster.api, {
    ...{ namespace: namespace(), name, spec: { healthAssessment: {}, ...spec } },
    status: {
      conditions: [condition('Ready', 'False', 'Progressing', 'Everything is applied.')],
      lastAttempted: { renderRef: digest('a'), at: new Date().toISOString() },
      waves: [{ ...applied(0), healthy: false }],
      inventory: { entries: 1, shards: 1 },
    },
    entries: [entry({ ...web, health: health('Progressing') })],
  });
}

const open = async (...args: string[]) =>
  await pages.open((await pages.start([...args, '-n', namespace()])).url);

test('A pod that starts to crash appears on the open page, although its Release does not change', async () => {
  const path = `/apis/apps/v1/namespaces/${namespace()}/deployments`;
  await cluster.api.must('POST', path, deploymentIn({ wave: 0 }, 'web', { fail: 'crash' }, 0));
  await progressing();
  const page = await open('release/shop');
  await page.getByRole('heading', { name: 'Everything is applied.' }).waitFor();
  await cluster.api.must('PATCH', `${path}/web`, { spec: { replicas: 1 } });
  await page.getByText('1 pod: CrashLoopBackOff').first().waitFor();
});

test('The health of an object is shown if it is stored after the status of its Release', async () => {
  const { metadata } = await progressing();
  const both = [await open(), await open('release/shop')];
  for (const page of both) await page.getByText('Deployment web: ').waitFor();
  const entries = [entry({ health: { ...health('Degraded'), message: 'the disk is full' } })];
  const path = resourcePath(RESOURCES.ReleaseInventory, namespace(), `${metadata.uid ?? ''}-0`);
  await cluster.api.must('PATCH', path, { spec: { entries } });
  for (const page of both) await page.getByText('ConfigMap settings: the disk is full').waitFor();
});

test('The page says that it does not read pods on another cluster', async () => {
  await progressing('shop', { clusterRef: { name: 'prod-us' } });
  const page = await open('release/shop');
  await page.getByText('they are on Cluster prod-us, which this page does not read').first().waitFor();
});

test('A deleted Release leaves the order by cluster', async () => {
  await progressing('shop');
  await progressing('mail');
  const page = await open();
  await page.getByLabel('By cluster').check();
  await page.getByRole('link', { name: 'mail', exact: true }).waitFor();
  await cluster.api.must('DELETE', `${releasesPath(namespace())}/mail`);
  await page.getByText('1 updating').waitFor();
  expect(await page.locator('.member a').allTextContents()).toEqual(['shop']);
});

test('Rights are checked when a page opens, not with each change', async () => {
  await progressing();
  const tail = await cluster.audit.tail();
  const page = await open('release/shop');
  await page.getByRole('heading', { name: 'Everything is applied.' }).waitFor();
  await patchRelease(cluster.api, { namespace: namespace(), name: 'shop' }, { spec: { suspend: false } });
  await page.getByRole('heading', { name: 'The controller has not reconciled' }).waitFor();
  const reviews = (await tail.read()).filter(
    ({ stage, objectRef }) =>
      stage === 'RequestReceived' && objectRef?.resource === 'selfsubjectaccessreviews',
  );
  expect(reviews).toHaveLength(1);
});

test('After the command has stopped, the last data is grey and the actions are off', async () => {
  await progressing();
  const running = useConvoy(cluster).start(['dashboard', 'release/shop', '-n', namespace()]);
  const page = await pages.open((await dashboardOf(running)).url);
  const color = () => page.evaluate('getComputedStyle(document.querySelector(".state")).color');
  await page.getByRole('heading', { name: 'Everything is applied.' }).waitFor();
  expect(await color()).toBe('rgb(11, 107, 203)');
  running.interrupt();
  await page.getByText('○ not live').waitFor();
  expect(await color()).toBe('rgb(92, 100, 112)');
  expect(await page.locator('#actions button[aria-disabled=false]').count()).toBe(0);
});

test('After an error in the page itself, it offers a reload and the command for the terminal', async () => {
  await progressing();
  const page = await open();
  await page.evaluate('void (Map.groupBy = () => { throw new Error("an old browser"); })');
  await page.getByLabel('By cluster').click();
  await page.getByText('This page cannot be shown: an old browser').waitFor();
  await page.getByText('kubectl convoy release get -A').waitFor();
  await page.getByRole('button', { name: 'Reload' }).click();
  await page.getByText('1 updating').waitFor();
});
