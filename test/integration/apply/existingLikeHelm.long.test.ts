import { expect, test } from 'vitest';
import { useOwnCluster } from '../../controlplane/fixture.ts';
import { differencesWithExisting } from '../../helm/existing.ts';
import { repeats, SEED } from '../../support/size.ts';

const cluster = useOwnCluster();

const AT_ONCE = 3;
const seeds = Array.from({ length: repeats({ short: 1, long: 12 }) }, (_, index) => SEED + index);
const groups = [...Map.groupBy(seeds, (_, index) => Math.floor(index / AT_ONCE)).values()];

test.each(groups)('apply refuses existing objects when helm does, from the seed %i on', async (...group) => {
  const results = await Promise.all(group.map((seed) => differencesWithExisting(cluster, seed)));
  const lines = results.flatMap((found, index) =>
    found.length === 0 ? [] : `seed ${group[index]}: ${found.join('\n  ')}`,
  );
  expect(lines.length, lines.join('\n')).toBe(0);
});
