import { expect, test } from 'vitest';
import type { ReleaseSet } from '../../../../api/set.ts';
import { expand } from '../../../../engine/sets/expand.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { SetWorld } from './world.ts';

const FLEET = { ownAccounts: ['staging'], canary: { soak: '30s' }, waves: [{ soak: '10s' }] };

function worldOf(fleet?: object) {
  const template = {
    metadata: { name: '<< app.name >>', labels: { 'convoy.kumodo.io/account': '<< app.name >>' } },
    spec: {
      source: { git: { url: 'https://git.example/a' } },
      content: { path: '<< app.name >>' },
      healthAssessment: {},
    },
  };
  const generators = [{ as: 'app', list: [{ name: 'staging' }, { name: 'eu' }] }];
  const notifications = [{ format: 'GitHub', secretRef: { name: 'git' } }];
  const metadata = { name: 'kura', namespace: 'fleets', uid: '1', generation: 1 };
  const set = { metadata, spec: { generators, template, notifications, fleet } } as unknown as ReleaseSet;
  const told: string[] = [];
  const world = new SetWorld(set, {
    crashes: ({ spec }) => spec.source.git?.commit === 'bad',
    onWrite: () => undefined,
    onDelete: () => undefined,
    onStatus: ({ status }) => {
      const { commit = '', state = '' } = status?.commits?.[0] ?? {};
      if (told.at(-1) !== `${commit} ${state}`) told.push(`${commit} ${state}`);
    },
  });
  const settle = () => {
    world.run(300_000);
    world.applyAll();
    world.reconcile();
  };
  const folders = new Map<string | undefined, string>();
  const push = async (commit: string, ...changed: string[]) => {
    for (const folder of changed) folders.set(folder, commit);
    world.latest = await pinned(expand(set).next([]).value as Parameters<typeof pinned>[0], {
      fetch: () => Promise.resolve({ revision: `main@sha1:${commit}`, files: [], archives: [] }),
      survey: (_, { reads }) =>
        Promise.resolve(reads.map(({ content }) => folders.get(content?.path) ?? 'first')),
    });
    settle();
  };
  const edit = (spec: object) => {
    const release = world.releases.get('eu');
    if (release !== undefined) world.put({ ...release, spec: { ...release.spec, ...spec } }, true);
    settle();
  };
  return { told, push, edit };
}

test('A commit stays failed when the Release that it broke is pinned, and one for others succeeds', async () => {
  const { told, push, edit } = worldOf();
  await push('good');
  await push('bad', 'eu');
  edit({ pin: { history: 1 } });
  await push('other', 'staging');
  expect(told.slice(2)).toEqual(['bad Pending', 'bad Failed', 'other Pending', 'other Succeeded']);
});

test('A commit for a pinned Release succeeds only after the pin', async () => {
  const { told, push, edit } = worldOf();
  await push('good');
  edit({ pin: { history: 1 } });
  await push('next', 'eu');
  expect(told.slice(1)).toEqual(['good Succeeded', 'next Pending', 'next Replaced']);
  edit({ pin: undefined });
  expect(told.at(-1)).toBe('next Succeeded');
});

test('A commit does not succeed by what the Fleet says about the one before it', async () => {
  const { told, push, edit } = worldOf(FLEET);
  await push('good');
  edit({ pin: { history: 1 } });
  await push('bad', 'eu');
  expect(told.slice(2)).toEqual(['bad Pending', 'bad Failed']);
});
