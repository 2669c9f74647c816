import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { copyFile, rm, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from '../../tools/programs/cache.ts';
import { BINARY_NAMES, type BinaryName } from './binaries.ts';
import { type Binaries, ensureBinaries, ensureKubectl } from './build.ts';
import { withLock } from '../../tools/programs/lock.ts';

const run = promisify(execFile);

type Say = (line: string) => void;

interface Output {
  /** Receives progress messages, of which each may replace the one before. */
  say: Say;
  /** Receives the lines about where the programs come from, which have to stay on the screen. */
  print: Say;
}

/** The programs that install from conda-forge, the fastest first. */
const INSTALLERS = ['micromamba', 'mamba', 'conda'] as const;

type Packages = Readonly<Record<string, readonly BinaryName[]>>;

const OLDEST: Packages = {
  'kubernetes-server=1.30.3': ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
};

/** The packages of conda-forge and their programs. It has no kwok, for which test/kubelet/simulator stands in. */
const PACKAGES: Packages = {
  'kubernetes-server=1.34.3': ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
  'kubernetes-client=1.34.3': ['kubectl'],
  'etcd=3.4.16': ['etcd'],
};

const API_SERVER_FLAGS = [
  // This etcd cannot serve streaming lists, and clients fall back to plain ones only if they are turned off.
  '--feature-gates=WatchList=false',
  // The demo delays pods with a MutatingAdmissionPolicy, which is in beta and off by default in this version.
  '--feature-gates=MutatingAdmissionPolicy=true',
  '--runtime-config=admissionregistration.k8s.io/v1beta1=true',
] as const;

/** Ends an installer that hangs; it usually takes seconds. */
const INSTALL_LIMIT_MS = 600_000;

/**
 * Like `ensureBinaries`, but needs no Go: it takes older versions than the pinned ones from conda-forge, and no kwok.
 * Go builds everything if there is no installer on the PATH or if it fails. KUBEBUILDER_ASSETS comes first.
 * Cached pinned programs do not, so that a fresh machine runs the same as any other.
 */
export async function ensureBinariesWithConda(
  { say, print }: Output,
  env: NodeJS.ProcessEnv = process.env,
): Promise<Binaries> {
  if (env['KUBEBUILDER_ASSETS']) return await ensureBinaries(say, env);
  const assets = await condaPrograms(print, env);
  if (assets === undefined) return await ensureBinaries(say, env);
  return { binDir: assets, apiServerFlags: API_SERVER_FLAGS };
}

/** Set by `make test` and `make test-all`, unless PINNED=1 is. Long tests and benchmarks always use the pinned programs. */
const MAY_USE_CONDA = 'CONVOY_TEST_CONDA';

/** The programs for a control plane whose caller names none. */
export async function defaultBinaries(say: Say): Promise<Binaries> {
  return await (process.env[MAY_USE_CONDA] === '1'
    ? ensureBinariesWithConda({ say, print: say })
    : ensureBinaries(say));
}

/** The folder of the kubectl that belongs to them. */
export async function defaultKubectl(say: Say): Promise<string> {
  const mayUse = process.env[MAY_USE_CONDA] === '1' && !process.env['KUBEBUILDER_ASSETS'];
  return (mayUse ? await condaPrograms(say, process.env) : undefined) ?? (await ensureKubectl(say));
}

/** The oldest Kubernetes that Convoy supports, with the pinned etcd, kubectl and kwok. @throws Error if it cannot be installed */
export async function oldestBinaries(say: Say): Promise<Binaries> {
  const { env } = process;
  const assets = await condaPrograms(say, env, OLDEST);
  if (assets === undefined)
    throw new Error('the oldest Kubernetes comes from conda-forge: install micromamba');
  const pinned = await ensureBinaries(say, env);
  for (const name of BINARY_NAMES)
    if (!existsSync(join(assets, name))) await copyFile(join(pinned.binDir, name), join(assets, name));
  return { ...pinned, binDir: assets };
}

/** The program for the virtual machine of test/node. @throws Error if it cannot be installed */
export async function realKubelet(say: Say): Promise<string> {
  // It is not even run for its version: a kubelet never starts on this machine.
  const folder = await condaPrograms(say, process.env, { 'kubernetes-node=1.34.3': [] });
  if (folder === undefined) throw new Error('the kubelet comes from conda-forge: install micromamba');
  return join(folder, 'kubelet');
}

/** The Git host that judges pushes and the statuses of commits. @throws Error if it cannot be installed */
export async function giteaProgram(say: Say): Promise<string> {
  const folder = await condaPrograms(say, process.env, { 'gitea=1.25.5': [] });
  if (folder === undefined) throw new Error('Gitea comes from conda-forge: install micromamba');
  return join(folder, 'gitea');
}

const JUDGES = {
  cosign2: 'cosign=2.6.0',
  cosign3: 'cosign=3.0.4',
  sops: 'go-sops=3.13.1',
  vault: 'vault=2.0.1',
};

/** A program that judges signatures or decryption. @throws Error if it cannot be installed */
export async function judgingProgram(name: keyof typeof JUDGES): Promise<string> {
  const folder = await condaPrograms(console.error, process.env, { [JUDGES[name]]: [] });
  if (folder === undefined) throw new Error(`${JUDGES[name]} comes from conda-forge: install micromamba`);
  return join(folder, name.replace(/\d$/, ''));
}

/** The folder with `moto_server`, and a `python` that has botocore. @throws Error if they cannot be installed */
export async function motoPrograms(): Promise<string> {
  const folder = await condaPrograms(console.error, process.env, { 'moto=5.1.22': [], 'flask-cors': [] });
  if (folder === undefined) throw new Error('moto comes from conda-forge: install micromamba');
  return folder;
}

/** Returns the folder with the programs from conda-forge, or says why there is none. */
async function condaPrograms(
  say: Say,
  env: NodeJS.ProcessEnv,
  wanted = PACKAGES,
): Promise<string | undefined> {
  const prefix = join(cacheFolder('conda', env), Object.keys(wanted).join('_').replaceAll('=', '-'));
  if (isInstalled(prefix)) return join(prefix, 'bin');
  const installer = INSTALLERS.find((name) => isOnPath(name, env));
  if (installer === undefined) {
    say('Go builds all programs; with micromamba, mamba or conda on the PATH, they would be downloaded');
    return undefined;
  }
  try {
    await withLock(
      `${prefix}.lock`,
      () => install(installer, { prefix, wanted }, say, env),
      (holder) => say(`waiting for process ${holder}, which is installing from conda-forge`),
    );
    return join(prefix, 'bin');
  } catch (error) {
    say(`${installer} could not install from conda-forge, so Go builds all programs: ${reasonOf(error)}`);
    return undefined;
  }
}

function isOnPath(program: string, env: NodeJS.ProcessEnv): boolean {
  return (env['PATH'] ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));
}

