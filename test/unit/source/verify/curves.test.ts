import { generateKeyPairSync, hash, sign } from 'node:crypto';
import { expect, test } from 'vitest';
import { verifyBundle } from '../../../../source/verify/sigstore.ts';
import { trusting } from '../../../sources/signing.ts';

const payload = Buffer.from('{"a": 1}');
const base = {
  mediaType: 'application/vnd.dev.sigstore.bundle.v0.3+json',
  verificationMaterial: { publicKey: { hint: 'a' } },
};

test.each([
  ['P-256', 'sha256'],
  ['P-384', 'sha384'],
  ['P-384', 'sha256'],
  ['P-521', 'sha512'],
])('A cosign key of the type %s signs with %s', (namedCurve, algorithm) => {
  const [own, other] = [0, 1].map(() => generateKeyPairSync('ec', { namedCurve }));
  const signatureOf = (text: string) =>
    sign(algorithm, Buffer.from(text), own?.privateKey ?? '').toString('base64');
  const trustIn = (pair = own) =>
    trusting({ 'ci.pub': String(pair?.publicKey.export({ type: 'spki', format: 'pem' })) });
  const messageDigest = { algorithm: 'SHA2_256', digest: hash('sha256', payload, 'base64') };
  const signatures = [{ sig: signatureOf(`DSSEv1 4 text ${payload.length} ${payload.toString()}`) }];
  for (const content of [
    { messageSignature: { messageDigest, signature: signatureOf(payload.toString()) } },
    { dsseEnvelope: { payloadType: 'text', payload: payload.toString('base64'), signatures } },
  ]) {
    expect(verifyBundle({ ...base, ...content }, trustIn(), payload)).toEqual({
      signer: 'ci.pub, cosign key',
      payload,
    });
    expect(verifyBundle({ ...base, ...content }, trustIn(other), payload)).toMatchObject({
      flaw: 'stranger',
    });
  }
});
