// Many people of one group keep the list of the shared dashboard open, while Releases change.
import { readFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pMap from 'p-map';
import { KubeClient } from '../../kube/client.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { releasesPath } from '../support/releases.ts';
import { startDashboard } from '../support/sharedDashboard.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import { say } from './installation.ts';
import { createReleases, untilIdle } from './manyReleases.ts';
import { bench, median, report, rounded } from './measure.ts';

const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 500);
const STREAMS = 50;
const CHANGES = 20;
const BARS = { ms: 1_000, peakMiB: 200 };

await bench(() => onBenchCluster(say, measure));

async function measure({ cluster, transport, controller }: BenchCluster): Promise<void> {
  const namespace = await createNamespace(cluster.api, 'bench');
  await createReleases(new KubeClient(transport), {
    namespaces: [namespace],
    from: 0,
    to: RELEASES,
    objects: 1,
  });
  await untilIdle(controller);
  await cluster.kubectl('create', 'clusterrolebinding', 'sre', '--clusterrole=cluster-admin', '--group=sre');
  const folder = await mkdtempDisposable(join(tmpdir(), 'convoy-bench-'));
  const dashboard = await startDashboard(
    cluster,
    { namespace, folder: folder.path },
    { issuer: 'https://login.example', groups: ['sre'] },
  );
  const audit = await cluster.audit.tail();
  try {
    const streams = await pMap(Array.from({ length: STREAMS }), async (_, index) =>
      openStream(
        await fetch(`${dashboard.url}/api/stream`, {
          headers: await dashboard.headersOf({ name: `person-${index}`, groups: ['sre'] }),
        }),
      ),
    );
    const untilAllHave = (text: string) => Promise.all(streams.map((until) => until(text)));
    await untilAllHave(`"total":${RELEASES}`);
    const { length: watches } = (await audit.read()).filter(
      ({ stage, verb, userAgent = '' }) =>
        stage === 'RequestReceived' && verb === 'watch' && userAgent.startsWith('convoy-dashboard'),
    );
    const times: number[] = [];
    while (times.length < CHANGES) {
      const [started, suspendReason] = [performance.now(), `change ${times.length}.`];
      await cluster.api.must('PATCH', `${releasesPath(namespace)}/app-${times.length}`, {
        spec: { suspend: true, suspendReason },
      });
      await untilAllHave(suspendReason);
      times.push(performance.now() - started);
    }
    const peakMiB = rounded(
      Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${dashboard.process.pid}/status`, 'utf8'))?.[1]) /
        1024,
      0,
    );
    const value = rounded(Math.max(...times), 0);
    const details = {
      releases: RELEASES,
      streams: STREAMS,
      watches,
      peakMiB,
      medianMs: rounded(median(times), 0),
      bars: BARS,
    };
    report({
      name: 'shared-dashboard',
      value,
      unit: 'ms',
      bar: BARS.ms,
      ok: value <= BARS.ms && peakMiB <= BARS.peakMiB && watches < STREAMS,
      details,
    });
  } finally {
    await dashboard.stop();
    await folder.remove();
  }
}

/** @returns a function that reads on until a text has arrived */
function openStream({ body }: Response): (text: string) => Promise<void> {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  return async (text) => {
    for (let read = ''; !read.includes(text);) {
      const { value } = (await reader?.read()) ?? {};
      if (value === undefined) throw new Error(`a stream has ended with ${read}`);
      read += value;
    }
  };
}
