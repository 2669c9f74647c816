import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { sameJson } from '../../engine/objects/value.ts';
import type { KubeClient } from '../../kube/client.ts';
import { ApiError, isAlreadyExists, isConflict } from '../../kube/transport/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { findUploads, removeUploads, settleUploads, upload, uploadNames } from './uploads.ts';
import { APPLY_MANAGER, type Wanted } from './wanted.ts';
import { explain } from '../../client/base/explain.ts';

/** The controller writes the status often, and each time can cause a conflict. */
const MAX_TRIES = 20;
const WRITE = { fieldManager: APPLY_MANAGER };

/** Uploads the files, and then writes the Release. @returns it as it is stored */
export async function store(client: KubeClient, { release, live, uploads }: Wanted): Promise<Release> {
  const hasUploads = uploads.length > 0 || (live !== undefined && uploadNames(live).length > 0);
  if (!hasUploads) return await writeRelease(client, release, live);
  const existing = await findUploads(client, release);
  const all = await upload(client, uploads, { existing, owner: live });
  try {
    const stored = await writeRelease(client, release, live);
    await settleUploads(client, stored, all);
    return stored;
  } catch (error) {
    // After any other error, the Release may have been written.
    if (error instanceof Rejected)
      await removeUploads(
        client,
        all.filter((one) => !existing.includes(one)),
      );
    throw error;
  }
}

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
    const isOld = /unknown field|exactly one of/.test(error.serverMessage);
    throw new Rejected(`the API server rejects Release ${name} in ${namespace}, so nothing was changed`, {
      why: [error.serverMessage],
      hints: isOld
        ? [
            'the CRDs are older than this plugin. An administrator can upgrade them: kubectl convoy upgrade',
            'or, without an installation: kubectl convoy install --local',
          ]
        : explain(error).hints,
      cause: error,
    });
  }
}

async function update(client: KubeClient, { metadata, spec }: Release, read: Release): Promise<Release> {
  const changes = (['labels', 'annotations'] as const).filter(
    (field) => !sameJson(metadata[field] ?? {}, read.metadata[field] ?? {}),
  );
  if (changes.length === 0 && sameJson(spec, read.spec)) return read;
  for (let [live, tries] = [read, 1]; ; tries += 1) {
    const withOwn = (field: 'labels' | 'annotations'): Record<string, string> => {
      const [before = {}, own = {}] = [read.metadata[field], metadata[field]];
      const others = Object.entries(live.metadata[field] ?? {}).filter(([key]) => before[key] === own[key]);
      return Object.fromEntries([
        ...others,
        ...Object.entries(own).filter(([key]) => before[key] !== own[key]),
      ]);
    };
    const patch = [
      { op: 'replace', path: '/metadata/resourceVersion', value: live.metadata.resourceVersion },
      { op: 'replace', path: '/spec', value: spec },
      ...changes.map((field) => ({ op: 'add', path: `/metadata/${field}`, value: withOwn(field) })),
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

export function isSameSpec(one: Release | undefined, other: Release | undefined): boolean {
  return one?.metadata.uid === other?.metadata.uid && one?.metadata.generation === other?.metadata.generation;
}
