// The pages of Fleets and sets list their members as they are now.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { commitOf, usePullRequestHost } from '../../sources/pullRequestHost.ts';
import { configMapYaml } from '../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../support/wavedObjects.ts';
import { useReleases } from '../controller/fixture.ts';
import { SET, useSet } from '../controller/sets/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { dialogOf, expectUsable, usePages } from './browser.ts';

const host = await usePullRequestHost();
const releases = useReleases(['--allow-loopback-sources', '--allow-loopback-clusters']);
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);
const pages = usePages(convoy);
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);
const fleet = (...words: string[]) =>
  convoy(['fleet', ...words, '--reason', 'a test', '-n', releases.namespace]);
const SLOW = { timeout: 60_000 };

async function open(path: string): Promise<Page> {
  const dashboard = await pages.start(['-n', releases.namespace]);
  const page = await pages.open(dashboard.url);
  await page.goto(`${dashboard.origin}/${path.replace('/', `/${releases.namespace}/`)}`);
  return page;
}

const linesOf = (page: Page) =>
  page.getByRole('region', { name: 'Members' }).getByRole('listitem').allTextContents();

async function crash(name: string): Promise<void> {
  // A member is listed as updated before its pod exists.
  const pods = `/api/v1/namespaces/${releases.namespace}/pods`;
  await releases.cluster.api.waitFor(pods, ({ metadata }) => metadata.name.startsWith(`${name}-`));
  await kubectl('annotate', 'pods', '-l', `app=${name}`, 'convoy.kumodo.io/test-fail=crash', '--overwrite');
}

/** A Fleet of the members `own`, `a` and `b`, which run version 1. */
async function fleetOf(kind: 'Deployment' | 'Release'): Promise<Page> {
  const { api } = releases.cluster;
  for (const name of ['own', 'a', 'b']) {
    const labels = { fleet: 'kura', 'convoy.kumodo.io/account': name };
    const deployment = deploymentIn({ wave: 0 }, name, { hasProbe: true });
    if (kind === 'Deployment')
      await api.must('POST', `/apis/apps/v1/namespaces/${releases.namespace}/deployments`, {
        ...deployment,
        metadata: { name, labels },
      });
    else {
      const inline = sourceOf(deployment).replace('main:1', 'main:${version}');
      await releases.create({ source: { inline }, content: { variables: { version: '1' } } }, { name });
      await releases.patch({ metadata: { labels } }, name);
    }
  }
  const members =
    kind === 'Deployment' ? { apiVersion: 'apps/v1', container: 'main' } : { apiVersion: API_VERSION };
  await api.must('POST', set.path('fleets'), {
    ...{ apiVersion: API_VERSION, kind: 'Fleet', metadata: { name: 'kura' } },
    spec: {
      ...{ version: '1', ownAccounts: ['own'], canary: { soak: '1h' }, waves: [{ soak: '1s' }] },
      members: { ...members, kind, selector: { matchLabels: { fleet: 'kura' } } },
    },
  });
  const page = await open('fleets/kura');
  await expect
    .poll(async () => (await linesOf(page)).map((line) => line.slice(0, 7)), SLOW)
    .toEqual(['Updated', 'Updated', 'Updated']);
  return page;
}

test.for(['Release', 'Deployment'] as const)(
  'A %s that breaks is listed first with its cause, outside a rollout and after a stop',
  async (kind) => {
    const page = await fleetOf(kind);
    await crash('b');
    await expect
      .poll(async () => (await linesOf(page))[0], SLOW)
      .toMatch(/^Not healthy.*\/b.*(?:CrashLoop|Error|exit code)/);
    await page.getByRole('region', { name: 'State' }).getByText('/b is not healthy').waitFor();
    await expectUsable(page, `fleet-${kind}`);

    await kubectl('annotate', kind.toLowerCase(), 'a', 'convoy.kumodo.io/fleet-hold=testing');
    await fleet('set-version', 'kura', '2');
    await page.getByText('1 run 2 ').waitFor();
    await fleet('abort', 'kura');
    await crash('own');
    await expect
      .poll(async () => (await linesOf(page)).join('\n'), SLOW)
      .toMatch(/^Not healthy\S+\/own.*(?:CrashLoop|Error|exit code)/m);
    expect((await linesOf(page)).join('\n')).toMatch(/^Left out\S+\/aleft out \(held by hand\)account a1/m);
  },
);

