import { setTimeout as elapse } from 'node:timers/promises';
import pMap from 'p-map';
import { RESOURCES } from '../../api/group.ts';
import { KubeClient } from '../../kube/client.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { FakePrometheus, oneSignal } from '../prometheus/fake.ts';
import { secondsOf } from '../support/auditOrder.ts';
import { createPolicy, denyFor, policiesPath } from '../support/policies.ts';
import { configMapYaml } from '../support/releases.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import { createReleases, requestsBetween, untilIdle } from './manyReleases.ts';
import { bench, report, rounded } from './measure.ts';

/** BENCH_RELEASES and BENCH_SECONDS reduce the numbers; its test uses them to keep the benchmark short. */
const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 1_000);
const QUIET_SECONDS = Number(process.env['BENCH_SECONDS'] ?? 40);
/** The time in which the controller takes in the changed policy before its window opens. */
const NOTICE_SECONDS = 5 + RELEASES / 25;
const BARS = { requests: 0, queries: 0, firstStartMs: 1_000 };

const prometheus = new FakePrometheus();

/** Measures 1,000 Releases with signals under one policy: at rest, while they wait for its window, and when that opens. */
await bench(async () => {
  await prometheus.start();
  try {
    await onBenchCluster(say, measure, [prometheus.flag(), '--leader-elect-namespace=default']);
  } finally {
    prometheus.stop();
  }
});

async function measure(on: BenchCluster): Promise<void> {
  const { cluster } = on;
  const client = new KubeClient(on.transport);
  const namespace = await createNamespace(cluster.api, 'policy');
  const changeAll = (specOf: (name: string) => object) =>
    pMap(
      Array.from({ length: RELEASES }, (_, index) => `app-${index}`),
      (name) =>
        client.patch(
          RESOURCES.Release,
          { namespace, name },
          { type: 'merge', patch: { spec: specOf(name) } },
        ),
      { concurrency: 16 },
    );
  await createReleases(client, { namespaces: [namespace], from: 0, to: RELEASES, objects: 1 });
  await changeAll(() => ({ healthAssessment: oneSignal('5m') }));
  const office = { kind: 'Allow' as const, schedule: '* * * * *', duration: '1h', timeZone: 'Europe/Berlin' };
  const notifications = [{ format: 'Slack' as const, secretRef: { name: 'on-call' } }];
  await createPolicy(cluster.api, 'default', 'all', {
    namespaces: ['*'],
    windows: [office, denyFor(86_400)],
    notifications,
  });
  const atRest = await quietTime(on);
  say(`at rest: ${atRest.requests} requests, ${atRest.queries} queries`);

  await changeAll((name) => ({ source: { inline: configMapYaml(`${name}-0`, { key: 'new' }) } }));
  const waiting = await quietTime(on);
  say(`in a closed window: ${waiting.requests} requests, ${waiting.queries} queries`);

  const closed = denyFor(NOTICE_SECONDS);
  await cluster.api.must('PATCH', `${policiesPath('default')}/all`, { spec: { windows: [office, closed] } });
  const opening = Date.parse(closed.to) / 1000;
  await elapse((opening + 5) * 1000 - Date.now());
  const writes = requestsBetween(await cluster.audit.events(), opening - NOTICE_SECONDS, Infinity).filter(
    ({ verb, requestURI }) =>
      verb === 'patch' && requestURI.includes('/configmaps/') && !requestURI.includes('dryRun'),
  );
  const firstStartMs = rounded(
    1000 * (Math.min(...writes.map((one) => secondsOf(one.requestReceivedTimestamp))) - opening),
    0,
  );
  report({
    name: 'policy',
    value: firstStartMs,
    unit: 'ms',
    bar: BARS.firstStartMs,
    ok:
      firstStartMs >= 0 &&
      firstStartMs < BARS.firstStartMs &&
      [atRest, waiting].every(({ requests, queries }) => requests + queries === 0),
    details: { releases: RELEASES, seconds: QUIET_SECONDS, atRest, waiting, bars: BARS },
  });
}

async function quietTime({
  cluster,
  controller,
}: BenchCluster): Promise<{ requests: number; queries: number }> {
  // The queue can be empty for a moment while the watch still delivers changes.
  for (let round = 0; round < 3; round += 1) await untilIdle(controller);
  const [from, asked] = [Date.now() / 1000, prometheus.asked.length];
  await elapse(QUIET_SECONDS * 1_000);
  const requests = requestsBetween(await cluster.audit.events(), from, Date.now() / 1000);
  for (const { verb, requestURI } of requests.slice(0, 5)) say(`unexpected request: ${verb} ${requestURI}`);
  return { requests: requests.length, queries: prometheus.asked.length - asked };
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
