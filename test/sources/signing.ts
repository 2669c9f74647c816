// Keys and signatures, made by the real programs.
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Trust } from '../../source/verify/trust.ts';
import { judgingProgram } from '../controlplane/conda.ts';

const run = promisify(execFile);

export function trusting(entries: Record<string, string>, more: Partial<Trust> = {}): Trust {
  return { from: 'Secret signers', entries, ...more };
}

export interface GitKey {
  /** For the Secret. */
  entries: Record<string, string>;
  /** Let git sign with it. */
  options: string[];
}

export async function sshKey(folder: string): Promise<GitKey> {
  const file = join(await mkdtemp(join(folder, 'ssh-')), 'key');
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', file]);
  return {
    entries: { 'ci.sshpub': await readFile(`${file}.pub`, 'utf8') },
    options: ['-c', 'gpg.format=ssh', '-c', `user.signingkey=${file}`],
  };
}

/** Its agent ends when the folder is removed. @param isExpired it lives in January 2020, also when it signs */
export async function pgpKey(folder: string, { isExpired = false } = {}) {
  const home = await mkdtemp(join(folder, 'gpg-'));
  const program = join(home, 'gpg');
  const time = isExpired ? '--faked-system-time=20200101T000000!' : '';
  await writeFile(program, `#!/bin/sh\nexec gpg --homedir ${home} --batch ${time} "$@"\n`, { mode: 0o700 });
  const gpg = async (...args: string[]) => (await run(program, args)).stdout;
  await gpg(
    '--passphrase=',
    '--quick-generate-key',
    'Pipeline <ci@example.com>',
    'rsa2048',
    'sign,encr',
    '7d',
  );
  const fingerprint = /^fpr:+(\w+)/m.exec(await gpg('--with-colons', '--list-keys'))?.[1] ?? '';
  const keyring = join(home, 'for-helm');
  await gpg('--output', keyring, '--export-secret-keys');
  return {
    ...{ home, gpg, fingerprint },
    entries: { 'ci.asc': await gpg('--armor', '--export') },
    options: ['-c', `gpg.program=${program}`, '-c', `user.signingkey=${fingerprint}`],
    helmFlags: ['--sign', '--key=Pipeline', `--keyring=${keyring}`],
    /** @returns the public key afterwards */
    revoke: async () => {
      const file = join(home, 'openpgp-revocs.d', `${fingerprint}.rev`);
      await writeFile(file, (await readFile(file, 'utf8')).replace(':-----BEGIN', '-----BEGIN'));
      await gpg('--import', file);
      return await gpg('--armor', '--export');
    },
  };
}

export async function cosignKey(folder: string, version: 'cosign2' | 'cosign3') {
  const [program, cwd] = [await judgingProgram(version), await mkdtemp(join(folder, 'cosign-'))];
  // With this address, it fails to load the trust root instead of asking Sigstore.
  const env = { HOME: cwd, COSIGN_PASSWORD: '', TUF_MIRROR: `file://${cwd}` };
  await run(program, ['generate-key-pair'], { cwd, env });
  const flags = ['--yes', '--key=cosign.key', '--tlog-upload=false', '--use-signing-config=false'];
  return {
    entries: { 'ci.pub': await readFile(join(cwd, 'cosign.pub'), 'utf8') },
    sign: (artifact: string) => run(program, ['sign', ...flags, artifact], { cwd, env }),
    attest: (artifact: string) =>
      run(program, ['attest', ...flags, '--predicate=cosign.pub', artifact], { cwd, env }),
  };
}
