// Convoy, tuned Flux and Flux with its defaults do the same work on one control plane, one after the other.
import { join } from 'node:path';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { configMapIn, sourceOf } from '../../support/wavedObjects.ts';
import { helm } from '../contenders.ts';
import { type Installation, onInstallation } from '../installation.ts';
import { bench, report, rounded } from '../measure.ts';
import { fluxFolder, TUNED, withFlux } from './controllers.ts';
import { type Costs, Course } from './course.ts';
import { convoyOn, fluxOn, STEPS } from './tools.ts';

const TIMED = ['install', 'upgrade', 'push', 'steps'] as const;

await bench(async () => {
  fluxFolder();
  await onInstallation(1, compare, ['--allow-loopback-sources']);
});

async function compare(on: Installation): Promise<void> {
  const repository = await createRepository(on.folder);
  const server = await GitServer.start(on.folder, {
    ca: await on.cluster.authority(),
    atEnd: () => undefined,
  });
  const url = `${server.url}/${repository.name}/.git`;
  const runFlux = (run: string, flags: readonly string[]): Promise<Costs> =>
    withFlux(on, { run, flags }, (pids) =>
      new Course(on, { run, pids, toolIn: (namespace) => fluxOn(url, namespace) }).run(repository),
    );
  try {
    const convoy = await new Course(on, { run: 'convoy', pids: on.pids, toolIn: () => convoyOn(url) }).run(
      repository,
    );
    await Promise.all(on.controllers.map((controller) => controller.stop()));
    const tuned = await runFlux('tuned', TUNED);
    const flux = await runFlux('flux', []);
    const ratios = Object.fromEntries(
      TIMED.map((row) => [row, rounded(convoy[row].seconds / tuned[row].seconds, 3)]),
    );
    const value = Math.max(...Object.values(ratios));
    report({
      name: 'flux',
      value,
      unit: 'x tuned Flux',
      bar: 1,
      ok: value < 1,
      details: { ratios, convoy, tuned, flux },
    });
  } finally {
    await server.stop();
  }
}

async function createRepository(folder: string): Promise<Repository> {
  const repository = await Repository.createIn(folder);
  await helm('create', join(repository.folder, 'web'));
  const steps = Array.from({ length: STEPS }, (_, wave): [string, string] => [
    `steps/${wave}/all.yaml`,
    sourceOf(
      ...['a', 'b', 'c', 'd', 'e'].map((name) =>
        configMapIn({ wave, strategy: 'waitForHealthy' }, `${name}-${wave}`),
      ),
    ),
  ]);
  await repository.commit(Object.fromEntries(steps));
  return repository;
}
