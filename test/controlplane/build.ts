import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, readdir, readFile, rename, rm, symlink } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { cacheFolder } from '../../tools/programs/cache.ts';
import { BINARY_NAMES, STOCK_STAGES, TARGETS, batches, moduleFolder } from './binaries.ts';
import type { BinaryName } from './binaries.ts';
import { goBuild, goOutput, goVersion } from '../../tools/programs/goBuild.ts';
import { withLock } from '../../tools/programs/lock.ts';
import { isAlive } from '../../tools/programs/process.ts';

/** Location of the control plane programs. */
export interface Binaries {
  /** Directory with etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubectl and perhaps kwok. */
  binDir: string;
  /** Paths of the stage files that come with kwok; undefined if there is no kwok, so that its stand-in runs. */
  stockStages?: string[];
  /** Flags that this version of the API server needs to serve what the pinned one serves. */
  apiServerFlags?: readonly string[];
}

type Say = (line: string) => void;

/** Names of the files in a complete directory. */
const ALL_FILES: readonly string[] = [...BINARY_NAMES, ...STOCK_STAGES.map((stage) => basename(stage))];

/**
 * Returns a directory with all programs of the control plane, and builds those that are not cached.
 * The cache key is a hash of go.mod, go.sum, the build flags and the Go version. Programs in the directory
 * KUBEBUILDER_ASSETS are used instead of being built. Concurrent callers wait for the first one.
 * @throws if Go is missing or too old, or if the build fails
 */
export async function ensureBinaries(
  say: Say,
  env: NodeJS.ProcessEnv = process.env,
): Promise<Binaries & { stockStages: string[] }> {
  const folder = await ensureFiles(ALL_FILES, say, env);
  return { binDir: folder, stockStages: STOCK_STAGES.map((stage) => join(folder, basename(stage))) };
}

/** Returns a directory with kubectl, without building the rest of the control plane. */
export async function ensureKubectl(say: Say, env: NodeJS.ProcessEnv = process.env): Promise<string> {
  return await ensureFiles(['kubectl'], say, env);
}

async function ensureFiles(wanted: readonly string[], say: Say, env: NodeJS.ProcessEnv): Promise<string> {
  const folder = await folderOf(env);
  if (!hasAll(folder, wanted)) {
    await withLock(
      `${folder}.lock`,
      () => fill(folder, wanted, assetsOf(env), say),
      (holder) => say(`waiting for process ${holder}, which is building the control plane`),
    );
  }
  return folder;
}

function assetsOf(env: NodeJS.ProcessEnv): string | undefined {
  return env['KUBEBUILDER_ASSETS'] ? resolve(env['KUBEBUILDER_ASSETS']) : undefined;
}

async function folderOf(env: NodeJS.ProcessEnv): Promise<string> {
  return join(cacheFolder('controlplane', env), await cacheKey(assetsOf(env)));
}

async function cacheKey(assets: string | undefined): Promise<string> {
  const hash = createHash('sha256');
  for (const module of ['kubernetes', 'kwok'] as const) {
    for (const file of ['go.mod', 'go.sum']) hash.update(await readFile(join(moduleFolder(module), file)));
  }
  hash.update(JSON.stringify([TARGETS, STOCK_STAGES, process.platform, process.arch, assets ?? null]));
  hash.update(await goVersion(moduleFolder('kubernetes')));
  return hash.digest('hex').slice(0, 16);
}

function hasAll(folder: string, names: readonly string[]): boolean {
  return names.every((name) => existsSync(join(folder, name)));
}

async function fill(
  folder: string,
  wanted: readonly string[],
  assets: string | undefined,
  say: Say,
): Promise<void> {
  if (hasAll(folder, wanted)) return;
  await mkdir(folder, { recursive: true });
  await removeInterrupted(folder);
  const work = await mkdtemp(`${folder}.building-${process.pid}-`);
  try {
    for (const name of missing(folder, wanted)) {
      const asset = join(assets ?? '', name);
      if (assets === undefined || !existsSync(asset)) continue;
      await symlink(asset, join(work, name));
      await rename(join(work, name), join(folder, name));
    }
    for (const batch of batches(missing(folder, wanted))) await buildBatch(batch, folder, work, say);
    if (!hasAll(folder, wanted)) await copyStockStages(folder, work);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Removes the work directories of interrupted builds. */
async function removeInterrupted(folder: string): Promise<void> {
  const prefix = `${basename(folder)}.building-`;
  for (const name of await readdir(dirname(folder))) {
    if (!name.startsWith(prefix) || isAlive(parseInt(name.slice(prefix.length), 10))) continue;
    await rm(join(dirname(folder), name), { recursive: true, force: true });
  }
}

function missing(folder: string, wanted: readonly string[]): BinaryName[] {
  return BINARY_NAMES.filter((name) => wanted.includes(name) && !existsSync(join(folder, name)));
}

/** Moves finished programs to the cache atomically, so that an interrupted build leaves no partial files. */
async function buildBatch(
  batch: readonly BinaryName[],
  folder: string,
  work: string,
  say: Say,
): Promise<void> {
  const [first] = batch;
  if (first === undefined) return;
  // `go build -o DIR/` names a program after its package, which is `v3` for etcd, so etcd needs an explicit
  // name.
  const output = batch.length === 1 ? join(work, first) : `${work}/`;
  await goBuild(
    {
      folder: moduleFolder(TARGETS[first].module),
      packages: batch.map((name) => TARGETS[name].package),
      ldflags: TARGETS[first].ldflags,
      output,
      label: batch.join(', '),
    },
    say,
  );
  for (const name of batch) await rename(join(work, name), join(folder, name));
}

async function copyStockStages(folder: string, work: string): Promise<void> {
  const module = await goOutput(moduleFolder('kwok'), ['mod', 'download', '-json', 'sigs.k8s.io/kwok']);
  const { Dir } = JSON.parse(module) as { Dir: string };
  for (const stage of STOCK_STAGES) {
    const copy = join(work, basename(stage));
    await copyFile(join(Dir, 'kustomize', 'stage', stage), copy);
    await rename(copy, join(folder, basename(stage)));
  }
}
