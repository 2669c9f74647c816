import { SourceError } from '../../engine/source/fetched.ts';

/** The decoded keys of the Secret that `secretRef` names. */
export interface SourceSecret {
  name: string;
  values: ReadonlyMap<string, string>;
}

/** The keys of a Secret for git and HTTP sources. Most of them are those that Flux uses. */
export interface SourceCredentials {
  username?: string;
  password?: string;
  token?: string;
  /** Certificate of the authority that has signed the certificate of the server (PEM). */
  ca?: string;
  /** Private ssh key. */
  sshKey?: string;
  knownHosts?: string;
  /** A GitHub App: its id, installation, private key and API. */
  appId?: string;
  appInstallation?: string;
  appKey?: string;
  appApi?: string;
}

const KEYS: Readonly<Record<keyof SourceCredentials, readonly string[]>> = {
  username: ['username'],
  password: ['password'],
  token: ['bearerToken'],
  ca: ['ca.crt', 'caFile'],
  sshKey: ['identity', 'ssh-privatekey', 'sshPrivateKey'],
  knownHosts: ['known_hosts'],
  appId: ['githubAppID'],
  appInstallation: ['githubAppInstallationID'],
  appKey: ['githubAppPrivateKey'],
  appApi: ['githubAppBaseURL', 'githubAppEnterpriseBaseUrl'],
};

/**
 * @param read by default all keys, as for git
 * @throws SourceError if the Secret has none of the keys that such a source reads
 */
export function credentialsOf(
  secret: SourceSecret | undefined,
  read = Object.keys(KEYS) as readonly (keyof SourceCredentials)[],
): SourceCredentials {
  if (secret === undefined) return {};
  const found = credentialsIfAny(secret, read);
  if (Object.keys(found).length > 0) return found;
  const known = read.map((field) => KEYS[field][0]).join(', ');
  const held = [...secret.values.keys()].join(', ') || 'none';
  throw new SourceError(
    `Secret ${secret.name} (from secretRef) has no key that this source reads: use ${known}; its keys: ${held}`,
  );
}

/** Those of these fields that the Secret has. */
export function credentialsIfAny(
  secret: SourceSecret,
  read: readonly (keyof SourceCredentials)[],
): SourceCredentials {
  const found = read.flatMap((field) => {
    const value = KEYS[field].map((key) => secret.values.get(key)).find((one) => one !== undefined);
    return value === undefined ? [] : [[field, value] as const];
  });
  return Object.fromEntries(found);
}

/** The Authorization header for the credentials; undefined if there are none. */
export function authorizationOf({ username, password = '', token }: SourceCredentials): string | undefined {
  if (token !== undefined && token.trim() !== '') return `Bearer ${token.trim()}`;
  if (username === undefined && password === '') return undefined;
  return `Basic ${Buffer.from(`${username ?? ''}:${password}`).toString('base64')}`;
}
