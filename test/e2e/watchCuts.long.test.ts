import { expect, test } from 'vitest';
import { CUTS, watchCuts } from '../faults/watchCuts.ts';
import { repeats, SEED } from '../support/size.ts';

const COUNT = repeats({ short: CUTS.length, long: CUTS.length });

test('Watches that are cut, frozen, refused or lost with the API server recover soon, without more lists than needed', async () => {
  const { cuts, restarts, lists, wrong } = await watchCuts(
    { cuts: COUNT, seed: SEED, kinds: CUTS },
    () => undefined,
  );
  expect(cuts).toHaveLength(COUNT);
  expect(wrong).toEqual([]);
  // One for each lost watch history, and one more if the API server was not ready yet.
  for (const count of Object.values(lists)) expect(count).toBeLessThanOrEqual(2 * restarts);
});
