import { expect, test } from 'vitest';
import { repeats, SEED, someOf } from '../../../support/size.ts';
import { play } from './truth/incident.ts';
import { playWeek } from './truth/week.ts';

const RUNS = repeats({ short: 15, long: 1000 });
/** Each has a rare order of steps. */
const RARE = [
  647, 668, 692, 1253, 1379, 1424, 1775, 2001, 4375, 8176, 703625, 805758, 809217, 811283, 812148, 3003260,
  1211174910846, 1121712909645, 537101842355, 1810035672357, 4493825760, 7897046305889, 1811565121832,
  531756329519,
];

test.each([
  ...someOf(RARE, { short: 6, long: RARE.length }),
  ...Array.from({ length: RUNS }, (_, run) => SEED * RUNS + run),
])('the pods agree with what the Fleet says, and no bad version passes the canary: incident %i', (seed) => {
  const { findings, steps } = play(seed);
  expect(findings, steps.join('\n')).toEqual([]);
});

test.each(Array.from({ length: RUNS }, (_, run) => SEED * RUNS + run))(
  'the Fleet remembers what it has seen, and a good version completes without a person: week %i',
  (seed) => {
    const { findings, steps } = playWeek(seed);
    expect(findings, steps.join('\n')).toEqual([]);
  },
);
