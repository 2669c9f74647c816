import { SourceError } from '../../engine/source/fetched.ts';
import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import type { SourceSecret } from '../remote/credentials.ts';
import { unreadable } from './unreadable.ts';
import { hasCredentials, parseGitUrl } from '../../engine/source/gitUrl.ts';

/** The credentials of a source outside of the cluster. @throws SourceError if its Secret does not exist, or its URL has any */
export async function secretOf(
  { url, secretRef }: { url: string; secretRef?: { name: string } },
  { client, namespace }: { client: KubeClient; namespace: string },
): Promise<SourceSecret | undefined> {
  refuseCredentials(url);
  return secretRef && (await readSecret(client, namespace, secretRef.name));
}

/** Everyone who can read the Release, its events or the log would see them. */
function refuseCredentials(address: string): void {
  const url = parseGitUrl(address);
  if (url === null) throw new SourceError('the url in spec.source is not a valid URL: correct it');
  if (!hasCredentials(address)) return;
  const { protocol, host, pathname } = url;
  throw new SourceError(
    `the url in spec.source contains credentials: set it to ${protocol}//${host}${pathname}, move them to a Secret, and name it in secretRef`,
  );
}

async function readSecret(client: KubeClient, namespace: string, name: string): Promise<SourceSecret> {
  const what = `Secret ${name} in ${namespace} (from secretRef)`;
  const secret = await findLive<DataObject>(client, SECRETS, { namespace, name }).catch((error: unknown) => {
    throw unreadable(error, what);
  });
  if (secret === undefined) throw new SourceError(`${what} does not exist: create it, or correct the name`);
  const values = Object.entries(secret.data ?? {}).map(([key, value]): [string, string] => [
    key,
    Buffer.from(value, 'base64').toString(),
  ]);
  return { name, values: new Map(values) };
}
