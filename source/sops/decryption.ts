import { problem, RenderError } from '../../engine/objects/errors.ts';
import { isEncrypted, withoutKey } from '../../engine/source/encrypted.ts';
import type { Keys } from '../../engine/source/fetched.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { firstLines } from '../../api/text.ts';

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
  try {
    return { result: await work(decryption), secrets: decryption.secrets, files: decryption.files };
  } catch (error) {
    if (!(error instanceof RenderError) || keys === undefined || decryption.secrets.length === 0) throw error;
    await work(new Decryption({ ...keys, isBlind: true }));
    throw undisclosed(decryption.files);
  }
}

/** The error of a render that only fails with the decrypted values. */
export function undisclosed(files: readonly string[]): RenderError {
  return problem(
    files.length === 0 ? 'the values files' : firstLines([...new Set(files)], 5).join(', '),
    'the source cannot be rendered with the values that SOPS has encrypted here, which are not shown',
    'check them with `sops decrypt`: quotes, line breaks, and `${`, which starts a variable',
  );
}
