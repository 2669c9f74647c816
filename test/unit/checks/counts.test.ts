import { describe, expect, it } from 'vitest';
import { countChecks, countTests, type FileOutcome, summary } from '../../run/counts.ts';

describe('checks', () => {
  it('counts those that said that they passed', () => {
    const counts = countChecks('check: types\ncheck passed: types\ncheck: lint\nx.ts: bad\n', 2);
    expect(counts).toEqual({ passed: 1, failed: 1, notes: ['check lint'] });
  });

  it.each([
    ['no check has run', '', 0],
    ['make fails outside of all checks', 'check: types\ncheck passed: types\n', 2],
  ])('counts a failure if %s', (_, output, code) => {
    expect(countChecks(output, code).failed).toBe(1);
  });
});

describe('tests', () => {
  const file = (path: string, ...failing: string[]): FileOutcome => ({
    path,
    passed: 2,
    skipped: [],
    failures: failing.map((test) => ({ test, error: `${test} timed out\nat line 7` })),
  });

  it('counts what passed, and names what failed with the first line of its error', () => {
    const counts = countTests([file('a'), file('b', 'waits')]);
    expect(counts).toEqual({ passed: 4, failed: 1, notes: ['failed: b: waits: waits timed out'] });
  });

  it('names the lines at which a test failed', () => {
    const failed = { ...file('a'), failures: [{ test: 'waits', error: 'timed out', lines: [12, 40] }] };
    expect(countTests([failed]).notes).toEqual(['failed: a:12,40: waits: timed out']);
  });

  it('counts skipped tests by their reason', () => {
    const files = [
      { ...file('a'), skipped: ['no data', 'slow'] },
      { ...file('b'), skipped: ['no data'] },
    ];
    expect(countTests(files)).toEqual({
      passed: 4,
      failed: 0,
      notes: ['2 skipped: no data', '1 skipped: slow'],
    });
  });

  it.each([
    ['no test has run', []],
    ['all tests are skipped', [{ path: 'a', passed: 0, skipped: ['slow'], failures: [] }]],
  ])('counts a failure if %s', (_, files) => {
    expect(countTests(files).failed).toBe(1);
  });

  it('counts what goes wrong outside of all files', () => {
    expect(countTests([file('a')], ['out of memory'])).toMatchObject({
      failed: 1,
      notes: ['failed: out of memory'],
    });
  });
});

it('sums up', () => {
  expect(summary({ passed: 5, failed: 1, notes: [] }, { passed: 7, failed: 0, notes: [] })).toBe(
    '12 passed, 1 failed',
  );
});
