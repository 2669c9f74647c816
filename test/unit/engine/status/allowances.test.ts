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
