import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Agent, fetch } from 'undici';
import { expect, onTestFinished } from 'vitest';
import type { CertificateAuthority } from '../controlplane/certificates.ts';
import { giteaProgram } from '../controlplane/conda.ts';
import { freePorts } from '../controlplane/ports.ts';
import { tied } from '../controlplane/processes.ts';

const run = promisify(execFile);
const NOBODY = 65_534;

/** A real Gitea on a loopback address, with the user `team`, for the rest of the test. */
export async function startGitea(authority: CertificateAuthority) {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-gitea-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const [port = 0] = await freePorts(1);
  const url = `https://127.0.0.1:${port}`;
  const { cert, key } = await authority.issueServer([], ['127.0.0.1']);
  const settings = `
[server]
PROTOCOL = https
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
ROOT_URL = ${url}/
CERT_FILE = ${folder}/tls.crt
KEY_FILE = ${folder}/tls.key
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
; The default queue is polled, which delays a webhook by seconds.
[queue]
TYPE = channel
[webhook]
ALLOWED_HOST_LIST = loopback
[cron.update_checker]
ENABLED = false
`;
  for (const [name, text] of Object.entries({ 'app.ini': settings, 'tls.crt': cert, 'tls.key': key }))
    await writeFile(join(folder, name), text);
  const program = join(folder, 'gitea');
  await copyFile(await giteaProgram(() => undefined), program);
  // It refuses to run as root.
  const isRoot = process.getuid?.() === 0;
  if (isRoot) await run('chown', ['-R', String(NOBODY), folder]);
  const env = { PATH: process.env['PATH'], HOME: folder, GITEA_WORK_DIR: folder };
  const options = { cwd: folder, env, ...(isRoot && { uid: NOBODY, gid: NOBODY }) };
  const command = (line: string) => [...line.split(' '), '--config', join(folder, 'app.ini')];
  await run(program, command('migrate'), options);
  await run(
    program,
    command(
      'admin user create --admin --username team --random-password --email team@example.com --must-change-password=false',
    ),
    options,
  );
  const made = await run(
    program,
    command('admin user generate-access-token --username team --scopes all --raw'),
    options,
  );
  const token = /[\da-f]{40}/.exec(made.stdout)?.[0] ?? '';
  const server = spawn(...tied(program, command('web')), { ...options, stdio: 'ignore' });
  const dispatcher = new Agent({ connect: { ca: authority.pem } });
  onTestFinished(async () => {
    await dispatcher.destroy();
    if (server.kill('SIGKILL')) await once(server, 'exit');
  });
  const api = async (method: string, path: string, body?: object): Promise<unknown> => {
    const headers = { authorization: `token ${token}`, 'content-type': 'application/json' };
    const response = await fetch(`${url}/api/v1${path}`, {
      method,
      headers,
      dispatcher,
      body: body ? JSON.stringify(body) : null,
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text === '' ? {} : JSON.parse(text);
  };
  await expect.poll(() => api('GET', '/version'), { timeout: 90_000 }).toBeDefined();
  return { url, token, api };
}
