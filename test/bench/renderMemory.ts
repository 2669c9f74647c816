import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Release } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { chartArchive } from '../sources/chart.ts';
import { createRelease, releasesPath } from '../support/releases.ts';
import { onInstallation, say } from './installation.ts';
import { bench, report, rounded } from './measure.ts';
import { costOf } from './meter.ts';

/** The limit of the shipped Deployment. */
const BAR_MIB = 768;
/** So many programs run at once, each for another namespace. */
const WORKERS = 4;
/** 5,000 objects with 4 MB. */
const TEMPLATE = `{{ range until 5000 }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings-{{ . }}}
data: {text: {{ repeat 100 "setting" }}}
{{ end }}`;

/** Releases in manual mode are rendered and compared with the cluster, but not applied: real charts would collide. */
await bench(() =>
  onInstallation({}, async ({ cluster, folder, controllers, grant }) => {
    const own = join(folder, 'large.tgz');
    await writeFile(own, chartArchive(TEMPLATE));
    const charts = process.env['BENCH_CHARTS']?.split(',') ?? [own];
    const namespaces: string[] = [];
    for (let index = 0; index < WORKERS; index++) {
      const namespace = await createNamespace(cluster.api, 'bench');
      await grant(namespace);
      const binaryData = {
        'chart.tgz': (await readFile(charts[index % charts.length] ?? own)).toString('base64'),
      };
      await cluster.api.must('POST', `/api/v1/namespaces/${namespace}/configmaps`, {
        metadata: { name: 'chart' },
        binaryData,
      });
      namespaces.push(namespace);
    }
    const rendered = async (namespace: string): Promise<void> => {
      const spec = {
        source: { configMap: { name: 'chart' } },
        content: { type: 'helm' },
        syncPolicy: { mode: 'Manual' },
      } as const;
      await createRelease(cluster.api, { namespace, name: 'large', spec });
      const readyOf = (object: unknown) => conditionOf((object as Release).status?.conditions, 'Ready');
      const found = await cluster.api.waitForNamed(
        releasesPath(namespace),
        'large',
        (one) => readyOf(one) !== undefined,
      );
      const { reason = '', message = '' } = readyOf(found) ?? {};
      if (reason !== 'WaitingForSync') throw new Error(`the Release in ${namespace}: ${reason}: ${message}`);
      say(`rendered in ${namespace}`);
    };
    const worker = { agent: /^convoy/, pids: controllers.map(({ pid }) => pid) };
    const { peakMiB, seconds } = await costOf(
      cluster,
      worker,
      () => Promise.all(namespaces.map(rendered)),
      () => false,
    );
    report({
      ...{ name: 'memory', value: rounded(peakMiB, 0), unit: 'MiB', bar: BAR_MIB, ok: peakMiB < BAR_MIB },
      details: { charts: charts.length, workers: WORKERS, seconds: rounded(seconds) },
    });
  }),
);
