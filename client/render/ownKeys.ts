import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Keys } from '../../engine/source/fetched.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { unlessFileError } from '../../runtime/files/errors.ts';
import type { Decryption } from '../../source/sops/decryption.ts';
import { identitiesIn, keysFor } from '../../source/sops/keys.ts';
import type { Release } from '../../api/release.ts';

/** The keys of the user, from where `sops` takes them. */
export function ownKeys(content: Release['spec']['content'], env: NodeJS.ProcessEnv = process.env): Keys {
  const home = env['HOME'] ?? homedir();
  const { XDG_CONFIG_HOME: chosen = '', SOPS_AGE_KEY: given = '', SOPS_AGE_KEY_FILE: file = '' } = env;
  const usual = join(home, process.platform === 'darwin' ? 'Library/Application Support' : '.config');
  const files = [file, join(chosen === '' ? usual : chosen, 'sops', 'age', 'keys.txt')];
  // A file of keys is no error until an encrypted file needs one.
  const texts = files.map((one) => unlessFileError(() => readFileSync(one, 'utf8')) ?? '');
  return keysFor(content, {
    identities: [given, ...texts].flatMap(identitiesIn),
    unwrap: async (envelope) =>
      await (await import('../../source/sops/unwrap.ts')).unwrapAsUser(envelope, env),
    from: 'SOPS_AGE_KEY, SOPS_AGE_KEY_FILE or sops/age/keys.txt',
    whyNone:
      file === ''
        ? 'set SOPS_AGE_KEY_FILE to the file with your age key; a Release needs spec.content.decryption.sops.secretRef'
        : `set SOPS_AGE_KEY_FILE to the file with your age key: ${identitiesIn(file).length > 0 ? 'it is a key, not a path' : `${file} cannot be read or has none`}`,
  });
}

/** Whether an error is that these keys are missing or wrong, which says nothing about the source. */
export function isAboutOwnKeys(message: string): boolean {
  return message.includes('SOPS_AGE_KEY_FILE');
}

/** Decrypts manifests from `-f`. @throws RenderError */
export async function decryptedTexts(
  texts: readonly TextFile[],
  decryption: Decryption,
): Promise<TextFile[]> {
  const plain: TextFile[] = [];
  for (const file of texts) {
    const read = await decryption.of({ path: file.path, content: file.text });
    plain.push(
      read.madeBy === undefined ? file : { path: file.path, text: textOf(read), madeBy: read.madeBy },
    );
  }
  return plain;
}
