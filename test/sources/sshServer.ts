import { execFile, type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { freePorts } from '../controlplane/ports.ts';
import { tied } from '../controlplane/processes.ts';
import { ensureDebian } from '../../tools/programs/debian.ts';

const run = promisify(execFile);

/** An OpenSSH server on loopback that accepts one key and only serves git repositories. */
export class SshServer {
  readonly port: number;
  /** Private key of the client. */
  readonly identity: string;
  /** Entry for the file `known_hosts`. */
  readonly knownHosts: string;
  readonly #child: ChildProcess;

  private constructor(port: number, keys: { identity: string; knownHosts: string }, child: ChildProcess) {
    this.port = port;
    this.identity = keys.identity;
    this.knownHosts = keys.knownHosts;
    this.#child = child;
  }

  static async start(): Promise<SshServer> {
    const folder = await mkdtemp(join(tmpdir(), 'convoy-sshd-'));
    onTestFinished(() => rm(folder, { recursive: true, force: true }));
    const [port = 0] = await freePorts(1);
    const [host, client] = [await keyPair(folder, 'host'), await keyPair(folder, 'client')];
    await copyFile(`${client}.pub`, join(folder, 'authorized_keys'));
    await chmod(folder, 0o700);
    const config = join(folder, 'sshd_config');
    await writeFile(config, configOf({ folder, port, host }));
    const root = await ensureDebian('sshd', (line) => console.log(line));
    const child = spawn(...tied(join(root, 'usr/sbin/sshd'), ['-D', '-e', '-f', config]), {
      stdio: ['ignore', 'ignore', 'pipe'],
      env: { ...process.env, ...(await environment(root, folder)) },
    });
    const knownHosts = `[localhost]:${port} ${await readFile(`${host}.pub`, 'utf8')}`;
    const keys = { identity: await readFile(client, 'utf8'), knownHosts };
    const started = new SshServer(port, keys, child);
    onTestFinished(() => started.stop());
    const lines: string[] = [];
    for await (const line of createInterface({ input: child.stderr })) {
      lines.push(line);
      if (!line.includes('Server listening')) continue;
      child.stderr.resume();
      return started;
    }
    throw new Error(`sshd ended before it was ready:\n${lines.join('\n')}`);
  }

  /** The URL of a repository. */
  urlOf(repository: string): string {
    return `ssh://${userInfo().username}@localhost:${this.port}${repository}`;
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const exited = once(this.#child, 'exit');
    this.#child.kill('SIGTERM');
    await exited;
  }
}

/** Started by root, sshd needs a user and a folder of its own. The user only exists for this process. */
async function environment(root: string, folder: string): Promise<Record<string, string>> {
  const libraries = join(root, 'usr/lib/x86_64-linux-gnu');
  if (userInfo().uid === 0) await mkdir('/run/sshd', { recursive: true });
  const users = join(folder, 'passwd');
  const own = 'sshd:x:65534:65534::/run/sshd:/usr/sbin/nologin\n';
  await writeFile(users, own + (await readFile('/etc/passwd', 'utf8')));
  return {
    LD_LIBRARY_PATH: libraries,
    LD_PRELOAD: join(libraries, 'libnss_wrapper.so'),
    NSS_WRAPPER_PASSWD: users,
    NSS_WRAPPER_GROUP: '/etc/group',
  };
}

async function keyPair(folder: string, name: string): Promise<string> {
  const file = join(folder, name);
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', file]);
  return file;
}

function configOf({ folder, port, host }: { folder: string; port: number; host: string }): string {
  return [
    'ListenAddress 127.0.0.1',
    `Port ${port}`,
    `HostKey ${host}`,
    `AuthorizedKeysFile ${join(folder, 'authorized_keys')}`,
    `PidFile ${join(folder, 'pid')}`,
    'PasswordAuthentication no',
    'StrictModes no',
    'UsePAM no',
    'PermitRootLogin yes',
    '',
  ].join('\n');
}
