import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TextIndex } from '../../../../engine/source/textIndex.ts';
import { SEED } from '../../../support/size.ts';

const textOf = (minLength: number, maxLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b', 'é'), minLength, maxLength });

test('It finds what a search for each text finds, and the longest beginning at each place', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(textOf(1, 8)), textOf(0, 40), (texts, text) => {
      const wanted = Array.from(text, (_, start) => {
        const rest = text.slice(start);
        const whole = texts.filter((one) => rest.startsWith(one)).sort((a, b) => a.length - b.length);
        const begun =
          Array.from(rest).findLastIndex((__, at) =>
            texts.some((one) => one.startsWith(rest.slice(0, at + 1))),
          ) + 1;
        return [
          ...whole.map((one) => ({ start, end: start + one.length, whole: one })),
          ...(begun >= 3 ? [{ start, end: start + begun, whole: undefined }] : []),
        ];
      });
      expect(new TextIndex(texts).matchesIn(text, 3)).toEqual(wanted.flat());
    }),
    { seed: SEED, numRuns: 500 },
  );
});

test('A long text that repeats itself is found a few times, not at each sign', () => {
  const matches = new TextIndex(['a'.repeat(50_000)]).matchesIn('a'.repeat(200_000));
  expect([matches[0]?.end, matches.length]).toEqual([50_000, 4]);
});
