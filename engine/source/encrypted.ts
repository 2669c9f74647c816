import type { RenderProblem } from '../objects/errors.ts';

const MARK = 'ENC[AES256_GCM,';
const METADATA = /^sops:|^\s*"sops"\s*:|^sops_(?:mac|version)=|^\[sops\]|[{,]\s*"sops"\s*:/m;
/** Custom resources that an operator decrypts, such as SopsSecret. */
const FOR_OPERATOR = /^\s*"?kind"?\s*:\s*["']?Sops[A-Z]/m;

/** Whether a file was encrypted with SOPS, and is meant to be decrypted before it is applied. */
export function isEncrypted(content: string | Uint8Array): boolean {
  const bytes =
    typeof content === 'string' ? content : Buffer.from(content.buffer, content.byteOffset, content.length);
  if (!bytes.includes(MARK)) return false;
  return bytes
    .toString()
    .split(/^---/m)
    .some((text) => text.includes(MARK) && METADATA.test(text) && !FOR_OPERATOR.test(text));
}

/** @param why there is no key, if the Release names one */
export function withoutKey(where: string, why?: string): RenderProblem {
  const remedy = why ?? 'set spec.content.decryption.sops.secretRef to a Secret with its age key';
  return { where, what: 'it is encrypted with SOPS', remedy };
}
