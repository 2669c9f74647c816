import { expect, test } from 'vitest';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { SET, useSet } from './fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases(['--allow-loopback-sources']);
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);
const run = (...words: string[]) => convoy(['set', ...words, '-n', releases.namespace]);

const listOf = (...names: string[]) => [{ as: 'app', list: names.map((name) => ({ name })) }];
const template = (text = "'one'") => ({
  metadata: { name: '<< app.name >>' },
  spec: { source: { inline: configMapYaml('<< app.name >>', { text: `<< ${text} >>` }) }, failurePolicy: {} },
});

test('A set creates and changes its Releases, corrects an edit, and leaves a suspension', async () => {
  await set.create({ generators: listOf('a', 'b'), template: template() });
  await set.until('ReleasesReady', '2 Releases');
  await releases.patch({ spec: { interval: '1h' } }, 'a');
  await releases.until(({ spec }) => spec.interval === undefined, 'a');
  await releases.suspend('b');
  await set.edit({ template: template("'two'") });
  const suspended = await releases.until(({ spec }) => spec.source.inline?.includes('two') === true, 'b');
  expect(suspended.spec.suspend).toBe(true);
  await expect.poll(() => releases.dataOf('a')).toEqual({ text: 'two' });
  await set.until('Progressing', '1 Release (b)');
  expect((await run('why', SET)).stdout).toContain('b: Suspended');
});

test('After a failed expression, a rejected Release or a conflict, nothing is written or deleted', async () => {
  await set.create({ generators: listOf('a', 'b'), template: template(), prune: { orphaned: true } });
  await set.until('ReleasesReady');
  await releases.create({ source: { inline: configMapYaml('foreign') } }, { name: 'foreign' });
  const before = await set.generations();
  await set.edit({ generators: listOf('a', 'c'), template: template("app.name == 'a' ? 'two' : app.size") });
  await set.until('ExpansionFailed', 'element c: spec.template.spec.source.inline: ');
  await set.edit({ generators: listOf('a', 'foreign'), template: template("'two'") });
  await set.until('Conflict', 'Release foreign exists and is not of this set');
  const labels = { size: "<< app.name == 'c' ? 'not valid' : 'ok' >>" };
  await set.edit({ generators: listOf('a', 'c'), template: { metadata: { labels } } });
  await set.until('Rejected', 'Release c: ');
  await set.edit({ generators: listOf() });
  await set.until('ExpansionFailed', 'they give no element');
  expect(await set.generations()).toEqual(before);
});

test('One Release is pruned at once, more wait for approval, and deleting the set leaves the others', async () => {
  await set.create({
    generators: listOf('a', 'b', 'c', 'd'),
    template: template(),
    prune: { orphaned: true },
  });
  await set.until('ReleasesReady');
  await set.edit({ generators: listOf('a', 'b', 'c') });
  await releases.untilGone('releases', 'd');
  await set.edit({ generators: listOf('a') });
  await set.until('WaitingForApproval', '2 Releases (b, c)');
  expect((await run('approve-prune', SET, 'another')).stderr).toContain('has changed');
  expect((await run('approve-prune', SET)).stdout).toContain('deletes 2 Releases');
  for (const name of ['b', 'c']) await releases.untilGone('releases', name);
  await releases.cluster.api.must('DELETE', set.path('releasesets'));
  expect((await releases.get('a')).metadata.ownerReferences).toBeUndefined();
});

test('A Release whose folder has become a submodule is not deleted without approval', LONG_ONLY, async () => {
  const repository = await Repository.create();
  await repository.commit({
    'apps/web/prod/a.yaml': configMapYaml('web'),
    'apps/db/prod/a.yaml': configMapYaml('db'),
  });
  const { git } = await serveRepository(releases, repository);
  await set.create({
    interval: '1s',
    generators: [{ as: 'app', folders: { source: { git }, include: ['apps/*/prod'] } }],
    template: {
      metadata: { name: '<< app.segments[1] >>' },
      spec: { source: { git }, content: { path: '<< app.path >>' } },
    },
    prune: { orphaned: true },
  });
  await set.until('ReleasesReady', '2 Releases');
  await repository.moveToSubmodule('apps/db', 'db');
  await set.until('WaitingForApproval', 'cannot read the submodule or broken link apps/db');
  expect(await releases.dataOf('db')).toBeDefined();
  await run('approve-prune', SET);
  await releases.untilGone('releases', 'db');
});

const GOOD = configMapYaml('web-${cluster}', { color: 'blue' });

