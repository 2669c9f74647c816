const UTF8 = new TextDecoder('utf-8');

/** The encoding that the byte order mark of a file names, if it is one of UTF-16. */
export function utf16Of([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined;
}

/** Decodes a YAML or JSON file like kubectl: as UTF-16 after such a byte order mark, else as UTF-8. Invalid bytes become U+FFFD. */
export function manifestText(content: string | Uint8Array): string {
  if (typeof content === 'string') return content;
  const encoding = utf16Of(content);
  return (encoding === undefined ? UTF8 : new TextDecoder(encoding)).decode(content);
}
