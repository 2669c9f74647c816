import { expect, test } from 'vitest';
import { CONTROLLER_CHECKS } from '../../../plugin/doctor/controllerChecks.ts';
import type { Facts } from '../../../plugin/doctor/facts.ts';

const RENEWED = '2026-03-01T12:00:00.000000Z';

test.each([
  ['that agrees with the API server', [{ time: '2026-03-01T12:00:01Z' }], undefined],
  ['that is ahead', [{ time: '2026-03-01T11:58:00Z' }], 'is 2m ahead'],
  ['whose Lease has an entry without a time', [{}, { time: '2026-03-01T12:02:00Z' }], 'is 2m behind'],
  ['whose Lease has no managedFields', undefined, undefined],
])('the clock of a controller %s', (_, managedFields, expected) => {
  const leases = [{ metadata: { name: 'leader', managedFields }, spec: { renewTime: RENEWED } }];
  const found = CONTROLLER_CHECKS['clock of the controller']?.({ leases } as unknown as Facts);
  expect(/is \S+ (ahead|behind)/.exec(JSON.stringify(found))?.[0]).toBe(expected);
});
