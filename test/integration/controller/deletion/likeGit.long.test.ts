import { expect, test } from 'vitest';
import { useAuditedCluster } from '../../../controlplane/fixture.ts';
import { drawHistory, drawHistoryWithKeys } from '../../../moves/histories.ts';
import { faultsIn } from '../../../moves/play.ts';
import { repeats, SEED, sized } from '../../../support/size.ts';
import { useOwnController } from '../../../support/useController.ts';
import { useConvoy } from '../../plugin/plugin.ts';

const cluster = useAuditedCluster();
const convoy = useConvoy(cluster);
useOwnController(cluster, ['--act-as-controller', '--allow-loopback-sources']);

/** A history mostly waits for the next fetch. */
const AT_ONCE = 5;
/** Plain histories that have found a fault. */
const FIXED = sized<number[]>({
  short: [],
  long: [1_937_111_663, 1_937_111_756, 1_937_111_763, 1_937_111_791],
});
const drawn = Array.from({ length: repeats({ short: 1, long: 10 }) }, (_, index) => SEED + index);
/**
 * These have found a fault with a set, a Secret whose wait began again and again, a status that never rested, a deletion that ran twice,
 * and a password whose workload is in another Release.
 */
const WIDE = sized<number[]>({
  short: [],
  long: [3012, 3015, 3016, 6038, 887_478_220, 887_478_270, 887_478_327],
});
const seeds = [...drawn, ...FIXED, ...WIDE];
const historyOf = (seed: number) =>
  drawn.includes(seed) ? drawHistoryWithKeys(seed) : drawHistory(seed, { isPlain: FIXED.includes(seed) });
const groups = [...Map.groupBy(seeds, (_, index) => Math.floor(index / AT_ONCE)).values()];

test.each(groups)(
  'What is in Git keeps its UID, and all else goes, from the seed %i on',
  async (...group) => {
    const results = await Promise.allSettled(group.map((seed) => faultsIn(cluster, convoy, historyOf(seed))));
    const lines = results.flatMap((result, index) => {
      const faults = result.status === 'fulfilled' ? result.value : [String(result.reason)];
      return faults.length === 0 ? [] : [`seed ${group[index]}: ${faults.join('\n  ')}`];
    });
    expect(lines.length, lines.join('\n')).toBe(0);
  },
);
