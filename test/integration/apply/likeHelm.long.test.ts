import { expect, test } from 'vitest';
import { useOwnCluster } from '../../controlplane/fixture.ts';
import { differencesOfCommands } from '../../helm/commands.ts';
import { repeats, SEED } from '../../support/size.ts';

const cluster = useOwnCluster();

const AT_ONCE = 3;
/** In these, a hook fails under `--atomic` while the failed version of an earlier command runs. */
const FIXED = [297, 640, 1256];
const drawn = Array.from({ length: repeats({ short: 1, long: 12 }) }, (_, index) => SEED + index);
const seeds = [...FIXED, ...drawn];
const groups = [...Map.groupBy(seeds, (_, index) => Math.floor(index / AT_ONCE)).values()];

test.each(groups)('Command lines mean what they mean to helm, from the seed %i on', async (...group) => {
  const results = await Promise.all(group.map((seed) => differencesOfCommands(cluster, seed)));
  const lines = results.flatMap((found, index) =>
    found.length === 0 ? [] : `seed ${group[index]}: ${found.join('\n  ')}`,
  );
  expect(lines.length, lines.join('\n')).toBe(0);
});
