import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Keys } from '../../engine/source/fetched.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { textOf } from '../../engine/render/chart.ts';
import type { Decryption } from '../../source/sops/decryption.ts';
import { identitiesIn } from '../../source/sops/keys.ts';

/** The age keys of the user, from where `sops` takes them. */
export function ownKeys(env: NodeJS.ProcessEnv = process.env): Keys {
  const home = env['HOME'] ?? homedir();
  const settings =
    env['XDG_CONFIG_HOME'] ??
    join(home, process.platform === 'darwin' ? 'Library/Application Support' : '.config');
  const files = [env['SOPS_AGE_KEY_FILE'] ?? '', join(settings, 'sops', 'age', 'keys.txt')].filter((file) =>
    existsSync(file),
  );
  return {
    identities: [env['SOPS_AGE_KEY'] ?? '', ...files.map((file) => readFileSync(file, 'utf8'))].flatMap(
      identitiesIn,
    ),
    from: 'SOPS_AGE_KEY, SOPS_AGE_KEY_FILE or sops/age/keys.txt',
    whyNone:
      'set SOPS_AGE_KEY_FILE to the file with your age key; a Release needs spec.content.decryption.sops.secretRef',
  };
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
