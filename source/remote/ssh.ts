import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceCredentials } from './credentials.ts';
import type { FetchOptions } from './remote.ts';

const HOST = /^(?:[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])$/i;
const DEFAULT_PORT = '22';

/**
 * The command by which git connects to a server over ssh. Only the key and the known hosts of the Secret count, and the address is
 * fixed after it was checked.
 * @throws SourceError if the Secret is incomplete
 */
export async function sshCommand(
  url: string,
  { sshKey, knownHosts }: SourceCredentials,
  { folder, networks }: Pick<FetchOptions, 'folder' | 'networks'>,
): Promise<string> {
  if (sshKey === undefined || knownHosts === undefined)
    throw new SourceError(
      `${url} needs an ssh key: name a Secret in spec.source.git.secretRef, with the keys identity and known_hosts`,
    );
  const { hostname, port } = new URL(url);
  if (!HOST.test(hostname))
    throw new SourceError(`${url}: "${hostname}" is not a host name: correct the URL`);
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  const address = await networks.resolve(host).catch((error: unknown) => {
    throw new SourceError(
      `${url} cannot be fetched: ${error instanceof Error ? error.message : String(error)}`,
      { cause: error },
    );
  });
  const key = await write(join(folder, 'identity'), sshKey);
  const known = await write(join(folder, 'known_hosts'), knownHosts);
  const options = {
    IdentityFile: key,
    IdentitiesOnly: 'yes',
    UserKnownHostsFile: known,
    GlobalKnownHostsFile: '/dev/null',
    StrictHostKeyChecking: 'yes',
    BatchMode: 'yes',
    ConnectTimeout: '10',
    HostName: address,
    // Without the alias, ssh would look for the key of the address.
    HostKeyAlias: port === '' || port === DEFAULT_PORT ? host : `[${host}]:${port}`,
  };
  return [
    'ssh',
    '-F',
    'none',
    ...Object.entries(options).map(([name, value]) => `-o '${name}=${value}'`),
  ].join(' ');
}

/** Ssh rejects a key that others can read, or that does not end with a line break. */
async function write(file: string, text: string): Promise<string> {
  await writeFile(file, `${text.trimEnd()}\n`, { mode: 0o600 });
  return file;
}
