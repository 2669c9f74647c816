import { hash } from 'node:crypto';

/** `sha256:<hex>`, by which renders, charts and the content of a registry are known. */
export function digestOf(content: string | Uint8Array): string {
  return `sha256:${hash('sha256', content)}`;
}
