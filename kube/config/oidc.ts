import { execFile } from 'node:child_process';
import { delimiter } from 'node:path';
import { promisify } from 'node:util';
import type { ConnectionConfig, Credentials } from '../transport/connection.ts';
import { isRecord, textOf } from '../transport/errors.ts';
import { ConfigError, readKubeconfigFiles, type SelectedContext } from './kubeconfig.ts';

/** As in client-go, a token that is about to expire counts as expired. */
const EARLY_MS = 10_000;
const TIMEOUT_MS = 60_000;

/**
 * Adds the token of the auth-provider `oidc`. kubectl renews it, because each refresh token is valid once: the next one has to be
 * written into the kubeconfig, under kubectl's lock.
 * @throws ConfigError if the token has expired and cannot be renewed
 */
export async function oidcConnection(
  config: ConnectionConfig,
  { user, names }: SelectedContext,
  files: readonly string[],
): Promise<ConnectionConfig> {
  let token = tokenOf(user);
  let running: Promise<string> | undefined;
  const again = async (): Promise<void> => {
    token = await (running ??= renewed(names, files).finally(() => (running = undefined)));
  };
  const credentials: Credentials = {
    async authorization() {
      if (hasExpired(token)) await again();
      return `Bearer ${token}`;
    },
    async renew() {
      const rejected = token;
      await again();
      return token !== rejected;
    },
  };
  await credentials.authorization();
  return { ...config, credentials };
}

async function renewed(
  { cluster, user }: SelectedContext['names'],
  files: readonly string[],
): Promise<string> {
  const args = [`--cluster=${cluster}`, `--user=${user}`, 'get', '--raw=/version'];
  const env = { ...process.env, KUBECONFIG: files.join(delimiter) };
  const said = await promisify(execFile)('kubectl', args, { env, timeout: TIMEOUT_MS }).then(
    () => 'it has stored none',
    (error: unknown) => {
      const { code, stderr = '' } = error as { code?: unknown; stderr?: string };
      return code === 'ENOENT'
        ? 'it is not in the PATH'
        : stderr.trim().replaceAll(/\s+/g, ' ').slice(0, 300);
    },
  );
  const token = tokenOf((await readKubeconfigFiles([...files])).users.get(user) ?? {});
  if (!hasExpired(token)) return token;
  throw new ConfigError(`the user ${user} needs a new id-token from kubectl: ${said}: log in again`);
}

function tokenOf({ 'auth-provider': provider }: SelectedContext['user']): string {
  return isRecord(provider) && isRecord(provider['config']) ? textOf(provider['config']['id-token']) : '';
}

function hasExpired(token: string): boolean {
  const claims = Buffer.from(token.split('.')[1] ?? '', 'base64url').toString();
  const [, seconds = '0'] = /"exp"\s*:\s*([\d.e+]+)/.exec(claims) ?? [];
  return Number(seconds) * 1000 < Date.now() + EARLY_MS;
}
