import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as elapse } from 'node:timers/promises';
import pMap from 'p-map';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { KubeClient } from '../../kube/client.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import { requestsBetween, until, untilIdle } from './manyReleases.ts';
import { bench, report, rounded } from './measure.ts';

const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 200);
const NAMESPACES = 10;
const BAR_SECONDS = 15;

const say = (line: string): void => void process.stderr.write(`${line}\n`);
const configMap = (name: string, value = '1'): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { value } });

/** Measures what a commit costs among many Releases on one repository, without and with a prune. */
await bench(async () => {
  const folder = await mkdtempDisposable(join(tmpdir(), 'convoy-git-'));
  const ends = [() => folder.remove()];
  const served = async (on: BenchCluster): Promise<void> => {
    const repository = await Repository.createIn(folder.path);
    const server = await GitServer.start(folder.path, {
      ca: await on.cluster.authority(),
      atEnd: (stop) => ends.unshift(stop),
    });
    await measure(on, repository, server);
  };
  try {
    await onBenchCluster(say, served, ['--allow-loopback-sources']);
  } finally {
    for (const end of ends) await end();
  }
});

async function measure(on: BenchCluster, repository: Repository, server: GitServer): Promise<void> {
  const { api, audit } = on.cluster;
  const names = Array.from({ length: RELEASES }, (_, index) => `app-${index}`);
  const files = Object.fromEntries(names.map((name) => [`${name}/own.yaml`, configMap(name)]));
  const first = await repository.commit({ ...files, 'app-0/old.yaml': configMap('old') });
  const namespaces = await createAll(on, names, `${server.url}/${repository.name}/.git`);
  await untilApplied(on, first);
  /** The first Release of each namespace is asked to fetch, as a push would. The others share that fetch. */
  const commit = async (changes: Record<string, string>, done: () => Promise<boolean>) => {
    const id = await repository.commit(changes);
    const [from, fetches] = [Date.now() / 1000, server.received.length];
    const annotations = { 'convoy.kumodo.io/sync': JSON.stringify({ id, force: false }) };
    await pMap(namespaces, (namespace, index) =>
      api.must('PATCH', `/apis/${API_VERSION}/namespaces/${namespace}/releases/app-${index}`, {
        metadata: { annotations },
      }),
    );
    await until(done);
    const seconds = rounded(Date.now() / 1000 - from, 1);
    await untilApplied(on, id);
    return {
      seconds,
      requests: requestsBetween(await audit.events(), from, Date.now() / 1000).length,
      gitRequests: server.received.length - fetches,
    };
  };
  const read = (name: string) =>
    api.request('GET', `/api/v1/namespaces/${namespaces[0] ?? ''}/configmaps/${name}`);
  const change = await commit({ 'app-0/own.yaml': configMap('app-0', 'changed') }, async () =>
    JSON.stringify((await read('app-0')).body).includes('changed'),
  );
  const prune = await commit({ 'app-0/old.yaml': '' }, async () => (await read('old')).status === 404);
  report({
    name: 'prune',
    value: prune.seconds,
    unit: 's',
    bar: BAR_SECONDS,
    ok: prune.seconds <= BAR_SECONDS,
    details: { releases: RELEASES, change, prune },
  });
}

/** @returns the namespaces */
async function createAll(
  { cluster }: BenchCluster,
  names: readonly string[],
  url: string,
): Promise<string[]> {
  const { api } = cluster;
  const login = { metadata: { name: 'login' }, stringData: { 'ca.crt': (await cluster.authority()).pem } };
  const namespaces = await pMap(Array.from({ length: NAMESPACES }), () => createNamespace(api, 'prune'));
  for (const namespace of namespaces)
    await api.must('POST', `/api/v1/namespaces/${namespace}/secrets`, login);
  for (const [index, name] of names.entries()) {
    const spec = {
      source: { git: { url, branch: 'main', secretRef: { name: 'login' } } },
      content: { path: name },
      syncPolicy: { prune: { orphaned: true } },
    };
    await api.must(
      'POST',
      `/apis/${API_VERSION}/namespaces/${namespaces[index % NAMESPACES] ?? ''}/releases`,
      { apiVersion: API_VERSION, kind: 'Release', metadata: { name }, spec },
    );
  }
  return namespaces;
}

async function untilApplied({ transport, controller }: BenchCluster, commit: string): Promise<void> {
  const hasIt = ({ status }: Release): boolean =>
    status?.source?.revision.includes(commit) === true && status.lastSuccessful !== undefined;
  await until(async () => {
    await elapse(1_000);
    return (await new KubeClient(transport).listAll<Release>(RESOURCES.Release)).items.every(hasIt);
  });
  await untilIdle(controller);
}
