// A small Sigstore of its own signs in the format of cosign 2. The registry has the referrers API.
import 'reflect-metadata';
import { generateKeyPairSync, hash, KeyObject, sign } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { expect, test } from 'vitest';
import { digestOf } from '../../../../api/digest.ts';
import { ociRemote } from '../../../../source/remote/oci.ts';
import { FLUX_LAYER } from '../../../sources/artifact.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { trusting } from '../../../sources/signing.ts';
import { fetchOptions } from '../../../sources/standIn.ts';

const ISSUER = 'https://login.example';
const SUBJECT = 'https://git.example/acme/shop/release.yaml@main';
const ECDSA = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const newKeys = () => crypto.subtle.generateKey(ECDSA, true, ['sign', 'verify']);
const [caKeys, keys, log] = [await newKeys(), await newKeys(), generateKeyPairSync('ec', ECDSA)];
const common = {
  notBefore: new Date('2024-01-01'),
  notAfter: new Date('2024-01-03'),
  signingAlgorithm: ECDSA,
};
const ca = await x509.X509CertificateGenerator.createSelfSigned({
  ...{ ...common, name: 'CN=root', keys: caKeys, notAfter: new Date('2030-01-01') },
  extensions: [
    new x509.BasicConstraintsExtension(true, 1, true),
    new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
  ],
});
const leaf = await x509.X509CertificateGenerator.create({
  ...{
    ...common,
    issuer: ca.subject,
    subject: 'CN=leaf',
    publicKey: keys.publicKey,
    signingKey: caKeys.privateKey,
  },
  extensions: [
    new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
    new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.codeSigning]),
    new x509.SubjectAlternativeNameExtension([{ type: 'url', value: SUBJECT }]),
    new x509.Extension('1.3.6.1.4.1.57264.1.1', false, Buffer.from(ISSUER)),
  ],
});
const logKey = log.publicKey.export({ type: 'spki', format: 'der' });
const ROOT = JSON.stringify({
  certificateAuthorities: [{ certChain: { certificates: [{ rawBytes: ca.toString('base64') }] } }],
  tlogs: [
    {
      logId: { keyId: hash('sha256', logKey, 'base64') },
      publicKey: { rawBytes: logKey.toString('base64'), validFor: { start: common.notBefore } },
    },
  ],
});

function annotationsFor(payload: string, at: string) {
  const content = sign('sha256', Buffer.from(payload), KeyObject.from(keys.privateKey)).toString('base64');
  const spec = {
    data: { hash: { algorithm: 'sha256', value: hash('sha256', payload) } },
    signature: { content, publicKey: { content: btoa(leaf.toString()) } },
  };
  const body = btoa(JSON.stringify({ apiVersion: '0.0.1', kind: 'hashedrekord', spec }));
  const entry = { body, integratedTime: Date.parse(at) / 1000, logID: hash('sha256', logKey), logIndex: 7 };
  const promise = sign('sha256', Buffer.from(JSON.stringify(entry)), log.privateKey).toString('base64');
  return {
    'dev.cosignproject.cosign/signature': content,
    'dev.sigstore.cosign/certificate': leaf.toString(),
    ...(at !== '' && {
      'dev.sigstore.cosign/bundle': JSON.stringify({ SignedEntryTimestamp: promise, Payload: entry }),
    }),
  };
}

const USUAL = {
  issuer: ISSUER,
  subject: SUBJECT,
  at: '2024-01-02',
  entries: { 'trusted_root.json': ROOT } as Record<string, string>,
  layer: {},
  named: '',
};

test.each<[string, Partial<typeof USUAL>, string | RegExp]>([
  ['its identity', {}, new RegExp(`^${SUBJECT}, by ${ISSUER}$`)],
  ['a pattern', { subject: 'https://git.example/acme/*' }, /^https:/],
  [
    'the start of its subject',
    { subject: 'https://git.example/acme/shop' },
    `not trusted (${SUBJECT}, by ${ISSUER})`,
  ],
  ['a regular expression', { subject: '.*' }, 'not trusted'],
  ['another issuer', { issuer: 'https://other.example' }, 'not trusted'],
  ['a certificate that had expired', { at: '2024-02-01' }, 'has expired'],
  ['no entry in the log', { at: '' }, 'is refused'],
  ['the shipped trust root', { entries: {} }, 'the trust root is too old'],
  [
    'a broken trust root',
    { entries: { 'trusted_root.json': '{' } },
    'trusted_root.json in Secret signers (from verify) cannot be read',
  ],
  ['another digest', { named: digestOf('other') }, 'for something else'],
  ['a huge layer', { layer: { size: 2 ** 30 } }, 'larger than 1 MiB'],
  ['no annotations', { layer: { annotations: null } }, 'cannot be read'],
  [
    'the type of Notation',
    { layer: { mediaType: 'application/jose+json' } },
    'cannot verify the format of its signature (Notation)',
  ],
])('A keyless signature with %s', async (_, differences, expected) => {
  const { issuer, subject, at, entries, layer, named } = { ...USUAL, ...differences };
  const server = await FileServer.start();
  const add = (folder: string, text: string, mediaType = 'application/vnd.oci.empty.v1+json') => {
    server.files.set(`/v2/shop/${folder}/${digestOf(text)}`, text);
    return { mediaType, digest: digestOf(text), size: text.length };
  };
  const { digest } = add('manifests', JSON.stringify({ layers: [add('blobs', 'content', FLUX_LAYER)] }));
  const payload = JSON.stringify({ critical: { image: { 'docker-manifest-digest': named || digest } } });
  const signature = {
    ...add('blobs', payload, 'application/vnd.dev.cosign.simplesigning.v1+json'),
    annotations: annotationsFor(payload, at),
    ...layer,
  };
  server.files.set(
    `/v2/shop/referrers/${digest}`,
    JSON.stringify({ manifests: [null, add('manifests', JSON.stringify({ layers: [signature] }))] }),
  );
  const source = { url: `${server.url.replace('http', 'oci')}/shop`, digest, insecure: true };
  const remote = ociRemote(source, undefined, trusting(entries, { identities: [{ issuer, subject }] }));
  expect(await remote.fetch(await fetchOptions()).then(({ signer }) => signer, String)).toMatch(expected);
});
