import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { SITUATIONS } from '../../../promotion/coverage.ts';
import type { Fault } from '../../../promotion/stage.ts';
import { type Rule, Violation } from '../../../promotion/violation.ts';
import { type Mood, playWeek } from '../../../promotion/week.ts';
import { repeats, SEED } from '../../../support/size.ts';

/** Plays all weeks, so that one run names each seed that fails. */
function play(mood: Mood, weeks: number) {
  const counts = new Map<string, number>();
  const reached = (situation: string) => counts.set(situation, (counts.get(situation) ?? 0) + 1);
  const violations = Array.from({ length: weeks }, (_, week) => SEED + week).flatMap((seed) => {
    const violation = violationIn(seed, mood, { reached });
    return violation === undefined ? [] : [{ seed, violation }];
  });
  const broken = violations.map(({ seed, violation }) => `${seed}: ${violation.rule}`);
  expect(broken, violations[0]?.violation.message).toEqual([]);
  return counts;
}

function violationIn(...week: Parameters<typeof playWeek>): Violation | undefined {
  try {
    playWeek(...week);
    return undefined;
  } catch (error) {
    if (error instanceof Violation) return error;
    throw error;
  }
}

const ROUGH = repeats({ short: 30, long: 4_500 });
const CALM = repeats({ short: 5, long: 500 });
const SLOW = { timeout: 1_800_000 };

test(`In rough weeks, each stage starts and passes only what it may (${ROUGH} weeks)`, SLOW, () => {
  const counts = play('rough', ROUGH);
  // The rarest situation comes about once in 50 weeks, so the short form demands none.
  const rare = SITUATIONS.filter((one) => (counts.get(one) ?? 0) < Math.floor(ROUGH / 200));
  expect(rare).toEqual([]);
});

test(`In calm weeks, each stage gets on (${CALM} weeks)`, SLOW, () => {
  expect(play('calm', CALM).get('production starts a version')).toBeGreaterThan(CALM);
});

test('After a force push and an unpin in a closed window, a stage starts no removed commit', () => {
  expect(violationIn(165_132_766, 'rough', {})).toBeUndefined();
});

test.each([531_757_238, 531_757_570, 531_758_310])(
  'A revert that waits for the hook of the version before it is not replaced by the next commit: week %i',
  (seed) => {
    expect(violationIn(seed, 'rough', {})).toBeUndefined();
  },
);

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
  [
    'unproven',
    'counts missing data as good',
    'rough',
    { answer: (answer) => (answer.is === 'Missing' ? { is: 'Good', value: 0 } : answer) },
  ],
  [
    'cutShort',
    'does not finish its signals',
    'calm',
    { situation: (given) => ({ ...given, isReverted: true }), skipsVerdict: true },
  ],
  [
    'closed',
    'reads its windows an hour late',
    'rough',
    { closure: (closureAt, ms) => closureAt(ms - 3_600_000) },
  ],
  [
    'overslept',
    'sets no timer for its window',
    'rough',
    {
      closure: (closureAt, ms) => {
        const closure = closureAt(ms);
        return closure && { ...closure, until: undefined };
      },
    },
  ],
  [
    'halfway',
    'takes the next commit in a closed window',
    'rough',
    { situation: (given) => ({ ...given, hasWindows: false }) },
  ],
];

test.each(FAULTS)('The judge reports "%s" for a stage that %s', SLOW, (rule, _, mood, fault) => {
  const isBrokenIn = (seed: number) => violationIn(seed, mood, { fault })?.rule === rule;
  expect(Array.from({ length: 200 }).some((_none, seed) => isBrokenIn(seed))).toBe(true);
});
