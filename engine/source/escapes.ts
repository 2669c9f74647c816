// Programs differ in which signs they escape, and how. So the redaction undoes escapes, instead of listing each way to write a value.

export interface Unescaped {
  text: string;
  /** For each position in `text`, and for its end, the position in the original. */
  origins: number[];
}

const BYTE = String.raw`(?:%|\\x)`;
const FOLLOWER = String.raw`${BYTE}[89ab][\da-f]`;
const ESCAPE = new RegExp(
  [
    // One sign in UTF-8, or one byte.
    String.raw`(?<bytes>${BYTE}(?:[cd][\da-f]${FOLLOWER}|e[\da-f](?:${FOLLOWER}){2}|f[0-4](?:${FOLLOWER}){3}|[\da-f]{2}))`,
    String.raw`(?<hex>\\u000[01][\da-f]{4}|\\u[\da-f]{4}|\\u\{[\da-f]{1,5}\}|&#x[\da-f]{1,5};)`,
    String.raw`&#(?<decimal>\d{1,6});`,
    '&(?<entity>amp|lt|gt|quot|apos);',
    String.raw`\\(?<sign>[^\w\s])`,
  ].join('|'),
  'gi',
);
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** Undoes one layer of the escapes of URLs, JSON, string literals and HTML. @returns undefined if the text has none */
export function unescaped(original: string): Unescaped | undefined {
  const origins: number[] = [];
  let [text, done] = ['', 0];
  const copyUpTo = (end: number): void => {
    text += original.slice(done, end);
    while (done < end) origins.push(done++);
  };
  for (const { 0: escape, index, groups = {} } of original.matchAll(ESCAPE)) {
    copyUpTo(index);
    text += signOf(groups);
    while (origins.length < text.length) origins.push(index);
    done += escape.length;
  }
  if (done === 0) return undefined;
  copyUpTo(original.length);
  origins.push(done);
  return { text, origins };
}

function signOf({ bytes, hex, decimal, entity, sign = '' }: Record<string, string | undefined>): string {
  if (bytes !== undefined) {
    const read = Buffer.from(bytes.replaceAll(/%|\\x/gi, ''), 'hex');
    return read.toString(read.length === 1 ? 'latin1' : 'utf8');
  }
  if (hex !== undefined) return String.fromCodePoint(Number.parseInt(hex.replaceAll(/[^\da-f]/gi, ''), 16));
  if (decimal !== undefined) return String.fromCodePoint(Number(decimal));
  return ENTITIES[entity?.toLowerCase() ?? ''] ?? sign;
}
