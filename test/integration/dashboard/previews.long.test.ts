// What the dialog of an action lists is what changes, by the audit log.
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { configMapYaml } from '../../support/releases.ts';
import { NAME, useReleases } from '../controller/fixture.ts';
import { SET, useSet } from '../controller/sets/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { dialogOf, usePages } from './browser.ts';
import { deploymentIn } from '../../support/wavedObjects.ts';

const releases = useReleases();
const set = useSet(releases);
const pages = usePages(useConvoy(releases.cluster));

async function open(path: string): Promise<Page> {
  const dashboard = await pages.start(['-n', releases.namespace]);
  const page = await pages.open(dashboard.url);
  await page.goto(dashboard.origin + path);
  return page;
}

async function contents(): Promise<Map<string, string>> {
  const list = await releases.cluster.api.must('GET', `/api/v1/namespaces/${releases.namespace}/configmaps`);
  const items = list['items'] as { metadata: { name: string }; data: object }[];
  return new Map(items.map(({ metadata, data }) => [metadata.name, JSON.stringify(data)]));
}

/** Confirms a dialog. @returns the ConfigMaps that were written until it has ended. A sync also sends those that stay as they are. */
async function changedBy(dialog: Locator, ended: () => Promise<unknown>): Promise<string[]> {
  const known = new Set((await releases.cluster.audit.events()).map(({ auditID }) => auditID));
  const before = await contents();
  for (const reason of await dialog.getByLabel(/^Reason/).all()) await reason.fill('a test');
  await dialog.locator('button.main').click();
  await dialog.waitFor({ state: 'detached' });
  await ended();
  const after = await contents();
  const written = (await releases.cluster.audit.events()).flatMap(
    ({ auditID, verb, objectRef, requestURI }) =>
      !known.has(auditID) &&
      /patch|update|create|delete/.test(verb) &&
      !requestURI.includes('dryRun') &&
      objectRef?.resource === 'configmaps' &&
      objectRef.namespace === releases.namespace
        ? (objectRef.name ?? [])
        : [],
  );
  return [...new Set(written)].filter((name) => before.get(name) !== after.get(name)).sort();
}

const sourceOf = (values: Record<string, string>) =>
  Object.entries(values)
    .map(([name, value]) => configMapYaml(name, { value }))
    .join('---\n');
const runs = (values: Record<string, string | undefined>) => async () => {
  for (const [name, value] of Object.entries(values))
    await expect
      .poll(async () => (await contents()).get(name), { timeout: 30_000 })
      .toBe(value && JSON.stringify({ value }));
};

