import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { mayBeEmpty } from '../../../../engine/render/empty.ts';

test.each([
  [{}, 0, false],
  [{ leaveOut: ['Flux'] }, 0, true],
  [{ leaveOut: ['Flux'] }, 1, false],
])('With the content %j and %i objects, a render may be empty: %s', (content, entries, isAllowed) => {
  const release = { metadata: {}, spec: { content }, status: { inventory: { entries } } } as Release;
  expect(mayBeEmpty(release)).toBe(isAllowed);
});
