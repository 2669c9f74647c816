// An action applies what its dialog has last listed, or nothing, however its source moves.
import { setTimeout as elapse } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { Source } from '../../../api/release.ts';
import { FLUX_LAYER, pushArtifact } from '../../sources/artifact.ts';
import { FileServer } from '../../sources/fileServer.ts';
import { useRegistry } from '../../sources/registryServer.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { tarGzOf } from '../../support/archive.ts';
import { configMapYaml } from '../../support/releases.ts';
import { NAME, useReleases } from '../controller/fixture.ts';
import { SET, useSet } from '../controller/sets/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { dialogOf, usePages } from './browser.ts';

const releases = useReleases(['--allow-loopback-sources']);
const set = useSet(releases);
const registry = useRegistry();
const pages = usePages(useConvoy(releases.cluster));

/** Each version has the ConfigMap `kept`, and one with its own name. */
const manifestsOf = (name: string) =>
  `${configMapYaml('kept${suffix:=}')}---\n${configMapYaml(`${name}\${suffix:=}`)}`;

const PLAIN = { variables: { suffix: '' } };

type Movable = () => Promise<{ source: Source; publish: (name: string) => Promise<unknown> }>;

const SOURCES: Record<string, Movable> = {
  Git: async () => {
    const repository = await Repository.create();
    const { git } = await serveRepository(releases, repository);
    return { source: { git }, publish: (name) => repository.commit({ 'all.yaml': manifestsOf(name) }) };
  },
  OCI: () => {
    const url = `oci://${registry().host}/${releases.namespace}`;
    const layerOf = (name: string) => ({
      mediaType: FLUX_LAYER,
      content: tarGzOf([{ path: 'all.yaml', content: manifestsOf(name) }]),
    });
    return Promise.resolve({
      source: { oci: { url, tag: 'latest' } },
      publish: (name) => pushArtifact(url, 'latest', [layerOf(name)]),
    });
  },
  HTTP: async () => {
    const server = await FileServer.start();
    const publish = (name: string) => Promise.resolve(server.files.set('/all.yaml', manifestsOf(name)));
    return { source: { http: { url: `${server.url}/all.yaml` } }, publish };
  },
};

/** The ConfigMaps that anybody has ever created in the namespace, by the audit log. */
async function created(): Promise<string[]> {
  const names = (await releases.cluster.audit.events()).flatMap(({ verb, objectRef, requestURI }) =>
    verb === 'patch' &&
    objectRef?.resource === 'configmaps' &&
    objectRef.namespace === releases.namespace &&
    !requestURI.includes('dryRun')
      ? (objectRef.name ?? [])
      : [],
  );
  return [...new Set(names)].filter((name) => !name.startsWith('kept'));
}

async function open(label: RegExp): Promise<Locator> {
  const dashboard = await pages.start([`release/${NAME}`, '-n', releases.namespace]);
  return await dialogOf(await pages.open(dashboard.url), label);
}

const ACTIONS: [label: string, prepare: () => Promise<unknown>][] = [
  [
    'Sync',
    () => releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } }).then(() => releases.ready('Applied')),
  ],
  ['Resume', () => releases.suspend()],
  ['Unpin', () => releases.patch({ spec: { pin: { history: 1 } } }).then(() => releases.ready('Pinned'))],
];

describe.for(Object.entries(SOURCES))('With a source of %s', ([, movable]) => {
  test.for(ACTIONS)('%s applies only what it has last listed', async ([label, prepare]) => {
    const { source, publish } = await movable();
    await publish('first');
    await releases.create({ source, content: PLAIN, interval: '1h' });
    await releases.ready('Applied');
    await prepare();

    await publish('before');
    const dialog = await open(new RegExp(`^${label}`));
    await dialog.getByText(/ConfigMap before \(new\)/).waitFor();
    await publish('meanwhile');
    await dialog.locator('button.main').click();
    await dialog
      .getByRole('alert')
      .getByText(/Nothing was changed|has changed since/)
      .waitFor();
    await dialog.getByText(/ConfigMap meanwhile \(new\)/).waitFor();
    expect(await created()).toEqual(['first']);

    // The controller may have fetched the new revision in the meantime, and then the dialog asks once more.
    await expect
      .poll(
        async () => {
          if (await dialog.isVisible())
            await dialog
              .locator('button.main[aria-disabled=false]')
              .click({ timeout: 2_000 })
              .catch(() => undefined);
          return await releases.dataOf('meanwhile');
        },
        { timeout: 60_000, interval: 1_000 },
      )
      .toBeDefined();
    expect(await created()).toEqual(['first', 'meanwhile']);
  });
});

