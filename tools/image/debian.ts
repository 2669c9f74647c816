import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from '../programs/cache.ts';
import { type Architecture, OWN_ARCHITECTURE } from './architecture.ts';
import type { Unpacked } from './packageFiles.ts';
import { copySystem } from './system.ts';

const run = promisify(execFile);

/** A package of Debian in the image. */
export interface DebianPackage {
  name: string;
  version: string;
}

/**
 * The packages with the programs and files of system.ts. Of the others that they need, only shared libraries are copied.
 * These are found by their file names, because the names of their packages change between releases of Debian.
 */
const PACKAGES = [
  'ca-certificates',
  'dash',
  'git',
  'gpgv',
  'libatomic1',
  'libnss-wrapper',
  'libstdc++6',
  'openssh-client',
  'tini',
  'tzdata',
  // Since Debian 13, it has names such as US/Eastern. Unlike a name, a pattern may match nothing.
  '?exact-name(tzdata-legacy)',
];

/**
 * Copies what the image needs from the packages of the Debian that this machine's apt uses.
 * @param target folder that becomes a layer
 * @param others programs whose shared libraries are needed, too
 * @returns the packages that something was copied from
 */
export async function copyDebian(
  target: string,
  architecture: Architecture,
  others: readonly string[],
): Promise<DebianPackage[]> {
  const work = await mkdtemp(join(tmpdir(), 'convoy-debian-'));
  try {
    const used = await copySystem(await unpack(work, architecture), target, architecture, others);
    return used.map(({ name, version }) => ({ name, version }));
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** A line of `apt-get --print-uris`. */
const DOWNLOAD = /^'([^']+)' ([^_]+)_([^_]+)_\S+\.deb \d+ (SHA256:[0-9a-f]{64})$/gm;

/** Downloads the packages with all that they need, and unpacks each into its own folder. */
async function unpack(work: string, architecture: Architecture): Promise<Unpacked[]> {
  const packages: Unpacked[] = [];
  for (const [, uri = '', name = '', version = '', hash = ''] of (await downloads(architecture)).matchAll(
    DOWNLOAD,
  )) {
    const folder = join(work, name);
    const file = `${folder}.deb`;
    await run('/usr/lib/apt/apt-helper', ['download-file', uri, file, hash]);
    await run('dpkg-deb', ['--extract', file, folder]);
    packages.push({ name, version: decodeURIComponent(version), folder });
  }
  return packages;
}

/** @throws Error if apt-get is missing or does not find a package */
async function downloads(architecture: Architecture): Promise<string> {
  const foreign = architecture === OWN_ARCHITECTURE ? [] : await listsFor(architecture);
  // For a machine without any package, so that nothing is left out because it is installed here.
  const options = [
    ...foreign,
    '-o',
    'Dir::State::status=/dev/null',
    '-o',
    'Dir::Cache::archives=/nonexistent',
    '-o',
    'Acquire::ForceHash=SHA256',
  ];
  const print = async (): Promise<string> =>
    (
      await run('apt-get', [
        ...options,
        '--print-uris',
        '--yes',
        '--no-install-recommends',
        'install',
        ...PACKAGES,
      ])
    ).stdout;
  try {
    return await print();
  } catch {
    // A fresh machine has no lists of packages yet.
    await run('apt-get', ['update']);
    return await print();
  }
}

/** Downloads the lists of another architecture, without a change to the apt of this machine. @returns the options that use them */
async function listsFor(architecture: Architecture): Promise<string[]> {
  const folder = cacheFolder(`apt-${architecture}`);
  await mkdir(join(folder, 'partial'), { recursive: true });
  const settings = [
    `APT::Architecture=${architecture}`,
    `APT::Architectures=${architecture}`,
    `Dir::State::lists=${folder}`,
    `Dir::Cache=${folder}`,
  ];
  const options = settings.flatMap((setting) => ['-o', setting]);
  await run('apt-get', [...options, 'update']);
  return options;
}
