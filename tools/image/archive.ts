import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { create } from 'tar';
import { CONTAINER_CONFIG, writeContent } from './content.ts';
import { type Blob, type Layer, writeLayer } from './layer.ts';
import { type Architecture, architectureOf, OWN_ARCHITECTURE } from './architecture.ts';
import packageJson from '../../package.json' with { type: 'json' };

const ROOT = join(import.meta.dirname, '..', '..');
/** The archive that `make image` writes. */
export const IMAGE_ARCHIVE = join(ROOT, 'dist', 'convoy-image.tar');

const TYPES = {
  layer: 'application/vnd.oci.image.layer.v1.tar+gzip',
  config: 'application/vnd.oci.image.config.v1+json',
  manifest: 'application/vnd.oci.image.manifest.v1+json',
  index: 'application/vnd.oci.image.index.v1+json',
} as const;

export interface ImageOptions {
  /** Default: that of this machine. */
  architectures?: readonly Architecture[];
  /** From 0, for an image that is unpacked at once, to 9. */
  gzipLevel?: number;
  say: (line: string) => void;
}

/**
 * Builds the image of the controller and the webhook without a container engine: each layer is a folder with files that exist anyway.
 * The same versions of all parts result in the same bytes.
 * @param file the archive, which `docker load`, `ctr images import` and `kind load image-archive` read
 */
export async function buildArchive(
  file: string,
  { architectures = [OWN_ARCHITECTURE], gzipLevel, say }: ImageOptions,
): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), 'convoy-image-'));
  const blobs = join(work, 'image', 'blobs', 'sha256');
  try {
    await mkdir(blobs, { recursive: true });
    const images: Image[] = [];
    for (const architecture of architectures) {
      const layers: Layer[] = [];
      const folderOf = (layer: string): string => join(work, architecture, layer);
      const folders = [folderOf('system'), folderOf('runtime'), folderOf('convoy')] as const;
      await writeContent(folders, architecture, say);
      for (const folder of folders) {
        say(`compressing ${basename(folder)} for ${architecture} …`);
        layers.push(await writeLayer(folder, blobs, gzipLevel));
      }
      images.push(await writeManifest(blobs, architecture, layers));
    }
    await writeIndex(join(work, 'image'), images);
    await mkdir(dirname(file), { recursive: true });
    await create({ file: `${file}.part`, cwd: join(work, 'image'), portable: true, mtime: new Date(0) }, [
      'oci-layout',
      'index.json',
      'manifest.json',
      'blobs',
    ]);
    await rename(`${file}.part`, file);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** The image for one architecture. */
interface Image {
  architecture: Architecture;
  manifest: Blob;
  config: Blob;
  layers: readonly Layer[];
}

const { name, version, description } = packageJson;

function described({ digest, size }: Blob, mediaType: string): object {
  return { mediaType, digest: `sha256:${digest}`, size };
}

async function writeManifest(
  blobs: string,
  architecture: Architecture,
  layers: readonly Layer[],
): Promise<Image> {
  const config = await writeBlob(blobs, {
    architecture,
    os: 'linux',
    config: {
      ...CONTAINER_CONFIG,
      Labels: {
        'org.opencontainers.image.title': name,
        'org.opencontainers.image.version': version,
        'org.opencontainers.image.description': description,
        'org.opencontainers.image.licenses': 'Apache-2.0',
      },
    },
    rootfs: { type: 'layers', diff_ids: layers.map(({ diffId }) => `sha256:${diffId}`) },
  });
  const manifest = await writeBlob(blobs, {
    schemaVersion: 2,
    mediaType: TYPES.manifest,
    config: described(config, TYPES.config),
    layers: layers.map((layer) => described(layer, TYPES.layer)),
  });
  return { architecture, manifest, config, layers };
}

/** Writes the files that describe the archive: those of OCI, and `manifest.json` for older versions of Docker, with the first image. */
async function writeIndex(folder: string, images: readonly Image[]): Promise<void> {
  const manifests = images.map(({ manifest, architecture }) => ({
    ...described(manifest, TYPES.manifest),
    platform: { architecture, os: 'linux' },
  }));
  const index = { schemaVersion: 2, mediaType: TYPES.index };
  const top =
    manifests.length === 1
      ? manifests[0]
      : described(await writeBlob(join(folder, 'blobs', 'sha256'), { ...index, manifests }), TYPES.index);
  const annotations = {
    'org.opencontainers.image.ref.name': version,
    'io.containerd.image.name': `docker.io/library/${name}:${version}`,
  };
  await write(folder, 'oci-layout', { imageLayoutVersion: '1.0.0' });
  await write(folder, 'index.json', { ...index, manifests: [{ ...top, annotations }] });
  const pathOf = ({ digest }: Blob) => `blobs/sha256/${digest}`;
  await write(
    folder,
    'manifest.json',
    images.slice(0, 1).map(({ config, layers }) => ({
      Config: pathOf(config),
      RepoTags: [`${name}:${version}`],
      Layers: layers.map(pathOf),
    })),
  );
}

async function writeBlob(blobs: string, value: object): Promise<Blob> {
  const text = JSON.stringify(value);
  const digest = createHash('sha256').update(text).digest('hex');
  await writeFile(join(blobs, digest), text);
  return { digest, size: Buffer.byteLength(text) };
}

async function write(folder: string, file: string, value: object): Promise<void> {
  await writeFile(join(folder, file), JSON.stringify(value));
}

if (import.meta.main) {
  const architectures = process.argv.slice(2).map(architectureOf);
  await buildArchive(IMAGE_ARCHIVE, {
    ...(architectures.length > 0 && { architectures }),
    say: (line) => console.log(line),
  });
  console.log(
    `${relative(ROOT, IMAGE_ARCHIVE)} is ready. Load it with one of: docker load -i FILE, kind load image-archive FILE`,
  );
}
