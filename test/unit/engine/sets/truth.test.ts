import { expect, test } from 'vitest';
import { repeats, SEED } from '../../../support/size.ts';
import { play } from './incident.ts';

const RUNS = repeats({ short: 30, long: 1000 });
/** Each has a rare order of steps. */
const RARE = [146, 204, 232, 823, 2126, 3219, 3761, 805647, 1121712909228, 358844175592, 1271940084638];

test.each([...RARE, ...Array.from({ length: RUNS }, (_, run) => SEED * RUNS + run)])(
  'no bad revision passes the canary, and nothing is deleted against the rules: incident %i',
  async (seed) => {
    const { findings, steps } = await play(seed);
    expect(findings, steps.join('\n')).toEqual([]);
  },
);
