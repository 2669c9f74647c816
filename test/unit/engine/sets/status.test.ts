import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { expand, type Generated } from '../../../../engine/sets/expand.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { SetWorld } from './world.ts';

const setOf = (name: string): ReleaseSet => ({
  apiVersion: API_VERSION,
  kind: 'ReleaseSet',
  metadata: { name: 'all', namespace: 'ops', uid: '1' },
  spec: {
    generators: [{ as: 'app', list: [{ name }] }],
    prune: { orphaned: true },
    template: { metadata: { name: '<< app.name >>' }, spec: { source: { inline: '' } } },
  },
});
const ignore = () => undefined;
const worldOf = (set: ReleaseSet) =>
  new SetWorld(set, {
    crashes: () => false,
    onWrite: ignore,
    onDelete: ignore,
    onStatus: ignore,
  });
const latestOf = (set: ReleaseSet) => pinned(expand(set).next([]).value as Generated[], {} as never);

test('A set does not say that a pinned Release has its revision', async () => {
  const world = worldOf(setOf('shop'));
  world.latest = await latestOf(world.set);
  world.run(1);
  const [release] = [...world.releases.values()] as [Release];
  const metadata = { ...release.metadata, generation: 2 };
  const ready = { type: 'Ready', status: 'True', reason: 'Pinned', message: '', observedGeneration: 2 };
  const spec = { ...release.spec, pin: { number: 1 } };
  world.releases.set('shop', { ...release, metadata, spec, status: { conditions: [ready] } } as never);
  world.run(1);
  expect(world.set.status?.conditions?.[0]?.message).toMatch(
    /^0 Releases ready at revision \S+; pinned or held: 1 Release \(shop\)$/,
  );
});

test('A set names the Release that holds a deletion back', async () => {
  const world = worldOf(setOf('old'));
  for (const name of ['old', 'new']) {
    world.latest = await latestOf(setOf(name));
    world.run(1);
  }
  expect([...world.releases.keys()]).toEqual(['old', 'new']);
  expect(world.set.status?.conditions?.[0]?.message).toContain(
    'no longer generated: 1 Release (old), not deleted before Convoy begins to apply 1 Release (new)',
  );
});
