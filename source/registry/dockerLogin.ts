import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import {
  configIn,
  credentialsIn,
  defaultCredentialsFile,
  hostOf,
  readConfigText,
  type RegistryCredentials,
} from './credentials.ts';
import { RegistryError } from './errors.ts';
import type { Repository } from './reference.ts';

/** The name under which `docker login` stores the login of Docker Hub. */
const DOCKER_HUB = 'https://index.docker.io/v1/';
/** A helper may wait until the user has unlocked the keychain. */
const TIMEOUT_MS = 120_000;

/**
 * The login of the user for a repository, as docker finds it: from a credential helper, or else in its configuration file.
 * Only for the plugin: the controller runs no program that a configuration names.
 * @throws RegistryError
 */
export async function dockerLogin(
  repository: Pick<Repository, 'host' | 'name'>,
  env: NodeJS.ProcessEnv,
  file = defaultCredentialsFile(env),
): Promise<RegistryCredentials | undefined> {
  const text = await readConfigText(file, { isGiven: false });
  if (text === undefined) return undefined;
  const { credHelpers = {}, credsStore = '' } = configIn(text, file);
  const host = hostOf(repository.host);
  const helper = Object.entries(credHelpers).find(([key]) => hostOf(key) === host)?.[1] ?? credsStore;
  if (helper === '') return credentialsIn(text, file, repository);
  const stored = await ask(`docker-credential-${helper}`, host === 'docker.io' ? DOCKER_HUB : host, env);
  return stored ?? credentialsIn(text, file, repository, { isEmptyAnonymous: true });
}

/** The logins for a host in the file, of which there may be one for each repository, or else that of its credential helper. */
export async function dockerConfigFor(
  host: string,
  env: NodeJS.ProcessEnv,
  file = defaultCredentialsFile(env),
): Promise<Record<string, string> | undefined> {
  const { auths } = configIn((await readConfigText(file, { isGiven: false })) ?? '{}', file);
  const written = Object.entries(auths ?? {}).filter(
    ([key, entry]) => `${hostOf(key)}/`.startsWith(`${hostOf(host)}/`) && Object.keys(entry ?? {}).length > 0,
  );
  if (written.length > 0)
    return { '.dockerconfigjson': JSON.stringify({ auths: Object.fromEntries(written) }) };
  const login = await dockerLogin({ host, name: '' }, env, file);
  return login && { '.dockerconfigjson': JSON.stringify({ auths: { [host]: login } }) };
}

async function ask(
  program: string,
  server: string,
  env: NodeJS.ProcessEnv,
): Promise<RegistryCredentials | undefined> {
  const running = promisify(execFile)(program, ['get'], { env, timeout: TIMEOUT_MS });
  // If the helper ends without reading, its result says why.
  running.child.stdin?.on('error', () => undefined).end(server);
  try {
    const { Username: username = '', Secret: password = '' } = JSON.parse((await running).stdout) as Record<
      string,
      string | undefined
    >;
    if (password === '') return undefined;
    return username === '<token>' ? { identityToken: password } : { username, password };
  } catch (error) {
    const { code, stdout = '', stderr = '' } = error as { code?: unknown; stdout?: string; stderr?: string };
    if (/credentials not found/i.test(stdout)) return undefined;
    const said = `${stderr}\n${stdout}`.trim().split('\n')[0]?.slice(0, 300) ?? '';
    const why =
      code === 'ENOENT'
        ? 'it is not installed: add it to the PATH'
        : error instanceof SyntaxError
          ? 'it printed no JSON'
          : said;
    throw new RegistryError(`the credential helper ${program} has no login for ${server}: ${why}`);
  }
}
