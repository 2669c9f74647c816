// A reconcile stores what it does before it starts, so that the next one can continue it (docs/reference/api.md, "Release status").
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import { useCluster, useNamespace } from '../controlplane/fixture.ts';
import { WriteCutter } from '../faults/writeCutter.ts';
import { condition, Releases } from '../integration/controller/fixture.ts';
import { hook, hookStates, jobs } from '../integration/controller/hookObjects.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { SEED, sized, someOf } from '../support/size.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../support/wavedObjects.ts';
import { createChart, hookJob, WITH_PASSWORD } from '../sources/chart.ts';

/** After how many of the writes of a scenario the controller is killed. The seed decides after which. */
const KILLS = { short: 1, long: 4 };

const cluster = useCluster();
const releases = new Releases(cluster, useNamespace(cluster));
let cutter: WriteCutter;
let kubeconfig = '';
let controller: ControllerProcess | undefined;

beforeAll(async () => {
  cutter = await WriteCutter.start(cluster.kubeconfigPath);
  kubeconfig = await cutter.kubeconfig(cluster.kubeconfigPath);
});
afterAll(() => cutter.close());
afterEach(() => controller?.kill());

/** Each new controller also writes for what other files have left on the cluster. */
const ownWrites = () => new RegExp(`/namespaces/${releases.namespace}/`);

interface Scenario {
  name: string;
  spec: Partial<ReleaseSpec>;
  /** Runs after the first version is applied. */
  act: () => Promise<unknown>;
  isOver: (release: Release) => boolean;
}

const version = (number: number, fate: Fate = {}): string =>
  sourceOf(
    deploymentIn({ wave: 0 }, 'store', fate),
    configMapIn({ wave: 1 }, 'front'),
    configMapIn({ wave: 1 }, `only-${number}`),
  );

const sync = (id: string, force: boolean) => () =>
  releases.patch({
    metadata: { annotations: { 'convoy.kumodo.io/sync': JSON.stringify({ id, force }) } },
  });

const resultOf = (id: string) => (release: Release) =>
  release.status?.sync?.recent?.find((request) => request.id === id)?.result === 'Applied';

const isDone = ({ metadata, status }: Release): boolean =>
  status?.observedGeneration === metadata.generation && status?.attempt === undefined;

