import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceCredentials } from './credentials.ts';
import type { FetchOptions } from './remote.ts';
import { accountVariables } from '../../runtime/sandbox/account.ts';

const HOST = /^(?:[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])$/i;
const DEFAULT_PORT = '22';

/**
 * The variables with which git connects to a server over ssh. Only the key and the known hosts of the Secret count, and the address is
 * fixed after it was checked.
 * @throws SourceError if the Secret is incomplete
 */
export async function sshVariables(
  { href: url, hostname, port }: URL,
  { sshKey, knownHosts, password }: SourceCredentials,
  { folder, networks }: Pick<FetchOptions, 'folder' | 'networks'>,
): Promise<Record<string, string>> {
  if (sshKey === undefined || knownHosts === undefined)
    throw new SourceError(
      `${url} needs an ssh key: name a Secret in spec.source.git.secretRef, with the keys identity and known_hosts, or ask an administrator for a shared login that has them`,
    );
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
    BatchMode: password === undefined ? 'yes' : 'no',
    // The passphrase is never sent to the server as a password.
    PreferredAuthentications: 'publickey',
    NumberOfPasswordPrompts: '1',
    ConnectTimeout: '10',
    HostName: address,
    // Without the alias, ssh would look for the key of the address.
    HostKeyAlias: port === '' || port === DEFAULT_PORT ? host : `[${host}]:${port}`,
  };
  const flags = Object.entries(options).map(([name, value]) => `-o '${name}=${value}'`);
  return {
    GIT_SSH_COMMAND: ['ssh', '-F', 'none', ...flags].join(' '),
    GIT_SSH_VARIANT: 'ssh',
    ...(await accountVariables(folder)),
    ...(password !== undefined && (await passphraseVariables(folder, password))),
  };
}

/** Ssh only takes the passphrase of a key from a program. */
async function passphraseVariables(folder: string, passphrase: string): Promise<Record<string, string>> {
  const program = join(folder, 'passphrase');
  await writeFile(program, '#!/bin/sh\nprintf "%s\\n" "$PASSPHRASE"\n', { mode: 0o700 });
  return { SSH_ASKPASS: program, SSH_ASKPASS_REQUIRE: 'force', PASSPHRASE: passphrase };
}

/** Ssh rejects a key that others can read, or that does not end with a line break. */
async function write(file: string, text: string): Promise<string> {
  await writeFile(file, `${text.replaceAll('\r\n', '\n').trimEnd()}\n`, { mode: 0o600 });
  return file;
}
