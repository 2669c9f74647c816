import { createReadStream } from 'node:fs';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { Parser } from 'tar/parse';
import { type Manifest, putBlob, putManifest } from '../../source/registry/content.ts';
import { defaultCredentialsFile, readCredentials } from '../../source/registry/credentials.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import { parseRepository } from '../../source/registry/reference.ts';
import { digestOf, Registry } from '../../source/registry/registry.ts';
import { CliProblem, usageProblem } from '../cli/problem.ts';
import { CLIENT_VERSION } from '../cli/version.ts';
import type { Note } from './steps.ts';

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
 * @returns its reference, with the digest
 * @throws CliProblem
 */
export async function pushImage({ to, file, env, note, signal }: Push): Promise<string> {
  const repository = parseRepository(`oci://${to}`);
  if ('problem' in repository)
    throw usageProblem(
      `invalid value ${JSON.stringify(to)} for --push`,
      'use HOST/REPOSITORY, without a tag',
    );
  const blobs = await readArchive(file ?? join(dirname(__filename), 'convoy-image.tar'));
  const { manifest, layers } = manifestIn(blobs);
  const credentials = (): ReturnType<typeof readCredentials> =>
    readCredentials(defaultCredentialsFile(env), repository, { isGiven: false });
  const registry = new Registry({
    repository,
    credentials,
    userAgent: `kubectl-convoy/${CLIENT_VERSION}`,
    signal,
  });
  try {
    for (const [index, { digest, size }] of layers.entries()) {
      note(`part ${index + 1} of ${layers.length}, ${Math.ceil(size / 2 ** 20)} MiB`);
      await putBlob(registry, blobs.get(pathOf(digest)) ?? incomplete());
    }
    await putManifest(registry, CLIENT_VERSION, manifest);
    return `${to}:${CLIENT_VERSION}@${digestOf(manifest)}`;
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    throw new CliProblem(`the image cannot be uploaded to ${to}`, {
      why: [error.message],
      hints: [`log in, for example: docker login ${repository.host}`],
      cause: error,
    });
  } finally {
    await registry.close();
  }
}

/** Reads the files of an archive. The largest has about 80 MiB. */
async function readArchive(file: string): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const parser = new Parser({
    onReadEntry: (entry) => {
      const chunks: Buffer[] = [];
      entry.on('data', (chunk) => chunks.push(chunk));
      entry.on('end', () => files.set(entry.path, Buffer.concat(chunks)));
    },
  });
  try {
    await pipeline(createReadStream(file), parser as unknown as NodeJS.WritableStream);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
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

function manifestIn(files: ReadonlyMap<string, Buffer>): { manifest: Buffer; layers: Manifest['layers'] } {
  const index = JSON.parse(files.get('index.json')?.toString('utf8') ?? '{}') as {
    manifests?: { digest: string }[];
  };
  const manifest = files.get(pathOf(index.manifests?.[0]?.digest ?? '')) ?? incomplete();
  const { layers, config } = JSON.parse(manifest.toString('utf8')) as Manifest;
  return { manifest, layers: [...layers, config] };
}

function incomplete(): never {
  throw new CliProblem('the archive is not a complete OCI image', { hints: ['build it again: make image'] });
}
