import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { outlives, tied } from '../../../controlplane/processes.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { ROOT } from '../../../support/pages.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { condition, Releases } from '../fixture.ts';
import { sized } from '../../../support/size.ts';

/** The steps of a reconcile, in their order, and those that write its status. */
const STEPS = [
  ...[
    'takeOver',
    'begin',
    'validRequest',
    'readSource',
    'renderSource',
    'planRender',
    'decide',
    'testRender',
  ],
  ...[
    'storeAttempt',
    'runPreSyncHooks',
    'applyWaves',
    'prune',
    'postSync',
    'assess',
    'statusOf',
    'writeStatus',
    'collectRenders',
  ],
];
const OTHERS = ['removeRelease', 'clusterStatus', 'tick', 'makeWrites'];

const cluster = useCluster();
const releases = new Releases(cluster, useNamespace(cluster));
const convoy = useConvoy(cluster);
const folder = mkdtempSync(join(tmpdir(), 'planted-'));
const file = join(folder, 'step');
const plant = (step: string) => writeFileSync(file, step);
let controller: ControllerProcess;

beforeAll(async () => {
  plant('');
  const variables = [`CONVOY_PLANTED=${file}`, `CONVOY_PLANTABLE=${[...STEPS, ...OTHERS].join()}`];
  const node = [
    process.execPath,
    '--import',
    join(ROOT, 'test/faults/plantErrors.ts'),
    join(ROOT, 'controller/main.ts'),
  ];
  controller = await ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller'], (_, args) =>
    tied('env', [...variables, ...node, ...args]),
  );
  outlives.set(controller.pid, 'test');
});
afterEach(() => plant(''));
afterAll(async () => {
  await controller.stop();
  rmSync(folder, { recursive: true });
});

const run = (...words: string[]) => convoy([...words, '-n', releases.namespace]);
const version = (number: string) => ({ data: { 'a.yaml': configMapYaml(`v${number}`) } });

/** Its source is a ConfigMap, so that a new version leaves the generation of the Release as it is. */
async function ready(spec: Partial<ReleaseSpec> = {}): Promise<void> {
  await releases.createConfigMap('source', version('1'));
  const source = { configMap: { name: 'source' } };
  await releases.create({ source, healthAssessment: {}, syncPolicy: { prune: { orphaned: true } }, ...spec });
  await releases.ready('Applied');
}

async function untilReason(plural: string, reason: string): Promise<void> {
  await cluster.api.waitFor(
    `/apis/${API_VERSION}/namespaces/${releases.namespace}/${plural}`,
    (object) => condition(object as unknown as Release, 'Ready')?.reason === reason,
  );
}

test.each(sized({ short: STEPS.filter((_, index) => index % 3 === 0), long: STEPS }))(
  'An error in the step %s shows in Ready, in an event and in `why`, until a retry succeeds',
  async (step) => {
    await ready();
    plant(step);
    await releases.patchConfigMap('source', version('2'));
    const failed = await releases.ready('UnexpectedError');
    const error = `TypeError: planted in ${step}`;
    expect(condition(failed, 'Ready')).toMatchObject({
      status: 'False',
      message: expect.stringContaining(error) as string,
    });
    await releases.event('Warning', 'UnexpectedError', error);
    await expect.poll(async () => (await run('release', 'why', 'app')).stdout).toContain(error);

    plant('');
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['v2']);
  },
);

test.each(['validRequest', 'applyWaves'])(
  '`sync --wait` fails with an error in %s, also if it has failed before',
  async (step) => {
    await ready();
    plant(step);
    for (const _ of ['first', 'again']) {
      const { code, stderr } = await run('release', 'sync', 'app', '--wait', '--timeout', '30s');
      expect({ code, stderr }).toEqual({
        code: 1,
        stderr: expect.stringContaining(`planted in ${step}`) as string,
      });
    }
    expect(await controller.metrics()).toMatch(/^convoy_unexpected_errors_total\{kind="Release"\} [1-9]/m);
  },
);

test('In manual mode, the failure of the last sync is shown again after the error', async () => {
  const inline = `${configMapYaml('web')}unknown: field\n`;
  await releases.create({ source: { inline }, syncPolicy: { mode: 'Manual' } });
  await releases.requestSyncAndWait('first');
  await releases.ready('DryRunFailed');
  plant('readSource');
  await releases.patch({ metadata: { annotations: { touched: 'true' } } });
  await releases.ready('UnexpectedError');
  plant('');
  expect(condition(await releases.ready('DryRunFailed'), 'Ready')?.message).toContain('unknown');
});

test('An error in a deletion shows, and the deletion is retried', async () => {
  await ready();
  plant('removeRelease');
  await releases.delete();
  await releases.ready('UnexpectedError');
  await releases.event('Warning', 'UnexpectedError', 'planted in removeRelease');
  plant('');
  await releases.untilGone('releases', 'app');
  expect(await releases.find('configmaps/v1')).toBeUndefined();
});

test('An error in a Cluster shows there, and is retried', async () => {
  plant('clusterStatus');
  const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`;
  await cluster.api.must('POST', path, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'prod' },
  });
  await untilReason('clusters', 'UnexpectedError');
  await releases.event('Warning', 'UnexpectedError', 'planted in clusterStatus');
  expect((await run('cluster', 'status', 'prod')).stdout).toContain('planted in clusterStatus');
  plant('');
  await untilReason('clusters', 'Connected');
  await cluster.api.must('DELETE', path);
});

test.each(sized({ short: ['tick'], long: ['tick', 'makeWrites'] }))(
  'An error in %s of a Fleet shows there, closes `fleet gate`, and is retried',
  async (step) => {
    await ready({ content: { variables: { version: '1.0.0' } } });
    await releases.patch({ metadata: { labels: { app: 'kura' } } });
    const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}/fleets`;
    const members = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'kura' } } };
    const spec = { version: '1.0.0', members };
    await cluster.api.must('POST', path, {
      apiVersion: API_VERSION,
      kind: 'Fleet',
      metadata: { name: 'kura' },
      spec,
    });
    const gate = (timeout: string) =>
      run('fleet', 'gate', 'kura', '--version', '1.0.0', '--timeout', timeout);
    expect(await gate('1m')).toMatchObject({ code: 0 });

    plant(step);
    await releases.patch({ metadata: { labels: { touched: 'true' } } });
    await untilReason('fleets', 'UnexpectedError');
    await releases.event('Warning', 'UnexpectedError', `planted in ${step}`);
    expect((await run('fleet', 'why', 'kura')).stdout).toContain(`planted in ${step}`);
    expect(await gate('1s')).toMatchObject({ code: 124 });
    plant('');
    await untilReason('fleets', 'Recorded');
    await cluster.api.must('DELETE', path);
  },
);
