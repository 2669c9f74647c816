import { mkdtemp, rm } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { createServer, type ServerOptions } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { filesOf } from '../../source/read/unpack.ts';
import type { SourceSecret } from '../../source/remote/credentials.ts';
import type { FetchOptions, Remote } from '../../source/remote/remote.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';
import { listening, PROXIED_HOST } from '../support/loginProxy.ts';
import { digestOf } from '../../api/digest.ts';

/** An empty folder for the rest of the test. */
export async function testFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-test-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

export async function testAuthority(): Promise<CertificateAuthority> {
  return await CertificateAuthority.create(await testFolder());
}

/** An HTTPS server for the rest of the test. @returns `host:port`, with a host for which a proxy is used */
export async function standIn(
  ca: CertificateAuthority,
  listener: RequestListener,
  tls: ServerOptions = {},
): Promise<string> {
  const server = createServer({ ...(await ca.issueServer([], [PROXIED_HOST])), ...tls }, listener);
  return `${PROXIED_HOST}:${await listening(server)}`;
}

export function secretWith(values: Record<string, string>): SourceSecret {
  return { name: 'login', values: new Map(Object.entries(values)) };
}

/** Fetches a source as the plugin does. @returns its revision, and the text of its files by path */
export async function fetched(
  remote: Remote,
  more: Partial<FetchOptions> = {},
): Promise<{ revision: string; files: Record<string, string> }> {
  const content = await remote.fetch(await fetchOptions(more));
  const files = (await filesOf(content)).map(
    ({ path, content: bytes }) => [path, Buffer.from(bytes).toString()] as const,
  );
  return { revision: content.revision, files: Object.fromEntries(files) };
}

export async function fetchOptions(more: Partial<FetchOptions> = {}): Promise<FetchOptions> {
  const networks = new AllowedNetworks({ local: true });
  return {
    last: undefined,
    folder: await testFolder(),
    networks,
    signal: new AbortController().signal,
    ...more,
  };
}

/** The content of a registry, by the end of each path. Like the reference registry, it hides an index from clients that do not accept it. */
export class Artifacts {
  readonly #content = new Map<string, { body: Buffer; type: string }>();

  /** Adds an artifact with one layer for each file. @returns its descriptor */
  push(
    tag: string,
    files: Record<string, string | Buffer>,
    type = 'application/vnd.oci.image.layer.v1.tar',
    config?: string,
  ): object {
    const layers = Object.entries(files).map(([title, content]) => ({
      ...this.#add('blobs', Buffer.from(content), type),
      ...(title !== '' && { annotations: { 'org.opencontainers.image.title': title } }),
    }));
    return this.#tag(
      tag,
      { layers, config: { mediaType: config } },
      'application/vnd.oci.image.manifest.v1+json',
    );
  }

  index(tag: string, manifests: readonly object[]): void {
    this.#tag(tag, { manifests }, 'application/vnd.oci.image.index.v1+json');
  }

  readonly serve: RequestListener = ({ url = '', headers }, response) => {
    const found = this.#content.get(url.split('/').slice(-2).join('/'));
    const isHidden = found?.type.includes('index') === true && headers.accept?.includes(found.type) !== true;
    if (found === undefined || isHidden) response.writeHead(404).end();
    else response.writeHead(200, { 'docker-content-digest': digestOf(found.body) }).end(found.body);
  };

  #tag(tag: string, content: object, type: string): object {
    const body = Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType: type, ...content }));
    this.#content.set(`manifests/${tag}`, { body, type });
    return this.#add('manifests', body, type);
  }

  #add(folder: string, body: Buffer, type: string): object {
    this.#content.set(`${folder}/${digestOf(body)}`, { body, type });
    return { mediaType: type, digest: digestOf(body), size: body.length };
  }
}
