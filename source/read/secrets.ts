import { createHash } from 'node:crypto';
import pMap from 'p-map';
import { type Fetched, SourceError } from '../../engine/source/fetched.ts';
import { isArchive } from '../../engine/source/files.ts';
import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import { unreadable } from './unreadable.ts';

const CONCURRENCY = 4;

/** Reads the files in Secrets (docs/reference/source-kinds.md, "secret"). @throws SourceError if one of them cannot be read */
export async function fetchSecrets(
  names: readonly string[],
  { client, namespace }: { client: KubeClient; namespace: string },
): Promise<Fetched> {
  const read = async (name: string): Promise<[string, string][]> => {
    const what = `the source Secret ${name} in ${namespace}`;
    const secret = await findLive<DataObject>(client, SECRETS, { namespace, name }).catch(
      (error: unknown) => {
        throw unreadable(error, what);
      },
    );
    if (secret !== undefined) return Object.entries(secret.data ?? {});
    throw new SourceError(
      `${what} does not exist: create it, or upload the files again with kubectl convoy apply`,
    );
  };
  const parts = Map.groupBy((await pMap(names, read, { concurrency: CONCURRENCY })).flat(), ([key]) => key);
  const digest = createHash('sha256');
  const fetched: Omit<Fetched, 'revision'> = { files: [], archives: [] };
  for (const [key, found] of [...parts].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const content = new Uint8Array(Buffer.concat(found.map(([, base64]) => Buffer.from(base64, 'base64'))));
    digest.update(`${key}\0${content.length}\0`).update(content);
    if (isArchive(key)) fetched.archives.push({ folder: '', label: `key ${key} of the source`, content });
    else fetched.files.push({ path: key, content });
  }
  return { ...fetched, revision: `sha256:${digest.digest('hex')}` };
}
