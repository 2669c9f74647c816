import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter } from 'node:path';
import { ensurePrograms } from '../../tools/programs/go.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { chartArchive, ROUND } from '../sources/chart.ts';
import { OwnMemory } from '../support/ownMemory.ts';
import { processUse } from '../support/processUse.ts';
import { createRelease, waitForReady } from '../support/releases.ts';
import { onBenchCluster } from './benchCluster.ts';
import { bench, median, report, rounded, untilSteady } from './measure.ts';

const BYTES = 50_000_000;
const BAR_SECONDS = 3;
/** The limit of the shipped Deployment. */
const BAR_MIB = 768;

const archive = chartArchive(ROUND);
const say = (line: string): void => void process.stderr.write(`${line}\n`);

/** An index as `helm repo index` writes it, with the wanted chart at its end. */
function indexOf(): Buffer {
  const digest = createHash('sha256').update(archive).digest('hex');
  const entry = (name: string, version: number): string =>
    `  - apiVersion: v2\n    description: ${'A chart. '.repeat(100)}\n    digest: ${digest}\n    name: ${name}\n` +
    `    urls:\n    - chart.tgz\n    version: 1.${version}.0\n`;
  const chart = (name: string): string =>
    `  ${name}:\n${Array.from({ length: 400 }, (_, version) => entry(name, version)).join('')}`;
  const others = Array.from({ length: BYTES / chart('a').length }, (_, index) => chart(`other-${index}`));
  return Buffer.from(`apiVersion: v1\nentries:\n${others.join('')}${chart('shop')}`);
}

/** The time from the creation of a Release until its chart is applied, each time with an index that is not cached. */
await bench(async () => {
  process.env['PATH'] = `${await ensurePrograms('render', say)}${delimiter}${process.env['PATH'] ?? ''}`;
  const index = indexOf();
  const server = createServer(({ url = '' }, response) =>
    response.end(url.endsWith('.tgz') ? archive : index),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  server.unref();
  const { port } = server.address() as AddressInfo;
  await onBenchCluster(
    say,
    async ({ cluster: { api }, controller }) => {
      const memory = new OwnMemory(controller.pid);
      const atRestMiB = (await processUse(controller.pid)).peakMiB;
      let times: number[] = [];
      const applied = async (round: number): Promise<number> => {
        const at = { namespace: await createNamespace(api, 'bench'), name: 'shop' };
        const chart = { url: `http://127.0.0.1:${port}/${round}`, name: 'shop', semver: '^1' };
        const started = performance.now();
        await createRelease(api, { ...at, spec: { source: { chart } } });
        await waitForReady(api, at, 'Applied');
        return rounded((performance.now() - started) / 1000);
      };
      const moreMiB = await memory.during(async () => {
        times = await untilSteady({ min: 3, max: 8, steady: 0.05 }, applied, (seconds) => seconds);
      });
      memory.stop();
      const [value, peakMiB] = [median(times), rounded(atRestMiB + moreMiB, 0)];
      const ok = value <= BAR_SECONDS && peakMiB < BAR_MIB;
      report({
        name: 'index',
        value,
        unit: 's',
        bar: BAR_SECONDS,
        ok,
        details: { bytes: index.length, times, peakMiB },
      });
    },
    ['--allow-loopback-sources'],
  );
});
