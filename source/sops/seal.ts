import { createDecipheriv, createHash } from 'node:crypto';
import { Decrypter, armor } from 'age-encryption';
import { problem, type RenderError } from '../../engine/objects/errors.ts';
import type { Keys } from '../../engine/source/fetched.ts';

/** What SOPS stores beside the values of a file. */
export interface Metadata {
  /** The data key, encrypted for each recipient of age. */
  age: { recipient: string; enc: string }[];
  /** Each group of keys has only a share of the data key. */
  hasGroups: boolean;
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
  readonly #ignoresMac: boolean;

  private constructor(key: Uint8Array, metadata: Metadata, file: string, ignoresMac: boolean) {
    this.#ignoresMac = ignoresMac;
    this.#key = key;
    this.#metadata = metadata;
    this.#file = file;
    if (metadata.isMacOfEncrypted) this.#hash.update(createHash('sha256').update('sops').digest());
  }

  /** @param from where the identities are from, for the message @throws RenderError */
  static async open(
    file: string,
    metadata: Metadata,
    { identities, from, ignoresMac = false }: Keys,
  ): Promise<Seal> {
    if (metadata.hasGroups)
      throw problem(
        file,
        'it is encrypted with SOPS for several groups of keys, which Convoy does not support',
        'list the keys in one group in .sops.yaml, and run `sops updatekeys FILE`',
      );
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
      if (key?.length === 32) return new Seal(key, metadata, file, ignoresMac);
    }
    if (metadata.age.every(({ recipient }) => recipient.startsWith('ssh-')))
      throw problem(
        file,
        'it is encrypted with SOPS, but not for an age key',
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
   * @throws RenderError
   */
  next(value: Value | Buffer, path: readonly string[]): { bytes: Buffer; value: Value } | null | undefined {
    const opened = typeof value === 'string' ? this.#open(value, `${path.join(':')}:`) : undefined;
    if (opened === undefined) {
      // A value that cannot be opened counts as it is, so that the MAC tells whether it was changed.
      if (this.#ignoresMac && ENCRYPTED.test(String(value)))
        throw problem(
          this.#file,
          'a value in it was changed or moved after it was encrypted with SOPS',
          'restore it',
        );
      if (!this.#metadata.isMacOfEncrypted || ENCRYPTED.test(String(value)))
        this.#hash.update(bytesOf(value));
      return undefined;
    }
    if (opened.type === 'comment') return null;
    this.#hash.update(opened.bytes);
    // The cipher does not protect the type.
    const plain = typed(opened.bytes.toString(), opened.type);
    if (plain === undefined) throw this.changed();
    return { bytes: opened.bytes, value: plain };
  }

  /**
   * The text of a comment, which is not part of the MAC; undefined if it is not encrypted.
   * @param paths where it may belong, which parsers do not agree on
   */
  comment(text: string, paths: readonly (readonly string[])[]): string | undefined {
    for (const path of paths) {
      const opened = this.#open(text, `${path.join(':')}:`);
      if (opened !== undefined) return opened.bytes.toString();
    }
    return undefined;
  }

  /** @throws RenderError if the file was changed after it was encrypted */
  verify(): void {
    const { mac, lastModified } = this.#metadata;
    // SOPS parses the time, and uses it as Go prints it.
    const time = lastModified.replace(/\.\d+/, '').replace(/[+-]00:00$/, 'Z');
    if (
      !this.#ignoresMac &&
      this.#open(mac, time)?.bytes.toString() !== this.#hash.digest('hex').toUpperCase()
    )
      throw this.changed();
  }

  changed(): RenderError {
    return problem(
      this.#file,
      'it was changed after it was encrypted with SOPS: its MAC does not match',
      'restore it; to keep an edit by hand, run `sops --ignore-mac --rotate --in-place FILE`, or set spec.content.decryption.sops.ignoreMAC: true',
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
function bytesOf(value: Value | Buffer): string | Buffer {
  if (typeof value === 'object') return value;
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (value === Infinity || value === -Infinity) return value > 0 ? '+Inf' : '-Inf';
  if (typeof value !== 'number' || !String(value).includes('e')) return String(value);
  return value.toLocaleString('en', { useGrouping: false, maximumSignificantDigits: 17 });
}

/** @returns undefined if the text is not of this type */
function typed(text: string, type: string): Value | undefined {
  if (type === 'int') return /^-?\d+$/.test(text) ? BigInt(text) : undefined;
  if (type === 'float')
    return /^(?:-?\d+(?:\.\d+)?|[+-]Inf|NaN)$/.test(text)
      ? Number(text.replace('Inf', 'Infinity'))
      : undefined;
  if (type === 'bool') return /^(?:true|false)$/i.test(text) ? text.toLowerCase() === 'true' : undefined;
  return ['str', 'bytes', 'time'].includes(type) ? text : undefined;
}
