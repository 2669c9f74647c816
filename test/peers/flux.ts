import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import type { Cluster } from '../controlplane/cluster.ts';
import { freePorts } from '../controlplane/ports.ts';
import { folderOf } from './folder.ts';
import { applyFolder, type Programs } from './programs.ts';

/** Runs the three controllers of Flux beside a control plane. */
export async function startFlux(
  cluster: Cluster,
  programs: Programs,
  flags: readonly string[] = [],
): Promise<void> {
  const folder = folderOf('flux');
  await applyFolder(cluster, folder);
  await programs.logIn(cluster, 'default');
  const address = `127.0.0.1:${(await freePorts(1)).join()}`;
  const storage = [
    `--storage-path=${await mkdtemp(join(programs.folder, 'artifacts-'))}`,
    `--storage-addr=${address}`,
    `--storage-adv-addr=${address}`,
  ];
  const start = (name: string, own: string[] = []): Promise<unknown> =>
    programs.start([join(folder, name), '--metrics-addr=0', '--health-addr=127.0.0.1:0', ...own, ...flags], {
      ready: /Starting workers/,
    });
  await Promise.all([
    start('source-controller', storage),
    start('kustomize-controller'),
    start('helm-controller'),
  ]);
}
