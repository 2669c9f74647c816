// Lets the real sops open the data key of a file: `sops updatekeys` encrypts it for a throwaway age key. sops never sees the values.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { armor, Decrypter, generateIdentity, identityToRecipient } from 'age-encryption';
import pLimit from 'p-limit';
import { valueAt } from '../../engine/objects/pointer.ts';
import type { Envelope } from '../../engine/source/fetched.ts';
import { type ProgramLimits, runProgram } from '../../runtime/sandbox/program.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { NEVER } from '../../runtime/time/clock.ts';
import type { Login } from './credentials.ts';

const LIMITS: ProgramLimits = {
  timeoutMs: 20_000,
  cpuSeconds: 10,
  memoryMiB: 1024,
  fileMiB: 64,
  outputBytes: 1024 * 1024,
};
const limited = pLimit(8);

/** @returns the data key in base64 @throws ProgramFailed */
export async function runSops(
  file: string,
  { groups, threshold }: Envelope,
  { env, files }: Login,
): Promise<string> {
  const identity = await generateIdentity();
  const keys = groups.length === 1 ? groups[0] : { key_groups: groups, shamir_threshold: threshold };
  const written = {
    ...files,
    'rules.yaml': JSON.stringify({ creation_rules: [{ age: await identityToRecipient(identity) }] }),
    'key.json': JSON.stringify({
      sops: { ...keys, lastmodified: '2000-01-01T00:00:00Z', mac: '', version: '3.7.0' },
    }),
  };
  const cwd = await temporaryFolder();
  try {
    await Promise.all(
      Object.entries(written).map(([name, content]) => writeFile(join(cwd, name), content, { mode: 0o600 })),
    );
    const args = ['--config', 'rules.yaml', 'updatekeys', '--yes', 'key.json'];
    await limited(() => runProgram({ file, args, cwd, env: { HOME: cwd, ...env }, limits: LIMITS }, NEVER));
    const wrapped = valueAt(JSON.parse(await readFile(join(cwd, 'key.json'), 'utf8')), '/sops/age/0/enc');
    const decrypter = new Decrypter();
    decrypter.addIdentity(identity);
    return Buffer.from(await decrypter.decrypt(armor.decode(String(wrapped)))).toString('base64');
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}
