// A kubeconfig from somebody else can name any program as its credential plugin. A user limits that in kuberc, the preferences of
// kubectl: with `credentialPluginPolicy: Allowlist` and the command `aws` in the list, no other program runs.
import { access, constants, readFile, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import { loadAll } from 'js-yaml';
import { codeOf, messageOf } from '../../runtime/web/errors.ts';
import { isRecord, listOf, textOf } from '../transport/errors.ts';
import { ConfigError } from './kubeconfig.ts';

/**
 * Returns the command with which a credential plugin may be run. With an allowlist, that is the path that was checked, because the
 * kubeconfig can set another PATH for the plugin.
 * @throws ConfigError if kuberc does not allow the plugin, or cannot be read
 */
export async function allowedPlugin(command: string, env: NodeJS.ProcessEnv): Promise<string> {
  const { KUBERC: named = '', KUBECTL_KUBERC: gate, HOME: home = homedir(), PATH: path = '' } = env;
  if (named === 'off' || gate === 'false') return command;
  const file = named || join(home, '.kube', 'kuberc');
  const refused = (why: string): ConfigError =>
    new ConfigError(`the credential plugin ${command} is not allowed by ${file}: ${why}`);

  const preference = await readPreference(file, { mayBeMissing: named === '' });
  const list = preference['credentialPluginAllowlist'] ?? undefined;
  switch (preference['credentialPluginPolicy'] ?? '') {
    case '':
    case 'AllowAll':
      if (list === undefined) return command;
      throw refused('credentialPluginAllowlist needs credentialPluginPolicy: Allowlist');
    case 'DenyAll':
      throw refused('credentialPluginPolicy is DenyAll');
    case 'Allowlist': {
      const program = await programOf(command, path);
      if (program === undefined) throw refused('it is not installed, so its path cannot be checked');
      // The field was first called name.
      const listed = listOf(list)
        .filter(isRecord)
        .map((entry) => textOf(entry['command']) || textOf(entry['name']));
      if ((await Promise.all(listed.map((one) => programOf(one, path)))).includes(program)) return program;
      throw refused(`if you trust ${program}, add it to credentialPluginAllowlist`);
    }
    default:
      throw refused('credentialPluginPolicy must be AllowAll, DenyAll or Allowlist');
  }
}

/** Unlike in kubectl, a file that cannot be read is an error, because it may forbid the plugin. */
async function readPreference(
  file: string,
  { mayBeMissing }: { mayBeMissing: boolean },
): Promise<Record<string, unknown>> {
  const text = await readFile(file, 'utf8').catch((cause: unknown) => {
    if (mayBeMissing && ['ENOENT', 'ENOTDIR'].includes(codeOf(cause))) return '';
    throw new ConfigError(`kuberc ${file}: ${messageOf(cause)}`, { cause });
  });
  try {
    return (
      loadAll(text, { json: true, maxAliases: 100 })
        .filter(isRecord)
        .find(({ kind }) => kind === 'Preference') ?? {}
    );
  } catch {
    // Do not include the message of the parser: it quotes the text, in which an alias may have a token.
    throw new ConfigError(`kuberc ${file} is not valid YAML`);
  }
}

/** The absolute path of the program that a command starts; undefined if there is none. */
async function programOf(command: string, path: string): Promise<string | undefined> {
  const folders = command.includes('/') ? ['.'] : path.split(delimiter).filter(isAbsolute);
  for (const file of folders.map((folder) => resolve(folder, command))) {
    const isProgram = await access(file, constants.X_OK).then(
      async () => (await stat(file)).isFile(),
      () => false,
    );
    if (isProgram) return file;
  }
  return undefined;
}
