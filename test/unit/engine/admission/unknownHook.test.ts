import { expect, test } from 'vitest';
import { document, documents, reviewOf } from './support.ts';

const job = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } } };

const misspelled = `${JSON.stringify({
  ...{ apiVersion: 'batch/v1', kind: 'Job', spec: job },
  metadata: { name: 'restore', annotations: { 'convoy.kumodo.io/hook': 'SyncFail' } },
})}\n`;

test('A Job with an unknown phase gets a warning, and does not keep a source from being empty', async () => {
  const { warnings } = await reviewOf({ source: { inline: documents(document('web'), misspelled) } });
  expect(warnings).toEqual([
    expect.stringContaining('"SyncFail": the render is rejected; allowed is preSync'),
  ]);
  expect((await reviewOf({ source: { inline: misspelled } })).problems).toHaveLength(1);
});
