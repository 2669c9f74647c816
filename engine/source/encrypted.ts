import { manifestText, utf16Of } from './encoding.ts';
import type { Discretion } from './masked.ts';
import { firstLines } from '../../api/text.ts';
import { problem, RenderError, type RenderProblem } from '../objects/errors.ts';

export const CIPHERTEXT = 'ENC[AES256_GCM,';
/** Only at the top level: a ConfigMap can contain an encrypted file. */
const METADATA = /^"?sops"?:|^sops_(?:mac|version)=|^\[sops\]/m;
/** Custom resources that an operator decrypts, such as SopsSecret. */
const FOR_OPERATOR = /^"?kind"?: *["']?Sops[A-Z]/m;

/** Whether a file was encrypted with SOPS, and is meant to be decrypted before it is applied. */
export function isEncrypted(content: string | Uint8Array): boolean {
  if (typeof content !== 'string' && utf16Of(content) !== undefined)
    return isEncrypted(manifestText(content));
  const bytes =
    typeof content === 'string' ? content : Buffer.from(content.buffer, content.byteOffset, content.length);
  if (!bytes.includes(CIPHERTEXT)) return false;
  return bytes
    .toString()
    .split(/^---(?=\s)/m)
    .some((text) => text.includes(CIPHERTEXT) && isSealed(text));
}

function isSealed(document: string): boolean {
  const text = document.trimStart();
  if (!text.startsWith('{')) return METADATA.test(text) && !FOR_OPERATOR.test(text);
  try {
    const { sops, kind } = JSON.parse(text) as { sops?: unknown; kind?: unknown };
    return sops !== undefined && !isForOperator(kind);
  } catch {
    // Damaged, or in the flow style of YAML.
    return /[{,]\s*"?sops"?\s*:/.test(text) && !/[{,]\s*"?kind"?\s*:\s*["']?Sops[A-Z]/.test(text);
  }
}

export function isForOperator(kind: unknown): boolean {
  return typeof kind === 'string' && /^Sops[A-Z]/.test(kind);
}

/** @param why there is no key, if the Release names one */
export function withoutKey(where: string, why?: string): RenderProblem {
  const remedy = why ?? 'set spec.content.decryption.sops.secretRef to a Secret with its age key';
  return { where, what: 'it is encrypted with SOPS', remedy };
}

/** How errors are shown of work that has read decrypted values. The lists may grow while it runs. */
export function withoutDecryptedValues(decrypted: {
  secrets: readonly string[];
  files: readonly string[];
}): Discretion {
  return {
    mayQuote: (error) => error instanceof RenderError && decrypted.secrets.length > 0,
    instead: (second) => second ?? undisclosed(decrypted.files),
  };
}

/** The error of a render that only fails with the decrypted values. */
function undisclosed(files: readonly string[]): RenderError {
  return problem(
    files.length === 0 ? 'the values files' : firstLines([...new Set(files)], 5).join(', '),
    'the source cannot be rendered with the values that SOPS has encrypted here, which are not shown',
    'check them with `sops decrypt`: quotes, line breaks, and `${`, which starts a variable',
  );
}
