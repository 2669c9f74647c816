import { expect, test } from 'vitest';
import { DeletedFleets } from '../../../../controller/fleet/deletedFleets.ts';
import { fleetCommits } from '../../../../engine/notifications/messages.ts';
import { MINUTE, World } from '../../engine/fleet/world.ts';

const COMMIT = 'b'.repeat(40);
const viewOf = ({ fleet, rollout }: World) => ({
  fleet,
  rollout,
  members: [],
  verdicts: undefined,
  tickedAt: new Date(0),
});

test('A Fleet that is deleted during a rollout fails its commit, and shows that no rollout is active', () => {
  const [world, deleted] = [World.running('1.0.0'), new DeletedFleets()];
  expect(deleted.add('a/kura', viewOf(world))).toBeUndefined();
  expect(deleted.views(new Map())).toEqual([]);

  world.edit({ version: COMMIT });
  world.run(MINUTE);
  const news = deleted.add('a/kura', viewOf(world));
  expect(news && fleetCommits(news)).toMatchObject([{ commit: COMMIT, state: 'Failed' }]);
  expect(deleted.views(new Map())).toMatchObject([{ rollout: undefined }]);
  expect(deleted.views(new Map([['a/kura', 'created again']]))).toEqual([]);
});
