import { expect, test } from 'vitest';
import { useCluster } from '../../../controlplane/fixture.ts';
import { findingsIn } from '../../../helm/restores/play.ts';
import { drawStory, drawStoryWithKeys } from '../../../helm/restores/story.ts';
import { repeats, SEED } from '../../../support/size.ts';
import { useController } from '../../../support/useController.ts';

const cluster = useCluster();
useController(cluster);

/** A story mostly waits for its namespace to go, and for a restored status. */
const AT_ONCE = 10;
/** A target is restored from an older backup, with each object that the controller watches, and after a rotation. A rollback follows the loss of a rotated Secret. */
const RARE = [398_985_444, 197_331_853, 1_184_407_744];
const seeds = [
  ...RARE,
  ...Array.from({ length: repeats({ short: 1, long: 120 }) }, (_, index) => SEED + index),
];
const groups = [...Map.groupBy(seeds, (_, index) => Math.floor(index / AT_ONCE)).values()];

test.each(groups)('After a loss, the hooks fit the data, from the seed %i on', async (...group) => {
  const results = await Promise.all(
    group.map((seed) => findingsIn(cluster, RARE.includes(seed) ? drawStory(seed) : drawStoryWithKeys(seed))),
  );
  const lines = results.flatMap((found, index) =>
    found.length === 0 ? [] : [`seed ${group[index]}: ${found.join('\n  ')}`],
  );
  expect(lines.length, lines.join('\n')).toBe(0);
});