/** An environment of conda cannot be moved into place when it is complete, so a file marks it as complete. */
function markOf(prefix: string): string {
  return join(prefix, 'complete');
}

function isInstalled(prefix: string): boolean {
  return existsSync(markOf(prefix));
}

async function install(
  installer: string,
  { prefix, wanted }: { prefix: string; wanted: Packages },
  say: Say,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  if (isInstalled(prefix)) return;
  const packages = Object.keys(wanted);
  say(`${installer} installs ${packages.join(', ')} from conda-forge (about 150 MB)`);
  await rm(prefix, { recursive: true, force: true });
  const channel = ['--override-channels', '-c', 'conda-forge'];
  await run(installer, ['create', '--yes', '--quiet', '--prefix', prefix, ...channel, ...packages], {
    env,
    timeout: INSTALL_LIMIT_MS,
    maxBuffer: 64 * 1024 ** 2,
  });
  // A program that is missing or cannot run on this machine has to be found while Go can still take over.
  for (const name of Object.values(wanted).flat())
    await run(join(prefix, 'bin', name), name === 'kubectl' ? ['version', '--client'] : ['--version']);
  await writeFile(markOf(prefix), '');
}

/** Returns why a program has failed, in one line. */
function reasonOf(error: unknown): string {
  const { stderr = '', killed = false } = error as { stderr?: string; killed?: boolean };
  if (killed) return `it was not done after ${INSTALL_LIMIT_MS / 60_000} minutes`;
  return (stderr.trim() || String(error)).replaceAll(/\s+/g, ' ').slice(0, 300);
}

if (import.meta.main) {
  const say: Say = (line) => console.log(line);
  say(process.argv[2] === 'kubectl' ? await defaultKubectl(say) : (await defaultBinaries(say)).binDir);
}
