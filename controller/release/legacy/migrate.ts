import { isDeepStrictEqual } from 'node:util';
import { FIELD_MANAGER, RESOURCES } from '../../../api/group.ts';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { managedFieldsOf } from '../../../engine/drift/mark.ts';
import { migratedStatus } from '../../../engine/status/legacy/statusOfFormat1.ts';
import { writeStatus } from '../../base/own.ts';
import type { Services } from '../../run/services.ts';
import { withVerdicts } from '../../../engine/status/legacy/statusOfFormat7.ts';
import { StoredRelease } from '../../run/run.ts';

/**
 * Stores the status of a Release in the current format, if an earlier release of Convoy has written it.
 * @returns the Release as it is now
 */
export async function migrate(services: Services, given: Release): Promise<Release> {
  const release = await fromFormat1(services, given);
  const status = withVerdicts(release);
  if (isDeepStrictEqual(status, release.status ?? {})) return release;
  const stored = new StoredRelease(services, release);
  await stored.write(status);
  return stored.release;
}

async function fromFormat1({ home: { client }, log }: Services, release: Release): Promise<Release> {
  const status = migratedStatus(release);
  if (status === undefined) return release;
  // The API server cannot apply to an object that does not match its schema, but it can patch it.
  const { metadata } = release;
  const patch = [
    { op: 'replace', path: '/metadata/resourceVersion', value: metadata.resourceVersion },
    { op: 'replace', path: '/status', value: status },
  ];
  const options = { fieldManager: FIELD_MANAGER, subresource: 'status' } as const;
  const patched = await client.patch<Release>(RESOURCES.Release, metadata, { type: 'json', patch }, options);
  log.info({ release: storeKey(release) }, 'migrated the status from format 1');
  // Later applies only remove the fields that an apply has set.
  const applied =
    (await writeStatus(client, RESOURCES.Release, { ...patched, status: {} }, status)) ?? patched;
  // Kubernetes 1.34 gives the patched fields a second owner, which would keep them for ever.
  const owners = managedFieldsOf(applied);
  const managedFields = owners.filter(
    ({ operation, subresource }) => operation === 'Apply' || subresource !== 'status',
  );
  if (managedFields.length === owners.length) return applied;
  const alone = { metadata: { resourceVersion: applied.metadata.resourceVersion, managedFields } };
  return await client.patch<Release>(RESOURCES.Release, metadata, { type: 'merge', patch: alone });
}
