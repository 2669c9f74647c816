import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { releasesPath } from '../support/releases.ts';
import { setOf, type Shape, SHAPES } from './growthShapes.ts';
import { onInstallation, say } from './installation.ts';
import { bench, report, rounded } from './measure.ts';
import { COMMAND_PLANS } from './growthCommands.ts';
import { PLANS } from './growthPlans.ts';
import { Trial } from './growthTrial.ts';
import { FakePrometheus } from '../prometheus/fake.ts';
import { startPullRequestHost } from '../sources/pullRequestHost.ts';

const BAR = 12;
const MEMBERS = 10;
/** Below these, a figure is mostly noise, so its growth is counted from them. */
const FLOORS = { cpuSeconds: 0.1, peakMiB: 50, requests: 5 } as const;
const ONLY = process.env['BENCH_ONLY']?.split(',');

async function ofRelease(trial: Trial, shape: Shape, size: number): Promise<void> {
  const { installation, namespace, folder } = trial;
  const { cluster, pids } = installation;
  const commit = async (items: number, version: number): Promise<string> => {
    const texts = Array.from({ length: items }, (_, index) =>
      shape
        .objectsOf(index, version, namespace)
        .map((one) => `---\n${JSON.stringify(one)}\n`)
        .join(''),
    );
    await rm(join(folder, 'app'), { recursive: true, force: true });
    await mkdir(join(folder, 'app'));
    for (const [index, text] of (shape.hasFileForEach === true ? texts : [texts.join('')]).entries())
      await writeFile(join(folder, 'app', `${index}.yaml`), text);
    await trial.run('git', 'add -A');
    await trial.run('git', '-c user.name=bench -c user.email=bench@example.com commit -qm change');
    return texts.join('');
  };
  const apply = (name: string): Promise<void> =>
    trial.byController(name, () => trial.command('apply app -f app --yes', `apply: ${name}`));
  const release = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app', namespace } };
  const url = 'https://git.example/shop.git';
  await cluster.kubectl(
    'create',
    'clusterrolebinding',
    namespace,
    '--clusterrole=cluster-admin',
    `--serviceaccount=${namespace}:deployer`,
  );
  await trial.run('git', 'init -qb main');
  await trial.run('git', `remote add origin ${url}`);
  await writeFile(
    join(folder, 'release.yaml'),
    JSON.stringify({ ...release, spec: { source: { git: { url } }, content: { path: 'app' } } }),
  );

  const inline = await commit(size, 1);
  for (const line of ['lint -f app', 'render -f app', 'waves plan -f app', 'health check -f app'])
    await trial.command(line);
  await trial.measure('webhook', { agent: /^convoy/, pids: pids.slice(0, 1) }, () =>
    cluster.api.must('POST', `${releasesPath(namespace)}?dryRun=All`, {
      ...release,
      spec: { source: { inline } },
    }),
  );
  await apply('install');
  await commit(size, 2);
  await trial.command('diff --base HEAD~1');
  await apply('change');
  for (const verb of ['get', 'status', 'why', 'diff', 'history', 'changes', 'suspend', 'resume'])
    await trial.command(`release ${verb} app`);
  for (const line of [
    'waves status app',
    'release stages app',
    'release prune app',
    'doctor',
    'release sync app --wait',
    'release pin app --to 2 --reason bench',
    'release unpin app',
    'rollback app --yes',
  ])
    await trial.command(line);
  await commit(Math.ceil(size / 2), 3);
  await apply('prune');
  await trial.byController('deletion', () => trial.command('delete app --yes'));
}

