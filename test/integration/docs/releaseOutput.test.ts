import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION, GROUP } from '../../../api/group.ts';
import type { ReleaseSpec } from '../../../api/release.ts';
import type { ProblemReason } from '../../../engine/summary/consequences.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { RefusingPolicy } from '../../support/admissionPolicy.ts';
import {
  configMapYaml,
  createRelease,
  patchRelease,
  releasesPath,
  waitForReady,
} from '../../support/releases.ts';
import { FileServer } from '../../sources/fileServer.ts';
import { useOwnController } from '../../support/useController.ts';
import { claimOf, configMapIn, deploymentIn, type Fate, sourceOf } from '../../support/wavedObjects.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { expectRecorded, IS_RECORDING } from './recorded.ts';
import { defineKind } from '../../support/customKinds.ts';
import { chartArchive, hookObject } from '../../sources/chart.ts';
import { oneSignal } from '../../prometheus/fake.ts';
import { useFakePrometheus } from '../../prometheus/useFake.ts';
import { someOf } from '../../support/size.ts';
import { createPolicy, denyFor } from '../../support/policies.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
const prometheus = useFakePrometheus();
useOwnController(cluster, ['--act-as-controller', '--allow-loopback-sources', prometheus.flag]);

const at = (name = 'shop') => ({ namespace: namespace(), name });
const core = (path: string) => `/api/v1/namespaces/${namespace()}/${path}`;
const SETTINGS = configMapYaml('settings', { LEVEL: 'info' });
const DEBUG = configMapYaml('settings', { LEVEL: 'debug' });
const CRASH: Fate = { fail: 'crash' };

const create = (inline: string, spec: Partial<ReleaseSpec> = {}, name = 'shop') =>
  createRelease(cluster.api, { ...at(name), spec: { source: { inline }, healthAssessment: {}, ...spec } });
const change = (spec: Partial<ReleaseSpec>) => patchRelease(cluster.api, at(), { spec });
const payment = (fate: Fate = {}) => deploymentIn({ wave: 0 }, 'payment', fate, 2) as { spec: object };
const gated = (timeout: string, fate: Fate) =>
  sourceOf(
    payment(fate),
    configMapIn({ wave: 1, strategy: 'waitForHealthyWithTimeout', timeout }, 'frontend'),
  );

async function healthy(inline: string, spec: Partial<ReleaseSpec> = {}, name = 'shop'): Promise<void> {
  await create(inline, spec, name);
  await waitForReady(cluster.api, at(name), 'Applied');
}

/** The message of a failed rollout names the state of the pods, so they must crash before the time is over. */
async function failRollout(rollback: 'Never' | 'OnReleaseFailure'): Promise<void> {
  await healthy(SETTINGS, {
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback },
    syncPolicy: { prune: { orphaned: true } },
  });
  await change({ source: { inline: `${SETTINGS}---\n${gated('10m', CRASH)}` } });
  await expect
    .poll(why, { interval: 500 })
    .toContain('0 of 2 replicas are ready\n  2 pods: CrashLoopBackOff');
  await change(
    rollback === 'Never'
      ? { source: { inline: `${SETTINGS}---\n${gated('1s', CRASH)}` } }
      : { healthAssessment: { deadline: '1s' } },
  );
}

async function behindDatabase(timeout: string): Promise<void> {
  await create(sourceOf(deploymentIn({ wave: 0 }, 'postgres', { fail: 'unready' })), {}, 'database');
  await waitForReady(cluster.api, at('database'), 'Progressing');
  await create(SETTINGS, {
    syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout } },
  });
}

function migration(annotations: Record<string, string>) {
  const spec = {
    restartPolicy: 'Never',
    containers: [{ name: 'main', image: 'registry.example/migrate:1' }],
  };
  return { backoffLimit: 0, template: { metadata: { annotations }, spec } };
}

const FAILING = migration({ 'convoy.kumodo.io/test-fail': 'exit' });
const SLOW = migration({ 'convoy.kumodo.io/test-delay': '1h' });

/** A Release with a ConfigMap whose deletion another controller blocks. */
async function withFinalizer(): Promise<void> {
  await healthy(SETTINGS, { syncPolicy: { prune: { orphaned: true } } });
  const path = core('configmaps/settings');
  await cluster.api.must('PATCH', path, { metadata: { finalizers: ['example.com/backup'] } });
  onTestFinished(async () => {
    await cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
  });
}

