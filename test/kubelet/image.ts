import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { glob, mkdir, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { buildArchive } from '../../tools/image/archive.ts';
import { withLock } from '../../tools/programs/lock.ts';
import { cacheFolder } from '../../tools/programs/cache.ts';

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, '..', '..');
/** A container runtime creates these in each container. */
const MOUNT_POINTS = ['dev', 'proc', 'tmp', 'var/run/secrets/kubernetes.io/serviceaccount'];

/** The image, built as by `make image` but not compressed, and unpacked. */
export interface UnpackedImage {
  /** The root of its containers. */
  root: string;
  config: { User: string; WorkingDir: string; Env: string[] };
  archive: string;
}

/** Builds and unpacks the image, unless there is one with the same content. */
export async function unpackedImage(): Promise<UnpackedImage> {
  const all = cacheFolder('image');
  const folder = join(all, await contentHash());
  await withLock(
    join(all, 'lock'),
    async () => {
      if (!(await exists(folder))) await build(all, folder);
    },
    () => undefined,
  );
  const archive = join(folder, 'image.tar');
  return { root: join(folder, 'root'), archive, config: (await describe(folder)).config };
}

/** Changes with the bundles, with the programs that render, and with the program that builds the image. */
async function contentHash(): Promise<string> {
  const hash = createHash('sha256');
  const patterns = ['dist/image/**/*.js', 'tools/image/*.ts', 'tools/programs/render/**/*.{go,mod}'];
  const files = await Array.fromAsync(glob(patterns, { cwd: ROOT }));
  for (const file of files.toSorted()) hash.update(file).update(await readFile(join(ROOT, file)));
  return hash.digest('hex').slice(0, 16);
}

async function build(all: string, folder: string): Promise<void> {
  for (const name of await readdir(all))
    if (name !== 'lock') await rm(join(all, name), { recursive: true, force: true });
  const part = `${folder}.part`;
  await mkdir(join(part, 'root'), { recursive: true });
  const archive = join(part, 'image.tar');
  await buildArchive(archive, { gzipLevel: 0, say: () => undefined });
  await run('tar', ['-xf', archive, '-C', part]);
  for (const layer of (await describe(part)).layers)
    await run('tar', ['-xzf', layer, '-C', join(part, 'root')]);
  for (const path of MOUNT_POINTS) await mkdir(join(part, 'root', path), { recursive: true });
  await rename(part, folder);
}

interface Described {
  digest: string;
}

async function describe(folder: string): Promise<{ layers: string[]; config: UnpackedImage['config'] }> {
  const pathOf = ({ digest }: Described): string => join(folder, 'blobs', digest.replace(':', '/'));
  const read = async <T>(path: string): Promise<T> => JSON.parse(await readFile(path, 'utf8')) as T;
  const { manifests } = await read<{ manifests: [Described] }>(join(folder, 'index.json'));
  const { layers, config } = await read<{ layers: Described[]; config: Described }>(pathOf(manifests[0]));
  const { config: settings } = await read<{ config: UnpackedImage['config'] }>(pathOf(config));
  return { layers: layers.map(pathOf), config: settings };
}

async function exists(path: string): Promise<boolean> {
  return await stat(path).then(
    () => true,
    () => false,
  );
}
