import { execFile } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, readlink, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from '../programs/cache.ts';
import { type Architecture, ARCHITECTURES, OWN_ARCHITECTURE } from './architecture.ts';
import { neededLibraries } from './elf.ts';

const run = promisify(execFile);

/** A package of Debian in the image. */
export interface DebianPackage {
  name: string;
  version: string;
}

/** A package that is unpacked on this machine. */
interface Unpacked extends DebianPackage {
  folder: string;
}

/** The packages with the programs and files below. Of the others that they need, only shared libraries are copied. */
const PACKAGES = [
  'ca-certificates',
  'dash',
  'git',
  'libatomic1',
  'libnss-wrapper',
  'libstdc++6',
  'openssh-client',
  'tzdata',
];
/** To fetch a commit, git needs no other of its programs. */
const PROGRAMS = ['bin/dash', 'usr/bin/git', 'usr/bin/ssh', 'usr/lib/git-core/git-remote-http'];
const TIME_ZONES = 'usr/share/zoneinfo';
/** The same time zones again, for programs that count leap seconds. */
const OTHER_ZONES = /zoneinfo\/(posix|right)$/;
const CERTIFICATES = 'usr/share/ca-certificates/mozilla';
/** Lets ssh run with a user id that /etc/passwd does not have. */
const PRELOADED = 'libnss_wrapper.so';
/** Links that each Debian has, so that both paths of a file work. */
const LINKS = { bin: 'usr/bin', lib: 'usr/lib', lib64: 'usr/lib64', 'usr/bin/sh': 'dash' };

/**
 * Copies the programs of Debian that the image needs, with shared libraries, certificates, time zones and licenses.
 * @param target folder that becomes a layer
 * @param others programs whose shared libraries are needed, too
 * @returns the packages that something was copied from
 */
export async function copyDebian(
  target: string,
  architecture: Architecture,
  others: readonly string[],
): Promise<DebianPackage[]> {
  const { libraries, loader } = ARCHITECTURES[architecture];
  const work = await mkdtemp(join(tmpdir(), 'convoy-debian-'));
  try {
    const packages = await unpack(work, architecture);
    const used = new Set<Unpacked>();
    const copy = async (
      file: string,
      to = inUsr(relative(work, file).split('/').slice(1).join('/')),
    ): Promise<void> => {
      const owner = packages.find(({ folder }) => file.startsWith(`${folder}/`));
      if (owner !== undefined) used.add(owner);
      await cp(file, join(target, to), {
        recursive: true,
        dereference: true,
        filter: (path) => !OTHER_ZONES.test(path),
      });
    };
    const programs = await Promise.all(PROGRAMS.map((path) => find(packages, path)));
    for (const file of [...programs, await find(packages, TIME_ZONES)]) await copy(file);
    const library = (name: string): Promise<string> =>
      find(packages, `usr/lib/${libraries}/${name}`).catch(() => find(packages, `lib/${libraries}/${name}`));
    for (const file of await librariesOf([...programs, ...others], library)) await copy(file);
    await copy(await library(basename(loader)), loader);
    await mkdir(join(target, 'usr/lib64'), { recursive: true });
    await writeCertificates(await find(packages, CERTIFICATES), target);
    for (const [path, to] of Object.entries(LINKS)) await symlink(to, join(target, path));
    await symlink('git-remote-http', join(target, 'usr/lib/git-core/git-remote-https'));
    const all = [...used].toSorted((a, b) => (a.name < b.name ? -1 : 1));
    for (const { name, folder } of all) {
      // Packages from the same source share one license.
      const shared = await readlink(join(folder, 'usr/share/doc', name)).catch(() => name);
      const license = await find(packages, join('usr/share/doc', shared, 'copyright'));
      await cp(license, join(target, 'usr/share/doc', name, 'copyright'));
    }
    return all.map(({ name, version }) => ({ name, version }));
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Packages still contain `/lib` and `/bin`, which are links to folders in `/usr`. */
function inUsr(path: string): string {
  return path.startsWith('usr/') ? path : `usr/${path}`;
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

/** @throws Error if no package contains the path */
async function find(packages: readonly Unpacked[], path: string): Promise<string> {
  for (const { folder } of packages) {
    const names = await readdir(join(folder, dirname(path))).catch((): string[] => []);
    if (names.includes(path.split('/').at(-1) ?? '')) return join(folder, path);
  }
  throw new Error(`no package of Debian contains ${path}`);
}

/** Returns the shared libraries that programs load. @param library finds one by its name */
async function librariesOf(
  programs: readonly string[],
  library: (name: string) => Promise<string>,
): Promise<string[]> {
  const files = new Set([...programs, await library(PRELOADED)]);
  // The loop also visits what it adds.
  for (const file of files) for (const name of await neededLibraries(file)) files.add(await library(name));
  return [...files].slice(programs.length).toSorted();
}

async function writeCertificates(folder: string, target: string): Promise<void> {
  const files = (await readdir(folder)).toSorted();
  const texts = await Promise.all(files.map((file) => readFile(join(folder, file), 'utf8')));
  await mkdir(join(target, 'etc/ssl/certs'), { recursive: true });
  await writeFile(join(target, 'etc/ssl/certs/ca-certificates.crt'), texts.join(''));
}
