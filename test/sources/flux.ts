import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import type { Cluster } from '../controlplane/cluster.ts';
import { goOutput } from '../../tools/programs/goBuild.ts';

const MODULE = 'github.com/fluxcd/source-controller@v1.9.0';
const GROUP = 'source.toolkit.fluxcd.io';

/** Installs types of Flux's source-controller for the tests of a file. */
export function useFluxTypes(cluster: Cluster, plurals: readonly string[]): void {
  const names = plurals.map((plural) => `${plural}.${GROUP}`);
  beforeAll(async () => {
    const module = await goOutput(import.meta.dirname, ['mod', 'download', '-json', MODULE]);
    const { Dir } = JSON.parse(module) as { Dir: string };
    for (const plural of plurals) {
      const file = join(Dir, 'config', 'crd', 'bases', `${GROUP}_${plural}.yaml`);
      await cluster.kubectl('apply', '--server-side', '-f', file);
    }
    await cluster.kubectl('wait', '--for=condition=Established', 'crd', ...names);
  });
  afterAll(() => cluster.kubectl('delete', 'crd', ...names));
}
