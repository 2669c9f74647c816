import { expect, test } from 'vitest';
import { useCluster } from '../../../controlplane/fixture.ts';
import { differencesIn } from '../../../helm/play.ts';
import { drawSequence } from '../../../helm/sequences.ts';
import { repeats, SEED, sized } from '../../../support/size.ts';
import { useController } from '../../../support/useController.ts';

const cluster = useCluster();
useController(cluster);

/** A sequence mostly waits for pods. */
const AT_ONCE = 8;
/** This one has found a skipped hook that was written as `Pre-Upgrade`. */
const FIXED = sized<number[]>({ short: [], long: [887_478_230] });
const drawn = Array.from({ length: repeats({ short: 1, long: 40 }) }, (_, index) => SEED + index);
const seeds = [...drawn, ...FIXED];
const groups = [...Map.groupBy(seeds, (_, index) => Math.floor(index / AT_ONCE)).values()];

test.each(groups)('Charts live as they do under helm, from the seed %i on', async (...group) => {
  const results = await Promise.allSettled(group.map((seed) => differencesIn(cluster, drawSequence(seed))));
  const lines = results.flatMap((result, index) => {
    const found = result.status === 'fulfilled' ? result.value : [String(result.reason)];
    return found.length === 0 ? [] : [`seed ${group[index]}: ${found.join('\n  ')}`];
  });
  expect(lines.length, lines.join('\n')).toBe(0);
});