/** Staging has the version `before`, and prod waits for an approval. From then on, the set fetches only for a command. */
async function setThatWaits({ source, publish }: Awaited<ReturnType<Movable>>): Promise<Page> {
  await publish('first');
  await set.create({
    interval: '1s',
    generators: [{ as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] }],
    application: "'web'",
    template: {
      metadata: { name: '<< env.name >>', labels: { 'convoy.kumodo.io/account': '<< env.name >>' } },
      spec: { source, content: { variables: { suffix: '-<< env.name >>' } } },
    },
    fleet: {
      ownAccounts: ['staging'],
      canary: { soak: '1s' },
      waves: [{ soak: '1s', approval: 'Required' }],
    },
  });
  await set.until('ReleasesReady');
  await publish('before');
  await set.until('Progressing');
  await set.edit({ interval: '1h' });
  const dashboard = await pages.start(['-n', releases.namespace]);
  const page = await pages.open(dashboard.url);
  await page.goto(`${dashboard.origin}/sets/${releases.namespace}/${SET}`);
  await page.getByRole('button', { name: /^Approve/ }).waitFor();
  return page;
}

async function confirm(dialog: Locator): Promise<void> {
  await dialog.getByLabel(/^Reason/).fill('a test');
  await dialog.locator('button.main').click();
}

const inProd = async () => (await created()).filter((name) => name.endsWith('-prod'));

// A set refuses an HTTP source that can move.
describe.for(['Git', 'OCI'])('With a set from %s', (kind) => {
  const movable = SOURCES[kind] as Movable;

  test('Approve lets only the listed version into prod', async () => {
    const moving = await movable();
    const dialog = await dialogOf(await setThatWaits(moving), /^Approve/);
    await moving.publish('meanwhile');
    await confirm(dialog);
    await expect.poll(inProd, { timeout: 30_000 }).toEqual(['first-prod', 'before-prod']);
  });

  test('Update now is refused if the source has moved', async () => {
    const moving = await movable();
    const dialog = await dialogOf(await setThatWaits(moving), /^Update now/);
    await moving.publish('meanwhile');
    await confirm(dialog);
    await dialog.getByRole('alert').waitFor();
    expect(await inProd()).toEqual(['first-prod']);
  });

  test('Go back brings the earlier version, and Resume is refused if the source has moved', async () => {
    const moving = await movable();
    const page = await setThatWaits(moving);
    const back = await dialogOf(page, /^Go back/);
    await moving.publish('meanwhile');
    await confirm(back);
    await back.waitFor({ state: 'detached' });
    await expect.poll(() => releases.dataOf('before-staging'), { timeout: 30_000 }).toBeUndefined();
    expect(await releases.dataOf('first-staging')).toBeDefined();

    const resume = await dialogOf(page, /^Resume/);
    await moving.publish('later');
    await confirm(resume);
    await resume.getByRole('alert').waitFor();
    expect((await created()).sort()).toEqual(['before-staging', 'first-prod', 'first-staging']);
  });
});

test('A sync of a source that was reverted before its next poll changes nothing', async () => {
  const { source, publish } = await (SOURCES['HTTP'] as Movable)();
  await publish('first');
  await releases.create({ source, content: PLAIN, interval: '1h' });
  await releases.ready('Applied');
  await releases.patch({ spec: { interval: '1s', syncPolicy: { mode: 'Manual' } } });
  await publish('bad');
  await releases.ready('WaitingForSync');
  await releases.patch({ spec: { interval: '1h' } });
  await releases.ready('WaitingForSync');
  await elapse(1_000);
  await publish('first');

  const dialog = await open(/^Sync/);
  await dialog.getByText('It changes no object.').waitFor();
  await dialog.locator('button.main').click();
  await releases.ready('Applied');
  expect(await created()).toEqual(['first']);
});

test('The controller refuses a sync if the variables have changed since its preview', async () => {
  await releases.createConfigMap('variables', { data: { name: 'first' } });
  const content = { variablesFrom: [{ kind: 'ConfigMap' as const, name: 'variables' }] };
  await releases.create({
    source: { inline: configMapYaml('${name}') },
    content,
    syncPolicy: { mode: 'Manual' },
  });
  await releases.ready('WaitingForSync');
  const dialog = await open(/^Sync/);
  await dialog.getByText(/ConfigMap first \(new\)/).waitFor();
  await releases.patchConfigMap('variables', { data: { name: 'second' } });
  await dialog.locator('button.main').click();
  await dialog.getByText(/ConfigMap second \(new\)/).waitFor();
  expect(await releases.listed()).not.toContain('first');
  expect(await releases.dataOf('second')).toBeUndefined();
});