test('Going back names the member that is left out, and does not end green while that one crashes', async () => {
  const page = await fleetOf('Release');
  await fleet('set-version', 'kura', '2');
  await page.getByText('1 run 2 ').waitFor();
  await crash('own');
  await releases.ready('Progressing', 'own');
  await releases.suspend('own');
  await expect.poll(async () => (await linesOf(page)).join(), SLOW).toContain('left out (suspended)');
  await expect.poll(() => page.evaluate(() => answers.join('')), SLOW).toContain('left out, and not changed');
  await page.reload();
  const dialog = await dialogOf(page, /^Go back to 1/);
  await dialog.getByText(/left out, and not changed: \S+\/own \(suspended\)/).waitFor();
  await dialog.getByLabel('Reason').fill('a test');
  await dialog.locator('button.main').click();
  const state = page.getByRole('region', { name: 'State' });
  await state.getByText('Degraded').waitFor();
  await state.getByText(/is not healthy, and is left out \(suspended\)/).waitFor();

  const version = await dialogOf(page, /^Set version/);
  await version.getByLabel('Version').fill('not a version');
  await version.getByLabel('Reason').fill('a test');
  await version.locator('button.main').click();
  await version.getByRole('alert').getByText('is no version').waitFor();
});

test('A set says whose rollout waits, and takes a proven version back while a newer one is in staging', async () => {
  const valuesOf = (web: string, db: string) => ({ values: { web, db } });
  await set.create({
    ...valuesOf('1', '1'),
    generators: [
      { as: 'app', list: [{ name: 'web' }, { name: 'db' }] },
      { as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] },
    ],
    application: 'app.name',
    template: {
      metadata: {
        name: '<< app.name >>-<< env.name >>',
        labels: { 'convoy.kumodo.io/account': '<< env.name >>' },
      },
      spec: {
        source: { inline: configMapYaml('<< app.name >>-<< env.name >>', { v: '<< values[app.name] >>' }) },
      },
    },
    fleet: { ownAccounts: ['staging'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] },
  });
  await set.until('ReleasesReady');
  const runs = (name: string, v: string) => expect.poll(() => releases.dataOf(name), SLOW).toEqual({ v });
  await set.edit(valuesOf('2', '1'));
  await runs('web-prod', '2');
  await set.until('ReleasesReady');
  await set.edit({ ...valuesOf('3', '2'), fleet: { waves: [{ soak: '1s', approval: 'Required' }] } });
  const page = await open(`sets/${SET}`);
  await page.getByRole('button', { name: /^Approve/ }).waitFor();
  expect(await page.getByText(/kubectl convoy fleet approve/).count()).toBeLessThan(2);
  await expectUsable(page, 'set');

  await page
    .getByRole('group', { name: 'Actions for web' })
    .getByRole('button', { name: /^Take back the proven/ })
    .click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(/^web-prod: /).waitFor();
  await dialog.getByLabel('Reason').fill('a test');
  await dialog.locator('button.main').click();
  await page.locator('.done').waitFor();
  await runs('web-prod', '1');
  await page.getByText('The rollout of db has waited for').waitFor();

  await page.locator('#find').fill(' WEB ');
  await expect
    .poll(() => page.getByRole('region', { name: 'Applications' }).getByRole('listitem').count())
    .toBe(1);
  await page.locator('#find').fill('nothing');
  await page.getByText('No name contains "nothing".').waitFor();
});

test('A set of previews shows its pull requests', async () => {
  host.put(7, { title: '<b>Fix</b> the login' });
  await releases.createSecret('host', host.secret('GitHub'));
  await set.create({
    generators: [
      { as: 'pr', pullRequests: { format: 'GitHub', secretRef: { name: 'host' }, label: 'preview' } },
    ],
    template: {
      metadata: {
        name: 'pr-<< pr.number >>',
        annotations: { 'convoy.kumodo.io/preview-url': 'https://pr.example' },
      },
      spec: { source: { inline: configMapYaml('web', { commit: '<< pr.commit >>' }) } },
    },
  });
  const page = await open(`sets/${SET}`);
  const line = page.getByRole('region', { name: 'Pull requests' }).getByRole('listitem');
  await line.getByText('Healthy').waitFor();
  expect(await line.innerText()).toMatch(
    new RegExp(`#7 <b>Fix</b> the login.*${commitOf(7).slice(0, 7)}[^]*Open pr-7.*pr.example`),
  );
  await expectUsable(page, 'previews');
});
