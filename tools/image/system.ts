import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type Architecture, ARCHITECTURES } from './architecture.ts';
import { neededLibraries } from './elf.ts';
import { PackageFiles, type Unpacked } from './packageFiles.ts';

/** To fetch a commit, git needs no other of its programs. */
const PROGRAMS = [
  'usr/bin/dash',
  'usr/bin/git',
  'usr/bin/gpgv',
  'usr/bin/ssh',
  'usr/bin/ssh-keygen',
  'usr/bin/tini',
  'usr/lib/git-core/git-remote-http',
];
const TIME_ZONES = 'usr/share/zoneinfo';
/** The same time zones again, for programs that count leap seconds, and a link to the zone of the machine. */
const OTHER_ZONES = /zoneinfo\/(?:posix\/|right\/|localtime$)/;
const CERTIFICATES = 'usr/share/ca-certificates/mozilla';
/** Lets ssh run with a user id that /etc/passwd does not have. */
const PRELOADED = 'libnss_wrapper.so';
/** Links that each Debian has, so that both paths of a file work. */
const LINKS = {
  bin: 'usr/bin',
  lib: 'usr/lib',
  lib64: 'usr/lib64',
  'usr/bin/sh': 'dash',
  'usr/lib/git-core/git-remote-https': 'git-remote-http',
};

/**
 * Copies the programs of Debian that the image needs, with shared libraries, certificates, time zones and licenses.
 * @param target folder that becomes a layer
 * @param others programs whose shared libraries are needed, too
 * @returns the packages that something was copied from
 */
export async function copySystem(
  packages: readonly Unpacked[],
  target: string,
  architecture: Architecture,
  others: readonly string[],
): Promise<Unpacked[]> {
  const { libraries, loader } = ARCHITECTURES[architecture];
  const files = await PackageFiles.of(packages);
  const used = new Set<Unpacked>();
  const take = (path: string): string => {
    const { owner, source } = files.find(path);
    used.add(owner);
    return source;
  };
  const library = (name: string): string => `usr/lib/${libraries}/${name}`;
  const needed = await librariesOf([...PROGRAMS.map(take), ...others], (name) => take(library(name)));
  const zones = files.below(TIME_ZONES).filter((path) => !OTHER_ZONES.test(path));
  for (const path of [...PROGRAMS, ...needed.map(library), ...zones])
    await cp(take(path), join(target, path));
  await cp(take(library(basename(loader))), join(target, loader));
  await mkdir(join(target, 'usr/lib64'), { recursive: true });
  await writeCertificates(files.below(CERTIFICATES).map(take), target);
  for (const [path, to] of Object.entries(LINKS)) await symlink(to, join(target, path));
  for (const { name } of used) {
    const license = `usr/share/doc/${name}/copyright`;
    await cp(files.find(license).source, join(target, license));
  }
  return [...used].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the names of the shared libraries that programs load. @param fileOf finds one by its name */
async function librariesOf(programs: readonly string[], fileOf: (name: string) => string): Promise<string[]> {
  const names = new Set([PRELOADED, ...(await Promise.all(programs.map(neededLibraries))).flat()]);
  // The loop also visits what it adds.
  for (const name of names) for (const other of await neededLibraries(fileOf(name))) names.add(other);
  return [...names];
}

async function writeCertificates(files: readonly string[], target: string): Promise<void> {
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
  await mkdir(join(target, 'etc/ssl/certs'), { recursive: true });
  await writeFile(join(target, 'etc/ssl/certs/ca-certificates.crt'), texts.join(''));
}
