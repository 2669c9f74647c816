import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { ConnectionConfig, Credentials } from '../transport/connection.ts';
import { isRecord, listOf, textOf } from '../transport/errors.ts';
import { ConfigError, parseKubeconfigYaml } from './kubeconfig.ts';

type Entry = Record<string, unknown>;

/** The `status` of an ExecCredential. */
interface Login {
  token: string;
  certPem: string;
  keyPem: string;
  expiresMs: number;
}

const MAX_OUTPUT = 1024 * 1024;

/**
 * Adds the credentials of a login plugin, such as `aws eks get-token` or `kubelogin`. As with kubectl, it writes its prompts to
 * stderr and can read the terminal.
 * @throws ConfigError if the plugin fails
 */
export async function execConnection(
  config: ConnectionConfig,
  exec: Entry,
  cluster: Entry,
): Promise<ConnectionConfig> {
  const run = async (): Promise<Login> =>
    loginIn(answerIn(await outputOf(exec, clusterInfo(config, cluster))), exec);
  let login = await run();
  let running: Promise<Login> | undefined;
  // Requests at the same time share one login, so that the user is asked once.
  const again = async (): Promise<void> => {
    login = await (running ??= run().finally(() => (running = undefined)));
  };
  const credentials: Credentials = {
    async authorization() {
      if (Date.now() >= login.expiresMs) await again();
      return login.token === '' ? undefined : `Bearer ${login.token}`;
    },
    async renew() {
      const rejected = login;
      await again();
      return login.token !== rejected.token || login.certPem !== rejected.certPem;
    },
    certificate: () => (login.certPem === '' ? undefined : { certPem: login.certPem, keyPem: login.keyPem }),
  };
  return { ...config, credentials };
}

async function outputOf(exec: Entry, cluster: Entry): Promise<string> {
  const command = textOf(exec['command']);
  if (command === '')
    throw new ConfigError('the credential plugin has no command: set exec.command in the kubeconfig');
  const interactive = isInteractive(exec);
  const info = {
    apiVersion: textOf(exec['apiVersion']),
    kind: 'ExecCredential',
    spec: { interactive, ...(exec['provideClusterInfo'] === true && { cluster }) },
  };
  const own = listOf(exec['env'])
    .filter(isRecord)
    .map(({ name, value }) => [textOf(name), textOf(value)] as const);
  const child = spawn(command, listOf(exec['args']).map(String), {
    env: { ...process.env, ...Object.fromEntries(own), KUBERNETES_EXEC_INFO: JSON.stringify(info) },
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (part: string) => {
    if (output.length > MAX_OUTPUT) child.kill();
    else output += part;
  });
  const [code] = (await once(child, 'close').catch((cause: unknown) => {
    throw notStarted(exec, cause as NodeJS.ErrnoException);
  })) as [number | null];
  if (code === 0) return output;
  throw failed(
    exec,
    `it ended with ${code === null ? 'a signal' : `exit code ${code}`}: see its message above`,
  );
}

function isInteractive(exec: Entry): boolean {
  const { interactiveMode: mode } = exec;
  const hasTerminal = process.stdin.isTTY;
  if (mode === 'Always' && !hasTerminal)
    throw failed(
      exec,
      'it has interactiveMode: Always, but the input is not a terminal: run the command in one',
    );
  return mode !== 'Never' && Boolean(hasTerminal as boolean | undefined);
}

function notStarted(exec: Entry, cause: NodeJS.ErrnoException): ConfigError {
  const hint = textOf(exec['installHint']).trim();
  if (cause.code !== 'ENOENT') return failed(exec, `it cannot be started (${cause.code ?? cause.message})`);
  return failed(exec, `it is not installed: ${hint === '' ? 'install it, or add it to the PATH' : hint}`);
}

function loginIn(answer: unknown, exec: Entry): Login {
  const status = isRecord(answer) && isRecord(answer['status']) ? answer['status'] : {};
  const [token, certPem, keyPem, expires] = [
    'token',
    'clientCertificateData',
    'clientKeyData',
    'expirationTimestamp',
  ].map((field) => textOf(status[field])) as [string, string, string, string];
  if ((certPem === '') !== (keyPem === '') || (token === '' && certPem === ''))
    throw failed(exec, 'it printed no ExecCredential with a token, or with a certificate and its key');
  return { token, certPem, keyPem, expiresMs: expires === '' ? Infinity : Date.parse(expires) };
}

/** kubectl also accepts YAML. The caller reports invalid output without quoting it, since it may contain a token. */
function answerIn(output: string): unknown {
  try {
    return parseKubeconfigYaml(output);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return undefined;
  }
}

function failed({ command }: Entry, why: string): ConfigError {
  return new ConfigError(`the credential plugin ${textOf(command)} failed: ${why}`);
}

function clusterInfo(
  { server, caPem, serverName, insecure, proxyUrl }: ConnectionConfig,
  cluster: Entry,
): Entry {
  const extensions = listOf(cluster['extensions']).filter(isRecord);
  return {
    server,
    'insecure-skip-tls-verify': insecure,
    'tls-server-name': serverName,
    'proxy-url': proxyUrl,
    'certificate-authority-data': caPem === undefined ? undefined : Buffer.from(caPem).toString('base64'),
    config:
      extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.['extension'] ?? null,
  };
}
