import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from '../../tools/programs/cache.ts';
import { ensureInstalled } from '../../tools/programs/debian.ts';
import { withLock } from '../../tools/programs/lock.ts';
import { realKubelet } from '../controlplane/conda.ts';

const run = promisify(execFile);

type Say = (line: string) => void;

const PACKAGES = [
  ...['linux-image-cloud-amd64', 'kmod', 'iproute2', 'iptables', 'socat'],
  ...['containerd', 'runc', 'containernetworking-plugins', 'busybox-static'],
];

/** The programs that this machine needs, and their packages. */
const TOOLS = {
  debootstrap: 'debootstrap',
  mke2fs: 'e2fsprogs',
  'qemu-system-x86_64': 'qemu-system-x86',
  socat: 'socat',
};

/** What differs from run to run is on a second disk, so that the first one can be cached. */
const INIT = '#!/bin/sh\nmount -o ro /dev/vdb /mnt && exec /bin/sh /mnt/boot.sh\n';

/**
 * Builds the system of the node, once.
 * @returns the folder with `disk`, `vmlinuz`, `initrd.img` and `busybox`
 */
export async function ensureDisk(say: Say): Promise<string> {
  for (const [program, from] of Object.entries(TOOLS)) await ensureInstalled(program, from, say);
  const kubelet = await realKubelet(say);
  const key = createHash('sha256')
    .update([kubelet, INIT, ...PACKAGES].join())
    .digest('hex');
  const folder = cacheFolder(join('node', key.slice(0, 16)));
  await withLock(
    `${folder}.lock`,
    async () => (existsSync(folder) ? undefined : await build(folder, kubelet, say)),
    (holder) => say(`waiting for process ${holder}, which is building the disk of the node`),
  );
  return folder;
}

async function build(folder: string, kubelet: string, say: Say): Promise<void> {
  if (process.getuid?.() !== 0)
    throw new Error(
      'the disk of the node is built with debootstrap, which needs root: run this once as root',
    );
  const part = `${folder}.part`;
  const root = join(part, 'root');
  await remove(part);
  await mkdir(dirname(root), { recursive: true });
  say('building the disk of the node with debootstrap (about 3 minutes) …');
  await run('debootstrap', ['--variant=minbase', `--include=${PACKAGES.join()}`, 'bookworm', root]);
  await copyFile(kubelet, join(root, 'usr/local/bin/kubelet'));
  await writeFile(join(root, 'init'), INIT, { mode: 0o755 });
  for (const name of ['vmlinuz', 'initrd.img'])
    await writeFile(join(part, name), await readFile(join(root, name)));
  await copyFile(join(root, 'bin/busybox'), join(part, 'busybox'));
  await writeDisk(root, join(part, 'disk'), '8G');
  await remove(root);
  await rename(part, folder);
}

/** An interrupted debootstrap can leave /proc and /sys of this machine mounted in its folder. */
async function remove(folder: string): Promise<void> {
  await run('rm', ['-rf', '--one-file-system', folder]);
}

/** Writes a file system with the files of a folder. */
export async function writeDisk(folder: string, file: string, size: string): Promise<void> {
  await rm(file, { force: true });
  await run('mke2fs', ['-q', '-t', 'ext4', '-d', folder, file, size]);
}

if (import.meta.main) console.log(await ensureDisk((line) => console.log(line)));
