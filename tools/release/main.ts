import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import packageJson from '../../package.json' with { type: 'json' };
import { ARTIFACTS } from './artifacts.ts';
import { checkRelease } from './check.ts';
import { writeChecksums } from './checksums.ts';
import { type Release, releaseImage } from './release.ts';

const [signer = '', url = '', repository = ''] = process.argv.slice(2);
const folder = join(import.meta.dirname, '..', '..', 'dist', 'release');
const release: Release = {
  folder,
  version: packageJson.version,
  url,
  image: releaseImage(repository, packageJson.version),
  signer,
  say: (line) => console.log(line),
};

await rm(folder, { recursive: true, force: true });
await mkdir(folder, { recursive: true });
for (const write of ARTIFACTS) await write(release);
await writeChecksums(folder);
release.say('checking the release …');
await checkRelease(release);
release.say(`${folder} is ready:\n  ${(await readdir(folder)).toSorted().join('\n  ')}`);
