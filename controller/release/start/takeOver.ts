// Lets the installed controller and commands with `--local` take turns on one Release.
//
// Example: a user installs a Release with `apply --local`, which adds no finalizers, because nothing would remove them later. Then Convoy is
// installed. Its controller adds the finalizers to the Release and to its records, and continues from the same status.
import pMap from 'p-map';
import { FINALIZER } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { KubeObject } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { RENDER_SECRET_TYPE } from '../../../api/storedRender.ts';
import type { KubeClient } from '../../../kube/client.ts';
import { type ApiResource, SECRETS } from '../../../kube/resource.ts';
import { isForbidden } from '../../../kube/transport/errors.ts';
import { holdFinalizer, releaseFinalizer } from '../../base/own.ts';
import type { Services } from '../../run/services.ts';
import { StoredRelease } from '../../run/run.ts';

const CONCURRENCY = 4;

/** Continues a Release after a command with `--local`, or in one. @returns it as it is now */
export async function takeOver(services: Services, release: Release): Promise<Release> {
  return await withRestartedDeadline(services, await withFinalizers(services, release));
}

/** No wave was applied since the last command, so a rollout with waves left gets its whole time again. */
async function withRestartedDeadline(services: Services, release: Release): Promise<Release> {
  const { status = {} } = release;
  const { local, attempt, rollout } = status;
  const isContinued = local !== undefined && local.at !== services.command?.startedAt;
  if (!isContinued || attempt?.kind !== 'Sync' || rollout?.state !== 'Progressing') return release;
  const stored = new StoredRelease(services, release);
  await stored.write({ ...status, rollout: { ...rollout, startedAt: services.now().toISOString() } });
  return stored.release;
}

/**
 * A Release and its records have a finalizer only while an installed controller manages them. This adds it after a command with
 * `--local`, and removes it in such a command.
 */
async function withFinalizers({ home: { client }, command }: Services, release: Release): Promise<Release> {
  const { metadata, status } = release;
  if (metadata.deletionTimestamp !== undefined) return release;
  if (command === undefined) {
    if (status?.local === undefined) return release;
    const held = await holdFinalizer(client, RESOURCES.Release, release);
    await eachRecord(client, release, holdFinalizer);
    return held;
  }
  if (status?.local !== undefined || metadata.finalizers?.includes(FINALIZER) !== true) return release;
  await eachRecord(client, release, releaseFinalizer);
  await releaseFinalizer(client, RESOURCES.Release, release);
  return await client.get<Release>(RESOURCES.Release, metadata);
}

/** Changes the inventory and the stored renders. */
async function eachRecord(
  client: KubeClient,
  { metadata: { namespace = '', uid } }: Release,
  change: (client: KubeClient, resource: ApiResource, record: KubeObject) => Promise<unknown>,
): Promise<void> {
  const kinds = [
    [RESOURCES.ReleaseInventory, {}],
    [SECRETS, { fieldSelector: `type=${RENDER_SECRET_TYPE}` }],
  ] as const;
  for (const [resource, scope] of kinds) {
    const { items } = await client
      .listAll(resource, { ...scope, namespace, metadataOnly: true })
      .catch((error: unknown) => {
        // A controller with another render store may lack the right, and then never deletes these Secrets itself.
        if (resource === SECRETS && isForbidden(error)) return { items: [] };
        throw error;
      });
    const own = items.filter(
      ({ metadata }) =>
        metadata.deletionTimestamp === undefined &&
        metadata.ownerReferences?.some((owner) => owner.uid === uid) === true,
    );
    await pMap(own, (record) => change(client, resource, record), { concurrency: CONCURRENCY });
  }
}
