import { createPrivateKey, X509Certificate } from 'node:crypto';
import { defined } from '../../engine/objects/value.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { Login } from '../identity/login.ts';
import type { RegistryCredentials } from '../registry/credentials.ts';

/** The decoded keys of the Secret that `secretRef` names. */
export interface SourceSecret {
  name: string;
  values: ReadonlyMap<string, string>;
  /** Set for a shared login: no address outside of this one may get it. */
  sharedFor?: string;
  /** Set if a ServiceAccount logs in to the registry. */
  identity?: { login: Login<RegistryCredentials>; label: string };
}

/** The keys of a Secret for git and HTTP sources. Most of them are those that Flux uses. */
export interface SourceCredentials {
  username?: string;
  password?: string;
  token?: string;
  /** Certificate of the authority that has signed the certificate of the server (PEM). */
  ca?: string;
  /** A client certificate and its key (PEM): both or none. */
  cert?: string;
  key?: string;
  /** Private ssh key. */
  sshKey?: string;
  knownHosts?: string;
  /** A GitHub App: its id, installation, private key and API. */
  appId?: string;
  appInstallation?: string;
  appKey?: string;
  appApi?: string;
}

/** The keys that each field is read from, the usual one first, and whether messages must hide its value. */
const KEYS: Readonly<Record<keyof SourceCredentials, { keys: readonly string[]; isSecret: boolean }>> = {
  username: { keys: ['username'], isSecret: false },
  password: { keys: ['password'], isSecret: true },
  token: { keys: ['bearerToken'], isSecret: true },
  ca: { keys: ['ca.crt', 'caFile'], isSecret: false },
  cert: { keys: ['tls.crt', 'certFile', 'tlsClientCertData'], isSecret: false },
  key: { keys: ['tls.key', 'keyFile', 'tlsClientCertKey'], isSecret: true },
  sshKey: { keys: ['identity', 'ssh-privatekey', 'sshPrivateKey'], isSecret: true },
  knownHosts: { keys: ['known_hosts'], isSecret: false },
  appId: { keys: ['githubAppID'], isSecret: false },
  appInstallation: { keys: ['githubAppInstallationID'], isSecret: false },
  appKey: { keys: ['githubAppPrivateKey'], isSecret: true },
  appApi: { keys: ['githubAppBaseURL', 'githubAppEnterpriseBaseUrl'], isSecret: false },
};

/** What no message may contain: the secret values, also without their line break, and the header that is made of them. */
export function secretsAmong(credentials: SourceCredentials): string[] {
  const fields = (Object.keys(KEYS) as (keyof SourceCredentials)[]).filter((field) => KEYS[field].isSecret);
  const values = fields.flatMap((field) => credentials[field] ?? []);
  return [
    ...new Set(
      [...values, ...values.map((value) => value.trim()), authorizationOf(credentials) ?? []].flat(),
    ),
  ];
}

export const TLS_FIELDS = ['ca', 'cert', 'key'] as const;
export const HTTP_FIELDS = ['username', 'password', 'token', ...TLS_FIELDS] as const;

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
  const known = read.map((field) => KEYS[field].keys[0]).join(', ');
  const held = [...secret.values.keys()].join(', ') || 'none';
  throw new SourceError(
    `Secret ${secret.name} (from secretRef) has no key that this source reads: use ${known}; its keys: ${held}`,
  );
}

/** Those of these fields that the Secret has. @throws SourceError if it has only a client certificate that cannot be used */
export function credentialsIfAny(
  secret: SourceSecret,
  read: readonly (keyof SourceCredentials)[],
): SourceCredentials {
  const found = read.flatMap((field) => {
    const value = KEYS[field].keys.map((key) => secret.values.get(key)).find((one) => one !== undefined);
    return value === undefined ? [] : [[field, value] as const];
  });
  // A Secret of type `tls` needs both keys, even if they are empty.
  const { cert = '', key = '', ...others }: SourceCredentials = Object.fromEntries(found);
  if (cert.trim() === '' || key.trim() === '') return others;
  const problem = problemOfPair(cert, key);
  if (problem === undefined) return { ...others, cert, key };
  // The Secret may be that of the server, and be named only for its authority.
  if (secret.values.size > 2) return others;
  throw new SourceError(`Secret ${secret.name} (from secretRef): ${problem}: correct it`);
}

const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';

function problemOfPair(cert: string, key: string): string | undefined {
  let problem = 'tls.crt is not a certificate in PEM';
  try {
    const certificate = new X509Certificate(cert);
    // Despite its type, it is undefined if the certificate is for any purpose.
    const purposes = certificate.keyUsage as string[] | undefined;
    if (purposes?.includes(CLIENT_AUTH) === false) return 'tls.crt is not a certificate for clients';
    problem = 'tls.key is not a private key in PEM without a passphrase';
    return certificate.checkPrivateKey(createPrivateKey(key))
      ? undefined
      : 'tls.key is not the key of tls.crt';
  } catch {
    return problem;
  }
}

/** The part that other servers may get too: unlike a password, they cannot use it themselves. */
export function tlsOf({ ca, cert, key }: SourceCredentials): SourceCredentials {
  return defined({ ca, cert, key });
}

/** A Secret with nothing but that part; undefined if there is none. */
export function tlsSecretOf(credentials: SourceCredentials): SourceSecret | undefined {
  const values = TLS_FIELDS.flatMap((field) => {
    const value = credentials[field];
    return value === undefined ? [] : [[KEYS[field].keys[0] ?? '', value] as const];
  });
  return values.length === 0 ? undefined : { name: '', values: new Map(values) };
}

/** The Authorization header for the credentials; undefined if there are none. */
export function authorizationOf({ username, password = '', token }: SourceCredentials): string | undefined {
  if (token !== undefined && token.trim() !== '') return `Bearer ${token.trim()}`;
  if (username === undefined && password === '') return undefined;
  return `Basic ${Buffer.from(`${username ?? ''}:${password}`).toString('base64')}`;
}
