// Verifies a bundle of Sigstore, with a key or keyless. No server is asked: the bundle has its proofs, and the trust root is shipped.
import { createPublicKey, type KeyObject, verify } from 'node:crypto';
import { type Bundle, bundleFromJSON } from '@sigstore/bundle';
import { TrustedRoot } from '@sigstore/protobuf-specs';
import seeds from '@sigstore/tuf/seeds.json' with { type: 'json' };
import {
  type SignedEntity,
  toSignedEntity,
  toTrustMaterial,
  type TrustMaterial,
  Verifier,
} from '@sigstore/verify';
import { type Flaw, invalidEntry, keysEndingIn, type Trust, type SignatureVerdict } from './trust.ts';
import { globMatches } from '../../engine/objects/patterns.ts';

const ROOT = 'trusted_root.json';
const KNOWN_FORMAT = /^application\/vnd\.dev\.sigstore\.bundle(?:\+json;version=0\.[123]|\.v0\.3\+json)$/;

/**
 * @param artifact what was signed, if the bundle does not contain it
 * @returns with the signer, the signed bytes. The caller has to check what they say.
 * @throws SourceError if a key or the trust root cannot be read
 */
export function verifyBundle(
  json: { mediaType?: unknown },
  trust: Trust,
  artifact: Buffer = Buffer.alloc(0),
): Flaw | { signer: string; payload: Buffer } {
  if (typeof json.mediaType === 'string' && !KNOWN_FORMAT.test(json.mediaType))
    return { flaw: 'unsupported', detail: json.mediaType };
  const read = readBundle(json, artifact);
  if ('flaw' in read) return read;
  const { content, entity } = read;
  const key = publicKeys(trust).find((one) => isSignedWith(one.key, read, artifact));
  const verdict = key === undefined ? verifyKeyless(entity, trust) : { signer: `${key.name}, cosign key` };
  return 'flaw' in verdict
    ? verdict
    : { ...verdict, payload: content.$case === 'dsseEnvelope' ? content.dsseEnvelope.payload : artifact };
}

const HASHES: Readonly<Record<string, string>> = { secp384r1: 'sha384', secp521r1: 'sha512' };

/** cosign takes the hash that fits the curve of a key, which the library does not know. */
function isSignedWith(
  key: KeyObject,
  { content, entity: { signature } }: { content: Bundle['content']; entity: SignedEntity },
  artifact: Buffer,
): boolean {
  if (signature.verifySignature(key)) return true;
  const hash = HASHES[key.asymmetricKeyDetails?.namedCurve ?? ''];
  if (hash === undefined) return false;
  if (content.$case !== 'dsseEnvelope') return verify(hash, artifact, key, signature.signature);
  const { payloadType, payload } = content.dsseEnvelope;
  const head = `DSSEv1 ${Buffer.byteLength(payloadType)} ${payloadType} ${payload.length} `;
  return verify(hash, Buffer.concat([Buffer.from(head), payload]), key, signature.signature);
}

function readBundle(
  json: unknown,
  artifact: Buffer,
): Flaw | { content: Bundle['content']; entity: SignedEntity } {
  try {
    const bundle = bundleFromJSON(json);
    return { content: bundle.content, entity: toSignedEntity(bundle, artifact) };
  } catch (error) {
    return { flaw: 'unreadable', detail: messageOf(error) };
  }
}

function verifyKeyless(entity: SignedEntity, trust: Trust): SignatureVerdict {
  if (entity.key.$case !== 'certificate')
    return { flaw: 'stranger', detail: `no *.pub of ${trust.from} verifies it` };
  const root = readTrustRoot(trust);
  const unknown = entity.tlogEntries.find(
    ({ logId }) => !root.tlogs.some(({ logID }) => logID.equals(logId.keyId)),
  );
  if (unknown !== undefined)
    return { flaw: 'oldRoot', detail: `it lacks the log ${unknown.logId.keyId.toString('base64')}` };
  try {
    // A private Sigstore may have no log of certificates.
    const { identity } = new Verifier(root, { ctlogThreshold: Math.min(1, root.ctlogs.length) }).verify(
      entity,
    );
    const { subjectAlternativeName: subject = '', extensions: { issuer = '' } = {} } = identity ?? {};
    const signer = `${subject}, by ${issuer}`;
    // The library would match with a regular expression that is not anchored.
    const isTrusted = trust.identities?.some(
      (one) => globMatches(one.issuer, issuer) && globMatches(one.subject, subject),
    );
    return isTrusted === true ? { signer } : { flaw: 'stranger', detail: signer };
  } catch (error) {
    const detail = messageOf(error);
    const cause = error instanceof Error ? messageOf(error.cause) : '';
    return {
      flaw: detail.startsWith('unsupported')
        ? 'unsupported'
        : cause.includes('expired')
          ? 'expired'
          : 'invalid',
      detail,
    };
  }
}

function publicKeys(trust: Trust): { name: string; key: KeyObject }[] {
  return keysEndingIn(trust, '.pub').map(([name, text]) => {
    try {
      return { name, key: createPublicKey(text) };
    } catch {
      throw invalidEntry(trust, name, 'the cosign.pub of cosign generate-key-pair');
    }
  });
}

function readTrustRoot(trust: Trust): TrustMaterial {
  const shipped = seeds['https://tuf-repo-cdn.sigstore.dev'].targets[ROOT];
  try {
    const root = TrustedRoot.fromJSON(
      JSON.parse(trust.entries[ROOT] ?? Buffer.from(shipped, 'base64').toString()),
    );
    // The library would trust a log without a start for all times.
    if ([...root.tlogs, ...root.ctlogs].some(({ publicKey }) => publicKey?.validFor?.start === undefined))
      throw new Error('a log has no start');
    return toTrustMaterial(root);
  } catch {
    throw invalidEntry(trust, ROOT, 'a trust root of Sigstore, in which each log has validFor.start');
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
