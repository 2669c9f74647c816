import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PLUGIN_FILE } from '../../tools/plugin/build.ts';
import { chartArchive } from '../sources/chart.ts';
import { helm } from './contenders.ts';
import { type Installation, onInstallation } from './installation.ts';
import { bench, median, report, rounded } from './measure.ts';
import { overSlowLink, sideBySide, smallCharts, timesHelm } from './sideBySide.ts';

const SIZES = (process.env['BENCH_OBJECTS'] ?? '500,5000').split(',').map(Number);
const BARS = { install: 0.5, change: 0.1, requests: 2, offline: 3 };
const OFFLINE_ROUNDS = 9;

const TEMPLATE = `{{ range $index := until (int .Values.count) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: app-settings-{{ $index }}
data:
  index: "{{ $index }}"
  greeting: hello number {{ $index }}{{ if eq $index 0 }} in round {{ $.Values.round }}{{ end }}
{{ end }}`;

await bench(() =>
  onInstallation({}, async (installation) => {
    const chart = join(installation.folder, 'settings.tgz');
    await writeFile(chart, chartArchive(TEMPLATE));
    const offline = await offlinePlan(installation);
    const sizes = [];
    for (const count of SIZES) {
      const values = { install: { count, round: 1 }, upgrade: { count, round: 2 } };
      const course = { chart, releases: 1, together: 1, ...values };
      const costs = await sideBySide(installation, course);
      // helm would need more than ten minutes for each round of the larger chart.
      const distant = count === SIZES[0] ? await overSlowLink(installation, course) : undefined;
      sizes.push({
        count,
        install: timesHelm(costs, 'install'),
        change: timesHelm(costs, 'upgrade'),
        distant,
        costs,
      });
    }
    const holds = sizes.every(
      ({ install, change, costs }) =>
        install <= BARS.install &&
        change <= BARS.change &&
        (costs.convoy?.upgrade.objectRequests ?? NaN) <= BARS.requests,
    );
    report({
      ...{
        name: 'chart',
        value: Math.max(...sizes.map(({ change }) => change)),
        unit: 'x helm',
        bar: BARS.change,
      },
      ok: holds && offline.ratio <= BARS.offline,
      details: { bars: BARS, offline, sizes },
    });
  }),
);

/** `waves plan` against `helm template`, each as a whole process. */
async function offlinePlan(
  installation: Installation,
): Promise<{ ratio: number; helmMs: number; convoyMs: number }> {
  await smallCharts(installation, 1);
  const chart = join(installation.folder, 'web');
  const timed = async (work: () => Promise<unknown>): Promise<number> => {
    const started = performance.now();
    await work();
    return performance.now() - started;
  };
  const rounds: [number, number][] = [];
  while (rounds.length < OFFLINE_ROUNDS)
    rounds.push([
      await timed(() => helm('template', 'web', chart)),
      await timed(() => promisify(execFile)(process.execPath, [PLUGIN_FILE, 'waves', 'plan', '-f', chart])),
    ]);
  return {
    ratio: rounded(median(rounds.map(([ofHelm, own]) => own / ofHelm))),
    helmMs: rounded(median(rounds.map(([ofHelm]) => ofHelm)), 0),
    convoyMs: rounded(median(rounds.map(([, own]) => own)), 0),
  };
}