/** How a Release gets each reason. A new reason does not compile without it. */
const CAUSES: Readonly<Record<ProblemReason, () => Promise<unknown>>> = {
  AccessDenied: () => create(SETTINGS, { serviceAccountName: 'deployer' }),
  ApplyFailed: async () => {
    await healthy(SETTINGS);
    await cluster.api.must('PATCH', core('configmaps/settings'), {
      immutable: true,
      data: { LEVEL: 'debug' },
    });
  },
  AssessmentUnknown: () => create(sourceOf({ ...payment(), spec: { ...payment().spec, paused: true } })),
  ClusterUnavailable: () => create(SETTINGS, { clusterRef: { name: 'prod' } }),
  ClusterWaveFailed: () => behindDatabase('1s'),
  Degraded: () =>
    create(sourceOf({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec: FAILING })),
  Deleting: async () => {
    await withFinalizer();
    await cluster.api.must('DELETE', `${releasesPath(namespace())}/shop`);
  },
  DependencyFailed: async () => {
    await create(SETTINGS, { syncPolicy: { dependsOn: [{ name: 'shop' }] } }, 'database');
    await create(SETTINGS, { syncPolicy: { dependsOn: [{ name: 'database' }] } });
  },
  DryRunFailed: () => create(sourceOf(deploymentIn({ wave: 0 }, 'payment', {}, -1))),
  HookFailed: () => create(SETTINGS, { lifecycleHooks: { preSync: [{ name: 'migrate', job: FAILING }] } }),
  OrderInvalid: () => {
    const metadata = { name: 'store', annotations: { 'convoy.kumodo.io/sync-wave': '1' } };
    return create(`${SETTINGS}---\n${sourceOf({ apiVersion: 'v1', kind: 'Namespace', metadata })}`, {
      targetNamespace: 'store',
    });
  },
  OwnershipConflict: async () => {
    await healthy(SETTINGS, {}, 'platform');
    await create(SETTINGS);
  },
  HooksNeeded: async () => {
    const chart = chartArchive(
      `${SETTINGS}\n---\n${hookObject('ConfigMap', 'rules', 'post-install,post-upgrade')}`,
    );
    const source = { metadata: { name: 'chart' }, binaryData: { 'chart.tgz': chart.toString('base64') } };
    await cluster.api.must('POST', core('configmaps'), source);
    await createRelease(cluster.api, { ...at(), spec: { source: { configMap: { name: 'chart' } } } });
    await waitForReady(cluster.api, at(), 'Applied');
    await cluster.api.must('DELETE', core('configmaps/rules'));
    // As a restore leaves it.
    await cluster.api.must('PATCH', `${releasesPath(namespace())}/shop/status`, {
      status: { arrival: { state: 'Checkpoint' } },
    });
    await change({ interval: '1h' });
  },
  Pinned: async () => {
    await healthy(SETTINGS, { failurePolicy: { rollback: 'Never' } });
    await change({ source: { inline: DEBUG } });
    await waitForReady(cluster.api, at(), 'Applied');
    await print('pin', '--to', '1', '--reason', 'INC-1234');
  },
  Progressing: () => create(sourceOf(payment({ fail: 'image-pull' }))),
  PruneFailed: async () => {
    await withFinalizer();
    await change({ source: { inline: configMapYaml('options') } });
  },
  PruneUndecided: async () => {
    await defineKind(cluster, { group: 'tunnels.example.com', kind: 'Tunnel' });
    const metadata = { name: 'partner', finalizers: ['example.com/close'] };
    const tunnel = sourceOf({ apiVersion: 'tunnels.example.com/v1', kind: 'Tunnel', metadata });
    await healthy(`${SETTINGS}\n---\n${tunnel}`, { syncPolicy: { prune: { orphaned: true } } });
    await change({ source: { inline: SETTINGS } });
  },
  RenderFailed: () => create('apiVersion: v1\nkind: ConfigMap\nmetadata: {}\n'),
  Retrying: async () => {
    const quota = { metadata: { name: 'team' }, spec: { hard: { secrets: '9', services: '0' } } };
    await cluster.api.must('POST', core('resourcequotas'), quota);
    const status = { hard: quota.spec.hard, used: { secrets: '0', services: '0' } };
    await cluster.api.must('PATCH', core('resourcequotas/team/status'), { status });
    await create(
      sourceOf({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'payment' },
        spec: { ports: [{ port: 80 }] },
      }),
    );
  },
  RolledBack: () => failRollout('OnReleaseFailure'),
  RolloutFailed: () => failRollout('Never'),
  SourceFailed: () => create('', { source: { configMap: { name: 'shop' } } }),
  Suspended: async () => {
    await healthy(SETTINGS);
    await print('suspend');
  },
  UnexpectedError: async () => {
    const inventories = `/apis/${API_VERSION}/namespaces/${namespace()}/releaseinventories`;
    const probe = {
      apiVersion: API_VERSION,
      kind: 'ReleaseInventory',
      metadata: { name: 'a' },
      spec: { entries: [] },
    };
    const policy = await RefusingPolicy.start(
      cluster.api,
      namespace(),
      {
        group: GROUP,
        resource: 'releaseinventories',
        operation: 'CREATE',
        allows: 'false',
        says: "'a team label is required'",
      },
      () => cluster.api.request('POST', `${inventories}?dryRun=All`, probe),
    );
    onTestFinished(() => policy.end());
    await create(SETTINGS);
  },
  WaitingForClusterWave: () => behindDatabase('10m'),
  WaitingForDependency: async () => {
    await create(sourceOf(deploymentIn({ wave: 0 }, 'postgres', { fail: 'unready' })), {}, 'database');
    await waitForReady(cluster.api, at('database'), 'Progressing');
    await create(SETTINGS, { syncPolicy: { dependsOn: [{ name: 'database' }] } });
  },
  WaitingForPromotion: async () => {
    const server = await FileServer.start();
    server.files.set('/shop.yaml', sourceOf(payment({ fail: 'unready' })));
    const source = { http: { url: `${server.url}/shop.yaml` } };
    await create('', { source }, 'staging');
    await waitForReady(cluster.api, at('staging'), 'Progressing');
    await create('', { source, syncPolicy: { promoteFrom: [{ name: 'staging' }] } });
  },
  WaitingForWindow: async () => {
    await healthy(SETTINGS);
    await createPolicy(cluster.api, namespace(), 'freeze', { windows: [denyFor(7_200)] });
    await change({ source: { inline: DEBUG } });
  },
  WaitingForSignals: () => create(SETTINGS, { healthAssessment: oneSignal('5m') }),
  WaitingForVerdict: async () => {
    await create(SETTINGS, { healthAssessment: oneSignal('5m') });
    await expect.poll(why).toContain('it holds so far');
    await change({ source: { inline: DEBUG } });
  },
  SignalsUndecided: async () => {
    prometheus.answer();
    await create(SETTINGS, { healthAssessment: oneSignal('1s') });
  },
  SignalFailed: async () => {
    prometheus.answer();
    await create(SETTINGS, { healthAssessment: oneSignal('3s') });
    await expect.poll(why).toContain('no data');
    prometheus.answer(0.82);
  },
  WaitingForHook: () => create(SETTINGS, { lifecycleHooks: { preSync: [{ name: 'migrate', job: SLOW }] } }),
  WaitingForStage: () =>
    create(sourceOf({ apiVersion: 'queues.example.com/v1', kind: 'Queue', metadata: { name: 'orders' } })),
  WaitingForSync: () => create(SETTINGS, { syncPolicy: { mode: 'Manual' } }),
  WaitingForWaveHealth: async () => {
    await healthy(gated('5m', {}));
    await change({ source: { inline: gated('5m', CRASH) } });
  },
  WaveFailed: () => create(gated('1s', CRASH)),
};

