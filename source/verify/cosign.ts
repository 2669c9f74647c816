// Judges one layer of a signature that cosign has pushed: is it trusted, and is it about this artifact?
import { hash } from 'node:crypto';
import { jsonIn, jsonObjectIn } from '../../api/json.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import type { Descriptor } from '../registry/content.ts';
import { verifyBundle } from './sigstore.ts';
import type { Trust, SignatureVerdict } from './trust.ts';

/** Any other predicate is an attestation, such as the result of a scan, which does not approve of the artifact. */
const SIGN = 'https://sigstore.dev/cosign/sign/v1';

interface Signed {
  layer: Descriptor;
  content: Buffer;
  /** Of the artifact. */
  digest: string;
}

/** The format of cosign 3: a bundle with a statement about the artifact. */
export function judgeBundle({ content, digest }: Signed, trust: Trust): SignatureVerdict {
  const verdict = verifyBundle(jsonObjectIn(content.toString()) ?? {}, trust);
  if ('flaw' in verdict) return verdict;
  const { predicateType, subject } = jsonObjectIn(verdict.payload.toString()) ?? {};
  if (predicateType !== SIGN)
    return { flaw: 'missing', detail: `only an attestation of the type ${String(predicateType)}` };
  const named = [subject].flat().map((one) => `sha256:${String(valueAt(one, '/digest/sha256'))}`);
  return named.includes(digest) ? { signer: verdict.signer } : { flaw: 'misplaced', detail: named[0] };
}

/** The format of cosign 2: the layer is the statement, and its annotations have the signature. */
export function judgeSimpleSigning({ layer, content, digest }: Signed, trust: Trust): SignatureVerdict {
  const verdict = verifyBundle(asBundle(layer, content), trust, content);
  if ('flaw' in verdict) return verdict;
  const named = String(valueAt(jsonIn(content.toString()), '/critical/image/docker-manifest-digest'));
  return named === digest ? { signer: verdict.signer } : { flaw: 'misplaced', detail: named };
}

function asBundle(layer: Descriptor, content: Buffer): Record<string, unknown> {
  const annotation = (name: string): string => textAt(layer, `/annotations/dev.${name.replace('/', '~1')}`);
  const rawBytes = annotation('sigstore.cosign/certificate').replaceAll(/-----[A-Z ]+-----|\s/g, '');
  const entry = jsonIn(annotation('sigstore.cosign/bundle'));
  return {
    mediaType: 'application/vnd.dev.sigstore.bundle+json;version=0.1',
    messageSignature: {
      messageDigest: { algorithm: 'SHA2_256', digest: hash('sha256', content, 'base64') },
      signature: annotation('cosignproject.cosign/signature'),
    },
    verificationMaterial:
      rawBytes === ''
        ? { publicKey: { hint: '' } }
        : {
            x509CertificateChain: { certificates: [{ rawBytes }] },
            tlogEntries: entry === undefined ? [] : [asLogEntry(entry)],
          },
  };
}

function asLogEntry(entry: unknown): object {
  return {
    logIndex: valueAt(entry, '/Payload/logIndex'),
    logId: { keyId: Buffer.from(textAt(entry, '/Payload/logID'), 'hex').toString('base64') },
    kindVersion: { kind: 'hashedrekord', version: '0.0.1' },
    integratedTime: valueAt(entry, '/Payload/integratedTime'),
    inclusionPromise: { signedEntryTimestamp: textAt(entry, '/SignedEntryTimestamp') },
    canonicalizedBody: textAt(entry, '/Payload/body'),
  };
}

function textAt(value: unknown, pointer: string): string {
  const found = valueAt(value, pointer);
  return typeof found === 'string' ? found : '';
}
