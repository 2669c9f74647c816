import { expect, test } from 'vitest';
import { repeats, SEED, someOf } from '../../../support/size.ts';
import { play } from './incident.ts';
import { playWeek } from './week.ts';

const RUNS = repeats({ short: 6, long: 500 });
/** Each has a rare order of steps. */
const RARE = [
  904, 1138, 1187, 1418, 1666, 2392, 3509, 4053, 4237, 4310, 4549, 8059, 17708945096, 22309485884,
  485494935669, 485494935979, 690595314523, 690595314709, 690595314737, 690595314920,
];
const RARE_WEEKS = [
  366, 605, 819, 2026, 2207, 2684, 3153, 3405, 4893, 200043, 201109, 201683, 202083, 203073, 204244, 1000030,
  1001483, 1001802, 1002012, 1002024, 1003474, 1004977, 485494935510, 485494935557, 485494935931,
  690595314648, 690595314693, 690595314828,
];

test.each([
  ...someOf(RARE, { short: 3, long: RARE.length }),
  ...Array.from({ length: RUNS }, (_, run) => SEED * RUNS + run),
])(
  'no bad revision passes the canary, and nothing is deleted against the rules: incident %i',
  async (seed) => {
    const { findings, steps } = await play(seed);
    expect(findings, steps.join('\n')).toEqual([]);
  },
);

test.each([
  ...someOf(RARE_WEEKS, { short: 3, long: RARE_WEEKS.length }),
  ...Array.from({ length: RUNS }, (_, run) => SEED * RUNS + run),
])('an edit is not a fix, and a good change arrives beside all others: week %i', async (seed) => {
  const { findings, steps } = await playWeek(seed);
  expect(findings, steps.join('\n')).toEqual([]);
});
