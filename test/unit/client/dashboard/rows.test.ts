import { expect, test } from 'vitest';
import { releaseRow } from '../../../../client/dashboard/rows.ts';
import { listedStateNow } from '../../../../client/state/states.ts';
import { condition, NOW, release } from '../../plugin/release.ts';

const DRIFT = 'Drifted: apps/Deployment web in apps (changed) – a sync request corrects this';

test.each([DRIFT, undefined])('The row of a ready Release names drift that nothing corrects: %j', (drift) => {
  const conditions = (['Applied', 'Ready'] as const).map((type) => condition(type, 'True', 'Applied'));
  const ready = release({ conditions, ...(drift && { drift }) });
  expect(releaseRow(ready, { listed: listedStateNow(ready) }, NOW).cause).toBe(drift);
});
