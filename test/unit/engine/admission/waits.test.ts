import { describe, expect, it } from 'vitest';
import { document, documents, reviewOf } from './support.ts';

const annotated = (name: string, annotations: Record<string, string>) =>
  document(
    name,
    Object.fromEntries(Object.entries(annotations).map(([key, value]) => [`convoy.kumodo.io/${key}`, value])),
  );

/** Returns two waves, the second with the given annotations. */
const waves = (annotations: Record<string, string>) => ({
  source: { inline: documents(document('a'), annotated('b', { 'sync-wave': '1', ...annotations })) },
});
const syncWave = (waveStrategy: object) => ({ mutations: [{ type: 'syncWave', waveStrategy }] });
const ofRelease = (waveStrategy: object) => ({ syncPolicy: { waveStrategy } });
const healthy = { healthAssessment: { deadline: '1m' }, failurePolicy: {} };

async function warningsOf(spec: object): Promise<string[]> {
  return (await reviewOf(spec)).warnings;
}

describe('A Release does not cause a warning', () => {
  it.each([
    ['a gate without settings', waves({ 'sync-strategy': 'waitForHealthy' })],
    [
      'a gate timeout that is shorter than the deadline',
      { ...waves({ 'sync-strategy': 'waitForHealthyWithTimeout', 'sync-timeout': '1m' }), ...healthy },
    ],
    [
      'a gate on the first wave',
      { source: { inline: annotated('a', { 'sync-strategy': 'waitForHealthy' }) } },
    ],
    ['a cluster wave with a timeout', ofRelease({ strategy: 'waitForHealthyWithTimeout', timeout: '1m' })],
    ['a cluster wave without a gate', ofRelease({ wave: 2 })],
    [
      'a rollback policy with pruning',
      {
        ...healthy,
        failurePolicy: { rollback: 'OnWaveFailure' },
      },
    ],
    ['a policy without rollback', { ...healthy, failurePolicy: { rollback: 'Never' } }],
  ])('for %s', async (_, spec) => {
    expect(await warningsOf(spec)).toEqual([]);
  });
});

describe('A Release causes a warning', () => {
  it.each([
    [
      'a deadline without a failure policy',
      { healthAssessment: { deadline: '1m' } },
      'spec.healthAssessment.deadline has no effect without spec.failurePolicy',
    ],
    [
      'a deadline that is shorter than the timeout of an object',
      { ...waves({ 'sync-strategy': 'waitForHealthyWithTimeout', 'sync-timeout': '90s' }), ...healthy },
      'spec.healthAssessment.deadline 1m ends before the timeout 1m30s of wave 1 (ConfigMap b in apps): increase the deadline, or reduce the timeout',
    ],
    [
      'a deadline that is shorter than the timeout of a mutation',
      { ...syncWave({ wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '5m' }), ...healthy },
      'spec.healthAssessment.deadline 1m ends before the timeout 5m0s of spec.mutations[0].waveStrategy.strategy',
    ],
    [
      'a cluster wave timeout that has no effect',
      ofRelease({ strategy: 'waitForApplied', timeout: '1m' }),
      'spec.syncPolicy.waveStrategy.timeout: 1m has no effect with waitForApplied: use waitForHealthyWithTimeout, or remove the timeout',
    ],
    [
      'a timeout of a dependency without its strategy',
      { syncPolicy: { dependsOn: [{ name: 'db', timeout: '1m' }] } },
      'spec.syncPolicy.dependsOn[0].timeout: 1m has no effect with waitForHealthy',
    ],
    [
      'a cluster wave timeout without a strategy',
      ofRelease({ timeout: '1m' }),
      'spec.syncPolicy.waveStrategy.timeout: 1m has no effect with waitForApplied',
    ],
    [
      'a mutation timeout that has no effect',
      { ...syncWave({ wave: 1, strategy: 'waitForHealthy', timeout: '5m' }), ...healthy },
      'spec.mutations[0].waveStrategy.timeout: 5m has no effect with waitForHealthy',
    ],
    [
      'an annotation sync-timeout that has no effect',
      waves({ 'sync-timeout': '5m' }),
      'convoy.kumodo.io/sync-timeout of ConfigMap b in apps has no effect without sync-strategy waitForHealthyWithTimeout',
    ],
    [
      'a cluster wave that may wait forever',
      ofRelease({ wave: 1, strategy: 'waitForHealthy' }),
      'spec.syncPolicy.waveStrategy.strategy: waitForHealthy waits without a time limit for Releases with lower waves: use waitForHealthyWithTimeout with a timeout',
    ],
    [
      'a cluster wave without the timeout that its strategy needs',
      ofRelease({ wave: 1, strategy: 'waitForHealthyWithTimeout' }),
      'waitForHealthyWithTimeout waits without a time limit for Releases with lower waves: set spec.syncPolicy.waveStrategy.timeout',
    ],
    [
      'a rollback policy without pruning',
      {
        ...healthy,
        failurePolicy: { rollback: 'OnReleaseFailure' },
        syncPolicy: { prune: { orphaned: false } },
      },
      'spec.failurePolicy.rollback: after a rollback (OnReleaseFailure), objects that exist only in the failed render remain on the cluster',
    ],
  ])('for %s', async (_, spec, message) => {
    const warnings = await warningsOf(spec);
    expect(warnings).toHaveLength(1);
    expect(warnings[0]).toContain(message);
  });
});