const SCENARIOS: readonly Scenario[] = [
  {
    name: 'A rollout that is rolled back',
    spec: { healthAssessment: { deadline: '2s' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
    act: () => releases.inline(version(2, { fail: 'crash' })),
    isOver: (release) => condition(release, 'Ready')?.reason === 'RolledBack',
  },
  {
    name: 'A forced sync',
    spec: { healthAssessment: {} },
    act: sync('forced', true),
    isOver: (release) => resultOf('forced')(release) && condition(release, 'Ready')?.status === 'True',
  },
  {
    name: 'A manual sync',
    spec: { syncPolicy: { mode: 'Manual', prune: { orphaned: true } } },
    act: async () => {
      await releases.inline(version(2));
      await releases.ready('WaitingForSync');
      await sync('asked', false)();
    },
    isOver: resultOf('asked'),
  },
  {
    name: 'A version with hooks',
    spec: { syncPolicy: { prune: { orphaned: true } } },
    act: () =>
      releases.patch({
        spec: {
          source: { inline: version(2) },
          lifecycleHooks: { preSync: [hook('migrate')], postSync: [hook('smoke')] },
        },
      }),
    isOver: (release) => isDone(release) && hookStates(release).every((line) => line.endsWith('Succeeded')),
  },
];

test.each(sized({ short: SCENARIOS.slice(0, 1), long: SCENARIOS }))(
  '$name ends in the same state no matter after which write the controller is killed',
  async (scenario) => {
    const undisturbed = await play(scenario, Infinity);
    expect(undisturbed.writes).toBeGreaterThan(1);
    const writes = Array.from({ length: undisturbed.writes }, (_, index) => index + 1);
    for (const after of someOf(writes, KILLS)) {
      const { end } = await play(scenario, after);
      expect(end, `killed after write ${after} of ${undisturbed.writes}`).toEqual(undisturbed.end);
    }
  },
  600_000,
);

test('A chart ends with the password that its pods got, no matter after which write the controller is killed', async () => {
  const template = `${WITH_PASSWORD}---\n${hookJob('seed', 'post-install')}`;
  const { first, last } = sized({
    short: { first: 1 + (SEED % 8), last: 1 + (SEED % 8) },
    long: { first: 1, last: Infinity },
  });
  for (let after = first, isCut = true; isCut && after <= last; after++) {
    cutter.join();
    controller = await ControllerProcess.start(kubeconfig, ['--act-as-controller']);
    const cut = cutter.cutAfter(after, ownWrites());
    await createChart(releases, template);
    isCut = await Promise.race([cut.then(() => true), releases.ready('Applied').then(() => false)]);
    await controller.kill();
    const before = (await releases.find('secrets/db'))?.['data'];
    cutter.join();
    controller = await ControllerProcess.start(kubeconfig, ['--act-as-controller']);
    await releases.ready('Applied');
    const data = (await releases.find('secrets/db'))?.['data'];
    const pods = { metadata: { generation: 1 }, spec: { template: { metadata: { annotations: data } } } };
    expect(data, `killed after write ${after}`).toEqual(before ?? data);
    expect(await releases.find('deployments/db', '/apis/apps/v1')).toMatchObject(pods);
    await releases.deleteAndWait();
    await cluster.kubectl('delete', 'configmap', 'source', '-n', releases.namespace);
    await controller.stop();
  }
}, 600_000);

/** @returns the final state, and the number of writes since `act` */
async function play(
  { spec, act, isOver }: Scenario,
  killAfter: number,
): Promise<{ writes: number; end: unknown }> {
  cutter.join();
  controller = await ControllerProcess.start(kubeconfig, ['--act-as-controller']);
  await releases.create({ source: { inline: version(1) }, ...spec });
  if (spec.syncPolicy?.mode === 'Manual') await sync('first', false)();
  await releases.until((release) => isDone(release) && condition(release, 'Ready')?.status === 'True');
  const cut = cutter.cutAfter(killAfter, ownWrites());
  const acted = Promise.resolve(act());
  if (killAfter !== Infinity) {
    // The number of writes can vary by one.
    await Promise.race([cut, acted.then(() => releases.until(isOver))]);
    await controller.kill();
    cutter.join();
    controller = await ControllerProcess.start(kubeconfig, ['--act-as-controller']);
  }
  await acted;
  const release = await releases.until(isOver);
  const { writes } = cutter;
  const end = await endOf(release);
  await releases.deleteAndWait();
  // Without pruning, what a rollback has removed outlasts the Release.
  await cluster.kubectl('delete', 'configmap', 'only-2', '--ignore-not-found', '-n', releases.namespace);
  await controller.stop();
  return { writes, end };
}

/** The final state without everything that differs in each run: times, UIDs and digests. */
async function endOf(release: Release): Promise<unknown> {
  const { status = {} } = release;
  const { items } = (await releases.cluster.api.must(
    'GET',
    `/api/v1/namespaces/${releases.namespace}/configmaps`,
  )) as unknown as { items: ApiObject[] };
  const store = await releases.find('deployments/store', '/apis/apps/v1');
  const { template } = store?.['spec'] as { template: { metadata: { annotations?: object } } };
  return {
    conditions: status.conditions?.map(({ type, status: value, reason }) => [type, value, reason]),
    attempt: status.attempt,
    waves: status.waves?.map(({ number, applied }) => [number, applied]),
    rollout: status.rollout?.state,
    requests: status.sync?.recent?.map(({ id, result }) => [id, result]),
    hooks: hookStates(release),
    history: status.history?.map(({ number }) => number),
    listed: (await releases.listed()).sort(),
    configMaps: items.map(({ metadata }) => metadata.name).sort(),
    store: template.metadata.annotations,
    jobs: (await jobs(releases)).length,
  };
}
