import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import pMap from 'p-map';
import { parseAllDocuments } from 'yaml';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import { groupOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { KubeClient } from '../../kube/client.ts';
import { CONFIG_MAPS } from '../../kube/resource.ts';
import { listWatchOf } from '../../kube/watch/listWatch.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import type { Installation } from './installation.ts';
import type { Worker } from './meter.ts';

/** Programs, and requests of the benchmark, at the same time. */
const AT_ONCE = 4;

/** Releases of one chart, with the same values. */
export interface Workload {
  /** Path of its archive. */
  chart: string;
  releases: readonly { namespace: string; name: string }[];
  values: Readonly<Record<string, unknown>>;
}

/** A way to ship charts. */
export interface Contender extends Worker {
  /** What is not measured. */
  prepare: (workload: Workload) => Promise<unknown>;
  install: (workload: Workload) => Promise<unknown>;
  upgrade: (workload: Workload) => Promise<unknown>;
}

export async function helm(...args: string[]): Promise<string> {
  return (await promisify(execFile)('helm', args, { maxBuffer: 1 << 28 })).stdout;
}

function argumentsOf({ chart, releases, values }: Workload): string[][] {
  const flags = Object.entries(values).flatMap(([name, value]) => [
    '--set-json',
    `${name}=${JSON.stringify(value)}`,
  ]);
  return releases.map(({ namespace, name }) => [name, chart, '-n', namespace, ...flags]);
}

export function realHelm({ kubeconfigPath }: Installation): Contender {
  const run = (verb: string) => (workload: Workload) =>
    pMap(argumentsOf(workload), (args) => helm(verb, ...args, '--kubeconfig', kubeconfigPath), {
      concurrency: AT_ONCE,
    });
  return {
    agent: /^Helm/,
    pids: [],
    prepare: () => Promise.resolve(),
    install: run('install'),
    upgrade: run('upgrade'),
  };
}

/** `helm template`, and one apply of each object that differs from the last time. */
export function floor({ client }: Installation): Contender {
  const applied = new Set<string>();
  const applyAll = async (args: string[]): Promise<void> => {
    const [, , , namespace = ''] = args;
    const texts = (await helm('template', ...args, '--skip-tests')).split(/^---\n/m);
    const changed = texts.filter((text) => applied.size < applied.add(namespace + text).size);
    const objects = parseAllDocuments(changed.join('---\n')).map((one) => one.toJS() as KubeObject | null);
    await Promise.all(objects.flatMap((object) => (object === null ? [] : apply(client, namespace, object))));
  };
  const run = (workload: Workload): Promise<unknown> =>
    pMap(argumentsOf(workload), applyAll, { concurrency: AT_ONCE });
  return { agent: /^bench/, pids: [], prepare: () => Promise.resolve(), install: run, upgrade: run };
}

function apply(client: KubeClient, namespace: string, object: KubeObject): Promise<unknown> {
  const { apiVersion, kind, metadata } = object;
  const resource = { ...CONFIG_MAPS, group: groupOf(apiVersion), kind, plural: `${kind.toLowerCase()}s` };
  return client.apply(
    resource,
    { ...object, metadata: { ...metadata, namespace } },
    { fieldManager: 'bench', force: true },
  );
}

/** Until each Release is Ready for its new generation. */
export function convoy(installation: Installation): Contender {
  const { client } = installation;
  const run = async (workload: Workload): Promise<void> => {
    await Promise.all([writeReleases(client, workload), untilReady(client, workload)]);
  };
  const prepare = async ({ chart, releases }: Workload): Promise<void> => {
    const binaryData = { 'chart.tgz': (await readFile(chart)).toString('base64') };
    for (const namespace of new Set(releases.map((one) => one.namespace))) {
      await installation.grant(namespace);
      await client.create(CONFIG_MAPS, {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'chart', namespace },
        binaryData,
      });
    }
  };
  return { agent: /^convoy/, pids: installation.pids, prepare, install: run, upgrade: run };
}

/** The label by which a workload with these values is found. */
function labelOf({ values }: Workload): string {
  return hash('sha1', JSON.stringify(values));
}

export async function writeReleases(client: KubeClient, workload: Workload): Promise<void> {
  const { releases, values } = workload;
  const spec = {
    source: { configMap: { name: 'chart' } },
    content: { type: 'helm', helm: { values } },
    interval: '24h',
  };
  const write = (metadata: Workload['releases'][number]): Promise<unknown> =>
    client.apply(
      RESOURCES.Release,
      {
        apiVersion: API_VERSION,
        kind: 'Release',
        metadata: { ...metadata, labels: { bench: labelOf(workload) } },
        spec,
      },
      { fieldManager: 'bench', force: true },
    );
  await pMap(releases, write, { concurrency: AT_ONCE });
}

export async function untilReady(client: KubeClient, workload: Workload): Promise<void> {
  const open = new Set(workload.releases.map(({ namespace, name }) => `${namespace}/${name}`));
  const [stop, all] = [new AbortController(), Promise.withResolvers<undefined>()];
  const selected = { labelSelector: `bench=${labelOf(workload)}` };
  const releases = new Reflector<Release>(listWatchOf<Release>(client, RESOURCES.Release, selected), {
    onFault: ({ error }) => all.reject(error),
  });
  const seen = ({ metadata: { namespace = '', name, generation }, status }: Release): void => {
    const ready = conditionOf(status?.conditions, 'Ready');
    if (ready === undefined || ready.observedGeneration !== generation) return;
    if (/Failed|Denied/.test(ready.reason)) all.reject(new Error(`${namespace}/${name}: ${ready.message}`));
    if (ready.status === 'True') open.delete(`${namespace}/${name}`);
    if (open.size === 0) all.resolve(undefined);
  };
  releases.addHandler({ onAdd: seen, onUpdate: seen });
  const running = releases.run(stop.signal);
  await all.promise.finally(() => stop.abort());
  await running;
}
