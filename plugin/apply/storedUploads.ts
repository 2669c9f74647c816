// Creates and removes the uploads of a Release on the cluster. uploads.ts says what they are.
//
// Example: the second `apply` of a changed chart creates a new Secret, and writes the Release. Only then does it remove the Secret of the
// first one, so that the Release never names a Secret that is gone.
import { randomUUID } from 'node:crypto';
import pMap from 'p-map';
import { KEY_OF_NAMES, SOURCE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue, ownedBy } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isAlreadyExists, isConflict, isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import { valuesOfVersion } from '../../engine/status/versionValues.ts';
import { UPLOAD_TYPE, type Uploader, uploadNames, withoutPart } from './uploads.ts';
import type { ApplyInput } from './input.ts';

const CONCURRENCY = 4;

const WRITE = { fieldManager: 'kubectl-convoy' };

/** The uploads of a Release that exist, without their content. */
export async function findUploads(
  client: KubeClient,
  { metadata: { name, namespace = '' } }: Pick<Release, 'metadata'>,
): Promise<KubeObject[]> {
  const scope = {
    namespace,
    labelSelector: `${SOURCE_LABEL}=${labelValue(name)}`,
    fieldSelector: `type=${UPLOAD_TYPE}`,
    metadataOnly: true,
  };
  return (await client.listAll(SECRETS, scope)).items;
}

/** Creates those that the Release does not have yet. @returns all uploads of the Release */
export async function upload(
  client: KubeClient,
  secrets: readonly KubeObject[],
  { existing, owner }: { existing: readonly KubeObject[]; owner: Release | undefined },
): Promise<KubeObject[]> {
  const isOfEarlierRelease = ({ metadata }: KubeObject): boolean =>
    metadata.ownerReferences?.some(({ uid }) => uid !== owner?.metadata.uid) === true;
  // Kubernetes is about to delete those of an earlier Release with this name.
  await removeUploads(client, existing.filter(isOfEarlierRelease));
  const kept = existing.filter((one) => !isOfEarlierRelease(one));
  const isKept = ({ metadata }: KubeObject): boolean =>
    kept.some((one) => one.metadata.name === metadata.name);
  // One that the Release does not name may have been removed since the list, by the command that has made it.
  const named = owner === undefined ? [] : uploadNames(owner);
  const missing = secrets.filter((secret) => !isKept(secret) || !named.includes(secret.metadata.name));
  const create = async (secret: KubeObject): Promise<KubeObject> => {
    const metadata = { ...secret.metadata, ...(owner && { ownerReferences: [ownedBy(owner)] }) };
    await client.create(SECRETS, { ...secret, metadata }, WRITE).catch(unless(isAlreadyExists));
    return { ...secret, metadata };
  };
  const created = await pMap(missing, create, { concurrency: CONCURRENCY });
  return [...kept, ...created.filter((secret) => !isKept(secret))];
}

/**
 * Keeps the uploads that the Release names, and those with the values of its history, and makes the Release their owner. Earlier files go,
 * since a rollback uses a stored render.
 */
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

export async function removeUploads(client: KubeClient, uploads: readonly KubeObject[]): Promise<void> {
  const remove = ({ metadata }: KubeObject): Promise<unknown> =>
    client.delete(SECRETS, metadata, { uid: metadata.uid }).catch(unless(isNotFound, isConflict));
  await pMap(uploads, remove, { concurrency: CONCURRENCY });
}

/** Continues with the key of the uploads that exist. */
export async function uploaderOf(
  release: Pick<Release, 'metadata'>,
  { live, stored, client }: Pick<ApplyInput, 'live' | 'stored' | 'client'>,
): Promise<Uploader> {
  const names = live === undefined ? [] : uploadNames(live);
  // A dry run needs no right to list Secrets.
  const existing =
    names.length > 0 && client !== undefined
      ? (stored ?? (await findUploads(client, release).catch(unless(isForbidden))))
      : undefined;
  const inUse = (existing ?? []).filter(({ metadata }) => names.includes(metadata.name));
  const [key = randomUUID()] = inUse.flatMap(({ metadata }) => metadata.annotations?.[KEY_OF_NAMES] ?? []);
  return { metadata: release.metadata, key, names: new Set(names.map(withoutPart)) };
}
