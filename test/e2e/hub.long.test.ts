import { readFile } from 'node:fs/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseStatus } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import type { AuditEvent } from '../controlplane/audit.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace, useControlPlane } from '../controlplane/fixture.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { useAuditedReleases } from '../integration/controller/fixture.ts';
import { writesOfConvoy } from '../support/auditOrder.ts';
import { turnsOf, type WavedRelease, wavedReleases, writesByObject } from '../support/clusterWaves.ts';
import { releasesPath } from '../support/releases.ts';

const SHAPE = { waves: 4, perWave: 3 };
/** Time until a pod is ready: long enough to kill the API server after it received the Deployment. */
const DELAY = '1s';
/** Ready reasons of a Release that waits, is applied and becomes healthy. */
const NORMAL = ['WaitingForClusterWave', 'Progressing', 'Applied'];

const { releases: hub } = useAuditedReleases(['--allow-loopback-clusters']);
const plane = useControlPlane();

/** One of the clusters of the hub, and its Releases. */
interface Target {
  cluster: Cluster;
  namespace: string;
  releases: WavedRelease[];
}

let mortal: Target;
let other: Target;

/** The other cluster is the hub itself, with a kubeconfig like any cluster. */
beforeEach(async () => {
  [mortal, other] = await Promise.all([connect('mortal', plane()), connect('other', hub.cluster)]);
});

/** Deletes the Releases while their cluster still exists, which is required to delete their objects. */
afterEach(async () => {
  const path = releasesPath(hub.namespace);
  await hub.cluster.api.must('DELETE', path);
  for (const { name } of [...mortal.releases, ...other.releases])
    await hub.cluster.api.waitForGone(path, name);
});

async function connect(name: string, cluster: Cluster): Promise<Target> {
  const { api } = hub.cluster;
  const value = Buffer.from(await readFile(cluster.kubeconfigPath, 'utf8')).toString('base64');
  await api.must('POST', `/api/v1/namespaces/${hub.namespace}/secrets`, {
    metadata: { name },
    data: { value },
  });
  await api.must('POST', clustersPath(), {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name },
    spec: { kubeconfig: { secretRef: { name } } },
  });
  await api.waitForNamed(clustersPath(), name, (object) => reasonOf(object) === 'Connected');
  const namespace = await createNamespace(cluster.api);
  return {
    cluster,
    namespace,
    releases: wavedReleases({ cluster: name, targetNamespace: namespace, ...SHAPE }, DELAY),
  };
}

function clustersPath(): string {
  return `/apis/${API_VERSION}/namespaces/${hub.namespace}/clusters`;
}

/** Creates the Releases of a cluster, and waits until all are healthy. @returns the time that this took (s) */
async function rollOut({ releases }: Target): Promise<number> {
  const startedAt = performance.now();
  for (const { name, spec } of releases) await hub.create(spec, { name });
  for (const { name } of releases) await hub.ready('Applied', name);
  return (performance.now() - startedAt) / 1_000;
}

/** Expects from the audit log of the cluster that each wave started after all waves before it were ready. */
async function expectOrder({ cluster, namespace, releases }: Target): Promise<void> {
  const turns = turnsOf(await cluster.audit.events(), namespace, releases);
  expect(turns).toHaveLength(SHAPE.waves - 1);
  expect(turns.filter(({ begun, ready }) => !(begun > ready))).toEqual([]);
  const gaps = turns.map(({ begun, ready }) => `${(begun - ready).toFixed(2)} s`);
  console.info(`${releases[0]?.name ?? ''}: from ready to the next wave ${gaps.join(', ')}`);
}

/** Expects that each object was written once, except those of the wave during which the cluster was killed. */
async function expectOnce({ cluster, namespace, releases }: Target, diedIn?: number): Promise<void> {
  const names = releases.filter(({ wave }) => wave !== diedIn).map(({ name }) => name);
  const writes = writesByObject(await cluster.audit.events(), namespace);
  for (const id of names.flatMap((name) => [`configmaps/${name}`, `deployments/${name}`]))
    expect(writes[id], id).toBe(1);
}

test('Each cluster gets its Releases in wave order, resumes after an outage, and is not affected by the outage of another cluster', async () => {
  const enough = new AbortController();
  const [clusters, releases] = [clustersPath(), releasesPath(hub.namespace)].map((path) =>
    readyReasons(path, enough.signal),
  );
  const applying = await plane().audit.tail();
  const recovering = rollOut(mortal);
  const steady = rollOut(other);
  await applying.waitFor(1, (event) => isApplyOf(event, 'mortal-1-'), AbortSignal.timeout(WAIT_LIMIT_MS));
  await plane().stopApiServer('SIGKILL');

  // The other cluster is complete while this one is still down.
  await steady;
  await hub.cluster.api.waitForNamed(
    clustersPath(),
    'mortal',
    (object) => reasonOf(object) === 'Unreachable',
  );
  await plane().startApiServer();
  await recovering;
  enough.abort();

  await expectOrder(mortal);
  await expectOrder(other);
  await expectOnce(other);
  await expectOnce(mortal, 1);
  expect((await clusters)?.get('other')).toEqual(['Connected']);
  for (const { name } of other.releases)
    expect(NORMAL, name).toEqual(expect.arrayContaining((await releases)?.get(name) ?? ['nothing']));
  expect(await warningsOf('other-')).toEqual([]);
});

function isApplyOf(event: AuditEvent, prefix: string): boolean {
  return writesOfConvoy([event]).some(({ name }) => name.startsWith(prefix));
}

/** All Ready reasons in order, by the name of the object, until the signal aborts. */
async function readyReasons(path: string, signal: AbortSignal): Promise<Map<string, string[]>> {
  const reasons = new Map<string, string[]>();
  await hub.cluster.api.follow(
    path,
    (object) => {
      const reason = reasonOf(object);
      const before = reasons.get(object.metadata.name) ?? [];
      if (reason !== undefined && before.at(-1) !== reason)
        reasons.set(object.metadata.name, [...before, reason]);
    },
    signal,
  );
  return reasons;
}

function reasonOf({ status }: ApiObject): string | undefined {
  return conditionOf((status as ReleaseStatus | undefined)?.conditions, 'Ready')?.reason;
}

/** Warning events and log lines about Releases whose names have this prefix. */
async function warningsOf(prefix: string): Promise<unknown[]> {
  const events = await hub.cluster.api.must(
    'GET',
    `/apis/events.k8s.io/v1/namespaces/${hub.namespace}/events`,
  );
  const warnings = (events['items'] as ApiObject[]).filter(
    ({ type, regarding }) => type === 'Warning' && (regarding as { name: string }).name.startsWith(prefix),
  );
  const lines = hub.controller.log.filter(
    ({ level, release }) => level !== 'info' && String(release).startsWith(`${hub.namespace}/${prefix}`),
  );
  return [...warnings, ...lines];
}
