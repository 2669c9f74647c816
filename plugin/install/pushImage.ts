import { createReadStream } from 'node:fs';
import { dirname, join } from 'node:path';
import { entries } from 'tar/core/raw';
import {
  type Descriptor,
  INDEX_TYPE,
  type Manifest,
  putBlob,
  putManifest,
} from '../../source/registry/content.ts';
import { dockerLogin } from '../../source/registry/dockerLogin.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import { parseRepository } from '../../source/registry/reference.ts';
import { Registry } from '../../source/registry/registry.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import type { Note } from './steps.ts';
import { digestOf } from '../../api/digest.ts';

export interface Push {
  /** `HOST/REPOSITORY` */
  to: string;
  /** The archive; by default `convoy-image.tar` next to this program, where `make image` writes it. */
  file: string | undefined;
  env: NodeJS.ProcessEnv;
  note: Note;
  signal: AbortSignal;
}

/**
 * Uploads the image of Convoy to a registry.
 * @returns its reference, with the digest, and the architectures that it has
 * @throws CliProblem
 */
export async function pushImage({
  to,
  file,
  env,
  note,
  signal,
}: Push): Promise<{ image: string; architectures: string[] }> {
  const repository = parseRepository(`oci://${to}`);
  if ('problem' in repository)
    throw usageProblem(
      `invalid value ${JSON.stringify(to)} for --push`,
      'use HOST/REPOSITORY, without a tag',
    );
  const blobs = await readArchive(file ?? join(dirname(__filename), 'convoy-image.tar'));
  const { top, mediaType, images } = contentOf(blobs);
  const layers = images.flatMap(({ parts }) => parts);
  const registry = new Registry({
    repository,
    credentials: () => dockerLogin(repository, env),
    maxPauseMs: 120_000,
    userAgent: `kubectl-convoy/${CLIENT_VERSION}`,
    signal,
  });
  try {
    for (const [index, { digest, size }] of layers.entries()) {
      note(`part ${index + 1} of ${layers.length}, ${Math.ceil(size / 2 ** 20)} MiB`);
      await putBlob(registry, blobs.get(pathOf(digest)) ?? incomplete());
    }
    if (mediaType === INDEX_TYPE)
      for (const { manifest } of images) await putManifest(registry, digestOf(manifest), manifest);
    await putManifest(registry, CLIENT_VERSION, top, mediaType);
    return {
      image: `${to}:${CLIENT_VERSION}@${digestOf(top)}`,
      architectures: images.map(({ architecture }) => architecture),
    };
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    throw new CliProblem(`the image cannot be uploaded to ${to}`, {
      why: [error.message.replace(/Convoy retries.*$/, 'repeat the command')],
      hints: mayLackLogin(error) ? [`log in, for example: docker login ${repository.host}`] : [],
      cause: error,
    });
  } finally {
    await registry.close();
  }
}

/** Without a status, an error with a cause is one of the network. */
function mayLackLogin({ status, cause }: RegistryError): boolean {
  return status === undefined ? cause === undefined : status === 401 || status === 403;
}

/** Reads the files of an archive. The largest has about 80 MiB. */
async function readArchive(file: string): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>();
  try {
    for await (const entry of entries(createReadStream(file), { strict: true }))
      files.set(entry.path, Buffer.from(await entry.arrayBuffer()));
  } catch (error) {
    const { code, tarCode } = error as { code?: string; tarCode?: string };
    if (tarCode !== undefined) incomplete();
    if (code !== 'ENOENT') throw error;
    throw new CliProblem(`the archive with the image does not exist: ${file}`, {
      hints: ['to build it: make image', 'to use another file: -f FILE'],
      cause: error,
    });
  }
  return files;
}

function pathOf(digest: string): string {
  return `blobs/${digest.replace(':', '/')}`;
}

/** The image for one architecture. */
interface Image {
  manifest: Buffer;
  parts: Descriptor[];
  architecture: string;
}

/** `top` is the manifest of the only image, or the index of several. */
function contentOf(files: ReadonlyMap<string, Buffer>): { top: Buffer; mediaType: string; images: Image[] } {
  const blob = ({ digest }: Descriptor): Buffer => files.get(pathOf(digest)) ?? incomplete();
  const listed = (index: Buffer | undefined): Descriptor[] =>
    (JSON.parse(index?.toString('utf8') ?? '{}') as { manifests?: Descriptor[] }).manifests ?? [];
  const [first = incomplete()] = listed(files.get('index.json'));
  const images = (first.mediaType === INDEX_TYPE ? listed(blob(first)) : [first])
    .map(blob)
    .map((manifest): Image => {
      const { layers, config } = JSON.parse(manifest.toString('utf8')) as Manifest;
      const { architecture } = JSON.parse(blob(config).toString('utf8')) as { architecture: string };
      return { manifest, parts: [...layers, config], architecture };
    });
  return { top: blob(first), mediaType: first.mediaType, images };
}

function incomplete(): never {
  throw new CliProblem('the archive is not a complete OCI image', { hints: ['build it again: make image'] });
}
