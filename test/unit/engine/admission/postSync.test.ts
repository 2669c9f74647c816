import { expect, test } from 'vitest';
import { document, documents, reviewOf } from './support.ts';

const DECIDES = { healthAssessment: { deadline: '5m' }, failurePolicy: { postSync: 'FailRollout' } };
const job = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } } };
const CHART = { source: { configMap: { name: 'chart' } }, content: { type: 'helm' } };

test.each([
  [DECIDES, 'may test the previous version'],
  [
    { ...DECIDES, ...CHART, lifecycleHooks: { postSync: [{ name: 'a', job }] } },
    'may test the previous version',
  ],
  [{ ...DECIDES, ...CHART }, undefined],
  [{ ...DECIDES, content: { compatibility: ['ArgoCD'] } }, undefined],
  [{ ...DECIDES, lifecycleHooks: { postSyncAfter: 'Healthy' } }, undefined],
  [{ ...DECIDES, lifecycleHooks: { postSyncAfter: 'Applied' } }, undefined],
  [{ lifecycleHooks: { postSyncAfter: 'Healthy' } }, 'has no effect'],
])('A Release with %j gets the warning: %s', async (spec, warning) => {
  expect(await reviewOf(spec)).toEqual({
    problems: [],
    warnings: warning === undefined ? [] : [expect.stringContaining(warning)],
  });
});

const misspelled = `${JSON.stringify({
  ...{ apiVersion: 'batch/v1', kind: 'Job', spec: job },
  metadata: { name: 'restore', annotations: { 'convoy.kumodo.io/hook': 'SyncFail' } },
})}\n`;

test('A Job with an unknown phase is left out with a warning, and does not keep a source from being empty', async () => {
  const { warnings } = await reviewOf({ source: { inline: documents(document('web'), misspelled) } });
  expect(warnings).toEqual([expect.stringContaining('"SyncFail": the Job is left out; allowed is preSync')]);
  expect((await reviewOf({ source: { inline: misspelled } })).problems).toHaveLength(1);
});
