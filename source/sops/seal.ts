import { createDecipheriv, createHash } from 'node:crypto';
import { problem, type RenderError } from '../../engine/objects/errors.ts';
import type { Keys, Envelope } from '../../engine/source/fetched.ts';
import { openDataKey } from './dataKey.ts';

/** What SOPS stores beside the values of a file. */
export interface Metadata {
  envelope: Envelope;
  mac: string;
  lastModified: string;
  isMacOfEncrypted: boolean;
}

export type Value = string | number | bigint | boolean;

const ENCRYPTED = /^ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]$/;
/** Opens the values of one file in their order, and verifies the MAC over them. */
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

  /** @throws RenderError, SourceError */
  static async open(file: string, metadata: Metadata, keys: Keys): Promise<Seal> {
    return new Seal(
      await openDataKey(file, metadata.envelope, keys),
      metadata,
      file,
      keys.ignoresMac === true,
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
