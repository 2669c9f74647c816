import { createHash } from 'node:crypto';
import { cp, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { create } from 'tar';
import { buildImage } from './build.ts';
import { copyDebian } from './debian.ts';
import { type Blob, type Layer, writeLayer } from './layer.ts';
import { imageNode } from './node.ts';
import { softwareBill } from './sbom.ts';

const ROOT = join(import.meta.dirname, '..', '..');
/** The archive that `make image` writes. */
export const IMAGE_ARCHIVE = join(ROOT, 'dist', 'convoy-image.tar');

const TYPES = {
  layer: 'application/vnd.oci.image.layer.v1.tar+gzip',
  config: 'application/vnd.oci.image.config.v1+json',
  manifest: 'application/vnd.oci.image.manifest.v1+json',
  index: 'application/vnd.oci.image.index.v1+json',
} as const;

/** A user without any right on the node. */
const USER = 65532;
const ACCOUNTS = {
  'etc/passwd': `root:x:0:0:root:/:/bin/false\nconvoy:x:${USER}:${USER}:convoy:/tmp:/bin/false\n`,
  'etc/group': `root:x:0:\nconvoy:x:${USER}:\n`,
};

export interface ImageOptions {
  /** Folder with helm and kustomize. */
  tools: string;
  say: (line: string) => void;
}

/**
 * Builds the image of the controller and the webhook without a container engine: each layer is a folder with files that exist anyway.
 * The same versions of all parts result in the same bytes.
 * @param file the archive, which `docker load`, `ctr images import` and `kind load image-archive` read
 */
export async function buildArchive(file: string, { tools, say }: ImageOptions): Promise<void> {
  const node = imageNode(ROOT);
  const work = await mkdtemp(join(tmpdir(), 'convoy-image-'));
  const blobs = join(work, 'image', 'blobs', 'sha256');
  const folder = async (name: string): Promise<string> => {
    await mkdir(join(work, name), { recursive: true });
    return join(work, name);
  };
  try {
    await mkdir(blobs, { recursive: true });
    const programs = (await readdir(tools)).map((name) => join(tools, name));
    say('copying git, ssh, certificates and time zones from packages of Debian …');
    const system = await folder('system');
    const debian = await copyDebian(system, [node]);
    for (const [path, text] of Object.entries(ACCOUNTS)) await writeFile(join(system, path), text);
    const runtime = await folder('runtime');
    await cp(node, join(runtime, 'usr/bin/node'));
    for (const program of programs)
      await cp(program, join(runtime, 'usr/bin', program.split('/').at(-1) ?? ''));
    const convoy = await folder('convoy');
    await buildImage(join(convoy, 'convoy'));
    await writeFile(join(convoy, 'convoy', 'sbom.spdx.json'), await softwareBill(debian, programs));
    const layers: Layer[] = [];
    for (const layer of [system, runtime, convoy]) {
      say(`compressing ${layer.split('/').at(-1) ?? ''} …`);
      layers.push(await writeLayer(layer, blobs));
    }
    await writeIndex(join(work, 'image'), layers);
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

/** Writes the files that describe the image: those of OCI, and `manifest.json` for older versions of Docker. */
async function writeIndex(folder: string, layers: readonly Layer[]): Promise<void> {
  const { name, version, description } = JSON.parse(
    await readFile(join(ROOT, 'package.json'), 'utf8'),
  ) as Record<'name' | 'version' | 'description', string>;
  const blobs = join(folder, 'blobs', 'sha256');
  const config = await writeBlob(blobs, {
    architecture: 'amd64',
    os: 'linux',
    config: {
      User: `${USER}:${USER}`,
      Env: [
        'PATH=/usr/bin',
        'HOME=/tmp',
        'MALLOC_ARENA_MAX=2',
        'SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt',
      ],
      WorkingDir: '/convoy',
      Labels: {
        'org.opencontainers.image.title': name,
        'org.opencontainers.image.version': version,
        'org.opencontainers.image.description': description,
        'org.opencontainers.image.licenses': 'Apache-2.0',
      },
    },
    rootfs: { type: 'layers', diff_ids: layers.map(({ diffId }) => `sha256:${diffId}`) },
  });
  const described = ({ digest, size }: Blob, mediaType: string) => ({
    mediaType,
    digest: `sha256:${digest}`,
    size,
  });
  const manifest = await writeBlob(blobs, {
    schemaVersion: 2,
    mediaType: TYPES.manifest,
    config: described(config, TYPES.config),
    layers: layers.map((layer) => described(layer, TYPES.layer)),
  });
  const annotations = {
    'org.opencontainers.image.ref.name': version,
    'io.containerd.image.name': `docker.io/library/${name}:${version}`,
  };
  await write(folder, 'oci-layout', { imageLayoutVersion: '1.0.0' });
  await write(folder, 'index.json', {
    schemaVersion: 2,
    mediaType: TYPES.index,
    manifests: [{ ...described(manifest, TYPES.manifest), annotations }],
  });
  const pathOf = ({ digest }: Blob) => `blobs/sha256/${digest}`;
  await write(folder, 'manifest.json', [
    { Config: pathOf(config), RepoTags: [`${name}:${version}`], Layers: layers.map(pathOf) },
  ]);
}

async function writeBlob(blobs: string, value: object): Promise<Blob> {
  const text = JSON.stringify(value);
  const digest = createHash('sha256').update(text).digest('hex');
  await writeFile(join(blobs, digest), text);
  return { digest, size: Buffer.byteLength(text) };
}

async function write(folder: string, name: string, value: object): Promise<void> {
  await writeFile(join(folder, name), JSON.stringify(value));
}

if (import.meta.main) {
  const [tools = ''] = process.argv.slice(2);
  await buildArchive(IMAGE_ARCHIVE, { tools, say: (line) => console.log(line) });
  console.log(
    `${IMAGE_ARCHIVE} is ready. Load it with one of: docker load -i FILE, kind load image-archive FILE`,
  );
}
