import { describe, expect, it } from 'vitest';
import { READY_MEANINGS, type ReadyReason } from '../../../../api/conditions.ts';
import type { Release } from '../../../../api/release.ts';
import { listedStateOf, type StateName, summaryOf } from '../../../../engine/summary/listedState.ts';

function release(spec: object = {}, status: object = {}): Release {
  return {
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'Release',
    metadata: { name: 'shop' },
    spec: { source: {}, healthAssessment: {}, ...spec },
    status,
  };
}

const health = { healthy: 33, progressing: 1, degraded: 1, unknown: 0 };

describe('The sentence about a Release', () => {
  it.each<[ReadyReason, StateName, string]>([
    ['Degraded', 'Degraded', '1 of 35 objects is degraded.'],
    ['Progressing', 'Updating', 'Everything is applied. 2 of 35 objects are not healthy yet.'],
    ['Applied', 'Healthy', 'All 35 objects are healthy.'],
    ['WaitingForSync', 'Degraded', 'A new version waits for a sync request. What runs is not healthy.'],
    [
      'WaitingForDependency',
      'Degraded',
      'A Release that it depends on is not ready yet. What runs is not healthy.',
    ],
    [
      'WaitingForClusterWave',
      'Degraded',
      'Releases with a lower wave are not ready yet. What runs is not healthy.',
    ],
    ['Suspended', 'Suspended', 'Nothing is applied until it is resumed.'],
    ['SourceFailed', 'Failed', 'The source cannot be read.'],
  ])('for %s is as people say it', (reason, state, summary) => {
    const said = release({}, { health });
    expect(summaryOf(said, reason)).toBe(summary);
    expect(listedStateOf(said, { reason, message: `${summary}\ndetails` })).toEqual({
      state,
      summary,
      reason,
    });
  });

  it('does not call it healthy if an earlier release has not checked that', () => {
    const unchecked = release(
      {},
      { conditions: [{ type: 'Healthy', status: 'True', reason: 'NotAssessed' }] },
    );
    expect(listedStateOf(unchecked, { reason: 'Applied', message: '' }).state).toBe('Applied');
  });

  it('says that a rollout has failed, although its objects may still become healthy', () => {
    const late = release({}, { rollout: { state: 'Failed' } });
    const message = `${summaryOf(late, 'WaitingForWaveHealth')}\nwave 1 waits`;
    expect(listedStateOf(late, { reason: 'WaitingForWaveHealth', message })).toMatchObject({
      state: 'Failed',
      summary: 'The new version was not healthy in time. Nothing is rolled back.',
    });
  });

  it('has at most 120 characters', () => {
    const { summary } = listedStateOf(release(), { reason: 'SourceFailed', message: 'x'.repeat(500) });
    expect(summary).toHaveLength(120);
    for (const reason of Object.keys(READY_MEANINGS) as ReadyReason[])
      expect(summaryOf(release({}, { health }), reason).length).toBeLessThan(120);
  });
});
