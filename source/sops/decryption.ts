import { RenderError } from '../../engine/objects/errors.ts';
import { isEncrypted, withoutDecryptedValues, withoutKey } from '../../engine/source/encrypted.ts';
import type { Keys } from '../../engine/source/fetched.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { discreetly } from '../../engine/source/masked.ts';

/** Decrypts the files that one render reads (docs/reference/sops.md, "What is decrypted"). */
export class Decryption {
  /** The values that were encrypted. No message may contain them. */
  readonly secrets: string[] = [];
  /** The paths of the files that had them. */
  readonly files: string[] = [];
  readonly #keys: Keys | undefined;

  /** @param keys undefined if the Release does not decrypt */
  constructor(keys: Keys | undefined) {
    this.#keys = keys;
  }

  /**
   * @param options `mayStay`: if the Release does not decrypt, the file is used as it is
   * @returns the same file if it is not encrypted
   * @throws RenderError
   */
  async of(file: SourceFile, { mayStay = false } = {}): Promise<SourceFile> {
    const keys = this.#keys;
    const { path } = file;
    if ((keys === undefined && mayStay) || !isEncrypted(file.content)) return file;
    if (keys === undefined || (keys.identities.length === 0 && keys.unwrap === undefined))
      throw new RenderError([withoutKey(path, keys?.whyNone)]);
    const text = manifestText(file.content);
    const known = keys.isBlind === true ? keys.blinds?.get(text) : undefined;
    if (known !== undefined) return { path, content: known(), madeBy: 'sops' };
    const { content, secrets, blind } = await (await import('./formats.ts')).decrypt(path, text, keys);
    if (blind !== undefined) keys.blinds?.set(text, blind);
    for (const value of secrets) if (value !== '') this.secrets.push(value);
    this.files.push(path);
    return { path, content, madeBy: 'sops' };
  }
}

/**
 * Runs work that reads decrypted files. Programs and parsers quote what they reject, so its error is that of a second run with other
 * text in place of the values.
 * @throws RenderError, and the other errors of the work
 */
export async function withDecryption<Result>(
  keys: Keys | undefined,
  work: (decryption: Decryption) => Promise<Result>,
): Promise<{ result: Result; secrets: string[]; files: string[] }> {
  const decryption = new Decryption(keys);
  const result = await discreetly(
    (isMasked) => work(isMasked ? new Decryption(keys && { ...keys, isBlind: true }) : decryption),
    withoutDecryptedValues(decryption),
  );
  return { result, secrets: decryption.secrets, files: decryption.files };
}
