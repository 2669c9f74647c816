import 'reflect-metadata';
import { generateKeyPairSync, randomUUID, webcrypto } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as x509 from '@peculiar/x509';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
const DAY_MS = 86_400_000;

export interface PemPair {
  cert: string;
  key: string;
}

/** A certificate authority that is stored in a directory, so that other processes can also use it. */
export class CertificateAuthority {
  readonly pem: string;
  readonly #certificate: x509.X509Certificate;
  readonly #key: webcrypto.CryptoKey;

  private constructor(certificate: x509.X509Certificate, key: webcrypto.CryptoKey) {
    this.pem = certificate.toString('pem');
    this.#certificate = certificate;
    this.#key = key;
  }

  /** Creates an authority and writes `ca.crt` and `ca.key` to `folder`. */
  static async create(folder: string): Promise<CertificateAuthority> {
    const keys = await webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
    const certificate = await x509.X509CertificateGenerator.createSelfSigned({
      ...validity(),
      // Authorities that are trusted at the same time need different names.
      name: [{ CN: [`convoy-test-ca-${randomUUID()}`] }],
      signingAlgorithm: ALGORITHM,
      keys,
      extensions: [
        new x509.BasicConstraintsExtension(true, undefined, true),
        new x509.KeyUsagesExtension(
          x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.digitalSignature,
          true,
        ),
        await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      ],
    });
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, 'ca.crt'), certificate.toString('pem'));
    await writeFile(join(folder, 'ca.key'), await privatePem(keys.privateKey), { mode: 0o600 });
    return new CertificateAuthority(certificate, keys.privateKey);
  }

  /** Loads an authority that `create` has written to `folder`. */
  static async open(folder: string): Promise<CertificateAuthority> {
    const certificate = new x509.X509Certificate(await readFile(join(folder, 'ca.crt'), 'utf8'));
    const der = x509.PemConverter.decodeFirst(await readFile(join(folder, 'ca.key'), 'utf8'));
    const key = await webcrypto.subtle.importKey('pkcs8', der, ALGORITHM, false, ['sign']);
    return new CertificateAuthority(certificate, key);
  }

  /** Issues a client certificate. Kubernetes uses the common name as user and each organisation as group. */
  issueClient(user: string, groups: readonly string[]): Promise<PemPair> {
    return this.#issue(
      [{ CN: [user] }, ...groups.map((group) => ({ O: [group] }))],
      x509.ExtendedKeyUsage.clientAuth,
      [],
    );
  }

  /** Issues a serving certificate for the given DNS names and IP addresses. */
  issueServer(dns: readonly string[], ips: readonly string[], valid = validity()): Promise<PemPair> {
    const names = [
      ...dns.map((value) => ({ type: 'dns' as const, value })),
      ...ips.map((value) => ({ type: 'ip' as const, value })),
    ];
    const extension = new x509.SubjectAlternativeNameExtension(names);
    return this.#issue([{ CN: ['kube-apiserver'] }], x509.ExtendedKeyUsage.serverAuth, [extension], valid);
  }

  async #issue(
    subject: x509.JsonName,
    usage: x509.ExtendedKeyUsage,
    extensions: x509.Extension[],
    valid = validity(),
  ): Promise<PemPair> {
    const keys = await webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
    const certificate = await x509.X509CertificateGenerator.create({
      ...valid,
      subject,
      issuer: this.#certificate.subjectName,
      publicKey: keys.publicKey,
      signingKey: this.#key,
      signingAlgorithm: ALGORITHM,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension([usage]),
        ...extensions,
      ],
    });
    return { cert: certificate.toString('pem'), key: await privatePem(keys.privateKey) };
  }
}

/** Creates the keys for service account tokens (PEM): `private` signs them, `public` verifies them. */
export function serviceAccountKeys(): { private: string; public: string } {
  const { privateKey, publicKey } = generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    privateKeyEncoding: { type: 'sec1', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  return { private: privateKey, public: publicKey };
}

/** Valid for a year. Starts yesterday, because the clock of a virtual machine may be set back. */
function validity(): { notBefore: Date; notAfter: Date } {
  const now = Date.now();
  return { notBefore: new Date(now - DAY_MS), notAfter: new Date(now + 365 * DAY_MS) };
}

async function privatePem(key: webcrypto.CryptoKey): Promise<string> {
  return x509.PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', key), 'PRIVATE KEY');
}
