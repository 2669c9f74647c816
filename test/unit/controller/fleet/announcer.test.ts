import { expect, test } from 'vitest';
import { storeKey } from '../../../../api/object.ts';
import { Announcer } from '../../../../controller/fleet/announcer.ts';
import { statusWrites } from '../../../../engine/fleet/state/events.ts';
import type { Write } from '../../../../engine/fleet/state/input.ts';
import { MINUTE, World } from '../../engine/fleet/world.ts';

const COMMIT = 'b'.repeat(40);

/** What receivers and metrics get if the Fleet is deleted after one tick. */
function deletedAfter({ fleet, rollout }: World, writes: Write[] = []) {
  const [reasons, commits]: [string[], unknown[]] = [[], []];
  const announcer = new Announcer({
    send: (_, news) => reasons.push(...news.map(({ reason }) => reason)),
    sendCommits: (_, statuses) => commits.push(...(statuses ?? [])),
  });
  announcer.ticked({ fleet, rollout, tickedAt: new Date(0) }, writes);
  announcer.deleted(storeKey(fleet));
  return { reasons, commits, views: announcer.viewsOfDeleted() };
}

function during(): World {
  const world = World.running('1.0.0');
  world.edit({ version: COMMIT });
  world.run(MINUTE);
  return world;
}

test('The deletion of a Fleet at rest is no news', () => {
  expect(deletedAfter(World.running('1.0.0'))).toEqual({ reasons: [], commits: [], views: [] });
});

test('A Fleet that is deleted during a rollout fails its commit, and shows that no rollout is active', () => {
  expect(deletedAfter(during())).toMatchObject({
    reasons: ['RolloutAborted'],
    commits: [{ commit: COMMIT, state: 'Failed' }],
    views: [{ rollout: undefined }],
  });
});

test('A rollout that the last tick has completed is not announced as aborted', () => {
  const world = during();
  const { rollout } = world;
  expect(deletedAfter(world, statusWrites(rollout, { ...rollout.status, state: 'Completed' }))).toMatchObject(
    {
      reasons: ['RolloutCompleted'],
      commits: [{ commit: COMMIT, state: 'Succeeded' }],
      views: [],
    },
  );
});
