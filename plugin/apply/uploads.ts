import { createHmac, hash, randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import pMap from 'p-map';
import { Header, Pax } from 'tar/core/raw';
import { KEY_OF_NAMES, MANAGED_BY, MANAGED_BY_LABEL, SOURCE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue, ownedBy, shortened } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { KubeClient } from '../../kube/client.ts';
import { resourcePath, SECRETS } from '../../kube/resource.ts';
import { isAlreadyExists, isConflict, isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import type { Session } from '../../client/session/session.ts';
import { valuesOfVersion } from '../../engine/status/versionValues.ts';

const TYPE = 'convoy.kumodo.io/source.v1';
const KEY = 'files.tar.gz';
/** The API server accepts Secrets of up to 1 MiB. */
const PART_BYTES = 768 * 1024;
const BLOCK = 512;
const CONCURRENCY = 4;
const WRITE = { fieldManager: 'kubectl-convoy' };

type Named = Pick<Release, 'metadata'>;

/**
 * The name of an upload follows from its content and a random key. The role `view` can read the names in the Release, but the key is
 * only on the Secrets, so nobody can test guesses of a password.
 */
export interface Uploader extends Named {
  key: string;
  /** Those in the Release. A name that was made without the key stays until its content changes. */
  names: ReadonlySet<string>;
}

export async function uploaderOf(
  release: Named,
  live: Release | undefined,
  client: KubeClient | undefined,
): Promise<Uploader> {
  const names = live === undefined ? [] : uploadNames(live);
  // A dry run needs no right to list Secrets.
  const existing =
    (names.length > 0 && client && (await findUploads(client, release).catch(unless(isForbidden)))) || [];
  const [key = randomUUID()] = existing.flatMap(({ metadata }) =>
    names.includes(metadata.name) ? (metadata.annotations?.[KEY_OF_NAMES] ?? []) : [],
  );
  return { metadata: release.metadata, key, names: new Set(names.map(withoutPart)) };
}

/** Without the end that depends on the compression. */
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
  return nameWith(
    names.has(nameWith(digest)) ? digest : createHmac('sha256', key).update(digest).digest('hex'),
  );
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
    ...{
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: {
        name,
        namespace: metadata.namespace ?? '',
        labels,
        annotations: { [KEY_OF_NAMES]: ofNames },
      },
    },
    type: TYPE,
    immutable: true,
    data,
  };
}

function entryOf({ path, content }: SourceFile): Uint8Array[] {
  const bytes = Buffer.from(content);
  const header = new Header({ path, type: 'File', size: bytes.length, mode: 0o644, mtime: new Date(0) });
  const block = Buffer.alloc(BLOCK);
  const isLong = header.encode(block);
  return [
    ...(isLong ? [new Pax({ path }).encode()] : []),
    block,
    bytes,
    Buffer.alloc(-bytes.length & (BLOCK - 1)),
  ];
}

/** A session in which the Secrets exist already, so that a render before the upload reads what the controller will. */
export function asIfUploaded(session: Session, secrets: readonly KubeObject[]): Session {
  const byPath = new Map(
    secrets.map((one) => [resourcePath(SECRETS, one.metadata.namespace, one.metadata.name), one]),
  );
  const real = session.transport;
  const transport: Transport = {
    request: async (request) => {
      const body = request.method === 'GET' ? byPath.get(request.path) : undefined;
      return body === undefined ? await real.request(request) : { status: 200, headers: {}, body };
    },
    stream: (request) => real.stream(request),
    close: () => real.close(),
  };
  return { ...session, transport, client: new KubeClient(transport) };
}

/** The uploads of a Release that exist, without their content. */
export async function findUploads(
  client: KubeClient,
  { metadata: { name, namespace = '' } }: Named,
): Promise<KubeObject[]> {
  const scope = {
    namespace,
    labelSelector: `${SOURCE_LABEL}=${labelValue(name)}`,
    fieldSelector: `type=${TYPE}`,
    metadataOnly: true,
  };
  return (await client.listAll(SECRETS, scope)).items;
}

/** Creates those that are not among the existing ones. @returns all uploads of the Release */
export async function upload(
  client: KubeClient,
  secrets: readonly KubeObject[],
  { existing, owner }: { existing: readonly KubeObject[]; owner: Release | undefined },
): Promise<KubeObject[]> {
  const isOfEarlier = ({ metadata }: KubeObject): boolean =>
    metadata.ownerReferences?.some(({ uid }) => uid !== owner?.metadata.uid) === true;
  // Kubernetes is about to delete those of an earlier Release with this name.
  await removeUploads(client, existing.filter(isOfEarlier));
  const kept = existing.filter((one) => !isOfEarlier(one));
  const missing = secrets.filter(({ metadata }) => !kept.some((one) => one.metadata.name === metadata.name));
  const create = async (secret: KubeObject): Promise<KubeObject> => {
    const metadata = { ...secret.metadata, ...(owner && { ownerReferences: [ownedBy(owner)] }) };
    await client.create(SECRETS, { ...secret, metadata }, WRITE).catch(unless(isAlreadyExists));
    return { ...secret, metadata };
  };
  return [...kept, ...(await pMap(missing, create, { concurrency: CONCURRENCY }))];
}

/** Keeps the uploads that the Release names, and the values of its history. Earlier files go: a rollback uses a stored render. */
export async function settleUploads(
  client: KubeClient,
  release: Release,
  uploads: readonly KubeObject[],
): Promise<void> {
  const earlier = (release.status?.history ?? []).map((entry) => ({
    spec: { source: {}, content: { helm: valuesOfVersion(entry) ?? {} } },
  }));
  const names = [release, ...earlier].flatMap(uploadNames);
  const isUsed = ({ metadata }: KubeObject): boolean => names.includes(metadata.name);
  const patch = { type: 'merge', patch: { metadata: { ownerReferences: [ownedBy(release)] } } } as const;
  const ownerless = uploads.filter((one) => isUsed(one) && one.metadata.ownerReferences === undefined);
  await pMap(ownerless, ({ metadata }) => client.patch(SECRETS, metadata, patch, WRITE), {
    concurrency: CONCURRENCY,
  });
  await removeUploads(
    client,
    uploads.filter((one) => !isUsed(one)),
  );
}

export function uploadNames({ spec }: Pick<Release, 'spec'>): string[] {
  const { valuesSource, valuesFrom = [] } = spec.content?.helm ?? {};
  return [
    ...[spec.source, valuesSource].flatMap((source) => source?.secret?.names ?? []),
    ...valuesFrom.filter(isUploadedValue).map(({ name }) => name),
  ];
}

export async function removeUploads(client: KubeClient, uploads: readonly KubeObject[]): Promise<void> {
  const remove = ({ metadata }: KubeObject): Promise<unknown> =>
    client.delete(SECRETS, metadata, { uid: metadata.uid }).catch(unless(isNotFound, isConflict));
  await pMap(uploads, remove, { concurrency: CONCURRENCY });
}
