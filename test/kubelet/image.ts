import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { glob, mkdir, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { buildArchive } from '../../tools/image/archive.ts';
import { withLock } from '../../tools/programs/lock.ts';
import { cacheFolder } from '../../tools/programs/cache.ts';
import { OWN_ARCHITECTURE } from '../../tools/image/architecture.ts';
import { CONTAINER_CONFIG, type ContainerConfig, writeBase } from '../../tools/image/content.ts';
import { sized } from '../support/size.ts';
import { IMAGE_FOLDER } from '../../tools/image/build.ts';

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, '..', '..');
/** A container runtime creates these in each container. */
const MOUNT_POINTS = [
  'dev',
  'proc',
  'tmp',
  'var/run/secrets/kubernetes.io/serviceaccount',
  CONTAINER_CONFIG.WorkingDir,
];
/** What the image is made of besides the bundles: the program that builds it, Node, and the programs that render. */
const BASE_SOURCES = ['tools/image/*.ts', 'tools/node/package.json', 'tools/programs/render/**/*.{go,mod}'];

/** The files of the image, and how its containers start. */
export interface UnpackedImage {
  /** The root of its containers. */
  root: string;
  /** The folder that is mounted as their working directory. */
  bundles: string;
  config: ContainerConfig;
}

/**
 * The image for a node: the bundles of `make build` on a cached base. Only `make test-long` takes it from an archive, because packing
 * and unpacking takes longer than the tests.
 */
export async function unpackedImage(): Promise<UnpackedImage> {
  if (sized({ short: false, long: true })) return await packedImage();
  const folder = await cached('image-base', BASE_SOURCES, async (part) => {
    const root = join(part, 'root');
    await writeBase([root, root], OWN_ARCHITECTURE, () => undefined);
  });
  return { root: join(folder, 'root'), bundles: IMAGE_FOLDER, config: CONTAINER_CONFIG };
}

/** The image, built as by `make image` but not compressed, and unpacked. */
export async function packedImage(): Promise<UnpackedImage & { archive: string }> {
  const folder = await cached(
    'image',
    [...BASE_SOURCES, 'tools/programs/sops/go.mod', 'dist/image/**/*.js'],
    packAndUnpack,
  );
  const { config } = await describe(folder);
  const root = join(folder, 'root');
  return { root, bundles: join(root, config.WorkingDir), archive: join(folder, 'image.tar'), config };
}

/**
 * Builds a folder in the cache, unless there is one from the same sources.
 * @param fill writes `root` in this folder
 */
async function cached(
  name: string,
  sources: string[],
  fill: (folder: string) => Promise<void>,
): Promise<string> {
  const all = cacheFolder(name);
  const folder = join(all, await hashOf(sources));
  const build = async (): Promise<void> => {
    if (await exists(folder)) return;
    for (const earlier of await readdir(all))
      if (earlier !== 'lock') await rm(join(all, earlier), { recursive: true, force: true });
    const part = `${folder}.part`;
    await mkdir(join(part, 'root'), { recursive: true });
    await fill(part);
    for (const path of MOUNT_POINTS) await mkdir(join(part, 'root', path), { recursive: true });
    await rename(part, folder);
  };
  await withLock(join(all, 'lock'), build, () => undefined);
  return folder;
}

async function hashOf(patterns: string[]): Promise<string> {
  const hash = createHash('sha256');
  const files = await Array.fromAsync(glob(patterns, { cwd: ROOT }));
  for (const file of files.toSorted()) hash.update(file).update(await readFile(join(ROOT, file)));
  return hash.digest('hex').slice(0, 16);
}

async function packAndUnpack(folder: string): Promise<void> {
  const archive = join(folder, 'image.tar');
  await buildArchive(archive, { gzipLevel: 0, say: () => undefined });
  await run('tar', ['-xf', archive, '-C', folder]);
  for (const layer of (await describe(folder)).layers)
    await run('tar', ['-xzf', layer, '-C', join(folder, 'root')]);
}

interface Described {
  digest: string;
}

async function describe(folder: string): Promise<{ layers: string[]; config: ContainerConfig }> {
  const pathOf = ({ digest }: Described): string => join(folder, 'blobs', digest.replace(':', '/'));
  const read = async <T>(path: string): Promise<T> => JSON.parse(await readFile(path, 'utf8')) as T;
  const { manifests } = await read<{ manifests: [Described] }>(join(folder, 'index.json'));
  const { layers, config } = await read<{ layers: Described[]; config: Described }>(pathOf(manifests[0]));
  const { config: settings } = await read<{ config: ContainerConfig }>(pathOf(config));
  return { layers: layers.map(pathOf), config: settings };
}

async function exists(path: string): Promise<boolean> {
  return await stat(path).then(
    () => true,
    () => false,
  );
}
