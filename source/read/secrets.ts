import { createHash } from 'node:crypto';
import pMap from 'p-map';
import { type Fetched, SourceError } from '../../engine/source/fetched.ts';
import { isArchive } from '../../engine/source/files.ts';
import { secretData, type NamespaceReader } from './secretOf.ts';

const CONCURRENCY = 4;

/** Reads the files in Secrets (docs/reference/sources.md, "In the cluster"). @throws SourceError if one of them cannot be read */
export async function fetchSecrets(names: readonly string[], place: NamespaceReader): Promise<Fetched> {
  const read = async (name: string): Promise<[string, string][]> => {
    const what = `the source Secret ${name} in ${place.namespace}`;
    const data = await secretData(place, name, what);
    if (data !== undefined) return data;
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
