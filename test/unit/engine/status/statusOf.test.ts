import { describe, expect, it } from 'vitest';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import { readRelease } from '../../../../engine/members/release.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import type { Progress } from '../../../../engine/status/progress.ts';
import { healthOfRender } from '../../../../engine/status/renderHealth.ts';
import { statusOf } from '../../../../engine/status/statusOf.ts';
import type { Stop } from '../../../../engine/status/stop.ts';
import { CLEAR } from '../../../../engine/status/update.ts';

const FIRST = new Date('2026-05-01T10:00:00Z');
const LATER = new Date('2026-05-01T10:05:00Z');
const RENDER = { renderRef: `sha256:${'a'.repeat(64)}`, revision: 'one' };
const OTHER = { renderRef: `sha256:${'b'.repeat(64)}`, revision: 'zero' };
const EMPTY = planOf([]);

function release(status?: ReleaseStatus): Release {
  const metadata = { name: 'app', namespace: 'shop', generation: 1 };
  const base = { apiVersion: 'v1', kind: 'Release' as const, metadata, spec: { source: { inline: '' } } };
  return status === undefined ? base : { ...base, status };
}

function sourceFailed(message: string): Stop {
  const failure = { reason: 'SourceFailed', stage: 'Source', resume: 'retry' } as const;
  return { ...failure, message, failure: message, isNotApplied: false };
}

function after(before: ReleaseStatus | undefined, progress: Progress, at = FIRST): ReleaseStatus {
  return statusOf(release(before), progress, at);
}

describe('status.lastAttempted', () => {
  it('keeps its time while the source fails in the same way, so that the status does not change', () => {
    const once = after(undefined, { stop: sourceFailed('gone') });
    expect(once.lastAttempted?.at).toBe('2026-05-01T10:00:00Z');
    expect(after(once, { stop: sourceFailed('gone') }, LATER)).toEqual(once);
  });

  it('has a new time if the source fails in another way', () => {
    const once = after(undefined, { stop: sourceFailed('gone') });
    const then = after(once, { stop: sourceFailed('forbidden') }, LATER);
    expect(then.lastAttempted?.at).toBe('2026-05-01T10:05:00Z');
  });

  it('names the last render with the time of the failure if the source fails after a success', () => {
    const failed = after(after(undefined, { render: RENDER }), { stop: sourceFailed('gone') }, LATER);
    expect(failed.lastAttempted).toMatchObject({
      ...RENDER,
      at: '2026-05-01T10:05:00Z',
      failure: { stage: 'Source' },
    });
  });
});

describe('While the cluster does not answer', () => {
  const stop: Stop = {
    ...sourceFailed('down'),
    reason: 'ClusterUnavailable',
    stage: 'Cluster',
    resume: 'event',
  };
  const well = healthOfRender(EMPTY, () => undefined);
  const ill = (reason: typeof well.reason, counts: object) => ({
    ...well,
    reason,
    counts: { ...well.counts, ...counts },
  });

  it.each([
    ['AllHealthy', 'AssessmentUnknown', well],
    ['Degraded', 'Degraded', ill('Degraded', { degraded: 1 })],
    ['AssessmentUnknown', 'AssessmentUnknown', ill('AssessmentUnknown', { unknown: 1 })],
  ] as const)('Healthy goes from %s to %s, and a Fleet goes by what was last known', (_, reason, health) => {
    const before = after(undefined, { render: RENDER, health });
    const during = after(before, { stop });
    const inFleet = (status: ReleaseStatus) =>
      readRelease(release(status), { apiVersion: 'v1', kind: 'Release', selector: {} }, '1').isHealthy;
    expect(conditionOf(during.conditions, 'Healthy')?.reason).toBe(reason);
    expect(inFleet(during)).toBe(inFleet(before));
    expect(after(during, { stop }, LATER)).toEqual(during);
  });

  it('the last health is not taken for that of a newer spec', () => {
    const before = release(after(undefined, { render: RENDER, health: well }));
    const { conditions } = statusOf(
      { ...before, metadata: { ...before.metadata, generation: 2 } },
      { stop },
      LATER,
    );
    expect(conditionOf(conditions, 'Healthy')?.observedGeneration).toBe(1);
  });
});

