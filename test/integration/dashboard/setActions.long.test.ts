// What the page of a set from Git shows after its actions.
import { expect, test } from 'vitest';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { deploymentIn, type Fate, sourceOf } from '../../support/wavedObjects.ts';
import { useReleases } from '../controller/fixture.ts';
import { SET, useSet } from '../controller/sets/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { dialogOf, usePages } from './browser.ts';

const releases = useReleases(['--allow-loopback-sources']);
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);
const pages = usePages(convoy);

/** Two applications in staging and prod, where prod needs an approval. The set fetches only for `push`, and for a command. */
async function installed(include = 'apps/*') {
  const repository = await Repository.create();
  let round = 0;
  const commit = async (fate: Fate = {}) => {
    round += 1;
    const manifest = (app: string, own: Fate) =>
      sourceOf(deploymentIn({ wave: 0 }, `${app}-\${env}`, own)).replace('main:1', `main:${round}`);
    const files = { 'apps/api/a.yaml': manifest('api', {}), 'apps/web/a.yaml': manifest('web', fate) };
    return (await repository.commit(files)).slice(0, 7);
  };
  const first = await commit();
  const { git } = await serveRepository(releases, repository);
  await set.create({
    interval: '1h',
    generators: [
      { as: 'app', folders: { source: { git }, include: [include] } },
      { as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] },
    ],
    application: 'app.name',
    template: {
      metadata: {
        name: '<< app.name >>-<< env.name >>',
        labels: { 'convoy.kumodo.io/account': '<< env.name >>' },
      },
      spec: {
        source: { git },
        content: { path: '<< app.path >>', variables: { env: '<< env.name >>' } },
        healthAssessment: { deadline: '8s' },
        failurePolicy: { rollback: 'OnReleaseFailure' },
      },
    },
    fleet: {
      ownAccounts: ['staging'],
      canary: { soak: '1s' },
      waves: [{ soak: '1s', approval: 'Required' }],
    },
  });
  await set.until('ReleasesReady');
  const dashboard = await pages.start(['-n', releases.namespace]);
  const page = await pages.open(dashboard.url);
  const show = (kind: string) => page.goto(`${dashboard.origin}/${kind}/${releases.namespace}/${SET}`);
  await show('sets');
  return {
    first,
    page,
    show,
    commit,
    push: async (fate?: Fate) => {
      const pushed = await commit(fate);
      await set.edit({ interval: '1s' });
      await set.until('Progressing');
      await set.edit({ interval: '1h' });
      return pushed;
    },
    act: async (label: RegExp) => {
      const dialog = await dialogOf(page, label);
      await dialog.getByLabel(/^Reason/).fill('a test');
      await dialog.locator('button.main').click();
      await dialog.waitFor({ state: 'detached' });
    },
    grid: page.getByRole('table', { name: /^Releases of the set/ }),
    approval: () => page.getByRole('button', { name: /^Approve/ }).waitFor(),
  };
}

test('After going back, the grid shows the commit that runs, and a pause keeps its button', async () => {
  const { first, page, push, act, grid, approval } = await installed();
  const second = await push();
  await approval();
  await grid.getByText(second).nth(1).waitFor();
  await act(/^Pause/);
  await act(/^Go back/);
  await expect.poll(() => grid.getByText(first).count(), { timeout: 20_000 }).toBe(3);
  await page.getByRole('button', { name: /^End the pause/ }).waitFor();
  expect((await convoy(['set', 'status', SET, '-n', releases.namespace])).stdout).toMatch(/pause/i);
});

test('Resume rolls out only the commit that its dialog lists', async () => {
  const { page, push, commit, grid } = await installed('apps/web');
  const bad = await push({ fail: 'crash' });
  await set.until('RolloutStopped');
  const fix = await commit();
  const application = page.getByRole('region', { name: 'Applications' });
  await application
    .getByRole('button', { name: /^Resume/ })

    .click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(bad).first().waitFor();
  await dialog.getByLabel(/^Reason/).fill('a test');
  await dialog.locator('button.main').click();
  await dialog.getByRole('alert').waitFor();
  await grid.getByText(fix).first().waitFor();
});

test('A rollout that is stopped shows the time since the stop', async () => {
  const { page, push, act, approval, show } = await installed();
  await push();
  await approval();
  await show('fleets');
  await act(/^Stop/);
  const rollouts = async () =>
    (await releases.cluster.api.must('GET', set.path('fleetrollouts')))['items'] as {
      status?: { state?: string; endedAt?: string };
    }[];
  const stoppedAt = async () =>
    (await rollouts()).find(({ status }) => status?.state === 'Aborted')?.status?.endedAt;
  await expect.poll(stoppedAt).toBeDefined();
  await page.locator(`[aria-label=State] time[datetime="${await stoppedAt()}"]`).waitFor();
});