async function ofSet(trial: Trial, members: number): Promise<void> {
  const { api } = trial.installation.cluster;
  const ready = () => trial.reached('releasesets', 'ReleasesReady') as Promise<ReleaseSet>;
  const change = async (version: number): Promise<void> => {
    await api.must('PATCH', `${trial.path('releasesets')}/app`, { spec: setOf(members, version) });
    await trial.reached('fleets', 'approv');
  };
  const act = (line: string): Promise<void> => trial.command(`fleet ${line} --reason bench`);
  const set = {
    apiVersion: API_VERSION,
    kind: 'ReleaseSet',
    metadata: { name: 'app' },
    spec: setOf(members, 1),
  };
  await trial.byController('install', () => api.must('POST', trial.path('releasesets'), set).then(ready));
  await change(2);
  for (const verb of ['get', 'status', 'why', 'plan']) await trial.command(`set ${verb} app`);
  for (const verb of ['get', 'status', 'why', 'plan', 'signals', 'rollouts', 'audit'])
    await trial.command(`fleet ${verb} app`);
  for (const verb of ['pause', 'resume']) await act(`${verb} app`);
  await trial.reached('fleets', 'approv');
  await trial.byController('change', () => act('approve app').then(ready));
  const { revision = '' } = (await ready()).status ?? {};
  await trial.command(`fleet gate app --version ${revision}`);
  await change(3);
  for (const line of [
    'expedite app',
    'abort app',
    `set-version app ${revision} --expedite`,
    'clear-hold app',
  ])
    await act(line);
}

/** Runs all steps of each shape at its usual size and at ten times that, and prints how their costs grow. */
await bench(async () => {
  await using ends = new AsyncDisposableStack();
  const { host, authorityFolder, stop } = await startPullRequestHost();
  ends.defer(stop);
  process.env['SSL_CERT_DIR'] = authorityFolder;
  const prometheus = ends.adopt(new FakePrometheus(), (one) => one.stop());
  await prometheus.start();
  const flags = ['--allow-loopback-sources', prometheus.flag()];
  await onInstallation({ kwok: true, flags }, async (installation) => {
    const runs = [
      ...Object.entries(SHAPES).map(([name, shape]) => ({
        name,
        steps: (trial: Trial, times: number) => ofRelease(trial, shape, shape.size * times),
      })),
      { name: 'set', steps: (trial: Trial, times: number) => ofSet(trial, MEMBERS * times) },
      ...Object.entries({ ...PLANS, ...COMMAND_PLANS }).map(([name, plan]) => ({
        name,
        steps: (trial: Trial, times: number) => plan(trial, times, { host, prometheus }),
      })),
    ].filter(({ name }) => ONLY?.includes(name) ?? true);
    const growths: { of: string; growth: number }[] = [];
    for (const { name, steps } of runs) {
      const costsAt = async (times: number): Promise<Trial['costs']> => {
        const trial = new Trial(installation, await createNamespace(installation.cluster.api, name));
        await Promise.all([installation.grant(trial.namespace), mkdir(trial.folder)]);
        await steps(trial, times);
        return trial.costs;
      };
      const [usual, large] = [await costsAt(1), await costsAt(10)];
      say(`\n${name.padEnd(24)}${['CPU seconds', 'MiB', 'requests'].map((one) => one.padEnd(26)).join('')}`);
      for (const [step, small] of usual) {
        const cells = (['cpuSeconds', 'peakMiB', 'requests'] as const).map((figure) => {
          const [from, to] = [small[figure], large.get(step)?.[figure] ?? NaN];
          const growth = rounded(to / Math.max(from, FLOORS[figure]), 1);
          growths.push({ of: `${name}, ${step}, ${figure}`, growth });
          const digits = figure === 'cpuSeconds' ? 2 : 0;
          return `${from.toFixed(digits)} → ${to.toFixed(digits)} (${growth}×)`.padEnd(26);
        });
        say(`  ${step.padEnd(22)}${cells.join('')}`);
      }
    }
    const worst = growths.toSorted((a, b) => b.growth - a.growth).slice(0, 10);
    const value = worst[0]?.growth ?? NaN;
    report({
      name: 'growth',
      value,
      unit: 'x for ten times the input',
      bar: BAR,
      ok: value <= BAR,
      details: { worst },
    });
  });
});
