import { expect, test } from 'vitest';
import { allowedNow, nextChangeOf } from '../../../../engine/status/allowances.ts';

const MINUTE = 60_000;

test.each([
  [120, 0, 105, undefined],
  [120, 105, 120, true],
  [20, 14, 15, undefined],
  [20, 20, undefined, undefined],
])('An edit of %i minutes, at minute %i, changes next at minute %s', (length, now, next, endsSoon) => {
  const times = { since: new Date(0).toISOString(), until: new Date(length * MINUTE).toISOString() };
  const entry = { group: '', kind: 'A', namespace: '', name: 'a', paths: [], reason: '', ...times };
  const allowed = allowedNow([entry], now * MINUTE);
  expect([nextChangeOf(allowed), allowed[0]?.endsSoon]).toEqual([next && next * MINUTE, endsSoon]);
});

const DAY = 24 * 60 * MINUTE;

test.each([
  [0, 7, 0, true],
  [1, 2, 0, true],
  [2, 9, 0, false],
  [2, 9, 9, false],
  [700, 701, 0, false],
  [700, 701, 8, false],
])('An edit from day %i to day %i is allowed on day %i: %s', (since, until, now, isAllowed) => {
  const times = { since: new Date(since * DAY).toISOString(), until: new Date(until * DAY).toISOString() };
  const entry = { group: '', kind: 'A', namespace: '', name: 'a', paths: [], reason: '', ...times };
  expect(allowedNow([entry], now * DAY)).toEqual(isAllowed ? [entry] : []);
});

test('An edit of 7 days is allowed if the clock of its writer is some seconds ahead', () => {
  const times = { since: new Date(5_000).toISOString(), until: new Date(7 * DAY + 5_000).toISOString() };
  const entry = { group: '', kind: 'A', namespace: '', name: 'a', paths: [], reason: '', ...times };
  expect(allowedNow([entry], 0)).toEqual([entry]);
});
