import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { type Rule, Violation } from '../../../promotion/judge.ts';
import type { Fault } from '../../../promotion/stage.ts';
import { type Mood, playWeek } from '../../../promotion/week.ts';
import { repeats, SEED } from '../../../support/size.ts';

test.each<[Mood, number]>([
  ['rough', repeats({ short: 40, long: 4_000 })],
  ['calm', repeats({ short: 10, long: 1_000 })],
])('In %s weeks, each stage starts only what it may (%i weeks)', { timeout: 900_000 }, (mood, weeks) => {
  let starts = 0;
  for (let week = 0; week < weeks; week++) starts += playWeek(SEED + week, mood);
  expect(starts).toBeGreaterThan(weeks);
});

const withoutWithdrawals = (release: Release): Release => ({
  ...release,
  status: {
    ...release.status,
    revisions: (release.status?.revisions ?? []).map((one) =>
      one.state === 'Withdrawn' ? { ...one, state: 'Passed' } : one,
    ),
  },
});

const FAULTS: [Rule, string, Mood, Fault][] = [
  ['untested', 'takes the head', 'rough', { situation: (given) => ({ ...given, stages: [] }) }],
  [
    'stepBack',
    'takes the oldest revision that has passed',
    'calm',
    {
      choice: (choice) => {
        const { release } = choice.stages[0] ?? {};
        const passed =
          typeof release === 'object'
            ? release.status?.revisions?.filter(({ state }) => state === 'Passed')
            : [];
        const { revision, sources, seenAt } =
          (passed?.length === 5 ? passed.at(-1) : undefined) ?? choice.taken;
        return { ...choice, taken: { revision, sources, seenAt }, contender: undefined };
      },
    },
  ],
  [
    'withdrawn',
    'ignores withdrawals',
    'rough',
    {
      situation: (given) => ({
        ...given,
        stages: given.stages.map(({ key, release }) => ({
          key,
          release: withoutWithdrawals(release as Release),
        })),
      }),
    },
  ],
  [
    'starved',
    'does not finish its checks',
    'calm',
    { situation: (given) => ({ ...given, hasLaterStage: false }) },
  ],
];

test.each(FAULTS)('The judge reports "%s" for a stage that %s', (rule, _, mood, fault) => {
  const ruleBrokenIn = (seed: number): Rule | undefined => {
    try {
      playWeek(seed, mood, fault);
      return undefined;
    } catch (error) {
      if (error instanceof Violation) return error.rule;
      throw error;
    }
  };
  expect(Array.from({ length: 200 }).some((_none, seed) => ruleBrokenIn(seed) === rule)).toBe(true);
});
