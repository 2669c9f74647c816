// Convoy, Flux and Argo CD do the same work, one after the other. Each gets a new control plane, since Argo CD keeps all objects in memory.
import { join } from 'node:path';
import { startArgo } from '../../peers/argo.ts';
import { startFlux } from '../../peers/flux.ts';
import { lackOf } from '../../peers/folder.ts';
import { Programs } from '../../peers/programs.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { configMapIn, sourceOf } from '../../support/wavedObjects.ts';
import { helm } from '../contenders.ts';
import { type Installation, onInstallation } from '../installation.ts';
import { bench, report, rounded } from '../measure.ts';
import { type Costs, Course, type Entrant } from './course.ts';
import { ARGO_NAMESPACE, argoOn, convoyOn, fluxOn, STEPS } from './tools.ts';

const TIMED = ['install', 'upgrade', 'push', 'steps'] as const;

/** Starts a tool. @param url of the Git repository */
type Start = (on: Installation, programs: Programs, url: string) => Promise<Omit<Entrant, 'run'>>;

const flux =
  (flags: readonly string[]): Start =>
  async ({ cluster }, programs, url) => {
    await startFlux(cluster, programs, flags);
    return { pids: programs.pids, toolIn: (namespace) => fluxOn(url, namespace) };
  };

const argo =
  ({
    syncOptions = [],
    ...options
  }: {
    syncOptions?: string[];
    flags?: string[];
    env?: NodeJS.ProcessEnv;
  }): Start =>
  async ({ cluster }, programs, url) => {
    await startArgo(cluster, programs, {
      namespace: ARGO_NAMESPACE,
      caPem: (await cluster.authority()).pem,
      ...options,
    });
    return { pids: programs.pids, toolIn: (namespace) => argoOn(url, namespace, syncOptions) };
  };

const ENTRANTS: Readonly<Record<string, Start>> = {
  convoy: ({ pids }, _, url) => Promise.resolve({ pids, toolIn: () => convoyOn(url) }),
  // Flux's guide to scaling has these flags, but waits 5 s for a dependency.
  'tuned-flux': flux([
    '--concurrent=10',
    '--requeue-dependency=1s',
    '--feature-gates=CacheSecretsAndConfigMaps=true',
  ]),
  'tuned-argo': argo({
    syncOptions: ['Validate=false', 'ApplyOutOfSyncOnly=true'],
    flags: ['--status-processors=50', '--operation-processors=25'],
    env: { ARGOCD_SYNC_WAVE_DELAY: '0' },
  }),
  argo: argo({}),
  flux: flux([]),
};

await bench(async () => {
  const only = process.env['BENCH_ONLY']?.split(',');
  const lacks =
    only?.join() === 'convoy' ? [] : [lackOf('flux'), lackOf('argocd')].filter((one) => one !== undefined);
  if (lacks.length > 0) throw new Error(`${lacks.join('; ')}: name the folder with the programs in PEERS`);
  const costs = new Map<string, Costs>();
  for (const [run, start] of Object.entries(ENTRANTS))
    if (only?.includes(run) !== false)
      costs.set(
        run,
        await onInstallation({ flags: ['--allow-loopback-sources'] }, (on) => measure(on, run, start)),
      );
  const [tunedFlux, tunedArgo] = ['tuned-flux', 'tuned-argo'].map((run) =>
    ratiosOf(costs.get('convoy'), costs.get(run)),
  );
  // The bar is for each time of both rivals, and for the memory of Flux at rest. Without a rival, it is NaN.
  const value = Math.max(
    ...TIMED.flatMap((row) => [tunedFlux?.[row] ?? NaN, tunedArgo?.[row] ?? NaN]),
    tunedFlux?.['restMiB'] ?? NaN,
  );
  const details = { ratios: { tunedFlux, tunedArgo }, ...Object.fromEntries(costs) };
  report({ name: 'peers', value, unit: 'x the better tuned rival', bar: 1, ok: value <= 1, details });
});

function ratiosOf(convoy: Costs | undefined, rival: Costs | undefined): Record<string, number> {
  if (convoy === undefined || rival === undefined) return {};
  return Object.fromEntries([
    ...TIMED.map((row) => [row, rounded(convoy[row].seconds / rival[row].seconds, 3)] as const),
    ...(['peakMiB', 'restMiB'] as const).map((row) => [row, rounded(convoy[row] / rival[row], 3)] as const),
  ]);
}

async function measure(on: Installation, run: string, start: Start): Promise<Costs> {
  const repository = await createRepository(on.folder);
  const server = await GitServer.start(on.folder, {
    ca: await on.cluster.authority(),
    atEnd: () => undefined,
  });
  const programs = await Programs.create();
  try {
    if (run !== 'convoy') await Promise.all(on.controllers.map((controller) => controller.stop()));
    const entrant = await start(on, programs, `${server.url}/${repository.name}/.git`);
    return await new Course(on, { run, ...entrant }).run(repository);
  } finally {
    await programs.stop();
    await server.stop();
  }
}

async function createRepository(folder: string): Promise<Repository> {
  const repository = await Repository.createIn(folder);
  await helm('create', join(repository.folder, 'web'));
  const names = ['a', 'b', 'c', 'd', 'e'];
  const steps = Array.from({ length: STEPS }, (_, wave): [string, string][] => {
    const objects = names.map((name) => configMapIn({ wave, strategy: 'waitForHealthy' }, `${name}-${wave}`));
    const annotations = { 'argocd.argoproj.io/sync-wave': String(wave) };
    const ofArgo = names.map((name) => ({
      ...configMapIn({ wave }, name),
      metadata: { name: `${name}-${wave}`, annotations },
    }));
    return [
      [`steps/${wave}/all.yaml`, sourceOf(...objects)],
      [`sync-waves/${wave}/all.yaml`, sourceOf(...ofArgo)],
    ];
  });
  await repository.commit(Object.fromEntries(steps.flat()));
  return repository;
}
