import { expect, test } from 'vitest';
import { releaseRow } from '../../../../client/dashboard/rows.ts';
import { listedStateNow } from '../../../../client/dashboard/states.ts';
import { condition, NOW, release } from '../../plugin/release.ts';

const DRIFT = 'Drifted: apps/Deployment web in apps (changed) – a sync request corrects this';

test.each([
  [`${DRIFT}\n1 object applied`, DRIFT],
  ['1 object applied', undefined],
])('The row of a ready Release names drift that nothing corrects: %j', (message, cause) => {
  const conditions = (['Applied', 'Ready'] as const).map((type) =>
    condition(type, 'True', 'Applied', message),
  );
  const ready = release({ conditions });
  expect(releaseRow(ready, { listed: listedStateNow(ready) }, NOW).cause).toBe(cause);
});
