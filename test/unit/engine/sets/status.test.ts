import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { expand, type Generated } from '../../../../engine/sets/expand.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { SetWorld } from './world.ts';

test('A set names the Release that holds a deletion back', async () => {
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
  const world = new SetWorld(setOf('old'), {
    crashes: () => false,
    onWrite: ignore,
    onDelete: ignore,
    onStatus: ignore,
  });
  for (const name of ['old', 'new']) {
    world.latest = await pinned(expand(setOf(name)).next([]).value as Generated[], {} as never);
    world.run(1);
  }
  expect([...world.releases.keys()]).toEqual(['old', 'new']);
  expect(world.set.status?.conditions?.[0]?.message).toContain(
    'no longer generated: 1 Release (old), not deleted before Convoy begins to apply 1 Release (new)',
  );
});
