// On call has only the shared dashboard. One commit changes two applications of a set, and one of them fails in staging.
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { testFolder } from '../../sources/standIn.ts';
import { startDashboard } from '../../support/sharedDashboard.ts';
import { useReleases } from '../controller/fixture.ts';
import { barriersOf, usePages } from '../dashboard/browser.ts';
import { useConvoy } from '../plugin/plugin.ts';

const releases = useReleases(['--allow-loopback-sources']);
const pages = usePages(useConvoy(releases.cluster));

const kubectl = (line: string) => releases.cluster.kubectl('-n', releases.namespace, ...line.split(' '));

function deploymentOf(name: string, tag: string, fails = false): string {
  const labels = { app: name };
  const annotations = fails ? { 'convoy.kumodo.io/test-fail': 'crash' } : {};
  const template = {
    metadata: { labels, annotations },
    spec: { containers: [{ name: 'a', image: `web:${tag}` }] },
  };
  const spec = { selector: { matchLabels: labels }, template };
  return JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
}

function filesOf(tag: string, failing = ''): Record<string, string> {
  return Object.fromEntries(
    ['cart', 'search'].map((app) => [
      `${app}/web.json`,
      deploymentOf(`${app}-\${env}`, tag, app === failing),
    ]),
  );
}

async function create(kind: string, name: string, spec: object): Promise<void> {
  const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}/${kind.toLowerCase()}s`;
  await releases.cluster.api.must('POST', path, { apiVersion: API_VERSION, kind, metadata: { name }, spec });
}

/** @returns the first commit, shortened */
async function installSet(repository: Repository, wave: object = {}): Promise<string> {
  const first = await repository.commit(filesOf('1'));
  const { git } = await serveRepository(releases, repository);
  const labels = { 'convoy.kumodo.io/account': '<< env.name >>' };
  const content = { path: '<< app.name >>', variables: { env: '<< env.name >>' } };
  await create('ReleaseSet', 'apps', {
    interval: '5s',
    generators: [
      { as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] },
      { as: 'app', list: [{ name: 'cart' }, { name: 'search' }] },
    ],
    template: {
      metadata: { name: '<< app.name >>-<< env.name >>', labels },
      spec: { source: { git }, content, healthAssessment: {} },
    },
    fleet: {
      ownAccounts: ['staging'],
      canary: { soak: '1s' },
      waves: [{ soak: '1s', ...wave }],
      pace: { waveDeadline: '15s' },
    },
  });
  await kubectl('wait --for=condition=Ready releaseset/apps --timeout=2m');
  return first.slice(0, 7);
}

/** @param resources those that the person may read, or else `admin` */
async function openAs(resources: string, path: string): Promise<{ page: Page; url: string }> {
  const { cluster, namespace } = releases;
  if (resources !== 'admin')
    await kubectl(`create role team --verb=get,list,watch,create --resource=${resources}`);
  await kubectl(
    `create rolebinding team --group=${namespace} ${resources === 'admin' ? '--clusterrole=cluster-admin' : '--role=team'}`,
  );
  const settings = { issuer: 'https://127.0.0.1:1', groups: [namespace] };
  const dashboard = await startDashboard(cluster, { namespace, folder: await testFolder() }, settings);
  onTestFinished(dashboard.stop);
  const { cookie } = await dashboard.headersOf({ name: 'oncall@example.com', groups: [namespace] });
  return {
    page: await pages.open(dashboard.url + path, { extraHTTPHeaders: { cookie } }),
    url: dashboard.url,
  };
}

/** In both schemes and at both widths, it passes axe and does not scroll sideways. */
async function expectUsable(page: Page): Promise<void> {
  for (const width of [360, 1280])
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.setViewportSize({ width, height: 720 });
      await page.emulateMedia({ colorScheme });
      expect(await barriersOf(page)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    }
}

const imageOf = (name: string) =>
  kubectl(`get deployment ${name} -o jsonpath={.spec.template.spec.containers[0].image}`);
const verdictOf = (page: Page) => page.getByRole('region', { name: 'State' });

test('All pages give the failure one state, and one application goes back alone', async () => {
  const { namespace } = releases;
  const repository = await Repository.create();
  const first = await installSet(repository);
  const second = (await repository.commit(filesOf('2', 'cart'))).slice(0, 7);
  const { page, url } = await openAs('admin', '/');
  await expect
    .poll(() => kubectl('get releaseset apps -o jsonpath={.status.applications[*].state}'))
    .toBe('Failed Proven');

  await page.getByText('2 failed · 3 healthy').waitFor();
  await page.locator('.row', { hasText: 'cart-staging' }).getByText('1 pod: CrashLoopBackOff').waitFor();
  await expectUsable(page);
  for (const path of ['releases/NS/cart-staging', 'fleets/NS/apps']) {
    await page.goto(`${url}/${path.replace('NS', namespace)}`);
    await verdictOf(page).getByText('✕ Failed').waitFor();
    expect(await page.getByRole('button', { name: /^Go back|^Set version|^Update/ }).count()).toBe(0);
    await expectUsable(page);
  }
  await verdictOf(page).getByRole('link', { name: 'set apps' }).click();
  await page.getByRole('heading', { name: 'The change of cart has failed.' }).waitFor();
  await page.getByRole('region', { name: 'Applications' }).getByText('CrashLoopBackOff').first().waitFor();
  await expectUsable(page);

  await page
    .getByRole('group', { name: 'Actions for cart' })
    .getByRole('button', { name: 'Go back' })
    .click();
  const dialog = page.getByRole('dialog');
  await expect
    .poll(() => dialog.getByRole('definition').allInnerTexts())
    .toEqual([`cart-staging: ${second} → ${first}`]);
  await dialog.getByLabel('Reason').fill('it crashes');
  await expectUsable(page);
  await dialog.getByRole('button', { name: 'Go back' }).click();
  await page.getByRole('heading', { name: 'The change of cart is held.' }).waitFor();
  await expect.poll(() => imageOf('cart-staging')).toBe('web:1');
  expect(await Promise.all(['search-staging', 'search-prod'].map(imageOf))).toEqual(['web:2', 'web:2']);

  const third = (await repository.commit(filesOf('2'))).slice(0, 7);
  await page.getByText('there is a newer commit').waitFor();
  await page.getByRole('group', { name: 'Actions for cart' }).getByRole('button', { name: 'Resume' }).click();
  await dialog.getByText(`cart-prod: ${first} → ${third}`).waitFor();
  await dialog.getByLabel('Reason').fill('fixed');
  await dialog.getByRole('button', { name: 'Resume' }).click();
  await expect.poll(() => imageOf('cart-prod')).toBe('web:2');
});

test('The dialog of an approval lists each application, also for a person who may not read Secrets', async () => {
  const repository = await Repository.create();
  await installSet(repository, { approval: 'Required' });
  await repository.commit(filesOf('2'));
  await kubectl('create role approver --verb=approve --resource=fleets.core.convoy.kumodo.io');
  await kubectl(`create rolebinding approver --role=approver --group=${releases.namespace}`);
  const { page } = await openAs('*.core.convoy.kumodo.io', `/fleets/${releases.namespace}/apps`);
  await page.getByRole('button', { name: 'Approve' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('Some of them may have that content already').waitFor();
  expect((await dialog.getByRole('definition').allInnerTexts()).map((line) => line.split(':')[0])).toEqual([
    'cart-prod',
    'search-prod',
  ]);
  await dialog.getByLabel('Reason').fill('staging is fine');
  await dialog.getByRole('button', { name: 'Approve' }).click();
  await expect.poll(() => imageOf('search-prod')).toBe('web:2');
});

test('A viewer sees crashing pods in the list before the deadline, then events and YAML, but no Secret', async () => {
  const secret = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key' } });
  await create('Release', 'shop', {
    source: { inline: `${deploymentOf('shop', '1', true)}\n---\n${secret}` },
    healthAssessment: { deadline: '1h' },
  });
  const { page, url } = await openAs('*.core.convoy.kumodo.io,deployments,pods,events', '/');
  const row = page.locator('.row', { hasText: '1 pod: CrashLoopBackOff' });
  await row.locator('.state.bad').waitFor();
  await expectUsable(page);

  await row.getByRole('link').click();
  const live = page.getByRole('region', { name: 'Live objects' });
  await live.getByText('Deployment shop').click();
  await live.getByText('ScalingReplicaSet').waitFor();
  await live.getByText('Scheduled', { exact: true }).waitFor();
  await live.getByText('Live YAML').click();
  await live.getByText('image: web:1').waitFor();
  expect(await live.innerText()).not.toContain('managedFields');
  await expectUsable(page);

  const ask = async (object: string) => {
    const query = new URLSearchParams({ namespace: releases.namespace, name: 'shop', object });
    const answer = await page.request.get(`${url}/api/yaml?${query.toString()}`, {
      headers: { 'x-convoy-token': 'none' },
    });
    return ((await answer.json()) as { text: string }).text;
  };
  expect(await ask(`|Secret|${releases.namespace}|key`)).toBe('The dashboard never shows a Secret.');
  expect(await ask('apps|Deployment|default|other')).toBe('The Release does not have this object any more.');
});
