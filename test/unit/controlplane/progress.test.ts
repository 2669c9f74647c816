import { expect, test } from 'vitest';
import { progressText } from '../../../tools/programs/progress.ts';

test.each([
  [0, 1000, '0 of 1000 packages'],
  [50, 1000, '50 of 1000 packages'],
  [250, 1000, '250 of 1000 packages, about 3 min left'],
  [900, 1000, '900 of 1000 packages, less than a minute left'],
  [1000, 1000, 'linking'],
  [0, 0, 'linking'],
])('a build with %i of %i packages after a minute says "%s"', (compiled, total, text) => {
  expect(progressText({ compiled, total, elapsedMs: 60_000 })).toBe(text);
});
