// Reads what a set with a Fleet keeps in Secrets: its record, and its revisions. Whoever may write Secrets can replace both.
import type { KubeObject } from '../../api/object.ts';
import { shortened } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import type { Revision } from '../../engine/revisions/revision.ts';
import type { SetRecord } from '../../engine/sets/record.ts';
import { memoryToParse } from '../../kube/transport/jsonSize.ts';
import { migratedGenerated, migratedRecord } from '../../engine/migrate/migrate.ts';

const MAX_RECORD_BYTES = 8 * 1024 * 1024;
const MAX_REVISION_MEMORY = 256 * 1024 * 1024;

/** The Secret of the record is found by the name of the set, and so also after a restore. */
export function recordRef({ metadata }: ReleaseSet): { namespace: string; name: string } {
  return { namespace: metadata.namespace ?? '', name: shortened(`convoy-set-${metadata.name}`, 253) };
}

/** @throws RenderUnreadable */
export async function recordIn(secret: KubeObject): Promise<{ record: SetRecord; digest: string }> {
  const data = (secret['data'] ?? {}) as Partial<Record<'record' | 'digest', string>>;
  const digest = atob(data.digest ?? '');
  const packed = Buffer.from(data.record ?? '', 'base64');
  const { text } = await unpackRender({ renderRef: digest, packed }, MAX_RECORD_BYTES);
  return { record: migratedRecord(JSON.parse(text) as SetRecord, `Secret ${secret.metadata.name}`), digest };
}

/** @throws RenderUnreadable */
export function revisionIn(version: string, text: string): Revision {
  if (memoryToParse(Buffer.from(text)) > MAX_REVISION_MEMORY) throw new RenderUnreadable('it is too large');
  return {
    version,
    releases: new Map(
      (JSON.parse(text) as Release[]).map((one) => [one.metadata.name, migratedGenerated(one)]),
    ),
  };
}