test('Each action on a Release changes the objects that its dialog lists', async () => {
  const [first, second] = [
    { same: '1', edited: '1', gone: '1' },
    { same: '1', edited: '2', added: '2' },
  ];
  await releases.create({ source: { inline: sourceOf(first) }, syncPolicy: { prune: { orphaned: true } } });
  await releases.ready('Applied');
  const page = await open(`/releases/${releases.namespace}/${NAME}`);
  const check = async (label: RegExp, wanted: string[], ended: () => Promise<unknown>) => {
    const dialog = await dialogOf(page, label);
    if (wanted.length > 0) await dialog.getByText(/^Changes \d/).waitFor();
    const listed = [...(await dialog.innerText()).matchAll(/ConfigMap (\w+)/g)]
      .map(([, name]) => name)
      .sort();
    expect([listed, await changedBy(dialog, ended)], label.source).toEqual([wanted, wanted]);
  };
  const shown = (text: string) =>
    page.getByRole('region', { name: 'State' }).getByText(text).first().waitFor();
  const all = ['added', 'edited', 'gone'];
  const [forward, back] = [runs({ ...second, gone: undefined }), runs({ ...first, added: undefined })];

  await shown('Healthy');
  await check(/^Suspend/, [], () => shown('Suspended'));
  await releases.inline(sourceOf(second));
  await releases.ready('Suspended');
  await page.reload();
  await check(/^Resume/, all, forward);
  await releases.ready('Applied');
  await page.reload();
  await check(/^Go back to #1/, all, back);
  await releases.ready('Pinned');
  await page.reload();
  await check(/^Unpin/, all, forward);
  await releases.patch({
    spec: { syncPolicy: { mode: 'Manual' }, source: { inline: sourceOf({ ...second, edited: '3' }) } },
  });
  await releases.ready('WaitingForSync');
  await page.reload();
  await check(/^Sync/, ['edited'], runs({ edited: '3' }));

  const crashing = JSON.stringify(deploymentIn({ wave: 0 }, 'web', { fail: 'crash' }));
  await releases.patch({
    spec: {
      syncPolicy: { mode: null },
      healthAssessment: { deadline: '1m' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
    },
  });
  await releases.ready('Applied');
  await releases.inlineWithin('5s', `${sourceOf({ ...second, edited: '4' })}---\n${crashing}`);
  await releases.ready('RolledBack');
  await page.reload();
  await check(/^Sync/, [], runs({ edited: '3' }));
  await check(/^Start again/, ['edited'], runs({ edited: '4' }));
});

test('Delete removes only the object that its dialog names', async () => {
  const syncPolicy = { prune: { orphaned: true, confirm: ['ConfigMap'] } };
  await releases.create({ source: { inline: sourceOf({ kept: '1', one: '1', two: '1' }) }, syncPolicy });
  await releases.ready('Applied');
  await releases.inline(sourceOf({ kept: '1' }));
  await releases.until(({ status }) => status?.unpruned !== undefined);
  const dialog = await dialogOf(await open(`/releases/${releases.namespace}/${NAME}`), /^Delete/);
  const [, named = ''] = /ConfigMap (\w+)/.exec(await dialog.innerText()) ?? [];
  expect(await changedBy(dialog, runs({ [named]: undefined }))).toEqual([named]);
});

test('Each action on a set changes the Releases that its dialog lists', async () => {
  const templateWith = (value: string) => ({
    metadata: { name: '<< env.name >>', labels: { 'convoy.kumodo.io/account': '<< env.name >>' } },
    spec: { source: { inline: configMapYaml('<< env.name >>', { value }) } },
  });
  await set.create({
    generators: [{ as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] }],
    application: "'web'",
    template: templateWith('1'),
    fleet: {
      ownAccounts: ['staging'],
      canary: { soak: '1s' },
      waves: [{ soak: '1s', approval: 'Required' }],
    },
  });
  await set.until('ReleasesReady');
  const page = await open(`/sets/${releases.namespace}/${SET}`);
  const check = async (label: RegExp, wanted: string[], ended: () => Promise<unknown>) => {
    await page.reload();
    const dialog = await dialogOf(page, label);
    await dialog.getByRole('region', { name: 'Releases' }).waitFor();
    const listed = (await dialog.locator('dd').allInnerTexts()).map((line) => line.split(':')[0]).sort();
    expect([listed, await changedBy(dialog, ended)], label.source).toEqual([wanted, wanted]);
  };
  const approval = () => page.getByRole('button', { name: /^Approve/ }).waitFor();

  await set.edit({ template: templateWith('2') });
  await approval();
  await check(/^Go back/, ['staging'], () =>
    runs({ staging: '1' })().then(() => set.until('RolloutStopped')),
  );
  await page.getByRole('button', { name: /^Pause/, includeHidden: true }).waitFor({ state: 'detached' });
  // Without the approval in between, a resume reaches all that it lists.
  await set.edit({ fleet: { waves: [{ soak: '1s' }] } });
  await set.until('RolloutStopped');
  await check(/^Resume/, ['prod', 'staging'], () => set.until('ReleasesReady'));

  await set.edit({ template: templateWith('3'), fleet: { waves: [{ soak: '1s', approval: 'Required' }] } });
  await approval();
  await check(/^Approve/, ['prod'], () => set.until('ReleasesReady'));

  await set.edit({
    template: templateWith('4'),
    fleet: { waves: [{ soak: '1s' }], canary: { soak: '20s' } },
  });
  await runs({ staging: '4' })();
  await page.getByText(/\(\d+s left\)/).waitFor();
  await check(/^Update now/, ['prod'], () => set.until('ReleasesReady'));

  // These two list the Releases that stay as they are.
  await set.edit({ template: templateWith('5') });
  await runs({ staging: '5' })();
  for (const label of [/^Pause/, /^Stop/]) {
    await page.reload();
    const dialog = await dialogOf(page, label);
    await dialog.getByText(/^prod: /).waitFor();
    expect(await changedBy(dialog, () => set.until('RolloutStopped')), label.source).toEqual([]);
  }
  await runs({ prod: '4' })();
});
