/**
 * Escapes what esbuild leaves in regular expressions. Node reads ASCII faster, and a single other character makes V8 keep the whole text
 * with two bytes for each.
 */
export function inAscii(code: string): string {
  return code.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