async function print(verb: string, ...flags: string[]): Promise<string> {
  const { stdout, stderr } = await convoy(['release', verb, 'shop', '-n', namespace(), ...flags]);
  return (stdout + stderr).replaceAll(namespace(), 'apps');
}

const why = () => print('why');

const REASONS = Object.keys(CAUSES) as ProblemReason[];

test.each(someOf(REASONS, { short: IS_RECORDING ? REASONS.length : 8, long: REASONS.length }))(
  'The On-call page %s shows what `release why` prints',
  async (reason) => {
    await CAUSES[reason]();
    await waitForReady(cluster.api, at(), reason);
    await expectRecorded(reason, why);
  },
);

test('The On-call page PruneWaiting shows what `release why` prints', async () => {
  const syncPolicy = { prune: { orphaned: true } };
  await healthy(`${SETTINGS}\n---\n${sourceOf(claimOf('data'))}`, { syncPolicy });
  await change({ source: { inline: SETTINGS } });
  await cluster.api.waitForNamed(releasesPath(namespace()), 'shop', (one) =>
    JSON.stringify(one).includes('PruneWaiting'),
  );
  await expectRecorded('PruneWaiting', why);
  await print('prune');
});

test('The docs show what `release diff` prints', async () => {
  await healthy(SETTINGS);
  await change({ syncPolicy: { mode: 'Manual' }, source: { inline: DEBUG } });
  await waitForReady(cluster.api, at(), 'WaitingForSync');
  await expectRecorded('diff', () => print('diff'));
});
