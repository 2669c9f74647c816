// Runs the controllers of Flux as processes beside a control plane.
import { spawn } from 'node:child_process';
import { existsSync, openSync, readFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '../../controlplane/ports.ts';
import { endAll, tied } from '../../controlplane/processes.ts';
import { type Installation, ofServiceAccount } from '../installation.ts';
import { until } from '../manyReleases.ts';

const PROGRAMS = ['source-controller', 'kustomize-controller', 'helm-controller'];

/** Flux's guide to scaling has these flags, but waits 5 s for a dependency. */
export const TUNED = [
  '--concurrent=10',
  '--requeue-dependency=1s',
  '--feature-gates=CacheSecretsAndConfigMaps=true',
];

export function fluxFolder(): string {
  const folder = process.env['FLUX'] ?? '';
  if (folder === '' || !PROGRAMS.every((name) => existsSync(join(folder, name))))
    throw new Error(`set FLUX to a folder with ${PROGRAMS.join(', ')} and the YAML files of their CRDs`);
  return folder;
}

/** @param run the controllers see only objects with this value in the label `bench` */
export async function withFlux<T>(
  { cluster, folder }: Installation,
  { run, flags }: { run: string; flags: readonly string[] },
  measure: (pids: readonly number[]) => Promise<T>,
): Promise<T> {
  const own = await mkdtemp(join(folder, 'flux-'));
  const user = `system:serviceaccount:default:${run}`;
  await cluster.kubectl('apply', '--server-side', '-f', fluxFolder());
  await cluster.kubectl('wait', '--for=condition=Established', '-f', fluxFolder());
  await cluster.kubectl('create', 'clusterrolebinding', run, '--clusterrole=cluster-admin', `--user=${user}`);
  const env = { KUBECONFIG: await ofServiceAccount(cluster, own, user), HOME: own, TMPDIR: own };
  const address = `127.0.0.1:${(await freePorts(1)).join()}`;
  const storage = [
    `--storage-path=${await mkdtemp(join(own, 'artifacts-'))}`,
    `--storage-addr=${address}`,
    `--storage-adv-addr=${address}`,
  ];
  const common = [
    '--metrics-addr=0',
    '--health-addr=127.0.0.1:0',
    `--watch-label-selector=bench=${run}`,
    ...flags,
  ];
  const started = PROGRAMS.map((name) => {
    const log = join(own, `${name}.log`);
    const args = name === 'source-controller' ? [...common, ...storage] : common;
    const stdio: ['ignore', 'ignore', number] = ['ignore', 'ignore', openSync(log, 'w')];
    return {
      name,
      log,
      child: spawn(...tied(join(fluxFolder(), name), args), {
        env: { ...env, PATH: process.env['PATH'] },
        stdio,
      }),
    };
  });
  const pids = started.flatMap(({ child }) => child.pid ?? []);
  try {
    for (const { name, log, child } of started)
      await until(() => {
        const text = readFileSync(log, 'utf8');
        if (child.exitCode !== null) throw new Error(`${name} has ended: ${text}`);
        return Promise.resolve(text.includes('Starting workers'));
      });
    return await measure(pids);
  } finally {
    await endAll(pids);
  }
}
