import { readFile } from 'node:fs/promises';
import { messageOf } from '../../runtime/web/errors.ts';
import type { ConnectionConfig, Impersonation } from '../transport/connection.ts';
import { isRecord, listOf, textOf } from '../transport/errors.ts';
import { ConfigError, parseKubeconfig, type SelectedContext, selectContext } from './kubeconfig.ts';
import { InvalidProxyError, parseProxy } from '../../runtime/web/proxy.ts';

/** An extension of a cluster in a kubeconfig: its certificate authority adds to those of the system, and does not replace them. */
export const SYSTEM_AUTHORITIES = 'convoy.kumodo.io/system-authorities';

/** The fields of a user with which it logs in. */
const CREDENTIALS = [
  'token',
  'tokenFile',
  'username',
  'client-certificate',
  'client-certificate-data',
  'exec',
  'auth-provider',
];

/** What a kubeconfig may do in this process. */
export interface Trust {
  /** Run credential plugins. */
  allowExec: boolean;
  /**
   * Read local files named in the kubeconfig. Dangerous for an untrusted kubeconfig: it also names the server
   * that receives their content.
   */
  allowFiles: boolean;
  /** The files that it was read from, in which kubectl may renew a token. */
  files: readonly string[];
  /** Leads to the kuberc of the user, which may limit credential plugins. */
  env: NodeJS.ProcessEnv;
}

/**
 * Reads the current context of a kubeconfig from somebody else, who may have fewer rights than this process: it may
 * neither run programs nor read local files.
 * @throws ConfigError
 */
export async function untrustedConnection(kubeconfig: string): Promise<ConnectionConfig> {
  const selected = selectContext(parseKubeconfig(kubeconfig), undefined);
  return await contextConnection(selected, { allowExec: false, allowFiles: false, files: [], env: {} });
}

/**
 * Resolves a kubeconfig context to a connection.
 * @throws ConfigError if something is missing, malformed or not allowed
 */
export async function contextConnection(selected: SelectedContext, trust: Trust): Promise<ConnectionConfig> {
  const { cluster, user: named, namespace } = selected;
  const server = serverUrl(textOf(cluster['server']));
  // As in client-go, a server without TLS gets no credentials, since anybody on the way could read them.
  const hasTls = new URL(server).protocol === 'https:';
  const user = hasTls ? named : {};
  const withholdsCredentials = !hasTls && CREDENTIALS.some((field) => Boolean(named[field]));
  const caPem = await pem(cluster, 'certificate-authority', trust);
  const tlsServerName = textOf(cluster['tls-server-name']);
  const proxyUrl = textOf(cluster['proxy-url']);
  const impersonate = impersonation(named);
  const trustsSystem = listOf(cluster['extensions']).some(
    (one) => isRecord(one) && one['name'] === SYSTEM_AUTHORITIES,
  );
  const config: ConnectionConfig = {
    server,
    ...(withholdsCredentials && { withholdsCredentials }),
    ...(caPem === undefined ? {} : { caPem }),
    ...(trustsSystem && { trustsSystem }),
    ...(tlsServerName === '' ? {} : { serverName: tlsServerName }),
    ...(isTrue(cluster['insecure-skip-tls-verify']) ? { insecure: true } : {}),
    ...(proxyUrl === '' ? {} : { proxyUrl: checkedProxy(proxyUrl) }),
    ...(impersonate === undefined ? {} : { impersonate }),
    ...(namespace === '' ? {} : { namespace }),
    ...(await userCredentials(user, trust)),
  };
  return isRecord(user['exec']) || isRecord(user['auth-provider'])
    ? await withPlugin(config, selected, trust)
    : config;
}

