import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { RegistryError } from './errors.ts';
import type { Repository } from './reference.ts';
import { jsonObjectIn } from '../../api/json.ts';

/** An identity token, such as `az acr login` stores, is exchanged for access tokens. */
export type RegistryCredentials = { username: string; password: string } | { identityToken: string };

/** A Docker configuration file. */
interface DockerConfig {
  auths?: Record<string, AuthEntry | null> | null;
  credsStore?: string;
  credHelpers?: Record<string, string>;
}

/** An entry of `auths` in a Docker configuration file or a Secret of type `kubernetes.io/dockerconfigjson`. */
interface AuthEntry {
  auth?: string;
  username?: string;
  password?: string;
  identitytoken?: string;
}

/** The path that `docker login` writes to. */
export function defaultCredentialsFile(env: NodeJS.ProcessEnv = process.env): string {
  const folder = env['DOCKER_CONFIG'] ?? '';
  return join(folder === '' ? join(homedir(), '.docker') : folder, 'config.json');
}

/**
 * Reads the credentials for a repository from a Docker configuration file. Call it for each challenge: they may be rotated.
 * @param isGiven true if the user configured the file; a missing file is then an error
 * @returns undefined if the file has no credentials for the repository
 * @throws RegistryError that names the file, but does not quote its content
 */
export async function readCredentials(
  file: string,
  repository: Pick<Repository, 'host' | 'name'>,
  { isGiven }: { isGiven: boolean },
): Promise<RegistryCredentials | undefined> {
  const text = await readConfigText(file, { isGiven });
  return text === undefined ? undefined : credentialsIn(text, file, repository);
}

/** @returns undefined if a file that the user has not configured is missing @throws RegistryError */
export async function readConfigText(
  file: string,
  { isGiven }: { isGiven: boolean },
): Promise<string | undefined> {
  try {
    return await readFile(file, 'utf8');
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!isGiven && (code === 'ENOENT' || code === 'EACCES')) return undefined;
    throw new RegistryError(
      `the credentials file ${file} cannot be read (${code}): correct the path or the file permissions`,
    );
  }
}

/**
 * Finds the credentials for a repository in the text of a Docker configuration file. The entry with the longest matching path wins.
 * @param from name of the file for messages
 * @param options `isEmptyAnonymous`: an empty entry only marks that a credential helper once had the login
 * @throws RegistryError
 */
export function credentialsIn(
  text: string,
  from: string,
  { host, name }: Pick<Repository, 'host' | 'name'>,
  { isEmptyAnonymous = false } = {},
): RegistryCredentials | undefined {
  const wanted = `${hostOf(host)}/${name}/`;
  const entries = Object.entries(configIn(text, from).auths ?? {})
    .flatMap(([given, entry]) => (entry === null ? [] : { given, key: hostOf(given), entry }))
    .filter(({ entry }) => !isEmptyAnonymous || Object.keys(entry).length > 0)
    .sort((a, b) => b.key.length - a.key.length);
  const found =
    entries.find(({ key }) => wanted.startsWith(`${key}/`)) ??
    // Docker ignores the path of a URL.
    entries.find(({ given, key }) => given.includes('://') && key.startsWith(`${hostOf(host)}/`)) ??
    // People copy the address of a chart.
    entries.find(
      ({ key, entry }) => `oci://${wanted}`.startsWith(`${key}/`) && Object.keys(entry).length > 0,
    );
  return found === undefined ? undefined : read(found.entry, `${from}: the entry for ${found.key}`);
}

/** @throws RegistryError */
export function configIn(text: string, from: string): DockerConfig {
  const config = jsonObjectIn<DockerConfig>(text);
  if (config !== undefined) return config;
  throw new RegistryError(
    `${from} is not a JSON object: it must have the format of a Docker configuration file, with "auths"`,
  );
}

/** The host of an entry, whose key may also be a URL such as `https://index.docker.io/v1/`. */
export function hostOf(key: string): string {
  const bare = key
    .replace(/^https?:\/\//, '')
    .replace(/\/v[12]\/?$/, '')
    .replace(/\/+$/, '');
  return bare.replace(/^(?:index|registry-1)\.docker\.io(?=\/|$)/, 'docker.io');
}

function read(entry: AuthEntry, what: string): RegistryCredentials {
  // Go reads the keys in any case.
  const fields = Object.entries(entry).filter(([, value]) => typeof value === 'string');
  const {
    auth = '',
    username = '',
    password = '',
    identitytoken = '',
  }: AuthEntry = Object.fromEntries(fields.map(([key, value]) => [key.toLowerCase(), value]));
  if (identitytoken !== '') return { identityToken: identitytoken };
  if (username !== '' && (password !== '' || auth === '')) return { username, password };
  const decoded = Buffer.from(auth, 'base64').toString('utf8');
  const colon = decoded.indexOf(':');
  if (colon < 1)
    throw new RegistryError(
      `${what} has no user name and password. If "credsStore" is set, docker login stores them elsewhere, where Convoy cannot read them: add them to the file`,
    );
  // Docker sometimes appends NUL.
  return { username: decoded.slice(0, colon), password: decoded.slice(colon + 1).replaceAll('\0', '') };
}
