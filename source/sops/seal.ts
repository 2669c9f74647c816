import { createDecipheriv, createHash } from 'node:crypto';
import { Decrypter, armor } from 'age-encryption';
import { problem } from '../../engine/objects/errors.ts';

/** What SOPS stores beside the values of a file. */
export interface Metadata {
  /** The data key, encrypted for each recipient of age. */
  age: { recipient: string; enc: string }[];
  mac: string;
  lastModified: string;
  isMacOfEncrypted: boolean;
}

export type Value = string | number | bigint | boolean;

const ENCRYPTED = /^ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]$/;
/** Each is tried with each key. */
const MAX_RECIPIENTS = 64;

/** Opens the values of one file in their order, and verifies the MAC over them. The keys are handled by the library of age. */
export class Seal {
  readonly #key: Uint8Array;
  readonly #metadata: Metadata;
  readonly #file: string;
  readonly #hash = createHash('sha512');

  private constructor(key: Uint8Array, metadata: Metadata, file: string) {
    this.#key = key;
    this.#metadata = metadata;
    this.#file = file;
    if (metadata.isMacOfEncrypted) this.#hash.update(createHash('sha256').update('sops').digest());
  }

  /** @param from where the identities are from, for the message @throws RenderError */
  static async open(
    file: string,
    metadata: Metadata,
    { identities, from }: { identities: readonly string[]; from: string },
  ): Promise<Seal> {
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
    for (const { enc } of metadata.age.slice(0, MAX_RECIPIENTS)) {
      const key = await Promise.resolve(enc)
        .then((text) => decrypter.decrypt(armor.decode(text)))
        .catch(() => undefined);
      if (key?.length === 32) return new Seal(key, metadata, file);
    }
    if (metadata.age.length === 0)
      throw problem(
        file,
        'it is encrypted with SOPS, but not for an age key, or for several groups of keys',
        'add a key: sops rotate -i --add-age RECIPIENT FILE',
      );
    const recipients = metadata.age.slice(0, 3).map(({ recipient }) => recipient.slice(0, 80));
    throw problem(
      file,
      `it is encrypted with SOPS for ${recipients.join(', ')}, and no key of ${from} opens it`,
      'add the key of one of them',
    );
  }

  /**
   * The next value of the file.
   * @param path the keys that lead to it
   * @returns undefined if it is not encrypted; a comment that SOPS has stored as an item of a list is `null`
   */
  next(value: Value, path: readonly string[]): { bytes: Buffer; value: Value } | null | undefined {
    const opened = typeof value === 'string' ? this.#open(value, `${path.join(':')}:`) : undefined;
    if (opened?.type === 'comment') return null;
    if (opened !== undefined) this.#hash.update(opened.bytes);
    // A value that cannot be opened counts as it is, so that the MAC tells whether it was changed.
    else if (!this.#metadata.isMacOfEncrypted) this.#hash.update(bytesOf(value));
    return opened && { bytes: opened.bytes, value: typed(opened.bytes.toString(), opened.type) };
  }

  /** The text of a comment, which is not part of the MAC; undefined if it is not at this path. */
  comment(text: string, path: readonly string[]): string | undefined {
    return this.#open(text, `${path.join(':')}:`)?.bytes.toString();
  }

  /** @throws RenderError if the file was changed after it was encrypted */
  verify(): void {
    const { mac, lastModified } = this.#metadata;
    if (this.#open(mac, lastModified)?.bytes.toString() === this.#hash.digest('hex').toUpperCase()) return;
    throw problem(
      this.#file,
      'it was changed after it was encrypted with SOPS: its MAC does not match',
      'restore it, and change it only with `sops edit`',
    );
  }

  #open(text: string, context: string): { bytes: Buffer; type: string } | undefined {
    const [, data, iv = '', tag = '', type = ''] = ENCRYPTED.exec(text) ?? [];
    if (data === undefined) return undefined;
    try {
      const cipher = createDecipheriv('aes-256-gcm', this.#key, Buffer.from(iv, 'base64'), {
        authTagLength: 16,
      });
      cipher.setAAD(Buffer.from(context)).setAuthTag(Buffer.from(tag, 'base64'));
      return { bytes: Buffer.concat([cipher.update(data, 'base64'), cipher.final()]), type };
    } catch {
      return undefined;
    }
  }
}

/** As Go writes it for the MAC. */
function bytesOf(value: Value): string {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value !== 'number' || !String(value).includes('e')) return String(value);
  return value.toLocaleString('en', { useGrouping: false, maximumSignificantDigits: 17 });
}

function typed(text: string, type: string): Value {
  if (type === 'int') return BigInt(text);
  if (type === 'float') return Number(text);
  return type === 'bool' ? text.toLowerCase() === 'true' : text;
}
