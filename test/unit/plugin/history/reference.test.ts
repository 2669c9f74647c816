import { describe, expect, it } from 'vitest';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import { CliProblem } from '../../../../client/base/problem.ts';
import { parseReference, resolveReference } from '../../../../client/history/stored.ts';
import { digest, release } from '../release.ts';

describe('parseReference', () => {
  it.each([
    ['3', { number: 3 }],
    ['sha256:9f2b5c', { digest: 'sha256:9f2b5c' }],
    [digest('a'), { digest: digest('a') }],
  ])('accepts %s', (text, expected) => {
    expect(parseReference(text, '--to')).toEqual(expected);
  });

  it.each([
    '',
    '01',
    '-1',
    '1.5',
    '9f2b5c',
    'sha256:',
    'sha256:9f2b',
    `${digest('a')}0`,
    'SHA256:9F2B5C',
    'HEAD',
  ])('rejects %j', (text) => {
    expect(() => parseReference(text, '--to')).toThrow(CliProblem);
  });
});

describe('resolveReference', () => {
  const at = '2026-03-01T12:00:00Z';
  const entry = (number: number, letter: string) => ({
    ...{ number, renderRef: digest(letter), revision: 'r', appliedAt: at },
  });
  const status: ReleaseStatus = {
    history: [entry(4, 'b'), entry(3, 'a')],
    pin: { renderRef: digest('c'), history: 1 },
    lastHealthy: { renderRef: digest('d'), revision: 'r', at },
  };
  const shop: Release = release(status);

  it.each([
    ['a number in the history', { number: 3 }, { renderRef: digest('a'), number: 3 }],
    [
      'the number of a pin that is no longer in the history',
      { number: 1 },
      { renderRef: digest('c'), number: 1 },
    ],
    ['an unknown full digest', { digest: digest('0') }, { renderRef: digest('0'), number: undefined }],
    [
      'the beginning of a digest in the status',
      { digest: 'sha256:dddddd' },
      { renderRef: digest('d'), number: undefined },
    ],
    [
      'the beginning of a digest in the store',
      { digest: 'sha256:eeeeee' },
      { renderRef: digest('e'), number: undefined },
    ],
  ])('finds a render by %s', (_, reference, expected) => {
    expect(resolveReference(reference, shop, [digest('e')])).toEqual(expected);
  });

  it('throws if no render matches, or several do', () => {
    expect(() => resolveReference({ number: 2 }, shop)).toThrow('has no number 2');
    expect(() => resolveReference({ digest: 'sha256:eeeeee' }, shop)).toThrow('no render of');
    const near = [`sha256:123456${'0'.repeat(58)}`, `sha256:123456${'1'.repeat(58)}`];
    expect(() => resolveReference({ digest: 'sha256:123456' }, shop, near)).toThrow('2 renders of');
  });
});