async function userCredentials(
  user: Record<string, unknown>,
  trust: Trust,
): Promise<Partial<ConnectionConfig>> {
  const certPem = await pem(user, 'client-certificate', trust);
  const keyPem = await pem(user, 'client-key', trust);
  if ((certPem === undefined) !== (keyPem === undefined)) {
    throw new ConfigError('the user needs both client-certificate and client-key, but has only one of them');
  }
  const found: Partial<ConnectionConfig> =
    certPem === undefined || keyPem === undefined ? {} : { certPem, keyPem };
  for (const field of ['token', 'tokenFile', 'username', 'password'] as const) {
    const value = textOf(user[field]);
    if (value === '') continue;
    if (field === 'tokenFile') requireFileAccess(field, trust);
    found[field] = value;
  }
  // As in kubectl, the token stands in for a file that is empty or cannot be read.
  if (found.token !== undefined && found.tokenFile !== undefined)
    if ((await readFile(found.tokenFile, 'utf8').catch(() => '')).trim() === '') delete found.tokenFile;
  return found;
}

async function withPlugin(
  config: ConnectionConfig,
  selected: SelectedContext,
  trust: Trust,
): Promise<ConnectionConfig> {
  if (!trust.allowExec)
    throw new ConfigError(
      'the user has a credential plugin (exec or auth-provider), which is not allowed here: use the token of a ServiceAccount (docs/guides/clusters.md, "Cloud clusters")',
    );
  const { cluster, user } = selected;
  const { exec, 'auth-provider': provider } = user;
  if (!isRecord(exec) && isRecord(provider) && provider['name'] === 'oidc')
    return await (await import('./oidc.ts')).oidcConnection(config, selected, trust.files);
  if (!isRecord(exec))
    throw new ConfigError(
      'of the auth-providers, kubectl and Convoy support only oidc: get the credentials again with gcloud, or convert them with kubelogin',
    );
  // As in kubectl, other credentials of the user come first.
  if ((config.token ?? config.tokenFile ?? config.username ?? config.certPem) !== undefined) return config;
  const command = await (await import('./kuberc.ts')).allowedPlugin(textOf(exec['command']), trust.env);
  return await (await import('./execPlugin.ts')).execConnection(config, { ...exec, command }, cluster);
}

/** As in client-go, `…-data` (base64) takes precedence over the file. */
async function pem(entry: Record<string, unknown>, field: string, trust: Trust): Promise<string | undefined> {
  const data = textOf(entry[`${field}-data`]);
  if (data !== '') return Buffer.from(data, 'base64').toString('utf8');
  const file = textOf(entry[field]);
  if (file === '') return undefined;
  requireFileAccess(field, trust);
  try {
    return await readFile(file, 'utf8');
  } catch (cause) {
    throw new ConfigError(`${field}: ${messageOf(cause)}`, { cause });
  }
}

function requireFileAccess(field: string, { allowFiles }: Trust): void {
  if (!allowFiles)
    throw new ConfigError(
      `${field} names a file, which is not allowed here: put its content into the kubeconfig`,
    );
}

function serverUrl(given: string): string {
  const server = given.includes('://') ? given : `http://${given}`;
  if (!URL.canParse(server) || !/^https?:$/.test(new URL(server).protocol)) {
    const withoutLogin = given.replace(/^.*@/s, '…@');
    throw new ConfigError(`server ${JSON.stringify(withoutLogin)} is not an http or https URL`);
  }
  return server;
}

function checkedProxy(url: string): string {
  try {
    parseProxy(url, 'proxy-url');
    return url;
  } catch (error) {
    throw error instanceof InvalidProxyError ? new ConfigError(error.message) : error;
  }
}

function impersonation(user: Record<string, unknown>): Impersonation | undefined {
  const name = textOf(user['as']);
  const uid = textOf(user['as-uid']);
  const groups = listOf(user['as-groups']).map(textOf);
  const extra = isRecord(user['as-user-extra']) ? Object.entries(user['as-user-extra']) : [];
  if (name === '') {
    if (uid !== '' || groups.length > 0 || extra.length > 0)
      throw new ConfigError('as-uid, as-groups and as-user-extra need "as"');
    return undefined;
  }
  return {
    user: name,
    ...(uid === '' ? {} : { uid }),
    ...(groups.length === 0 ? {} : { groups }),
    ...(extra.length === 0
      ? {}
      : { extra: Object.fromEntries(extra.map(([key, values]) => [key, listOf(values).map(textOf)])) }),
  };
}

/** kubectl reads YAML 1.1, which has more words for true. */
function isTrue(value: unknown): boolean {
  return value === true || /^(?:y|yes|on)$/i.test(textOf(value));
}
