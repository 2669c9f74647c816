const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;
/** The bytes of one character beyond ASCII in UTF-8, or else one byte that belongs to none. */
const SEQUENCE =
  /(?:[\xc2-\xdf]|\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|(?:[\xe1-\xec\xee\xef]|\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf])[\x80-\xbf]|[\x80-\xff]/g;
const REPLACEMENT = Buffer.from('\ufffd').toString('latin1');

/**
 * The text that Kubernetes makes of a `!!binary` value. Go replaces each invalid byte with U+FFFD, and Node each invalid sequence.
 * @returns undefined if it is not base64
 */
export function binaryText(text: string): string | undefined {
  const base64 = text.replaceAll(/[\r\n]/g, '');
  if (base64.length % 4 !== 0 || !BASE64.test(base64)) return undefined;
  const valid = Buffer.from(base64, 'base64')
    .toString('latin1')
    .replaceAll(SEQUENCE, (bytes) => (bytes.length === 1 ? REPLACEMENT : bytes));
  return Buffer.from(valid, 'latin1').toString();
}
