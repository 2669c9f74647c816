import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import { problem, type Problems } from '../objects/errors.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { isMap } from '../objects/value.ts';
import { CIPHERTEXT, isForOperator } from '../source/encrypted.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { parseYaml } from '../yaml/yaml.ts';
import { RENDER_LIMITS } from '../objects/limits.ts';

/** A value that starts like this is ciphertext even if it was cut off. Within a text, it has to be complete. */
const VALUE =
  /^\s*ENC\[AES256_GCM,data:[\w+/=,:]*\]?\s*$|ENC\[AES256_GCM,data:[\w+/=]*,iv:[\w+/=]{16,},tag:[\w+/=]{16,},type:(?!comment)/;
/** The end of a whole encrypted file, in any format. An application can decrypt that. */
const MAC = /\b(?:sops_)?mac["']?\s*[:=]\s*["']?ENC\[AES256_GCM,/;

/**
 * Reports values that SOPS has encrypted and nobody will decrypt, by whichever way they have reached an object.
 * @param hasCiphertext whether the texts of the objects have any; that of a Secret may be encoded
 */
export function refuseCiphertext(
  sources: readonly SourceObject[],
  hasCiphertext: boolean,
  problems: Problems,
): void {
  for (const { object, where } of sources) {
    const isSecret = isSecretObject(object);
    if (!(hasCiphertext || isSecret) || isForOperator(object.kind)) continue;
    const field = fieldIn(Object.entries(isSecret ? decoded(object) : object), 0);
    if (field === undefined) continue;
    problems.add({
      where,
      what: `${field} of ${describe(keyOf(object))} is encrypted with SOPS, and nothing decrypts it`,
      remedy:
        'keep it in a manifest or a values file with its whole `sops` section, and set spec.content.decryption',
    });
  }
}

/** The same for the values of a chart, whose templates can make anything of them. @throws RenderError */
export function refuseEncryptedValues(where: string, text: string): void {
  if (!text.includes(CIPHERTEXT)) return;
  const documents = parseYaml(text, where, { ...RENDER_LIMITS, isLenient: true }).map(({ value }) => value);
  // Single values may be for an operator: a chart can build a SopsSecret of them.
  const entries = documents.filter(isMap).flatMap((values) => Object.entries(values));
  const field = /\bmac["']?\s*:/.test(text) ? undefined : fieldIn(entries, 0);
  if (field !== undefined)
    throw problem(
      where,
      `${field} is encrypted with SOPS, but the \`sops\` section is missing`,
      'restore the file',
    );
}

function decoded(secret: KubeObject): object {
  const { data } = secret;
  if (!isMap(data)) return secret;
  const plain = Object.entries(data).map(([key, value]) => [
    key,
    typeof value === 'string' && !value.includes(CIPHERTEXT)
      ? Buffer.from(value, 'base64').toString('latin1')
      : value,
  ]);
  return { ...secret, data: Object.fromEntries(plain) as object };
}

function fieldIn(entries: readonly [string, unknown][], depth: number): string | undefined {
  // An object within another one has its own operator.
  if (depth > 0 && entries.some(([key, value]) => key === 'sops' && isMap(value))) return undefined;
  for (const [key, value] of entries) {
    if (typeof value === 'string' && value.includes(CIPHERTEXT) && VALUE.test(value) && !MAC.test(value))
      return key;
    const below =
      typeof value === 'object' && value !== null ? fieldIn(Object.entries(value), depth + 1) : undefined;
    if (below !== undefined) return `${key}.${below}`;
  }
  return undefined;
}
