import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as elapse } from 'node:timers/promises';
import type { Cluster } from '../controlplane/cluster.ts';
import { readCredentials, writeKubeconfig } from '../controlplane/kubeconfig.ts';
import { childrenOf, endAll, tied } from '../controlplane/processes.ts';
import { promisify } from 'node:util';

const START_MS = 120_000;

/** The processes of another tool, with a folder for their files and logs. */
export class Programs {
  readonly folder: string;
  readonly pids: number[] = [];
  readonly #env: NodeJS.ProcessEnv;

  private constructor(folder: string) {
    this.folder = folder;
    this.#env = { PATH: process.env['PATH'], HOME: folder, TMPDIR: folder };
  }

  static async create(): Promise<Programs> {
    return new Programs(await mkdtemp(join(tmpdir(), 'convoy-peer-')));
  }

  /** Lets the programs act as a new ServiceAccount with all rights. It has a token, as in a pod. */
  async logIn(cluster: Cluster, namespace: string): Promise<void> {
    const name = basename(this.folder).toLowerCase();
    await cluster.kubectl('-n', namespace, 'create', 'serviceaccount', name);
    const account = `--serviceaccount=${namespace}:${name}`;
    await cluster.kubectl('create', 'clusterrolebinding', name, '--clusterrole=cluster-admin', account);
    const token = (await cluster.kubectl('-n', namespace, 'create', 'token', name, '--duration=24h')).trim();
    const { url } = await readCredentials(cluster.kubeconfigPath);
    const path = join(this.folder, 'kubeconfig');
    await writeKubeconfig(path, { url, caPem: (await cluster.authority()).pem }, { token });
    this.#env['KUBECONFIG'] = path;
  }

  /** Starts a program, and waits until its log matches `ready`. @returns its process */
  async start(
    [program = '', ...args]: readonly string[],
    { ready, env = {} }: { ready: RegExp; env?: NodeJS.ProcessEnv },
  ): Promise<ChildProcess> {
    const path = join(this.folder, `${basename(program)}.log`);
    const log = openSync(path, 'w');
    const child = spawn(...tied(program, args), {
      ...{ cwd: this.folder, env: { ...this.#env, ...env } },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    if (child.pid !== undefined) this.pids.push(child.pid);
    const until = performance.now() + START_MS;
    while (!ready.test(readFileSync(path, 'utf8'))) {
      if (child.exitCode !== null || performance.now() > until)
        throw new Error(`${program} has not started: ${readFileSync(path, 'utf8').slice(-3_000)}`);
      await elapse(100);
    }
    return child;
  }

  async stop(): Promise<void> {
    if (!existsSync(this.folder)) return;
    const treeOf = (pid: number): number[] => [pid, ...childrenOf(pid).flatMap(treeOf)];
    await endAll(this.pids.flatMap(treeOf));
    // Argo CD takes the rights to its clones away from itself.
    await promisify(execFile)('chmod', ['-R', 'u+rwx', this.folder]);
    await rm(this.folder, { recursive: true, force: true });
  }
}

/** Applies the YAML files of a tool, and waits until its types are served. */
export async function applyFolder(cluster: Cluster, folder: string, namespace = 'default'): Promise<void> {
  await cluster.kubectl('-n', namespace, 'apply', '--server-side', '-f', folder);
  // kubectl fails if it is to wait for a condition of a CRD that has none yet.
  for (const what of ['jsonpath={.status.acceptedNames.kind}', 'condition=Established'])
    await cluster.kubectl('wait', `--for=${what}`, 'crd', '--all');
}
