// As with Helm, an upgrade renews the certificates that a chart does not look up. A key has to go with its certificate.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { KubeObject } from '../../api/object.ts';
import { mapLeaves } from './leaves.ts';
import { PEM } from './randomText.ts';

/** PEM, plain or in base64. */
export const BLOCK = new RegExp(`${PEM.source}|LS0tLS1CRUdJTi[A-Za-z0-9+/]+=*`, 'g');

/** Returns whether a value has a certificate, or the key of one among the objects. @param objects with the values of Secrets as text */
export function certificatesOf(objects: readonly KubeObject[]): (value: unknown) => boolean {
  let certificates: string[] | undefined;
  const all = (): string[] => {
    const found: string[] = [];
    mapLeaves({ path: '', own: objects, twin: objects, others: [] }, ({ own }) =>
      found.push(...blocksIn(own).filter(isCertificate)),
    );
    return found;
  };
  return (value) =>
    blocksIn(value).some(
      (block) => isCertificate(block) || (certificates ??= all()).some((one) => isKeyOf(one, block)),
    );
}

function blocksIn(value: unknown): string[] {
  if (typeof value !== 'string') return [];
  const texts = (value.match(BLOCK) ?? []).map((one) =>
    one.startsWith('-') ? one : Buffer.from(one, 'base64').toString('latin1'),
  );
  // A block in a text of YAML is indented.
  return texts.flatMap((text) => text.replaceAll(/^ +/gm, '').match(new RegExp(PEM, 'g')) ?? []);
}

function isCertificate(block: string): boolean {
  return block.startsWith('-----BEGIN CERTIFICATE-');
}

function isKeyOf(certificate: string, key: string): boolean {
  try {
    return new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
  } catch (error) {
    // A chart may have any text between the lines of PEM.
    if (String((error as NodeJS.ErrnoException).code).startsWith('ERR_OSSL')) return false;
    throw error;
  }
}
