// What `helm repo add`, `helm registry login` and `docker login` have stored on this machine.
import { homedir } from 'node:os';
import { join } from 'node:path';
import { unlessInvalid } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';
import { readConfigText } from '../../source/registry/credentials.ts';
import { dockerConfigFor } from '../../source/registry/dockerLogin.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import { usageProblem } from '../base/problem.ts';

type Env = NodeJS.ProcessEnv;

/** @throws CliProblem */
export async function addressOfAlias(alias: string, env: Env): Promise<string> {
  const url = (await repositoriesOf(env)).find(({ name }) => name === alias)?.['url'];
  if (url !== undefined) return url.replace(/\/+$/, '');
  throw usageProblem(
    `invalid value for --chart: helm has no repository ${alias}`,
    `add it with helm repo add ${alias} URL, or use --chart URL/NAME. For local files, use -f`,
  );
}

/** The login for a repository or registry, with the keys of a Secret. @throws RegistryError */
export async function ownLoginFor(address: string, env: Env): Promise<Record<string, string> | undefined> {
  const url = URL.parse(address);
  if (url?.protocol === 'oci:') {
    const file = env['HELM_REGISTRY_CONFIG'] || join(folderOf(env), 'registry', 'config.json');
    return (await dockerConfigFor(url.host, env, file)) ?? (await dockerConfigFor(url.host, env));
  }
  const [repository = {}] = (await repositoriesOf(env))
    .filter((one) => one['url'] !== undefined && `${address}/`.startsWith(one['url'].replace(/\/*$/, '/')))
    .sort((a, b) => (b['url']?.length ?? 0) - (a['url']?.length ?? 0));
  const login: Record<string, string> = {};
  for (const [key, value] of Object.entries(repository)) {
    if (key === 'username' || key === 'password') login[key] = value;
    if (['caFile', 'certFile', 'keyFile'].includes(key))
      login[key] = (await readConfigText(value, { isGiven: true })) ?? '';
  }
  return Object.keys(login).length === 0 ? undefined : login;
}

function folderOf({ HELM_CONFIG_HOME, XDG_CONFIG_HOME, HOME = homedir() }: Env): string {
  return (
    HELM_CONFIG_HOME ||
    join(
      XDG_CONFIG_HOME || join(HOME, process.platform === 'darwin' ? 'Library/Preferences' : '.config'),
      'helm',
    )
  );
}

/** The entries with their texts that are not empty. */
async function repositoriesOf(env: Env): Promise<Record<string, string>[]> {
  const file = env['HELM_REPOSITORY_CONFIG'] || join(folderOf(env), 'repositories.yaml');
  const text = (await readConfigText(file, { isGiven: false })) ?? '';
  // The message of the parser would quote passwords.
  const documents = unlessInvalid(() => parseValues(text));
  if (documents === undefined) throw new RegistryError(`${file} is not valid YAML: correct it`);
  const isText = (field: [string, unknown]): field is [string, string] =>
    typeof field[1] === 'string' && field[1] !== '';
  return documents
    .filter(isMap)
    .flatMap(({ repositories }) => repositories)
    .filter(isMap)
    .map((one) => Object.fromEntries(Object.entries(one).filter(isText)));
}
