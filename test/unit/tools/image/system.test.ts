import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { copySystem } from '../../../../tools/image/system.ts';
import { outsideFolder } from '../../../support/npm.ts';

/** The files of packages, by their paths. A text that starts with an arrow is a link. */
type Packages = Record<string, Record<string, string>>;

/** An ELF file without sections, which needs no library. */
const PROGRAM = '\0'.repeat(64);
const LIBRARIES = 'lib/x86_64-linux-gnu';

const BOTH: Packages = {
  'ca-certificates': { 'usr/share/ca-certificates/mozilla/a.crt': 'A' },
  git: { 'usr/bin/git': PROGRAM, 'usr/lib/git-core/git-remote-http': PROGRAM },
  'libnss-wrapper': {
    [`usr/${LIBRARIES}/libnss_wrapper.so`]: '-> libnss_wrapper.so.0',
    [`usr/${LIBRARIES}/libnss_wrapper.so.0`]: PROGRAM,
  },
  'openssh-client': { 'usr/bin/ssh': PROGRAM, 'usr/bin/ssh-keygen': PROGRAM },
  gpgv: { 'usr/bin/gpgv': PROGRAM },
  tini: { 'usr/bin/tini': PROGRAM },
};
const ZONES = {
  'usr/share/zoneinfo/America/New_York': 'New York',
  'usr/share/zoneinfo/localtime': '-> /etc/localtime',
};
const OLD_ZONES = {
  'usr/share/zoneinfo/US/Eastern': '-> ../America/New_York',
  'usr/share/zoneinfo/right/UTC': 'with leap seconds',
};
const DEBIAN_12: Packages = {
  ...BOTH,
  dash: { 'bin/dash': PROGRAM },
  libc6: { [`${LIBRARIES}/ld-linux-x86-64.so.2`]: PROGRAM },
  tzdata: { ...ZONES, ...OLD_ZONES },
};
const DEBIAN_13: Packages = {
  ...BOTH,
  dash: { 'usr/bin/dash': PROGRAM },
  libc6: { [`usr/${LIBRARIES}/ld-linux-x86-64.so.2`]: PROGRAM },
  tzdata: ZONES,
  'tzdata-legacy': OLD_ZONES,
};

async function layerOf(packages: Packages): Promise<{ root: string; used: string[] }> {
  const work = await outsideFolder();
  for (const [name, files] of Object.entries(packages)) {
    const docs = `usr/share/doc/${name}`;
    const license = docs in files ? {} : { [`${docs}/copyright`]: `license of ${name}` };
    for (const [path, text] of Object.entries({ ...files, ...license })) {
      const file = join(work, name, path);
      await mkdir(dirname(file), { recursive: true });
      await (text.startsWith('-> ') ? symlink(text.slice(3), file) : writeFile(file, text));
    }
  }
  const unpacked = Object.keys(packages).map((name) => ({ name, version: '1', folder: join(work, name) }));
  const root = join(work, 'layer');
  return { root, used: (await copySystem(unpacked, root, 'amd64', [])).map(({ name }) => name) };
}

it.for([
  ['12', DEBIAN_12],
  ['13', DEBIAN_13],
] as const)('The packages of Debian %s give a shell, a loader and all time zones', async ([, packages]) => {
  const { root, used } = await layerOf(packages);
  for (const path of ['bin/sh', 'usr/bin/dash', 'lib64/ld-linux-x86-64.so.2'])
    expect(existsSync(join(root, path)), path).toBe(true);
  expect(await readFile(join(root, 'usr/share/zoneinfo/US/Eastern'), 'utf8')).toBe('New York');
  // Not the zone of the machine that builds the image.
  expect(await readdir(join(root, 'usr/share/zoneinfo'))).toEqual(['America', 'US']);
  expect(used).toEqual(expect.arrayContaining(['ca-certificates', 'dash', 'libc6', 'tzdata']));
});

it('A package gets the license that it shares with another one', async () => {
  const dash = { 'usr/bin/dash': PROGRAM, 'usr/share/doc/dash': '-> base' };
  const { root } = await layerOf({ ...DEBIAN_13, dash, base: {} });
  expect(await readFile(join(root, 'usr/share/doc/dash/copyright'), 'utf8')).toBe('license of base');
});

it('A link never brings a file of this machine into the image', async () => {
  await expect(layerOf({ ...DEBIAN_13, dash: { 'usr/bin/dash': '-> /bin/sh' } })).rejects.toThrow(
    'no package of Debian contains usr/bin/dash',
  );
});