describe('The condition Applied', () => {
  it('stays as it is once a render is applied, if a failure says nothing about objects', () => {
    const applied = { type: 'Applied', status: 'True', reason: 'Applied' } as const;
    const condition = { ...applied, message: '', lastTransitionTime: '2026-05-01T09:00:00Z' };
    const status: ReleaseStatus = {
      conditions: [condition],
      lastSuccessful: { ...RENDER, at: '2026-05-01T09:00:00Z' },
    };
    expect(after(status, { stop: sourceFailed('gone') }).conditions).toContainEqual(condition);
  });

  it('is False if nothing was ever applied', () => {
    const { conditions } = after(undefined, { stop: sourceFailed('gone') });
    expect(conditions).toContainEqual(
      expect.objectContaining({ type: 'Applied', status: 'False', reason: 'SourceFailed' }),
    );
  });
});

describe('status.waves', () => {
  it('lists the last waves if there are more than a status can hold, since gates look at them', () => {
    const startedAt = '2026-05-01T10:00:00Z';
    const waves = Array.from({ length: 4_100 }, (_, number) => ({
      ...{ number, resources: 1, applied: 1, startedAt },
      completedAt: startedAt,
    }));
    const status = after(undefined, { waves });
    expect(status.waves).toHaveLength(4_096);
    expect(status.waves?.at(-1)?.number).toBe(4_099);
  });
});

describe('A rollback', () => {
  it('makes the last healthy render the last successful one, without an entry in the history', () => {
    const history = [{ number: 2, ...RENDER, appliedAt: '2026-05-01T09:00:00Z' }];
    const applied = { render: OTHER, by: 'Rollback', plan: EMPTY } as const;
    const status = after({ history, waves: [] }, { applied, waves: CLEAR, rolloutFailure: 'why' }, LATER);
    expect(status).toMatchObject({
      lastSuccessful: { ...OTHER, at: '2026-05-01T10:05:00Z' },
      history,
    });
    expect(status.waves).toBeUndefined();
  });

  it('is stored as an attempt before its first object, even if the failed render is wholly applied', () => {
    const attempt = {
      renderRef: OTHER.renderRef,
      kind: 'Rollback',
      startedAt: '2026-05-01T10:00:00Z',
      dryRunPassed: true,
    } as const;
    const applied = { render: RENDER, by: 'Sync', plan: EMPTY } as const;
    const ready = { status: 'False', reason: 'Progressing', message: 'rolling back' } as const;
    expect(after(undefined, { attempt, applied, ready }).attempt).toEqual(attempt);
  });

  it('sets the condition RolloutSucceeded, which stays when there is no rollout any more', () => {
    const { renderRef } = RENDER;
    const rollout = { state: 'RolledBack', renderRef, startedAt: FIRST.getTime(), message: 'late' } as const;
    const status = after(after(undefined, { rollout }), { rollout: CLEAR }, LATER);
    expect(status.rollout).toBeUndefined();
    expect(status.conditions).toEqual([
      expect.objectContaining({
        type: 'RolloutSucceeded',
        status: 'False',
        reason: 'RolledBack',
        message: 'late',
      }),
    ]);
  });
});

describe('The status', () => {
  it('does not change if the same progress is added again', () => {
    const health = {
      reason: 'AllHealthy',
      counts: { healthy: 0, progressing: 0, degraded: 0, unknown: 0 },
      ...{ missing: 0, unhealthy: '', message: '0 of 0 objects healthy' },
    } as const;
    const progress: Progress = {
      revision: RENDER.revision,
      render: RENDER,
      applied: { render: RENDER, by: 'Sync', plan: EMPTY },
      healthy: RENDER,
      health,
      waves: [],
      requestResult: 'Applied',
    };
    const once = after(undefined, progress);
    expect(once).toMatchObject({ lastSuccessful: RENDER, lastHealthy: RENDER, history: [{ number: 1 }] });
    expect(after(once, progress, LATER)).toEqual(once);
  });
});
