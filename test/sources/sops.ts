import { createCipheriv, createHash, randomBytes } from 'node:crypto';
import { armor, Encrypter, generateIdentity, identityToRecipient } from 'age-encryption';

/** An age key for this test run. */
export const AGE_KEY = await generateIdentity();

/** A JSON file as `sops encrypt --encrypted-regex '^FIELD$'` writes it for AGE_KEY, or for other recipients of its data key. All values must be texts. */
export async function encrypted(
  document: object,
  field: string,
  recipients?: (key: Buffer) => object,
): Promise<string> {
  const key = randomBytes(32);
  const seal = (text: string, context: string): string => {
    const iv = randomBytes(32);
    const cipher = createCipheriv('aes-256-gcm', key, iv).setAAD(Buffer.from(context));
    const parts = [Buffer.concat([cipher.update(text), cipher.final()]), iv, cipher.getAuthTag()];
    const [data, nonce, tag] = parts.map((part) => part.toString('base64'));
    return `ENC[AES256_GCM,data:${data ?? ''},iv:${nonce ?? ''},tag:${tag ?? ''},type:str]`;
  };
  const hash = createHash('sha512');
  const walk = (value: unknown, path: readonly string[]): unknown => {
    if (Array.isArray(value)) return value.map((item) => walk(item, path));
    if (typeof value !== 'string')
      return Object.fromEntries(
        Object.entries(value as object).map(([name, inner]) => [name, walk(inner, [...path, name])]),
      );
    hash.update(value);
    return path.includes(field) ? seal(value, `${path.join(':')}:`) : value;
  };
  const sealed = walk(document, []) as object;
  const recipient = await identityToRecipient(AGE_KEY);
  const encrypter = new Encrypter();
  encrypter.addRecipient(recipient);
  const lastmodified = '2026-01-01T00:00:00Z';
  const sops = {
    ...(recipients?.(key) ?? { age: [{ recipient, enc: armor.encode(await encrypter.encrypt(key)) }] }),
    lastmodified,
    mac: seal(hash.digest('hex').toUpperCase(), lastmodified),
    encrypted_regex: `^${field}$`,
  };
  return JSON.stringify({ ...sealed, sops }, null, 2);
}