test(
  'A bad commit stops at the canary, a revert repairs only that, and a commit elsewhere writes nothing',
  LONG_ONLY,
  async () => {
    const repository = await Repository.create();
    await repository.commit({
      'apps/web/a.yaml': GOOD,
      'apps/db/a.yaml': configMapYaml('db-${cluster}'),
      'apps/db/kustomization.yaml': 'resources: [a.yaml]',
    });
    const { git } = await serveRepository(releases, repository);
    for (const name of ['staging', 'prod']) await set.addCluster(name, { addons: 'true' });
    await set.create({
      interval: '1s',
      generators: [
        { as: 'cluster', clusters: { selector: { matchLabels: { addons: 'true' } } } },
        { as: 'app', folders: { source: { git }, include: ['apps/*'] } },
      ],
      template: {
        metadata: {
          name: '<< app.name >>-<< cluster.name >>',
          labels: { 'convoy.kumodo.io/account': '<< cluster.name >>' },
        },
        spec: {
          source: { git },
          content: { path: '<< app.path >>', type: 'auto', variables: { cluster: '<< cluster.name >>' } },
          healthAssessment: {},
        },
      },
      fleet: { ownAccounts: ['staging'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] },
    });
    const first = await set.until('ReleasesReady', '4 Releases');
    expect((await releases.get('db-prod')).status?.contentType).toBe('kustomize');
    const untouched = { 'db-prod': 1, 'db-staging': 1, 'web-prod': 1 };

    await repository.commit({
      'apps/web/a.yaml': configMapYaml('web-${cluster}', { 'not valid': 'red' }),
      'apps/new/a.yaml': configMapYaml('new-${cluster}'),
    });
    await set.until('RolloutStopped', 'apps/web has failed in web-staging');
    await releases.ready('Applied', 'new-prod');
    expect(await set.generations()).toEqual({
      ...untouched,
      'web-staging': 2,
      'new-prod': 1,
      'new-staging': 1,
    });
    expect((await run('status', SET)).stdout).toMatch(
      /^apps\/web +Failed +1\/2[^]*^staging .* FAILED \w{7}, runs \w{7}\nprod /m,
    );
    expect((await run('why', SET)).stdout).toMatch(
      /fleet set-version addons \S+ --expedite --application apps\/web/,
    );

    await repository.commit({ 'apps/web/a.yaml': GOOD });
    await set.until('ReleasesReady', '6 Releases ready');
    const repaired = { ...untouched, 'web-staging': 3, 'new-prod': 1, 'new-staging': 1 };
    expect(await set.generations()).toEqual(repaired);

    await repository.commit({ 'README.md': 'hello', 'apps/web/notes.txt': 'hello' });
    expect((await run('plan', SET)).stdout).toContain(
      '0 to create, 0 to change, 0 to delete; 6 Releases unchanged',
    );
    const commit = await repository.commit({
      'apps/web/a.yaml': configMapYaml('web-${cluster}', { color: 'green' }),
    });
    await set.until('ReleasesReady', commit.slice(0, 7));
    expect(await set.generations()).toEqual({ ...repaired, 'web-staging': 4, 'web-prod': 2 });
    expect(await releases.dataOf('web-prod')).toEqual({ color: 'green' });

    const back = (version: string) =>
      convoy([
        'fleet',
        'set-version',
        SET,
        version,
        '--expedite',
        '--reason',
        'a test',
        '-n',
        releases.namespace,
      ]);
    expect((await back('unknown')).stderr).toContain('is no stored revision');
    await back(first.status?.revision ?? '');
    await expect.poll(() => releases.dataOf('web-prod'), { timeout: 30_000 }).toEqual({ color: 'blue' });
    await set.until('RolloutStopped', 'apps/web is stopped');
    expect(Object.keys(await set.generations())).toHaveLength(6);
    const why = async () => (await convoy(['fleet', 'why', SET, '-n', releases.namespace])).stdout;
    await expect.poll(why, { timeout: 30_000 }).toMatch(/is held at[^]*kubectl convoy fleet clear-hold/);
  },
);

test('`set plan` does not announce the deletion of a Release that says prune: disabled', async () => {
  await set.create({ generators: listOf('a', 'b'), template: template(), prune: { orphaned: true } });
  await set.until('ReleasesReady');
  await releases.patch({ metadata: { annotations: { 'convoy.kumodo.io/prune': 'disabled' } } }, 'b');
  await set.edit({ generators: listOf('a'), suspend: true });
  const { stdout } = await run('plan', SET, '-o', 'json');
  expect(JSON.parse(stdout)).toMatchObject({ pruned: [], left: ['b'] });
});

test('The messages of a set hide what a generator has read from a Secret', async () => {
  await releases.createSecret('sites', { 'a.yaml': 'token: "not valid hunter2hunter2"' });
  const generators = [
    { as: 'site', files: { source: { secret: { names: ['sites'] } }, include: ['*.yaml'] } },
  ];
  const spec = { source: { inline: configMapYaml('a') } };
  await set.create({ generators, template: { metadata: { name: '<< site.data.token >>' }, spec } });
  expect(JSON.stringify(await set.until('ExpansionFailed', 'a value from a Secret'))).not.toContain(
    'hunter2',
  );
  await set.edit({ template: { metadata: { name: 'a', labels: { token: '<< site.data.token >>' } } } });
  expect(JSON.stringify(await set.until('Rejected', 'a value from a Secret'))).not.toContain('hunter2');
});
