// Packs the local files and secret values of `apply` into Secrets, the *uploads*, from which the controller reads them.
//
// Example: a chart becomes one archive in the Secret `shop-source-3f9a…`. The name follows from the content, so an unchanged chart leaves the
// Release unchanged. A large archive is divided into parts, each with one more suffix.
import { createHmac, hash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { Header, Pax } from 'tar/core/raw';
import { KEY_OF_NAMES, MANAGED_BY, MANAGED_BY_LABEL, SOURCE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue, shortened } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { SourceFile } from '../../engine/source/files.ts';

export const UPLOAD_TYPE = 'convoy.kumodo.io/source.v1';
const KEY = 'files.tar.gz';
/** The API server accepts Secrets of up to 1 MiB. */
const PART_BYTES = 768 * 1024;
/** A tar archive consists of blocks of this size, and ends with two empty ones. */
const BLOCK = 512;

/**
 * The name of an upload follows from its content and a random key. The role `view` can read the names in the Release, but the key is
 * only on the Secrets, so nobody can test guesses of a password.
 */
export interface Uploader extends Pick<Release, 'metadata'> {
  key: string;
  /** The names of the uploads that the Release has now. */
  names: ReadonlySet<string>;
}

/** The name of an upload without the suffix of a part, which depends on the compression. */
export function withoutPart(name: string): string {
  return name.replace(/(-source-\w{16})-\w{8}$/, '$1');
}

/** Files as Secrets. */
export function secretsOf(release: Uploader, files: readonly SourceFile[]): KubeObject[] {
  const tar = Buffer.concat([
    ...files.toSorted((a, b) => (a.path < b.path ? -1 : 1)).flatMap(entryOf),
    Buffer.alloc(2 * BLOCK),
  ]);
  const packed = gzipSync(tar);
  const prefix = nameOf(release, 'source', tar);
  return Array.from({ length: Math.ceil(packed.length / PART_BYTES) }, (_, index) => {
    const part = packed.subarray(index * PART_BYTES, (index + 1) * PART_BYTES);
    // Another version of Node may compress in another way, and its parts must not be joined with these.
    const own = packed.length > PART_BYTES ? `${prefix}-${hash('sha256', part).slice(0, 8)}` : prefix;
    return secretOf(release, own, { [KEY]: part });
  });
}

export function sourceOf(uploads: readonly KubeObject[]): Release['spec']['source'] {
  return { secret: { names: uploads.map(({ metadata }) => metadata.name) } };
}

/** One value of a chart as a Secret, with the key `value`. */
export function secretOfValue(release: Uploader, text: string): KubeObject {
  const value = Buffer.from(text);
  return secretOf(release, nameOf(release, 'value', value), { value });
}

export function isUploadedSource(name: string): boolean {
  return /-source-[0-9a-f]{16}(?:-[0-9a-f]{8})?$/.test(name);
}

export function isUploadedValue({ kind, name }: { kind: string; name: string }): boolean {
  return kind === 'Secret' && /-value-[0-9a-f]{16}$/.test(name);
}

function nameOf({ metadata, key, names }: Uploader, what: string, content: Buffer): string {
  const digest = hash('sha256', content);
  const nameWith = (id: string): string => `${shortened(metadata.name, 200)}-${what}-${id.slice(0, 16)}`;
  // A name that was made without a key stays until its content changes, since a new name would count as a new input.
  if (names.has(nameWith(digest))) return nameWith(digest);
  return nameWith(createHmac('sha256', key).update(digest).digest('hex'));
}

function secretOf(
  { metadata, key: ofNames }: Uploader,
  name: string,
  keys: Record<string, Buffer>,
): KubeObject {
  const labels = { [MANAGED_BY_LABEL]: MANAGED_BY, [SOURCE_LABEL]: labelValue(metadata.name) };
  const data = Object.fromEntries(
    Object.entries(keys).map(([key, bytes]) => [key, bytes.toString('base64')]),
  );
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: metadata.namespace ?? '', labels, annotations: { [KEY_OF_NAMES]: ofNames } },
    type: UPLOAD_TYPE,
    immutable: true,
    data,
  };
}

/** The blocks of one file in a tar archive. They have no time and no owner, so that the same files give the same bytes. */
function entryOf({ path, content }: SourceFile): Uint8Array[] {
  const bytes = Buffer.from(content);
  const header = new Header({ path, type: 'File', size: bytes.length, mode: 0o644, mtime: new Date(0) });
  const block = Buffer.alloc(BLOCK);
  const isLong = header.encode(block);
  return [
    ...(isLong ? [new Pax({ path }).encode()] : []),
    block,
    bytes,
    Buffer.alloc((BLOCK - (bytes.length % BLOCK)) % BLOCK),
  ];
}

export function uploadNames({ spec }: Pick<Release, 'spec'>): string[] {
  const { valuesSource, valuesFrom = [] } = spec.content?.helm ?? {};
  return [
    ...[spec.source, valuesSource].flatMap((source) => source?.secret?.names ?? []),
    ...valuesFrom.filter(isUploadedValue).map(({ name }) => name),
  ];
}
