import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { PLUGIN_FILE } from '../../tools/plugin/build.ts';
import { ensurePrograms } from '../../tools/programs/go.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { onCluster } from '../controlplane/onCluster.ts';
import { chartArchive } from '../sources/chart.ts';
import { say } from './installation.ts';
import { bench, median, report, rounded, untilSteady } from './measure.ts';
import pMap from 'p-map';
import { API_VERSION } from '../../api/group.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';

const BARS = { small: 1, large: 0.5, crowded: 1.2 };
const OBJECTS = Number(process.env['BENCH_OBJECTS'] ?? 500);
const OTHERS = Number(process.env['BENCH_RELEASES'] ?? 2_000);
const ROUNDS = Number(process.env['BENCH_ROUNDS'] ?? 7);

const TEMPLATE = `{{ range $index := until ${OBJECTS} }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings-{{ $index }}}
data: {greeting: hello number {{ $index }}}
{{ end }}`;

/** Copies an installed Release with its status and its inventory. */
async function crowd(api: ApiAccess): Promise<void> {
  const firstOf = async (plural: string) =>
    ((await api.must('GET', `/apis/${API_VERSION}/${plural}?limit=1`))['items'] as ApiObject[])[0];
  const [release, inventory] = [await firstOf('releases'), await firstOf('releaseinventories')];
  const root = `/apis/${API_VERSION}/namespaces/${await createNamespace(api, 'others')}`;
  const copy = async (index: number): Promise<void> => {
    const name = `other-${index}`;
    const { metadata } = await api.must('POST', `${root}/releases`, { ...release, metadata: { name } });
    await api.must('PATCH', `${root}/releases/${name}/status`, { status: release?.['status'] });
    const own = {
      name: `${String(metadata.uid)}-0`,
      labels: ownerLabels({ metadata: { ...metadata, name } }),
    };
    await api.must('POST', `${root}/releaseinventories`, { ...inventory, metadata: own });
  };
  await pMap(
    Array.from({ length: OTHERS }, (_, index) => index),
    copy,
    { concurrency: 8 },
  );
}

await bench(async () => {
  const programs = await ensurePrograms('render', say);
  const folder = await mkdtemp(join(tmpdir(), 'convoy-bench-'));
  try {
    await onCluster({ say }, async ({ api, kubeconfigPath }) => {
      const env = {
        ...process.env,
        KUBECONFIG: kubeconfigPath,
        PATH: [programs, process.env['PATH']].join(delimiter),
      };
      const run = (program: string, ...args: string[]) =>
        promisify(execFile)(program, args, { cwd: folder, env, maxBuffer: 1 << 28 });
      /** A whole process that installs into a new namespace. */
      const timed = async (program: string, ...args: string[]): Promise<number> => {
        const namespace = await createNamespace(api, 'bench');
        const started = performance.now();
        await run(program, ...args, '-n', namespace);
        return performance.now() - started;
      };
      const round = async (chart: string): Promise<{ helmMs: number; convoyMs: number }> => ({
        helmMs: await timed('helm', 'upgrade', '--install', 'app', chart, '--wait'),
        convoyMs: await timed(PLUGIN_FILE, 'apply', 'app', '-f', chart, '--local'),
      });
      const compare = async (chart: string): Promise<{ ratio: number; helmMs: number; convoyMs: number }> => {
        const rounds = await untilSteady(
          { min: ROUNDS, max: 3 * ROUNDS, steady: 0.02 },
          () => round(chart),
          (one) => one.convoyMs / one.helmMs,
        );
        return {
          ratio: rounded(median(rounds.map(({ helmMs, convoyMs }) => convoyMs / helmMs))),
          helmMs: rounded(median(rounds.map(({ helmMs }) => helmMs)), 0),
          convoyMs: rounded(median(rounds.map(({ convoyMs }) => convoyMs)), 0),
        };
      };
      await run('helm', 'create', 'small');
      await writeFile(join(folder, 'large.tgz'), chartArchive(TEMPLATE));
      // It installs the health rules, which happens once for a cluster.
      const first = await round('small');
      const [small, large] = [await compare('small'), await compare('large.tgz')];
      const alone = await compare('small');
      await crowd(api);
      // Relative to helm in the same rounds, since the speed of the machine drifts.
      const beside = await compare('small');
      const crowded = { ratio: rounded(beside.ratio / alone.ratio), alone, beside, others: OTHERS };
      const ok = small.ratio <= BARS.small && large.ratio <= BARS.large && crowded.ratio <= BARS.crowded;
      const firstMs = rounded(first.convoyMs, 0);
      const details = { bars: BARS, small, large, crowded, objects: OBJECTS, firstMs };
      report({ name: 'local', value: small.ratio, unit: 'x helm', bar: BARS.small, ok, details });
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
});
