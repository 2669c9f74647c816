import { execFileSync } from 'node:child_process';
import { setTimeout as elapse } from 'node:timers/promises';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { decideSet } from '../../engine/sets/decide.ts';
import { KubeClient } from '../../kube/client.ts';
import { expandSet, type SetReader } from '../../source/sets/expandSet.ts';
import { survey } from '../../source/survey/survey.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { configMapYaml } from '../support/releases.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import { requestsBetween, untilIdle } from './manyReleases.ts';
import { bench, median, report, rounded } from './measure.ts';
import { COSTLY, TOO_LARGE } from '../support/largeSets.ts';

const BARS = { fewMs: 1_000, growth: 11, peakMiB: 300, requests: 0, largestMs: 5_000, largestMiB: 512 };
const APPS = 20;
const ROUNDS = 5;
const REST_SECONDS = Number(process.env['BENCH_SECONDS'] ?? 20);

const git = { url: 'https://git.example/addons.git', branch: 'main' };
const SET: ReleaseSet = {
  apiVersion: API_VERSION,
  kind: 'ReleaseSet',
  metadata: { name: 'addons', namespace: 'ops' },
  spec: {
    generators: [
      { as: 'cluster', clusters: {} },
      { as: 'app', folders: { source: { git }, include: ['apps/*'] } },
    ],
    where: "app.name != 'gpu' || 'gpu' in cluster.labels",
    values: { replicas: 1 },
    overrides: [{ when: "cluster.labels.env == 'prod'", values: { replicas: 3 } }],
    template: {
      metadata: {
        name: '<< app.name >>-<< cluster.name >>',
        labels: { 'convoy.kumodo.io/account': '<< cluster.name >>' },
      },
      spec: {
        clusterRef: { name: '<< cluster.name >>' },
        source: { git },
        content: {
          path: '<< app.path >>',
          type: 'auto',
          variables: { replicas: '<< string(values.replicas) >>' },
        },
        healthAssessment: {},
      },
    },
    fleet: {},
  },
};

/** Expands sets of 1,000 and 10,000 Releases in this process, and counts the requests of a set at rest. */
await bench(async () => {
  const { largestMs, largestMiB } = largest();
  const [fewMs, manyMs] = [await expansionMs(1_000), await expansionMs(10_000)];
  const peakMiB = rounded(process.resourceUsage().maxRSS / 1024, 0);
  const requests = await onBenchCluster((line) => void process.stderr.write(`${line}\n`), requestsAtRest);
  report({
    ...{ name: 'set', value: fewMs, unit: 'ms', bar: BARS.fewMs },
    ok:
      fewMs <= BARS.fewMs &&
      manyMs <= BARS.growth * fewMs &&
      peakMiB <= BARS.peakMiB &&
      largestMs <= BARS.largestMs &&
      largestMiB <= BARS.largestMiB &&
      requests === BARS.requests,
    details: {
      bars: BARS,
      manyMs,
      growth: rounded(manyMs / fewMs, 1),
      peakMiB,
      requests,
      largestMs,
      largestMiB,
    },
  });
});

/** The most that one of the largest sets costs. */
function largest(): { largestMs: number; largestMiB: number } {
  const costs = Object.keys({ ...TOO_LARGE, ...COSTLY }).map((name) => {
    const line = execFileSync(process.execPath, [`${import.meta.dirname}/largeSet.ts`, name], {
      encoding: 'utf8',
    });
    process.stderr.write(line);
    return JSON.parse(line) as { ms: number; peakMiB: number };
  });
  return {
    largestMs: Math.max(...costs.map(({ ms }) => ms)),
    largestMiB: Math.max(...costs.map(({ peakMiB }) => peakMiB)),
  };
}

/** From the fetched repository to the decision: expressions, validation, digests and the revision. */
async function expansionMs(releases: number): Promise<number> {
  const files = Array.from({ length: APPS }, (_, index) => ({
    path: `apps/app-${index}/a.yaml`,
    content: configMapYaml('a'),
  }));
  const clusters = Array.from({ length: releases / APPS }, (_, index) => ({
    ...{ apiVersion: API_VERSION, kind: 'Cluster' as const },
    metadata: { name: `cluster-${index}`, labels: { env: index % 2 === 0 ? 'prod' : 'staging' } },
  }));
  const content = { revision: `main@sha1:${'a'.repeat(40)}`, files, archives: [] };
  const reader = {
    survey,
    clusters: () => Promise.resolve(clusters),
    download: () => Promise.resolve(content),
  } as unknown as SetReader;
  const rounds: number[] = [];
  while (rounds.length < ROUNDS) {
    const started = performance.now();
    const latest = await expandSet(SET, reader);
    const decision = decideSet({
      set: SET,
      latest,
      releases: new Map(),
      fleet: undefined,
      revisions: new Map(),
      now: new Date(),
    });
    if (latest.releases.size !== releases || decision.releases.length === 0)
      throw new Error(`the set has ${latest.releases.size} Releases`);
    rounds.push(performance.now() - started);
  }
  return rounded(median(rounds), 0);
}

/** The set is expanded again every second. */
async function requestsAtRest({ cluster, transport, controller }: BenchCluster): Promise<number> {
  const namespace = await createNamespace(cluster.api, 'set');
  const client = new KubeClient(transport);
  await client.create(RESOURCES.Cluster, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'own', namespace },
  });
  const generators = [
    { as: 'cluster', clusters: {} },
    { as: 'app', list: Array.from({ length: APPS }, (_, index) => ({ name: `app-${index}` })) },
  ];
  const template = {
    metadata: { name: '<< app.name >>' },
    spec: { source: { inline: configMapYaml('<< app.name >>') }, healthAssessment: {} },
  };
  await client.create(RESOURCES.ReleaseSet, {
    ...SET,
    metadata: { name: 'addons', namespace },
    spec: { generators, template, fleet: {}, interval: '1s' },
  });
  await cluster.kubectl(
    'wait',
    '-n',
    namespace,
    '--for=condition=Ready',
    'releaseset/addons',
    '--timeout=120s',
  );
  await untilIdle(controller);
  // The Fleet writes its summary a moment later.
  await elapse(3_000);
  const from = Date.now() / 1000;
  await elapse(REST_SECONDS * 1_000);
  return requestsBetween(await cluster.audit.events(), from, Date.now() / 1000).length;
}
