// Writes a Release and its uploads, without overwriting what somebody else has changed.
//
// Example: the controller writes the status between the command's read and its write. That conflict is harmless, so the command writes again.
// If somebody has changed the spec instead, the command fails.
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { sameJson } from '../../engine/objects/value.ts';
import type { KubeClient } from '../../kube/client.ts';
import { ApiError, isAlreadyExists, isConflict, isUnserved, unless } from '../../kube/transport/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Wanted } from './input.ts';
import { findUploads, removeUploads, settleUploads, upload } from './storedUploads.ts';
import { uploadNames } from './uploads.ts';
import { APPLY_MANAGER } from './wanted.ts';
import { explain } from '../../client/base/explain.ts';
import { SOURCE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue } from '../../api/ownership.ts';
import { findLive } from '../../kube/find.ts';
import { outdatedCrds, UPGRADE_CRDS } from '../../apply/stored/crds.ts';

/** The controller writes the status often, and each time can cause a conflict. */
const MAX_TRIES = 20;
const WRITE = { fieldManager: APPLY_MANAGER };

/** Uploads the files, and then writes the Release. @returns it as it is stored */
export async function store(client: KubeClient, wanted: Wanted): Promise<Release> {
  const { release, live, uploads } = wanted;
  const hasUploads = uploads.length > 0 || (live !== undefined && uploadNames(live).length > 0);
  if (!hasUploads) return await writeRelease(client, release, live);
  const existing = wanted.stored ?? (await findUploads(client, release));
  try {
    const all = await upload(client, uploads, { existing, owner: live });
    const stored = await writeRelease(client, release, live);
    await settleUploads(client, stored, all);
    return stored;
  } catch (error) {
    const [cleanup] = await Promise.allSettled([
      removeUnused(client, release, { existing, isRejected: error instanceof Rejected }),
    ]);
    // The uploads of a Release that exists have an owner, and its next command removes them.
    if (cleanup.status === 'fulfilled' || live !== undefined) throw error;
    const { message, why, hints } = explain(error);
    const { name, namespace = '' } = release.metadata;
    const selector = `${SOURCE_LABEL}=${labelValue(name)}`;
    throw new CliProblem(message, {
      why: [...why, `the uploaded files may be left: ${explain(cleanup.reason).message}`],
      hints: [
        ...hints,
        `if the Release does not exist, remove them: kubectl -n ${namespace} delete secrets -l ${selector}`,
      ],
      cause: error,
    });
  }
}

/** Removes what a failed command has uploaded. */
async function removeUnused(
  client: KubeClient,
  release: Release,
  { existing, isRejected }: { existing: readonly KubeObject[]; isRejected: boolean },
): Promise<void> {
  const stored = await findLive<Release>(client, RESOURCES.Release, release.metadata).catch(
    unless(isUnserved),
  );
  // The write may be stored although its answer was lost, and the Release then needs these uploads.
  if (stored !== undefined && !isRejected) return;
  // Another command may have stored the same files meanwhile.
  const inUse = stored === undefined ? [] : uploadNames(stored);
  const own = uploadNames(release).filter((name) => !inUse.includes(name));
  const known = new Set(existing.map(({ metadata }) => metadata.uid));
  const all = await findUploads(client, release);
  await removeUploads(
    client,
    all.filter(({ metadata }) => !known.has(metadata.uid) && own.includes(metadata.name)),
  );
}

/** The API server has refused the write, so it is certain that nothing was stored. */
class Rejected extends CliProblem {}

/** Writes spec, labels and annotations, unless somebody else has changed the spec since `live` was read. */
export async function writeRelease(
  client: KubeClient,
  release: Release,
  live: Release | undefined,
): Promise<Release> {
  const { name, namespace = '' } = release.metadata;
  try {
    return live === undefined
      ? await client.create(RESOURCES.Release, release, WRITE)
      : await update(client, release, live);
  } catch (error) {
    if (isAlreadyExists(error) || isConflict(error))
      throw new CliProblem(`somebody else has changed Release ${name} in ${namespace} meanwhile`, {
        hints: ['repeat the command'],
        cause: error,
      });
    if (!(error instanceof ApiError) || error.status >= 500) throw error;
    const outdated = await outdatedCrds(client);
    throw new Rejected(`the API server rejects Release ${name} in ${namespace}, so nothing was changed`, {
      why: [error.serverMessage, ...(outdated === undefined ? [] : [outdated])],
      hints:
        outdated === undefined
          ? explain(error).hints
          : [UPGRADE_CRDS, 'or, without an installation: kubectl convoy install --local'],
      cause: error,
    });
  }
}

async function update(client: KubeClient, { metadata, spec }: Release, read: Release): Promise<Release> {
  const changes = (['labels', 'annotations'] as const).filter(
    (field) => !sameJson(metadata[field] ?? {}, read.metadata[field] ?? {}),
  );
  if (changes.length === 0 && sameJson(spec, read.spec)) return read;
  let live = read;
  for (let tries = 1; ; tries += 1) {
    const patch = [
      { op: 'replace', path: '/metadata/resourceVersion', value: live.metadata.resourceVersion },
      { op: 'replace', path: '/spec', value: spec },
      ...changes.map((field) => ({
        op: 'add',
        path: `/metadata/${field}`,
        value: withOwnChanges(live.metadata[field] ?? {}, {
          read: read.metadata[field] ?? {},
          own: metadata[field] ?? {},
        }),
      })),
    ];
    try {
      return await client.patch<Release>(RESOURCES.Release, metadata, { type: 'json', patch }, WRITE);
    } catch (error) {
      if (!isConflict(error) || tries >= MAX_TRIES) throw error;
      live = await client.get<Release>(RESOURCES.Release, metadata);
      if (!isSameSpec(live, read)) throw error;
    }
  }
}

type Keys = Record<string, string>;

/** The labels or annotations that the Release has now, with the keys that the command has added, changed or removed since it read them. */
function withOwnChanges(present: Keys, { read, own }: { read: Keys; own: Keys }): Keys {
  const isChanged = (key: string): boolean => read[key] !== own[key];
  return Object.fromEntries([
    ...Object.entries(present).filter(([key]) => !isChanged(key)),
    ...Object.entries(own).filter(([key]) => isChanged(key)),
  ]);
}

export function isSameSpec(one: Release | undefined, other: Release | undefined): boolean {
  return one?.metadata.uid === other?.metadata.uid && one?.metadata.generation === other?.metadata.generation;
}
