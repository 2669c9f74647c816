import { readFile, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { messageOf } from '../../runtime/web/errors.ts';
import { isRecord, KubeError, listOf, textOf } from '../transport/errors.ts';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { CORE_SCHEMA, loadAll, mergeTag, YAMLException } from 'js-yaml';

/** An unusable kubeconfig; the message says which part is wrong and why. */
export class ConfigError extends KubeError {
  override name = 'ConfigError';
}

type NamedEntry = Record<string, unknown>;

/**
 * The entries of a kubeconfig by name. When files are merged, the first entry of a name wins, as in kubectl.
 */
export interface Kubeconfig {
  currentContext: string;
  clusters: Map<string, NamedEntry>;
  users: Map<string, NamedEntry>;
  contexts: Map<string, NamedEntry>;
}

/** The cluster, user and namespace of one context. */
export interface SelectedContext {
  cluster: NamedEntry;
  user: NamedEntry;
  names: { cluster: string; user: string };
  namespace: string;
}

/** Protects against huge input; a kubeconfig with a thousand clusters is smaller. */
const MAX_BYTES = 4 * 1024 * 1024;

/** Fields with file paths, which are relative to the kubeconfig file. */
const FILE_FIELDS = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'];

/**
 * Reads and merges kubeconfig files.
 * @throws ConfigError if a file cannot be read or is not a kubeconfig
 */
export async function readKubeconfigFiles(files: string[]): Promise<Kubeconfig> {
  const configs = await Promise.all(files.map((file) => readKubeconfigFile(file)));
  const merged: Kubeconfig = {
    currentContext: '',
    clusters: new Map(),
    users: new Map(),
    contexts: new Map(),
  };
  for (const config of configs) {
    merged.currentContext ||= config.currentContext;
    for (const part of ['clusters', 'users', 'contexts'] as const) {
      for (const [name, entry] of config[part]) {
        if (!merged[part].has(name)) merged[part].set(name, entry);
      }
    }
  }
  return merged;
}

async function readKubeconfigFile(file: string): Promise<Kubeconfig> {
  try {
    if ((await stat(file)).size > MAX_BYTES) throw new ConfigError(`it is larger than ${MAX_BYTES} bytes`);
    // A redirection in Windows PowerShell writes UTF-16, with a byte order mark.
    const config = parseKubeconfig(legacyHookDecode(await readFile(file)));
    for (const entry of [...config.clusters.values(), ...config.users.values()])
      resolveFiles(entry, dirname(file));
    return config;
  } catch (cause) {
    throw new ConfigError(`kubeconfig ${file}: ${messageOf(cause)}`, { cause });
  }
}

/** @throws ConfigError if the text is not a kubeconfig */
export function parseKubeconfig(text: string): Kubeconfig {
  if (text.length > MAX_BYTES)
    throw new ConfigError(`a kubeconfig may not be larger than ${MAX_BYTES} bytes`);
  const config: unknown = parseKubeconfigYaml(text) ?? {};
  if (!isRecord(config)) throw new ConfigError('not a kubeconfig: the top level is not a mapping');
  return {
    currentContext: textOf(config['current-context']),
    clusters: entries(config['clusters'], 'cluster'),
    users: entries(config['users'], 'user'),
    contexts: entries(config['contexts'], 'context'),
  };
}

/**
 * Returns the cluster and user of a context (default: the current context).
 * @throws ConfigError if one is missing
 */
export function selectContext(config: Kubeconfig, name = config.currentContext): SelectedContext {
  if (name === '')
    throw new ConfigError('no context: set current-context in the kubeconfig or choose a context');
  const context = config.contexts.get(name);
  if (context === undefined) throw new ConfigError(`the kubeconfig has no context "${name}"`);
  const cluster = config.clusters.get(textOf(context['cluster']));
  if (cluster === undefined)
    throw new ConfigError(`context "${name}": the kubeconfig has no cluster "${textOf(context['cluster'])}"`);
  const userName = textOf(context['user']);
  const user = config.users.get(userName);
  if (user === undefined && userName !== '')
    throw new ConfigError(`context "${name}": the kubeconfig has no user "${userName}"`);
  const names = { cluster: textOf(context['cluster']), user: userName };
  return { cluster, user: user ?? {}, names, namespace: textOf(context['namespace']) };
}

/** Whether the service account of the pod stands in for a kubeconfig that names no cluster, as in client-go. */
export function isEmptyInPod({ clusters }: Kubeconfig, env: NodeJS.ProcessEnv): boolean {
  return clusters.size === 0 && (env['KUBERNETES_SERVICE_HOST'] ?? '') !== '';
}

/** kubectl reads only the first document, and of a repeated key the last value. @throws ConfigError */
export function parseKubeconfigYaml(text: string): unknown {
  try {
    return loadAll(text, { schema: CORE_SCHEMA.withTags(mergeTag), json: true, maxAliases: 100 })[0];
  } catch (cause) {
    // Do not include the message of the parser: it quotes the text, which may contain a secret.
    const line = cause instanceof YAMLException ? cause.mark?.line : undefined;
    throw new ConfigError(`not a kubeconfig: invalid YAML${line === undefined ? '' : ` (line ${line + 1})`}`);
  }
}

function entries(list: unknown, field: string): Map<string, NamedEntry> {
  const found = new Map<string, NamedEntry>();
  for (const item of listOf(list)) {
    if (!isRecord(item) || found.has(textOf(item['name']))) continue;
    found.set(textOf(item['name']), isRecord(item[field]) ? item[field] : {});
  }
  return found;
}

function resolveFiles(entry: NamedEntry, folder: string): void {
  for (const field of FILE_FIELDS) {
    const path = textOf(entry[field]);
    if (path !== '') entry[field] = resolve(folder, path);
  }
  // A bare name is searched in the PATH.
  const { exec } = entry;
  if (isRecord(exec) && /[/\\]/.test(textOf(exec['command'])))
    exec['command'] = resolve(folder, textOf(exec['command']));
}
