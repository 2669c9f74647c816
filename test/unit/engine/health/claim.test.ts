import { expect, it } from 'vitest';
import { assess } from '../../../../engine/health/assess.ts';
import { ago, NOW, object } from './support.ts';

const FACTS = { lateBinding: new Set(['late']) };

const claim = (storageClassName: string, phase: string, seconds = 0) =>
  object('v1', 'PersistentVolumeClaim', {
    metadata: { creationTimestamp: ago(seconds) },
    spec: { storageClassName },
    status: { phase },
  });

it.each([
  [0, 5000],
  [40, 20_000],
  [3600, 60_000],
])('A claim that has waited for %i seconds is assessed again after %i ms', (seconds, ms) => {
  expect(assess(claim('coming', 'Pending', seconds), NOW, FACTS)).toMatchObject({
    state: 'Progressing',
    recheckAfterMs: ms,
  });
});

it.each([
  ['is bound', claim('other', 'Bound'), FACTS],
  ['waits for its first pod', claim('late', 'Pending'), FACTS],
  ['has no class', claim('', 'Pending'), FACTS],
  ['has a class that may not be read', claim('coming', 'Pending'), {}],
])('A claim that %s is not assessed again', (_, given, facts) => {
  expect(assess(given, NOW, facts).recheckAfterMs).toBeUndefined();
});
