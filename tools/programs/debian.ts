import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { withLock } from './lock.ts';
import { cacheFolder } from './cache.ts';

const run = promisify(execFile);

type Say = (line: string) => void;

/** Debian's packages that tests need. */
const PACKAGES = {
  prometheus: ['prometheus'],
  sshd: ['openssh-server', 'libwrap0', 'libnss-wrapper'],
  // Text, and the signs that it does not have.
  fonts: ['fonts-inter', 'fonts-dejavu-core'],
} as const;

/** Returns the folder with the unpacked packages, which are downloaded once. */
export async function ensureDebian(name: keyof typeof PACKAGES, say: Say): Promise<string> {
  const root = cacheFolder(join('debian', PACKAGES[name].join('+')));
  if (existsSync(root)) return root;
  await mkdir(dirname(root), { recursive: true });
  await withLock(
    `${root}.lock`,
    () => install(name, root, say),
    (holder) => say(`waiting for process ${holder}, which is installing ${name}`),
  );
  return root;
}

/** Returns the folder with `prometheus` and `promtool`. */
export async function ensurePrometheus(say: Say): Promise<string> {
  return join(await ensureDebian('prometheus', say), 'usr', 'bin');
}

async function install(name: keyof typeof PACKAGES, root: string, say: Say): Promise<void> {
  if (existsSync(root)) return;
  const work = `${root}.unpacking-${process.pid}`;
  await mkdir(work, { recursive: true });
  try {
    say(`downloading Debian's packages for ${name} …`);
    await download(PACKAGES[name], work);
    const files = (await readdir(work)).filter((file) => file.endsWith('.deb'));
    for (const file of files) await run('dpkg-deb', ['--extract', join(work, file), join(work, 'root')]);
    await rename(join(work, 'root'), root);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** @throws Error if apt-get is missing or does not find a package */
async function download(packages: readonly string[], folder: string): Promise<void> {
  const get = async (): Promise<unknown> => await run('apt-get', ['download', ...packages], { cwd: folder });
  try {
    await get();
  } catch {
    // A fresh machine has no lists of packages yet.
    try {
      await run('apt-get', ['update']);
      await get();
    } catch (cause) {
      const why = cause instanceof Error ? cause.message : String(cause);
      throw new Error(
        `Debian's packages ${packages.join(', ')}, which tests need, cannot be downloaded: ${why}`,
        { cause },
      );
    }
  }
}

/** Returns the path of Chromium, which the tests of the dashboard need. */
export async function ensureChromium(say: Say): Promise<string> {
  return await ensureInstalled('chromium', 'chromium', say);
}

/**
 * Returns the path of a program. On a machine without it, it is installed from a package of Debian, which needs root.
 * @throws Error if that is not possible
 */
export async function ensureInstalled(program: string, from: string, say: Say): Promise<string> {
  const find = async (): Promise<string> => (await run('which', [program])).stdout.trim();
  try {
    return await find();
  } catch {
    say(`installing ${from}, which tests need …`);
  }
  const install = ['install', '--yes', '--no-install-recommends', from];
  try {
    await run('apt-get', ['update']);
    await run('apt-get', install, { env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } });
    return await find();
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new Error(
      `${program} cannot be installed. Install it yourself, so that it is on the PATH: ${why}`,
      {
        cause,
      },
    );
  }
}

if (import.meta.main) {
  for (const name of Object.keys(PACKAGES) as (keyof typeof PACKAGES)[])
    console.log(await ensureDebian(name, (line) => console.log(line)));
  console.log(await ensureChromium((line) => console.log(line)));
}
