import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create } from 'tar';
import { writeChart } from '../chart/chart.ts';
import { buildArchive } from '../image/archive.ts';
import { writeKrewManifest } from './krew.ts';
import { writeNotes } from './notes.ts';
import { writePlugin } from './plugin.ts';
import type { Release } from './release.ts';

/** What a release consists of. Each function writes files into the folder of the release, and can use those written before. */
export const ARTIFACTS: readonly ((release: Release) => Promise<void>)[] = [
  writePlugin,
  writeKrewManifest,
  writeImage,
  packChart,
  writeNotes,
];

async function writeImage({ folder, version, say }: Release): Promise<void> {
  await buildArchive(join(folder, `convoy-image_${version}_linux.tar`), {
    architectures: ['amd64', 'arm64'],
    say,
  });
}

/** Writes the Helm chart as `helm package` does. */
async function packChart({ folder, version, image }: Release): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), 'convoy-chart-'));
  try {
    await writeChart(join(work, 'convoy'), image);
    const files = (await readdir(work, { recursive: true })).toSorted();
    const file = join(folder, `convoy-${version}.tgz`);
    const fixed = { portable: true, noDirRecurse: true, mtime: new Date(0) };
    await create({ file, cwd: work, gzip: true, ...fixed }, files);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
