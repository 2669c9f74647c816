import { join } from 'node:path';
import { expect, test } from 'vitest';
import { passedFor } from '../../../../engine/status/chartStatus.ts';
import { buildChart } from '../../../../source/chart/build.ts';
import { chartSteps } from '../../../../source/chart/steps.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';
import { formerDigests } from '../../../../engine/migrate/charts.ts';

const FILES = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  '.helmignore': 'env/\n',
  'env/staging.yaml': 'a: 1\n',
  'templates/a.yaml': 'a: b\n',
};

test('An input that was recorded with its ignored files is no upgrade, and its hooks stay done', async () => {
  const program = join(await ensurePrograms('render', (line) => console.log(line)), 'helm');
  const files = Object.entries(FILES).map(([path, content]) => ({ path, content }));
  const input = {
    ...{ releaseName: 'shop', namespace: 'apps', values: [], valueNames: [], includeCRDs: true },
    ...{ kubeVersion: undefined, apiVersions: [] },
  };
  const [former = ''] = formerDigests({ folder: '.', files, withIgnored: files, input }, undefined);
  const recorded = { input: former, revision: 3, hooks: 'Upgrade' as const, renderRef: 'ref' };
  const status = {
    chart: { revision: 3, renders: [{ ...recorded, passed: ['preSync' as const] }] },
    lastSuccessful: { renderRef: 'ref', revision: '', at: '' },
  };
  const { render } = await buildChart(
    { metadata: { name: 'shop' }, status },
    { source: { files, archives: [] }, work: { program, path: '.', valuesFiles: [], input } },
    {
      steps: chartSteps(new AbortController().signal),
      ...{ cluster: undefined, rerender: undefined, hide: () => undefined },
      load: () => Promise.reject(new Error('nothing is stored')),
    },
  );
  expect(render).toMatchObject({
    input: former,
    alias: expect.not.stringContaining(former) as string,
    revision: 3,
    hooks: 'Upgrade',
  });
  expect(passedFor(status, render)).toEqual(['preSync']);
});
