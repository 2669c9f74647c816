import { expect, test } from 'vitest';
import { chartHookOf } from '../../../../engine/hooks/chartHook.ts';
import { outcomeOf } from '../../../../engine/hooks/outcome.ts';

const objectOf = (kind: string, rest: object = {}) => ({
  apiVersion: kind === 'Workflow' ? 'argoproj.io/v1alpha1' : 'example.com/v1',
  kind,
  metadata: { name: 'a' },
  ...rest,
});
const NOW = '2026-01-01T00:00:00Z';
const CLOCK = { startedAt: Date.parse(NOW), now: Date.parse(NOW), timeoutMs: 1000 };
const said = (type: string, status: string, reason: string) => ({
  conditions: [{ type, status, reason, lastTransitionTime: NOW }],
});

test.each<[string, object, string]>([
  ['Workflow', {}, 'Running'],
  [
    'Workflow',
    { phase: 'Running', ...said('PodRunning', 'True', ''), nodes: { retried: { phase: 'Failed' } } },
    'Running',
  ],
  [
    'Workflow',
    { phase: 'Succeeded', ...said('PodRunning', 'False', ''), nodes: { retried: { phase: 'Failed' } } },
    'Succeeded',
  ],
  ['Workflow', { phase: 'Error', ...said('Completed', 'True', '') }, 'Failed'],
  ['PipelineRun', said('Succeeded', 'Unknown', 'Running'), 'Running'],
  ['PipelineRun', said('Succeeded', 'True', 'Completed'), 'Succeeded'],
  ['PipelineRun', said('Succeeded', 'False', 'Failed'), 'Failed'],
  ['AnalysisRun', { phase: 'Running', metricResults: [{ phase: 'Running', failed: 1 }] }, 'Running'],
  ['AnalysisRun', { phase: 'Successful' }, 'Succeeded'],
  ['PyTorchJob', said('Running', 'True', 'JobRunning'), 'Running'],
  ['PyTorchJob', said('Created', 'True', 'JobCreated'), 'Running'],
  ['TestRun', { stage: 'started' }, 'Running'],
  ['TestRun', { stage: 'finished' }, 'Succeeded'],
  ['Backup', { phase: 'ReadyToStart' }, 'Running'],
  ['Backup', { phase: 'InProgress' }, 'Running'],
  ['Backup', { phase: 'completed' }, 'Succeeded'],
  ['Backup', { phase: 'PartiallyFailed' }, 'Failed'],
])('A %s with the status %j is %s', (kind, status, state) => {
  expect(outcomeOf(objectOf(kind, { status }), CLOCK).state).toBe(state);
  const deleted = objectOf(kind, { status, metadata: { name: 'a', deletionTimestamp: NOW } });
  expect(outcomeOf(deleted, CLOCK).state).toBe(state === 'Running' ? 'Failed' : state);
});

test('A hook whose status never says anything fails with advice that works', () => {
  const late = { ...CLOCK, timeoutMs: 0 };
  expect(outcomeOf(objectOf('Workflow'), late).message).toContain('convoy.kumodo.io/health: ignore');
  const metadata = { name: 'a', annotations: { 'convoy.kumodo.io/health': 'ignore' } };
  expect(outcomeOf(objectOf('Workflow', { metadata }), late).state).toBe('Succeeded');
});

test.each([
  ['Workflow', {}, true, true],
  ['FlinkSessionJob', {}, true, false],
  ['Restore', {}, true, false],
  ['Backup', { schedule: {} }, false, false],
  ['CronWorkflow', {}, false, false],
  ['ExternalSecret', {}, false, false],
])(
  'For Argo CD, a %s with %j is awaited: %s; replaced without a policy for that: %s',
  (kind, spec, isAwaited, isReplaced) => {
    const object = objectOf(kind, {
      spec,
      metadata: { name: 'a', annotations: { 'helm.sh/hook-delete-policy': 'hook-failed' } },
    });
    expect(chartHookOf(object, { isShared: false, isArgo: true })).toMatchObject({ isAwaited, isReplaced });
    expect(chartHookOf(object, { isShared: false })).toMatchObject({ isAwaited: false, isReplaced: false });
  },
);
