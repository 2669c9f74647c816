import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { expand } from '../../../../engine/sets/expand.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { HOUR, START } from '../fleet/server.ts';
import { SetWorld } from './world.ts';

const CLUSTERS = [
  { name: 'staging', tier: 'low' },
  { name: 'eu', tier: 'high' },
  { name: 'us', tier: 'high' },
];
const commitOf = (release: Release | undefined) => release?.spec.source.git?.commit;

/** A commit changes the base of all overlays, and `bad` crashes. */
function worldOf(path: string, { annotations = {}, fleet = {}, files = '' } = {}) {
  const setOf = (apps: string[]) =>
    ({
      metadata: { name: 'kura', namespace: 'fleets', generation: 1 },
      spec: {
        generators: [
          { as: 'c', list: CLUSTERS },
          { as: 'app', list: apps.map((name) => ({ name })) },
        ],
        template: {
          metadata: {
            name: '<< app.name >>.<< c.name >>',
            labels: { 'convoy.kumodo.io/account': '<< c.name >>' },
            annotations,
          },
          spec: {
            source: { git: { url: 'https://git.example/a' } },
            content: { path },
            healthAssessment: {},
          },
        },
        fleet: { ownAccounts: ['staging'], canary: { soak: '1m' }, waves: [{ soak: '1m' }], ...fleet },
        prune: { orphaned: true, max: 10 },
      },
    }) as unknown as ReleaseSet;
  const nothing = () => undefined;
  const world = new SetWorld(setOf([]), {
    crashes: (release) => commitOf(release) === 'bad' || release.metadata.name.startsWith('bad'),
    ...{ onWrite: nothing, onDelete: nothing, onStatus: nothing },
  });
  const push = async (
    commit: string,
    apps = ['shop'],
    accountOf = (_: string, account: string) => account,
  ) => {
    const steps = expand(setOf(apps));
    let step = steps.next([]);
    while (step.done !== true) step = steps.next([]);
    for (const { labels = {}, name } of step.value.map(({ release }) => release.metadata))
      labels['convoy.kumodo.io/account'] = accountOf(name, labels['convoy.kumodo.io/account'] ?? '');
    const fetched = { revision: `main@sha1:${commit}`, files: [], archives: [] };
    world.latest = await pinned(step.value, {
      fetch: () => Promise.resolve(fetched),
      survey: (_, { reads }) => Promise.resolve(reads.map(() => files)),
    });
    world.run(2 * HOUR);
  };
  const edit = (name: string, spec: object) => {
    const release = world.releases.get(name);
    if (release !== undefined) world.put({ ...release, spec: { ...release.spec, ...spec } }, true);
    world.run(HOUR);
  };
  return { world, push, edit, commits: () => [...world.releases.values()].map(commitOf) };
}

const RECOGNIZED = [
  'overlays/<< app.name >>',
  'staging/<< app.name >>',
  '<< app.name >>',
  '<< app.name >>/<< c.name >>',
  'envs/<< c.name >>/<< app.name >>',
  '<< app.name >>/overlays/<< c.tier >>',
];

test.each(
  [...RECOGNIZED, '<< app.name >>-<< c.tier >>'].flatMap(
    (path) =>
      [
        [path, { pin: { history: 1 } }],
        [path, { suspend: true }],
      ] as const,
  ),
)(
  'In %s, a failed canary that gets %j keeps its commit from the others, and the fix arrives with a resume',
  async (path, spec) => {
    const { world, push, edit, commits } = worldOf(path);
    await push('good');
    await push('bad');
    edit('shop.staging', spec);
    await push('untried');
    expect(commits()).toEqual(['bad', 'good', 'good']);
    edit('shop.staging', { pin: undefined, suspend: undefined });
    await push('fix');
    if (RECOGNIZED.includes(path)) {
      expect(commits()).toEqual(['fix', 'good', 'good']);
      const { applications = [], generated = '' } = world.set.status ?? {};
      world.server?.act('Resume', { application: applications[0]?.name ?? '', version: generated });
      world.run(HOUR);
    }
    expect(commits()).toEqual(['fix', 'fix', 'fix']);
  },
);

test.each(RECOGNIZED)('In %s, a commit is one rollout, and a new application has a canary', async (path) => {
  const { world, push } = worldOf(path);
  await push('good');
  await push('next');
  expect(world.server?.fleet.status?.completedVersions).toHaveLength(2);
  await push('next', ['shop', 'bad']);
  expect([...world.releases.keys()].filter((name) => name.startsWith('bad'))).toEqual(['bad.staging']);
});

test('A Release that says prune: disabled stays', async () => {
  const { world, push } = worldOf('<< app.name >>', {
    annotations: { 'convoy.kumodo.io/prune': 'disabled' },
  });
  await push('good', ['shop', 'db']);
  await push('good');
  expect(world.releases.size).toBe(6);
});

test('No Release is deleted during a freeze', async () => {
  const [from, to] = [1, 5].map((hours) => new Date(START + hours * HOUR).toISOString());
  const { world, push } = worldOf('<< app.name >>', { fleet: { windows: [{ kind: 'Deny', from, to }] } });
  await push('good', ['shop', 'db']);
  await push('good');
  expect(world.releases.size).toBe(6);
  expect(world.set.status?.conditions?.[0]?.message).toContain('window');
  world.run(2 * HOUR);
  expect(world.releases.size).toBe(3);
});

test('A Release stays while another application of its account has yet to get the commit', async () => {
  const { world, push, edit } = worldOf('<< app.name >>');
  await push('good', ['shop', 'db']);
  edit('shop.us', { suspend: true });
  await push('next');
  expect([...world.releases.keys()].filter((name) => name.startsWith('db'))).toEqual(['db.us']);
  edit('shop.us', { suspend: undefined });
  expect(world.releases.size).toBe(3);
});

test('A Release that one change moves to a later wave is not the canary of that change', async () => {
  const { world, push, commits } = worldOf('<< app.name >>');
  await push('good');
  const accounts: Record<string, string> = { 'shop.staging': 'eu', 'shop.eu': 'staging' };
  await push('bad', ['shop'], (name, account) => accounts[name] ?? account);
  expect([...world.releases.keys()]).toEqual(['shop.staging', 'shop.eu', 'shop.us']);
  expect(commits()).toEqual(['good', 'bad', 'good']);
});

test('A Release that cannot fetch its commit after a force push gets one with the same files, and keeps it', async () => {
  const { world, push, commits } = worldOf('<< app.name >>', { files: 'same' });
  await push('lost');
  await push('rewritten');
  expect(commits()).toEqual(['lost', 'lost', 'lost']);
  const ready = world.releases.get('shop.eu')?.status?.conditions?.find(({ type }) => type === 'Ready');
  Object.assign(ready ?? {}, { status: 'False', reason: 'SourceFailed' });
  world.run(HOUR);
  expect(commits()).toEqual(['lost', 'rewritten', 'lost']);
  await push('elsewhere');
  expect(commits()).toEqual(['lost', 'rewritten', 'lost']);
  expect(world.server?.fleet.status?.completedVersions).toHaveLength(1);
});
