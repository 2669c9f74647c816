import type { Answer } from '../../runtime/web/exchange.ts';
import { RegistryError } from './errors.ts';
import { type Registry } from './registry.ts';
import { headerOf } from '../../runtime/web/exchange.ts';
import { jsonObjectIn } from '../../api/json.ts';
import { digestOf } from '../../api/digest.ts';

/** A reference to a blob in a manifest. */
export interface Descriptor {
  mediaType: string;
  digest: string;
  /** In bytes. */
  size: number;
  annotations?: Record<string, string>;
}

/** The fields of an image manifest that Convoy uses. */
export interface Manifest {
  schemaVersion: 2;
  mediaType: string;
  artifactType?: string;
  config: Descriptor;
  layers: Descriptor[];
  annotations?: Record<string, string>;
}

export const MANIFEST_TYPE = 'application/vnd.oci.image.manifest.v1+json';
export const INDEX_TYPE = 'application/vnd.oci.image.index.v1+json';
const ACCEPTED = [
  MANIFEST_TYPE,
  INDEX_TYPE,
  'application/vnd.docker.distribution.manifest.v2+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
].join(', ');

/** The config of artifacts that have none (OCI image specification, "empty descriptor"). */
export const EMPTY = Buffer.from('{}');
export const EMPTY_DESCRIPTOR: Descriptor = {
  mediaType: 'application/vnd.oci.empty.v1+json',
  digest: digestOf(EMPTY),
  size: EMPTY.length,
};

const PAGE = 1000;

/** An entry of an index. */
interface Listed extends Descriptor {
  artifactType?: string;
  platform?: { os?: string };
}

/** Indexes in indexes. */
const MAX_DEPTH = 3;
/** Entries of one index. */
const MAX_TRIED = 4;
const PROOF_TYPE =
  /\b(?:sig|signatures?|sigstore|(?:co|simple)sign(?:ing)?|attest\w*|spdx|cyclonedx|in-toto)\b/;
const IMAGE_CONFIG = /\.(?:oci\.image\.config|docker\.container\.image)\./;

/** Returns a manifest by tag or digest, also through an index; undefined if it does not exist. @throws RegistryError */
export async function getManifest(
  registry: Registry,
  reference: string,
  depth = 0,
): Promise<Manifest | undefined> {
  const headers = { accept: ACCEPTED };
  const { status, body } = await registry.send(
    { method: 'GET', at: `manifests/${reference}`, headers },
    [200, 404],
  );
  if (status === 404) return undefined;
  if (reference.startsWith('sha256:') && digestOf(body) !== reference) throw corrupt(registry, reference);
  const listed = jsonObjectIn<{ manifests: Listed[] }>(body.toString())?.manifests;
  const entries = depth < MAX_DEPTH ? contentIn(listed) : [];
  if (entries.length > 0) return await firstArtifact(registry, entries, depth + 1);
  const manifest = manifestIn(body);
  if (manifest === undefined)
    throw new RegistryError(
      `registry ${registry.repository.host}: ${registry.repository.name}:${reference} is not an image manifest, which Convoy needs: use another tag, or replace this one`,
    );
  return manifest;
}

/** The digests of the entries that may have a chart or manifests. An index may also list images, signatures and attestations. */
function contentIn(entries: readonly Listed[] | undefined): string[] {
  if (!Array.isArray(entries)) return [];
  const valid = (entries as Listed[]).filter(({ digest }) => /^sha256:[\da-f]{64}$/.test(digest));
  const content = valid.filter(
    ({ artifactType = '', platform }) => platform?.os !== 'unknown' && !PROOF_TYPE.test(artifactType),
  );
  const typed = content.filter(({ artifactType = '' }) => /cncf\.(?:helm|flux)/.test(artifactType));
  const portable = content.filter(({ platform }) => platform === undefined);
  const best = [typed, portable].find(({ length }) => length > 0) ?? content.slice(0, 1);
  return best.slice(0, MAX_TRIED).map(({ digest }) => digest);
}

/** Only its manifest tells an image without a platform from files. An image is read if there is nothing else. */
async function firstArtifact(
  registry: Registry,
  digests: readonly string[],
  depth: number,
): Promise<Manifest | undefined> {
  let image: Manifest | undefined;
  for (const digest of digests) {
    const manifest = await getManifest(registry, digest, depth);
    if (!IMAGE_CONFIG.test((manifest as Partial<Manifest> | undefined)?.config?.mediaType ?? ''))
      return manifest;
    image ??= manifest;
  }
  return image;
}

/** Returns the digest of the manifest that a tag points to; undefined if the tag does not exist. @throws RegistryError */
export async function digestOfTag(registry: Registry, tag: string): Promise<string | undefined> {
  const request = { at: `manifests/${tag}`, headers: { accept: ACCEPTED } };
  const answer = await registry.send({ method: 'HEAD', ...request }, [200, 404, 405]);
  if (answer.status === 404) return undefined;
  const told = headerOf(answer, 'docker-content-digest');
  if (told !== undefined) return told;
  const { status, digest } = await registry.send({ method: 'GET', ...request }, [200, 404]);
  return status === 404 ? undefined : digest;
}

/** @throws RegistryError */
export async function putManifest(
  registry: Registry,
  tag: string,
  manifest: Buffer,
  mediaType = MANIFEST_TYPE,
): Promise<void> {
  const headers = { 'content-type': mediaType };
  await registry.send({ method: 'PUT', at: `manifests/${tag}`, headers, body: manifest }, [200, 201]);
}

