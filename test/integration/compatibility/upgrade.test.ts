import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FORMAT } from '../../../api/format.ts';
import { API_VERSION } from '../../../api/group.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { Release } from '../../../api/release.ts';
import { LAST_FORMAT, type Format, namespaceOf, recordedLines } from '../../compatibility/formats.ts';
import { jsonFields } from '../../compatibility/interface.ts';
import { ACCOUNTS, installAlertRules, shop } from '../../compatibility/scenario.ts';
import { type Stored, writeStored } from '../../compatibility/stored.ts';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import { useAuditedCluster } from '../../controlplane/fixture.ts';
import { outlives } from '../../controlplane/processes.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { condition, Releases, resultOfSync } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { sized } from '../../support/size.ts';
import { WriteCutter } from '../../faults/writeCutter.ts';

const cluster = useAuditedCluster();
const convoy = useConvoy(cluster);

/** The manifest has `labels: null`, which `release history` no longer prints. The recording counts a null as an object. */
const WAS_NULL = /\.changes\[\]\.(?:before|after)\.metadata\.labels object$/;

/** A grace and a running hook end after a year, and the recording may be older. */
function withClocksRestarted(line: string): string {
  const isRunning = /"name":"migrating(?:-migrate-\w+)?"/.test(line);
  const clocks = isRunning
    ? /(?<="(?:startedAt|startTime)":")[^"]+/g
    : /(?<="graceFrom":"|"graces":\[\{"since":")[^"]+/g;
  const timeIn = (ms: number) => new Date(Date.now() + ms).toISOString().replace(/\.\d+/, '');
  return line
    .replaceAll(clocks, timeIn(0))
    .replaceAll(/(?<="for":"Grace"[^{}]*"until":")[^"]+/g, timeIn(365 * 86_400_000));
}

/** A version is marked if it has never passed: it came after the last healthy one, or it was never assessed and no longer runs. */
function withUnprovenMarked(old: Release): Release {
  const { history, lastSuccessful, lastHealthy } = old.status ?? {};
  if (history === undefined) return old;
  const isUnassessed = condition(old, 'Healthy')?.reason === 'NotAssessed';
  const healthy = history.find(({ renderRef }) => renderRef === lastHealthy?.renderRef)?.number ?? Infinity;
  const marked = history.map((one) =>
    one.number > healthy || (isUnassessed && one.renderRef !== lastSuccessful?.renderRef)
      ? { ...one, unproven: true }
      : one,
  );
  return { ...old, status: { ...old.status, history: marked } };
}

/** Starts a controller several times, and kills it after its first writes of a status. */
async function killWhileMigrating(namespace: string): Promise<void> {
  const cutter = await WriteCutter.start(cluster.kubeconfigPath);
  const kubeconfig = await cutter.kubeconfig(cluster.kubeconfigPath);
  for (const writes of [1, 2]) {
    const cut = cutter.cutAfter(writes, new RegExp(`/namespaces/${namespace}/.*/status`));
    const killed = await ControllerProcess.start(kubeconfig, ['--act-as-controller']);
    await cut;
    await killed.kill();
  }
  await cutter.close();
}

// The tests of a format continue each other, as the days after an upgrade do.
describe.each<Format>(sized({ short: [8], long: [1, 2, 3, 4, 5, 6, 7] }))(
  'After an upgrade from format %i',
  (format) => {
    const namespace = namespaceOf(format);
    const releases = new Releases(cluster, () => namespace);
    const stored = recordedLines(format, 'objects.jsonl').map(
      (line) => JSON.parse(withClocksRestarted(line)) as Stored,
    );
    const recorded = (kind: string) =>
      stored.map(({ object }) => object).filter((object) => object['kind'] === kind);
    const list = async (api: string, plural: string) =>
      (await cluster.api.must('GET', `${api}/namespaces/${namespace}/${plural}`))['items'] as ApiObject[];
    const own = `/apis/${API_VERSION}`;
    const workloads = async () => ({
      pods: (await list('/api/v1', 'pods')).map(({ metadata }) => metadata.uid),
      deployments: (await list('/apis/apps/v1', 'deployments')).map(({ metadata, spec }) => [
        metadata.uid,
        spec,
      ]),
      jobs: (await list('/apis/batch/v1', 'jobs')).map(({ metadata }) => metadata.uid),
      stored: [...(await list('/api/v1', 'persistentvolumeclaims')), ...(await list(own, 'releases'))].map(
        ({ metadata }) => [metadata.uid, metadata.deletionTimestamp],
      ),
      data: (await list('/api/v1', 'configmaps')).map(({ metadata, data }) => [metadata.uid, data]),
      secrets: (await list('/api/v1', 'secrets'))
        .filter(({ type }) => type === 'Opaque')
        .map(({ metadata, data }) => [metadata.name, metadata.uid, data]),
    });
    const image = async () =>
      await cluster.kubectl(
        'get',
        'deployment/shop',
        '-n',
        namespace,
        '-o',
        'jsonpath={..containers[0].image}',
      );
    let before: Awaited<ReturnType<typeof workloads>>;
    let controller: ControllerProcess;

    beforeAll(async () => {
      await cluster.api.must('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
      await cluster.api.waitForNamed(
        `/api/v1/namespaces/${namespace}/serviceaccounts`,
        'default',
        () => true,
      );
      // The recorded answers were given during a probation, so it must not have ended on the day of the test.
      for (const { status: { probation, rollout } = {} } of recorded('Release') as unknown as Release[]) {
        if (probation === undefined) continue;
        probation.until = new Date(Date.now() + 3_600_000).toISOString();
        // The controller derives the end from this time.
        if (rollout?.renderRef === probation.renderRef) rollout.startedAt = new Date().toISOString();
      }
      if (format >= 8) await installAlertRules(cluster.api);
      await writeStored(cluster, stored);
      for (const { metadata } of recorded('Deployment')) {
        const query = `labelSelector=app%3D${metadata.name}`;
        await cluster.api.waitFor(`/api/v1/namespaces/${namespace}/pods`, () => true, { query });
        if (metadata.name !== 'database')
          await cluster.kubectl('rollout', 'status', '-n', namespace, `deployment/${metadata.name}`);
      }
      if (format >= 6)
        await cluster.api.waitFor(`/api/v1/namespaces/${namespace}/pods`, ({ metadata }) =>
          metadata.name.startsWith('migrating-'),
        );
      before = await workloads();
      await killWhileMigrating(namespace);
      controller = await ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller']);
      outlives.set(controller.pid, 'test');
    });
    afterAll(() => controller.stop());

    test('each Release keeps its state, its render and its history; no pod restarts, and no hook or Job runs', async () => {
      for (const old of recorded('Release') as unknown as Release[]) {
        const { name } = old.metadata;
        await releases.until(
          (one) => one.status?.format === FORMAT && condition(one, 'Healthy')?.reason !== 'NotAssessed',
          name,
        );
        const now = await releases.ready(condition(old, 'Ready')?.reason ?? '', name);
        const kept = ({ status = {} }: Release) => {
          const {
            lastAttempted,
            lastSuccessful,
            lastHealthy,
            history,
            hooks,
            pin,
            rollout,
            sync,
            inventory,
          } = status;
          const waves = status.waves?.map(({ number, startedAt }) => [number, startedAt]);
          // A version whose health was never assessed becomes the fallback when it is first seen healthy.
          const wasAssessed = condition(old, 'Healthy')?.reason !== 'NotAssessed';
          const fallback = wasAssessed ? lastHealthy : [lastHealthy?.renderRef, lastHealthy?.revision];
          const records = { lastSuccessful, fallback, history, hooks, pin, inventory, waves };
          return {
            ...records,
            name,
            render: lastAttempted?.renderRef,
            rollout: rollout?.state,
            sync: sync?.recent,
          };
        };
        expect(kept(now)).toEqual(kept(format < 8 ? withUnprovenMarked(old) : old));
      }
      expect(await workloads()).toEqual(before);
      expect(await controller.metrics()).not.toMatch(/^convoy_(?:unexpected_errors|hooks)_total/m);
    });

    if (format === LAST_FORMAT)
      test('each command has its exit code, and all its JSON fields', async () => {
        for (const line of recordedLines(format, 'answers.jsonl')) {
          const { command, code, fields } = JSON.parse(line) as {
            command: string;
            code: number;
            fields: string[];
          };
          const where = /^(?:version|health) /.test(command) ? [] : ['-n', namespace];
          const answer = await convoy([...command.split(' '), '-o', 'json', ...where]);
          const printed = new Set(jsonFields(JSON.parse(answer.stdout)));
          const missing = fields.filter((field) => !printed.has(field) && !WAS_NULL.test(field));
          expect({ command, code: answer.code, missing }).toEqual({ command, code, missing: [] });
        }
      });

    if (format > 1) {
      test('a paused fleet rollout stays paused with its records, and can be completed', async () => {
        const versions = () =>
          Promise.all(
            ACCOUNTS.map(async (name) => (await releases.get(name)).spec.content?.variables?.['version']),
          );
        const records = (rollouts: ApiObject[]) =>
          (rollouts as unknown as FleetRollout[]).map(({ spec, status }) => [
            spec,
            status?.state,
            status?.pause,
          ]);
        await cluster.api.waitFor(
          `${own}/namespaces/${namespace}/fleets`,
          ({ status }) => 'lease' in (status as object),
        );
        expect(records(await list(own, 'fleetrollouts'))).toEqual(records(recorded('FleetRollout')));
        expect(await list(own, 'fleetactions')).toMatchObject(recorded('FleetAction'));
        expect(await versions()).toEqual(['1.1.0', '1.0.0', '1.0.0']);

        const fleet = (...words: string[]) => convoy(['fleet', ...words, '-n', namespace]);
        expect(await fleet('resume', 'kura', '--reason', 'fixed')).toMatchObject({ code: 0 });
        expect(await fleet('expedite', 'kura', '--skip-canary', '--reason', 'fixed')).toMatchObject({
          code: 0,
        });
        expect(await fleet('gate', 'kura', '--version', '1.1.0')).toMatchObject({ code: 0 });
        expect(await versions()).toEqual(['1.1.0', '1.1.0', '1.1.0']);
      });
    }

    if (format >= 4)
      test('a chart keeps its random values after a comment in its values, and takes a rotated password', async () => {
        const secret = async () => (await releases.find('secrets/stored'))?.['data'] as object;
        const [first, { jobs }, { status: old }] = [
          await secret(),
          await workloads(),
          await releases.get('stored'),
        ];
        await releases.patchConfigMap('source-values', { data: { 'values.yaml': 'a: 1\nb: 2\n' } });
        const data = { password: btoa('rotated') };
        await cluster.api.must('PATCH', `/api/v1/namespaces/${namespace}/secrets/stored`, { data });
        await releases.until(
          ({ status }) => status?.lastSuccessful?.renderRef !== old?.lastSuccessful?.renderRef,
          'stored',
        );
        await releases.sync('again', 'stored');
        expect([await secret(), (await workloads()).jobs]).toEqual([{ ...first, ...data }, jobs]);
      });

    if (format >= 5)
      test('objects still wait for their prune, and a confirmation ends that', async () => {
        const waits = async () =>
          (await releases.get('waiting')).status?.unpruned?.objects.map((one) => one.for);
        await expect.poll(waits).toEqual(['Grace', 'Workload']);
        expect(await convoy(['release', 'prune', 'waiting', '--with-data', '-n', namespace])).toMatchObject({
          code: 0,
        });
        expect(await waits()).toEqual(['Workload']);
        expect(await releases.find('persistentvolumeclaims/data')).toBeUndefined();
      });

    if (format >= 6)
      test('a claim is still in its grace, and a running hook ends in its own Job', async () => {
        expect((await releases.get('graced')).status?.unpruned?.objects).toMatchObject([{ for: 'Grace' }]);
        const [{ uid } = {}] = (await releases.get('migrating')).status?.hooks ?? [];
        const pods = await list('/api/v1', 'pods');
        const { name = '' } = pods.find((pod) => pod.metadata.name.startsWith('migrating-'))?.metadata ?? {};
        await cluster.kubectl('annotate', '-n', namespace, `pod/${name}`, 'convoy.kumodo.io/test-fail-');
        const { status } = await releases.ready('Applied', 'migrating');
        expect(status?.hooks).toMatchObject([{ uid, state: 'Succeeded' }]);
      });

    if (format === 6 || format === 7)
      test('removed Releases and Secrets wait as before, and leave their data when a user ends that', async () => {
        const waiting = async (name: string) =>
          (await releases.sync('upgraded', name)).status?.unpruned?.objects.map(({ object }) => object);
        expect([await waiting('parent'), await waiting('beside')]).toEqual([
          [`core.convoy.kumodo.io/Release child in ${namespace}`, `Secret of-child in ${namespace}`],
          [
            `PersistentVolumeClaim beside in ${namespace}`,
            ...(format >= 7 ? [`Secret key in ${namespace}`] : []),
          ],
        ]);
        await cluster.api.waitForNamed(`${own}/namespaces/${namespace}/releasesets`, 'stores', (set) =>
          JSON.stringify(set).includes('former has been in its grace since before the upgrade'),
        );
        expect((await releases.get('former')).metadata.deletionTimestamp).toBeUndefined();

        expect(await convoy(['release', 'prune', 'parent', '--with-data', '-n', namespace])).toMatchObject({
          code: 0,
        });
        await releases.deleteAndWait('former');
        for (const name of ['child', 'former']) {
          expect(await releases.find(`deployments/${name}`, '/apis/apps/v1')).toBeUndefined();
          expect((await releases.find(`persistentvolumeclaims/${name}`))?.metadata).not.toHaveProperty(
            'deletionTimestamp',
          );
        }
      });

    if (format >= 8)
      test('a resource that has waited for a decision still waits, although its kind is now known as harmless', async () => {
        const { status } = await releases.sync('upgraded', 'undecided');
        expect(status?.unpruned?.objects).toMatchObject([{ for: 'Decision' }]);
      });

    test('a sync that waited at a gate continues without another request', async () => {
      const healed = { metadata: { annotations: { 'convoy.kumodo.io/test-fail': null } } };
      const pods = `/api/v1/namespaces/${namespace}/pods`;
      const pod = await cluster.api.waitFor(pods, () => true, { query: 'labelSelector=app%3Ddatabase' });
      await cluster.api.must('PATCH', `${pods}/${pod.metadata.name}`, healed);
      const release = await releases.ready('Applied', 'gated');
      expect(resultOfSync(release, 'first')).toBe('Applied');
      expect(release.status).not.toHaveProperty('attempt');
    });

    test('a bad version is rolled back to the stored render', async () => {
      await releases.patch(
        { spec: { source: { inline: shop('3', 'crash') }, healthAssessment: { deadline: '1s' } } },
        'shop',
      );
      await releases.ready('RolledBack', 'shop');
      expect(await image()).toBe('registry.example/shop:2');
      expect(await releases.dataOf('shop-2')).toEqual({ version: '2', empty: '' });
    });

    test('a stored render can be pinned, and a pin can be removed', async () => {
      await releases.patch({ spec: { healthAssessment: { deadline: '1h' } } }, 'shop');
      expect(
        await convoy(['release', 'pin', 'shop', '--to', '1', '--reason', 'INC-1', '-n', namespace]),
      ).toMatchObject({ code: 0 });
      await releases.ready('Pinned', 'shop');
      expect(await image()).toBe('registry.example/shop:1');

      await releases.patch({ spec: { pin: null } }, 'pinned');
      expect((await releases.ready('Applied', 'pinned')).status).not.toHaveProperty('pin');
      expect(await releases.dataOf('pinned')).toEqual({ wave: '2' });
    });

    test('a deletion removes the objects, the inventories and the stored renders', async () => {
      await cluster.kubectl(
        'delete',
        'releasesets,fleets,releases,clusters.core.convoy.kumodo.io',
        '--all',
        '-n',
        namespace,
      );
      const kinds = 'deployments,configmaps,secrets,releaseinventories';
      const left = async () =>
        (await cluster.kubectl('get', kinds, '-n', namespace, '-o', 'name'))
          .trim()
          .split('\n')
          .filter((name) => !name.startsWith('configmap/source'));
      // The Secrets of a set are left to the garbage collector. Claims stay, and so do the passwords beside them.
      const passwords = [
        ...(format === 7 ? ['secret/key'] : []),
        ...(format >= 5 && format <= 7 ? ['secret/login'] : []),
        ...(format === 6 || format === 7 ? ['secret/of-child'] : []),
        ...(format >= 4 ? ['secret/stored'] : []),
        ...(format >= 8 ? ['secret/dropping'] : []),
      ].sort();
      await expect.poll(left).toEqual(['configmap/kube-root-ca.crt', ...passwords]);
    });
  },
);
