import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HEALTH_STATES } from '../../../../api/healthRules.ts';
import { summarise } from '../../../../engine/health/assessment.ts';

const of = (...states: (typeof HEALTH_STATES)[number][]) => summarise(states.map((state) => ({ state })));

it.each([
  ['there are no objects', of(), 'AllHealthy'],
  ['all objects are Healthy', of('Healthy', 'Healthy'), 'AllHealthy'],
  ['one object is Progressing', of('Healthy', 'Progressing'), 'Progressing'],
  ['one object is Unknown', of('Healthy', 'Unknown'), 'AssessmentUnknown'],
  ['one object is Progressing and one is Unknown', of('Unknown', 'Progressing'), 'Progressing'],
  ['one object is Degraded', of('Progressing', 'Unknown', 'Degraded', 'Healthy'), 'Degraded'],
])('The summary has the correct reason if %s', (_, summary, reason) => {
  expect(summary.reason).toBe(reason);
});

it('The summary counts the objects in each state', () => {
  expect(of('Healthy', 'Degraded', 'Healthy', 'Unknown', 'Progressing').counts).toEqual({
    healthy: 2,
    progressing: 1,
    degraded: 1,
    unknown: 1,
  });
});

it('The summary does not depend on the order of the objects, and is AllHealthy only if all are Healthy', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...HEALTH_STATES)), (states) => {
      const summary = of(...states);
      expect(of(...states.toReversed())).toEqual(summary);
      expect(summary.reason === 'AllHealthy').toBe(summary.counts.healthy === states.length);
    }),
  );
});
