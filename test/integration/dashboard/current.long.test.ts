import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION, RESOURCES } from '../../../api/group.ts';
import type { Release } from '../../../api/release.ts';
import { resourcePath } from '../../../kube/resource.ts';
import { useAuditedCluster, useNamespace } from '../../controlplane/fixture.ts';
import { patchRelease, releasesPath } from '../../support/releases.ts';
import { deploymentIn } from '../../support/wavedObjects.ts';
import { applied, condition, digest, entry, health } from '../../unit/plugin/release.ts';
import { createHandmade, writeStatus } from '../plugin/handmade.ts';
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
  // One for the actions, and one for the Secrets with the versions.
  expect(reviews).toHaveLength(2);
});

test('After the command has stopped, the last data is grey and the actions are off', async () => {
  await progressing();
  const running = useConvoy(cluster).start(['dashboard', 'release/shop', '-n', namespace()]);
  const page = await pages.open((await dashboardOf(running)).url);
  const color = () => page.evaluate('getComputedStyle(document.querySelector(".state")).color');
  await page.getByRole('heading', { name: 'Everything is applied.' }).waitFor();
  expect(await color()).toBe('rgb(10, 74, 140)');
  running.interrupt();
  await page.getByText('○ not live').waitFor();
  await page.getByText(/What you see is from \d/).waitFor();
  expect(await color()).toBe('rgb(74, 81, 92)');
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

test('If the command hangs, the page stops saying that it is live, until it answers again', async () => {
  await progressing();
  const running = useConvoy(cluster).start(['dashboard', '-n', namespace()]);
  onTestFinished(() => running.interrupt());
  const { origin, url } = await dashboardOf(running);
  const page = await pages.open(`${origin}/icon.svg`);
  await page.clock.install();
  await page.goto(url);
  await page.getByText('1 updating').waitFor();
  process.kill(running.pid, 'SIGSTOP');
  try {
    const later = async () => {
      await page.clock.fastForward('01:00');
      return await page.getByText('○ not live').count();
    };
    await expect.poll(later).toBe(1);
  } finally {
    process.kill(running.pid, 'SIGCONT');
  }
  await page.getByText('● live').waitFor();
});

const confirm = (page: Page, name: string) => page.getByRole('dialog').getByRole('button', { name }).click();
const shop = () => cluster.api.must('GET', `${releasesPath(namespace())}/shop`);
const fetched = (revision: string) => ({ source: { revision, fetchedAt: new Date().toISOString() } });

test('A sync asks again if the source has a new revision, which a suspension does not', async () => {
  const release = await progressing('shop', { suspend: false });
  const page = await open('release/shop');
  await page.getByRole('button', { name: 'Sync' }).click();
  await writeStatus(cluster.api, release, fetched('second'));
  await page.getByText('revision second').waitFor();
  await confirm(page, 'Sync');
  await page.getByRole('alert').getByText('has changed since this dialog opened').waitFor();
  expect(await shop()).not.toHaveProperty('metadata.annotations');
  await confirm(page, 'Sync');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await shop()).toHaveProperty('metadata.annotations');

  await page.getByRole('button', { name: 'Suspend' }).click();
  await writeStatus(cluster.api, release, fetched('third'));
  await page.getByText('revision third').waitFor();
  await confirm(page, 'Suspend');
  await expect.poll(shop).toHaveProperty('spec.suspend', true);
});

test('A dialog does not turn into another action if its own is not offered any more', async () => {
  const release = await progressing('shop', { suspend: false });
  const ready = (reason: 'ApplyFailed' | 'Progressing') => ({
    conditions: [condition('Ready', 'False', reason, `${reason}.`)],
  });
  await writeStatus(cluster.api, release, ready('ApplyFailed'));
  const page = await open('release/shop');
  await page.getByRole('button', { name: 'Start again' }).click();
  await writeStatus(cluster.api, release, ready('Progressing'));
  await page.locator('h1', { hasText: 'Progressing.' }).waitFor();
  await confirm(page, 'Start again');
  await page.getByRole('alert').getByText('"Start again" is not offered any more').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).waitFor();
  expect(await shop()).not.toHaveProperty('metadata.annotations');
});

test('The unfolded YAML is read again for a new version', async () => {
  const version = (number: number, letter: string) => ({
    history: [{ number, renderRef: digest(letter), revision: letter, appliedAt: new Date().toISOString() }],
  });
  const release = await progressing();
  await writeStatus(cluster.api, release, version(1, 'a'));
  const page = await open('release/shop');
  await page.route('**/api/objects?*', (route) =>
    route.fulfill({ json: { ok: true, text: `read ${route.request().url().at(-1)}` } }),
  );
  await page.getByText('YAML of #1').click();
  await page.getByLabel('Objects of #1').getByText('read a').waitFor();
  await writeStatus(cluster.api, release, version(2, 'b'));
  await page.getByLabel('Objects of #2').getByText('read b').waitFor();
});

test('Commands to copy are for the cluster of the dashboard, or say that they are for another', async () => {
  await progressing();
  await progressing('far', { clusterRef: { name: 'prod-us' } });
  const page = await open('release/shop', '--context=test');
  await page.getByRole('button', { name: 'Resume' }).click();
  const commands = () => page.locator('.command code').allTextContents();
  await expect
    .poll(commands)
    .toEqual([
      `kubectl convoy release resume shop -n ${namespace()} --context=test`,
      expect.stringMatching(/ describe .*web --context=test$/),
    ]);
  await page.goto(page.url().replace(/shop$/, 'far'));
  await expect.poll(commands).toEqual([expect.stringMatching(/web --context=CONTEXT_OF_prod-us$/)]);
});

test('An address that is pasted into an open tab signs in, and a wrong one explains itself', async () => {
  await progressing();
  const { origin, url } = await pages.start(['-n', namespace()]);
  const page = await pages.open(`${origin}/#token=old`);
  await page.getByText('This address is not complete.').waitFor();
  await page.goto(url);
  await page.getByText('1 updating').waitFor();
  await page.getByRole('searchbox').fill(' SHOP ');
  await expect
    .poll(() => page.evaluate(() => answers.filter((one) => one.includes('"hello"')).length))
    .toBeGreaterThan(1);
  await page.getByRole('link', { name: `${namespace()}/shop` }).waitFor();
  await page.goto(`${origin}/releases/${namespace()}/100%`);
  await page.getByText('100% does not exist').waitFor();
  await page.goto(`${origin}/releases/other/shop`);
  await page.getByText('To see other/shop, start the dashboard with -n other.').waitFor();
});

test('A set that has failed is marked', async () => {
  const path = resourcePath(RESOURCES.ReleaseSet, namespace());
  await cluster.api.must('POST', path, {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'apps' } },
    spec: {
      generators: [{ as: 'app', list: [{ name: 'a' }] }],
      template: { metadata: { name: 'a' }, spec: { source: { inline: 'x' } } },
    },
  });
  const ready = { ...condition('Ready', 'False', 'ExpansionFailed', 'no folder'), observedGeneration: 1 };
  await cluster.api.must('PATCH', `${path}/apps/status`, { status: { conditions: [ready] } });
  await (await open()).getByText(`✕ Failed set ${namespace()}/apps: no folder`).waitFor();
});