/** Deletes a manifest or a tag. Not found is fine. @throws RegistryError */
export async function deleteManifest(registry: Registry, reference: string): Promise<void> {
  await registry.send({ method: 'DELETE', at: `manifests/${reference}` }, [200, 202, 204, 404]);
}

/**
 * Returns the content of a blob after verifying its digest.
 * @returns undefined if it does not exist
 * @throws RegistryError, ContentCorrupt
 */
export async function getBlob(registry: Registry, { digest, size }: Descriptor): Promise<Buffer | undefined> {
  const request = { method: 'GET', at: `blobs/${digest}`, maxBytes: size } as const;
  const { status, body, isCut } = await registry.send(request, [200, 404]);
  if (status === 404) return undefined;
  if (isCut || body.length !== size || digestOf(body) !== digest) throw corrupt(registry, digest);
  return body;
}

/**
 * Downloads a blob to a new file after verifying its digest.
 * @throws RegistryError, ContentCorrupt
 */
export async function downloadBlob(
  registry: Registry,
  { digest, size }: Descriptor,
  into: string,
): Promise<void> {
  const answer = await registry.send({ method: 'GET', at: `blobs/${digest}`, maxBytes: size, into }, [200]);
  if (answer.isCut || answer.digest !== digest) throw corrupt(registry, digest);
}

/** Uploads a blob unless it exists. @returns true if it was uploaded @throws RegistryError */
export async function putBlob(registry: Registry, content: Uint8Array): Promise<boolean> {
  const digest = digestOf(content);
  const { status } = await registry.send({ method: 'HEAD', at: `blobs/${digest}` }, [200, 404]);
  if (status === 200) return false;
  const begun = await registry.send({ method: 'POST', at: 'blobs/uploads/', body: new Uint8Array() }, [202]);
  const location = URL.parse(headerOf(begun, 'location') ?? '', registry.urlOf('blobs/uploads/').href);
  if (location === null)
    throw new RegistryError(
      `registry ${registry.repository.host} returned no upload location: see the log of the registry`,
    );
  location.searchParams.set('digest', digest);
  const headers = { 'content-type': 'application/octet-stream' };
  await registry.send({ method: 'PUT', at: location, headers, body: content }, [200, 201, 204]);
  return true;
}

/** Stops a registry whose pages never end. */
const MAX_PAGES = 1_000;
/** Google's registries describe all manifests in the list of tags, and send it as one page (bytes). */
const MAX_TAG_LIST = 32 * 1024 * 1024;

/**
 * Returns the tags that start with a prefix, sorted. Reads all pages, since some registries do not sort their tags.
 * @throws RegistryError
 */
export async function listTags(registry: Registry, prefix: string): Promise<string[]> {
  const found = new Set<string>();
  const asked = new Set<string>();
  let at: URL | undefined = registry.urlOf(`tags/list?n=${PAGE}`);
  let byTag = true;
  while (at !== undefined && !asked.has(at.href)) {
    if (asked.add(at.href).size > MAX_PAGES)
      throw new RegistryError(
        `registry ${registry.repository.host} has more than ${MAX_PAGES} pages of tags: name the tag, or delete old ones`,
      );
    const request = { method: 'GET', at, maxBytes: MAX_TAG_LIST } as const;
    const answer = await registry.send(request, asked.size === 1 ? [200, 400, 404] : [200]);
    if (answer.status === 400) {
      // The registry allows only smaller pages.
      at = registry.urlOf('tags/list');
      continue;
    }
    const tags = answer.status === 404 ? [] : tagsIn(registry, answer);
    for (const tag of tags) if (tag.startsWith(prefix)) found.add(tag);
    byTag &&= (answer.headers['link'] ?? '') === '';
    at = linkedPage(at, answer) ?? (byTag ? pageAfter(at, tags) : undefined);
  }
  return [...found].sort();
}

/** The next page of a list, by the header `Link`. */
export function linkedPage(at: URL, { headers }: Answer): URL | undefined {
  const [, next] = /<([^>]*)>[^<]*\brel="?next/i.exec(String(headers['link'] ?? '')) ?? [];
  const link = next === undefined ? null : URL.parse(next, at.href);
  // A registry behind a proxy may not know its own address.
  return link === null ? undefined : new URL(link.pathname + link.search, at.origin);
}

/** A registry that sends no links may have more after a full page. */
function pageAfter(at: URL, tags: readonly string[]): URL | undefined {
  const last = tags.at(-1);
  if (last === undefined || tags.length !== PAGE) return undefined;
  return new URL(`?n=${PAGE}&last=${encodeURIComponent(last)}`, at);
}

function tagsIn({ repository }: Registry, { body, isCut }: Answer): string[] {
  if (isCut)
    throw new RegistryError(
      `registry ${repository.host} returned a list of tags of more than ${MAX_TAG_LIST >> 20} MiB: name the tag, or delete old versions`,
    );
  const list = jsonObjectIn<{ tags: string[] | null }>(body.toString());
  if (list === undefined)
    throw new RegistryError(
      `registry ${repository.host} returned a list of tags that is not JSON: see the log of the registry`,
    );
  return list.tags ?? [];
}

function manifestIn(body: Buffer): Manifest | undefined {
  const manifest = jsonObjectIn<Manifest>(body.toString());
  return Array.isArray(manifest?.layers) ? (manifest as Manifest) : undefined;
}

function corrupt({ repository }: Registry, digest: string): ContentCorrupt {
  return new ContentCorrupt(
    `registry ${repository.host}: the content of ${repository.name} with digest ${digest} does not match its digest`,
  );
}

/** The registry returned content that does not match its digest. */
export class ContentCorrupt extends RegistryError {
  override name = 'ContentCorrupt';
}
