import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { goBuild, goVersion } from './goBuild.ts';
import { withLock } from './lock.ts';
import { cacheFolder } from './cache.ts';

/** The packages that are built together, by the folder of their go.mod. */
const MODULES = {
  /** An OCI registry for tests. */
  registry: ['github.com/google/go-containerregistry/cmd/registry'],
  /** The programs that render charts and kustomizations. */
  render: ['helm.sh/helm/v4/cmd/helm', './helm-loop', 'sigs.k8s.io/kustomize/kustomize/v5'],
  /** Opens the keys of SOPS files that are not for age. Only the image has it. */
  sops: ['github.com/getsops/sops/v3/cmd/sops'],
  /** Signs programs for macOS. */
  signer: ['github.com/anchore/quill/cmd/quill'],
} as const;
type Module = keyof typeof MODULES;

type Say = (line: string) => void;

/** The folder in which the programs of a module are, once they are built. */
export async function folderOf(module: Module, linuxOn?: string): Promise<string> {
  return join(cacheFolder(module), await cacheKey(module, linuxOn));
}

/**
 * Returns the folder with the programs of a module. Builds them if they are not cached.
 * @param linuxOn an architecture of Go, such as `arm64`; default: for this machine
 */
export async function ensurePrograms(module: Module, say: Say, linuxOn?: string): Promise<string> {
  const folder = await folderOf(module, linuxOn);
  if (existsSync(folder)) return folder;
  await mkdir(dirname(folder), { recursive: true });
  await withLock(
    `${folder}.lock`,
    () => build(module, folder, say, linuxOn),
    (holder) => say(`waiting for process ${holder}, which is building ${module}`),
  );
  return folder;
}

async function cacheKey(module: Module, linuxOn: string | undefined): Promise<string> {
  const hash = createHash('sha256');
  const source = sourceOf(module);
  const own = MODULES[module].filter((name) => name.startsWith('./')).map((name) => `${name}/main.go`);
  for (const file of ['go.mod', 'go.sum', ...own]) hash.update(await readFile(join(source, file)));
  const target =
    linuxOn === undefined ? [process.platform, process.arch] : ['linux', linuxOn.replace('amd64', 'x64')];
  hash.update(JSON.stringify([MODULES[module], ...target, await goVersion(source)]));
  return hash.digest('hex').slice(0, 16);
}

function sourceOf(module: Module): string {
  return join(import.meta.dirname, module);
}

/** Moves the finished programs to the cache atomically. */
async function build(module: Module, folder: string, say: Say, linuxOn: string | undefined): Promise<void> {
  if (existsSync(folder)) return;
  const work = `${folder}.building-${process.pid}`;
  try {
    await mkdir(work);
    await goBuild(
      {
        folder: sourceOf(module),
        packages: MODULES[module],
        ldflags: '-s -w',
        output: `${work}/`,
        label: module,
        linuxOn,
      },
      say,
    );
    await rename(work, folder);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

if (import.meta.main) {
  const asked = process.argv.slice(2) as Module[];
  for (const module of asked) console.log(await ensurePrograms(module, (line) => console.log(line)));
}
