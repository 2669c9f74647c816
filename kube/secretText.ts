import type { KubeObject } from '../api/object.ts';

/** The text under a key of a Secret; empty if there is none. */
export function secretText(secret: KubeObject | undefined, key: string): string {
  const data = secret?.['data'] as Record<string, string> | undefined;
  return Buffer.from(data?.[key] ?? '', 'base64').toString();
}
