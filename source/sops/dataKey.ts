// Opens the key with which the values of one file are encrypted: by the library of age if it can, and otherwise by the program sops.
import { armor, Decrypter } from 'age-encryption';
import { problem, RenderError } from '../../engine/objects/errors.ts';
import { withoutKey } from '../../engine/source/encrypted.ts';
import type { Envelope, Keys, Recipient } from '../../engine/source/fetched.ts';

/** In characters. The main process gets the envelope, and a real recipient has less than a thousand. */
const MAX_ENVELOPE = 128 * 1024;

/** @throws RenderError, SourceError */
export async function openDataKey(file: string, envelope: Envelope, keys: Keys): Promise<Uint8Array> {
  const [{ age = [], ...others } = {}, second] = envelope.groups;
  const key = second === undefined ? await openWithAge(file, age, keys) : undefined;
  if (key !== undefined) return key;
  const needsProgram = second !== undefined || Object.keys(others).length > 0;
  if (!needsProgram || keys.unwrap === undefined) throw whyClosed(file, age, keys);
  if (JSON.stringify(envelope).length > MAX_ENVELOPE)
    throw problem(file, `its recipients for SOPS have more than ${MAX_ENVELOPE >> 10} KiB`, 'remove some');
  const unwrapped = await keys.unwrap(envelope);
  if ('key' in unwrapped) return Buffer.from(unwrapped.key, 'base64');
  throw problem(file, unwrapped.what, unwrapped.remedy);
}

async function openWithAge(
  file: string,
  recipients: readonly Recipient[],
  { identities, from }: Keys,
): Promise<Uint8Array | undefined> {
  const decrypter = new Decrypter();
  try {
    for (const identity of identities) decrypter.addIdentity(identity);
  } catch {
    // The error of the library quotes the key.
    throw problem(
      file,
      `it is encrypted with SOPS, and ${from} has an invalid age key`,
      'use the output of age-keygen',
    );
  }
  for (const { enc } of recipients) {
    // It fails for each recipient that is somebody else.
    const key = await Promise.resolve(String(enc))
      .then((text) => decrypter.decrypt(armor.decode(text)))
      .catch(() => undefined);
    if (key?.length === 32) return key;
  }
  return undefined;
}

function whyClosed(
  file: string,
  age: readonly Recipient[],
  { identities, from, whyNone }: Keys,
): RenderError {
  if (identities.length === 0) return new RenderError([withoutKey(file, whyNone)]);
  const names = age.map(({ recipient }) => String(recipient).slice(0, 80));
  if (names.every((name) => name.startsWith('ssh-')))
    return problem(
      file,
      'it is encrypted with SOPS, but not for an age key',
      'add a key: sops rotate -i --add-age RECIPIENT FILE',
    );
  return problem(
    file,
    `it is encrypted with SOPS for ${names.slice(0, 3).join(', ')}, and no key of ${from} opens it`,
    'add the key of one of them',
  );
}
