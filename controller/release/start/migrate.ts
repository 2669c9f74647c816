import { FIELD_MANAGER, RESOURCES } from '../../../api/group.ts';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { migratedStatus } from '../../../engine/status/migrate.ts';
import { writeStatus } from '../../base/own.ts';
import type { Services } from '../../run/services.ts';

/**
 * Stores the status of a Release in the current format, if an earlier release of Convoy has written it.
 * @returns the Release as it is now
 */
export async function migrate({ home: { client }, log }: Services, release: Release): Promise<Release> {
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
  return (await writeStatus(client, RESOURCES.Release, { ...patched, status: {} }, status)) ?? patched;
}
