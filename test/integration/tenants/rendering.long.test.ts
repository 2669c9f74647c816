import { test } from 'vitest';
import { useOwnCluster } from '../../controlplane/fixture.ts';
import { tarGzOf } from '../../support/archive.ts';
import { configMap, usePlatform } from './platform.ts';
import { expectWithin, TIMED_ONLY } from '../../support/timeLimits.ts';

// On the shared cluster, the times would include the work on what earlier files have left.
const platform = usePlatform(useOwnCluster());

const LIMIT_MS = 50;
const DOCUMENTS = 1_000;
const ROUNDS = 5;

/** It renders all documents, and is then rejected for the last one, so that only rendering is measured. */
const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: large\nversion: 1.0.0\n',
  'templates/all.yaml': `{{ range $n := until ${DOCUMENTS} }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: "map-{{ $n }}"}
data: {round: "{{ $.Values.round }}", text: {{ repeat 500 "a" }}}
{{ end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {}
`,
};

function percentile(times: readonly number[], share: number): number {
  const sorted = [...times].sort((a, b) => a - b);
  return sorted[Math.ceil(sorted.length * share) - 1] ?? NaN;
}

async function timed(request: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await request();
  return performance.now() - started;
}

test(
  `Rendering charts with ${DOCUMENTS} documents delays neither the webhook nor the gates of others`,
  TIMED_ONLY,
  async () => {
    const files = Object.entries(CHART).map(([path, content]) => ({ path, content }));
    const binaryData = { 'chart.tgz': tarGzOf(files).toString('base64') };
    const maps = `/api/v1/namespaces/${platform.home}/configmaps`;
    await platform.mallory.must('POST', maps, { metadata: { name: 'chart' }, binaryData });
    const url = await platform.controller.url;
    const over = new AbortController();
    const webhook: number[] = [];
    const loop: number[] = [];
    const measure = async (): Promise<void> => {
      const neighbours = `/api/v1/namespaces/${platform.neighbour}/configmaps?dryRun=All`;
      while (!over.signal.aborted) {
        // The webhook reviews each object, and gates are opened by the event loop that also answers /healthz.
        webhook.push(await timed(() => platform.admin.must('POST', neighbours, configMap('probe'))));
        loop.push(await timed(() => fetch(`${url}/healthz`).then((answer) => answer.text())));
      }
    };
    const measuring = measure();
    for (let round = 0; round < ROUNDS; round += 1) {
      const content = { type: 'helm', helm: { values: { round } } };
      const spec = { source: { configMap: { name: 'chart' } }, content };
      await platform.refuses(spec, /metadata\.name is missing/);
    }
    over.abort();
    await measuring;
    const found = { webhook: percentile(webhook, 0.99), loop: percentile(loop, 0.99) };
    console.log(`${loop.length} probes, p99: ${JSON.stringify(found)}`);
    expectWithin('an answer of the webhook (ms)', found.webhook, LIMIT_MS);
    expectWithin('an answer of the controller (ms)', found.loop, LIMIT_MS);
  },
);
