// A command that meets a limit names that limit.
import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createChart } from '../../sources/chart.ts';
import { configMapYaml, readyMessage } from '../../support/releases.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const kubectl = (line: string): Promise<string> =>
  releases.cluster.kubectl(...line.split(' '), '-n', releases.namespace);

test.each([53, 54, 70])('A name of %i characters is applied only if a chart allows it', async (length) => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'chart-'));
  await mkdir(join(folder.path, 'templates'));
  await writeFile(join(folder.path, 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  await writeFile(join(folder.path, 'templates/all.yaml'), configMapYaml('web'));
  const name = 'n'.repeat(length);
  const { stderr } = await convoy(['apply', name, '-f', folder.path, '--dry-run', '-n', releases.namespace]);
  expect(stderr).not.toMatch(/bug in Convoy|correct the source/);
  expect(/a chart allows 53.*shorter name/.test(stderr), stderr).toBe(length > 53);
});

test('A Release of a chart with a long name says so, and works with a releaseName', async () => {
  await createChart(releases, configMapYaml('web'), { suspend: true });
  const name = 'n'.repeat(70);
  const { source } = (await releases.get()).spec;
  await releases.create({ source, content: { type: 'helm' } }, { name });
  const failed = await releases.until(({ status }) => status?.lastAttempted?.failure !== undefined, name);
  expect(readyMessage(failed)).toMatch(/a chart allows 53.*spec\.content\.helm\.releaseName/);
  await releases.patch({ spec: { content: { helm: { releaseName: 'shop' } } } }, name);
  await releases.ready('Applied', name);
});

test('If a quota has dropped a render, rollback names the quota', async () => {
  await kubectl('create quota few --hard=count/secrets=3');
  await kubectl('wait --for=jsonpath={.status.used} quota/few');
  await releases.create({ source: { inline: configMapYaml('web') } });
  for (const round of ['2', '3', '4']) {
    await releases.ready('Applied');
    await releases.inline(configMapYaml('web', { round }));
  }
  await releases.ready('Applied');
  const { stderr } = await convoy(['rollback', 'app', '--to', '1', '-n', releases.namespace]);
  expect(stderr).toMatch(/is not in the render store\n[^]*quota[^]*get resourcequota/);
  expect(stderr).not.toContain('historyLimit');
});
